package io.cairn.cli.classes;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Lists the classes that go into the JVM's class data sharing archive ({@link ClassArchive}). The
 * list contains the JDK's default classes and all of Cairn's own classes. It also contains those
 * library classes that Cairn's processes are known to load.
 */
final class ClassList {
  /**
   * The resource that lists the library classes, in the form {@code org/example/Name}. {@link
   * ClassArchive} explains how to regenerate the resource.
   */
  static final String LIBRARIES = "libraries.txt";

  private static final String CLASS = ".class";

  /** The packages whose lambdas are archived too. */
  private static final List<String> RUN_IN_FAILOVERS =
      List.of("io/cairn/coordinator/", "com/alipay/sofa/jraft/");

  private ClassList() {}

  /** Returns the classes, as lines in the format of the JVM's own class list. */
  static List<String> ofThisJvm() throws IOException {
    List<String> lines = new ArrayList<>();
    Path own = Path.of(System.getProperty("java.home"), "lib", "classlist");
    if (Files.isReadable(own)) {
      lines.addAll(Files.readAllLines(own, StandardCharsets.UTF_8));
    }
    lines.addAll(ofLibraries());
    addHttpClient(lines);
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path jar = Path.of(entry);
      if (String.valueOf(jar.getFileName()).matches("cairn-.*\\.jar")) {
        addClasses(jar, lines);
      }
    }
    for (String name : List.copyOf(lines)) {
      if (RUN_IN_FAILOVERS.stream().anyMatch(name::startsWith)) {
        addLambdas(name, lines);
      }
    }
    return lines;
  }

  /** Every command uses the JDK's HTTP client, which the JDK's own list leaves out. */
  private static void addHttpClient(List<String> lines) throws IOException {
    try (ModuleReader module = ModuleFinder.ofSystem().find("java.net.http").orElseThrow().open();
        Stream<String> files = module.list()) {
      addClasses(files, lines);
    }
  }

  private static void addLambdas(String className, List<String> lines) throws IOException {
    try (InputStream file = ClassLoader.getSystemResourceAsStream(className + CLASS)) {
      if (file != null) {
        lines.addAll(LambdaLines.of(file.readAllBytes()));
      }
    }
  }

  static List<String> ofLibraries() throws IOException {
    try (InputStream in = ClassList.class.getResourceAsStream(LIBRARIES)) {
      if (in == null) {
        throw new IOException(LIBRARIES + " is missing beside " + ClassList.class);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  private static void addClasses(Path jar, List<String> lines) throws IOException {
    try (JarFile file = new JarFile(jar.toFile())) {
      addClasses(file.stream().map(JarEntry::getName), lines);
    }
  }

  private static void addClasses(Stream<String> files, List<String> lines) {
    files
        .filter(name -> name.endsWith(CLASS) && !name.endsWith("-info" + CLASS))
        .map(name -> name.substring(0, name.length() - CLASS.length()))
        .forEach(lines::add);
  }
}
