package io.cairn.releases;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.ClassFile;
import javassist.bytecode.MethodInfo;

/**
 * The classes that jobs can see, with their signatures and without their code. Such classes cannot
 * be run, but japicmp can compare them, and a jar of them is small enough to commit.
 */
final class Api {
  /** What a compiler reads of a class, a field or a method, and japicmp compares. */
  private static final Set<String> KEPT_ATTRIBUTES =
      Set.of(
          "AnnotationDefault",
          "ConstantValue",
          "Deprecated",
          "Exceptions",
          "InnerClasses",
          "RuntimeVisibleAnnotations",
          "Signature");

  /** These classes follow Flink's internal classes, and jobs do not use them. */
  private static final String FLINK_ADAPTER = "io.cairn.flink.adapter.";

  /** This class is public only because Hadoop creates it by name. It needs the optional AWS SDK. */
  private static final String FOR_HADOOP = "io.cairn.storage.blob.S3CredentialsFile";

  /** A release may add a component to these records, so their constructors are not in the API. */
  private static final String ANSWERS = "io.cairn.admin.answer.";

  /** Users also build these records, as parts of requests. */
  private static final Pattern IN_REQUESTS = Pattern.compile(".*\\.(GraphInfo.*|LibraryRef)");

  /** The same classes give the same jar. */
  private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

  private final SortedMap<String, ClassFile> classes = new TreeMap<>();

  /** Returns the API of this build. */
  static Api current() throws IOException {
    Api api = new Api();
    for (Artifact artifact : Artifact.ALL) {
      api.add(artifact.classes(), artifact.packages());
    }
    return api;
  }

  /** Adds the classes of these packages, and of those below them, from a jar or a directory. */
  void add(Path source, List<String> packages) throws IOException {
    if (Files.isDirectory(source)) {
      for (String name : packages) {
        addAllBelow(source.resolve(name.replace('.', '/')));
      }
    } else {
      try (FileSystem jar = FileSystems.newFileSystem(source)) {
        add(jar.getPath("/"), packages);
      }
    }
  }

  private void addAllBelow(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        try (DataInputStream in =
            new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
          ClassFile type = new ClassFile(in);
          if (!type.getName().startsWith(FLINK_ADAPTER) && !type.getName().equals(FOR_HADOOP)) {
            classes.put(type.getName(), withoutCode(type));
          }
        }
      }
    }
  }

  private static ClassFile withoutCode(ClassFile type) {
    type.getFields().removeIf(field -> isHidden(field.getAccessFlags()));
    type.getMethods().removeIf(method -> isHidden(method.getAccessFlags()));
    if (type.getName().startsWith(ANSWERS) && !IN_REQUESTS.matcher(type.getName()).matches()) {
      type.getMethods().removeIf(MethodInfo::isConstructor);
    }
    keepSignatures(type.getAttributes());
    type.getFields().forEach(field -> keepSignatures(field.getAttributes()));
    type.getMethods().forEach(method -> keepSignatures(method.getAttributes()));
    type.compact();
    return type;
  }

  private static boolean isHidden(int accessFlags) {
    return !AccessFlag.isPublic(accessFlags) && !AccessFlag.isProtected(accessFlags);
  }

  private static void keepSignatures(List<AttributeInfo> attributes) {
    attributes.removeIf(attribute -> !KEPT_ATTRIBUTES.contains(attribute.getName()));
  }

  /** Removes the deprecated classes and members, which the manual has not shown. */
  Api withoutDeprecated() {
    classes.values().removeIf(type -> type.getAttribute("Deprecated") != null);
    for (ClassFile type : classes.values()) {
      type.getFields().removeIf(field -> field.getAttribute("Deprecated") != null);
      type.getMethods().removeIf(method -> method.getAttribute("Deprecated") != null);
    }
    return this;
  }

  /** Returns the public classes, and the others from which these inherit. */
  private SortedSet<String> visible() {
    SortedSet<String> visible = new TreeSet<>();
    Deque<String> open = new ArrayDeque<>();
    classes.keySet().stream().filter(name -> !name.contains("$")).forEach(open::add);
    open.removeIf(name -> !isPublic(name));
    while (!open.isEmpty()) {
      ClassFile type = classes.get(open.remove());
      if (type != null && visible.add(type.getName())) {
        open.add(type.getSuperclass());
        open.addAll(List.of(type.getInterfaces()));
        String prefix = type.getName() + "$";
        classes.subMap(prefix, prefix + Character.MAX_VALUE).keySet().stream()
            .filter(name -> name.indexOf('$', prefix.length()) < 0 && isPublic(name))
            .forEach(open::add);
      }
    }
    return visible;
  }

  /** In its own class file, a protected nested class is marked as public too. */
  private boolean isPublic(String name) {
    return AccessFlag.isPublic(classes.get(name).getAccessFlags());
  }

  /** Returns the class of this name. A change to it is a change to this API. */
  ClassFile type(String name) {
    ClassFile type = classes.get(name);
    if (type == null) {
      throw new IllegalArgumentException(name + " is not in the API");
    }
    return type;
  }

  /** Returns the bytes of a jar with the classes that jobs can see. */
  byte[] toJar() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
      for (String name : visible()) {
        ZipEntry entry = new ZipEntry(name.replace('.', '/') + ".class");
        entry.setTimeLocal(ENTRY_TIME);
        jar.putNextEntry(entry);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        type(name).write(new DataOutputStream(file));
        file.writeTo(jar);
      }
    }
    return bytes.toByteArray();
  }
}
