package io.cairn.flink.conformance;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDefinition;
import net.bytebuddy.pool.TypePool;

/** Finds Flink's integration tests in its jars, without loading them. */
final class TestClasses {
  private static final Pattern JARS = Pattern.compile("flink-(tests|table-planner).*-tests\\.jar");

  private static final Pattern TEST =
      Pattern.compile("org\\.junit\\..*(Test|TestTemplate|TestFactory)");

  private static final Pattern NOT_DATA =
      Pattern.compile("(org|META-INF|restore-tests)/.*|[^/]*\\.(class|properties)");

  private final TypePool types = TypePool.Default.WithLazyResolution.ofSystemLoader();

  /** Returns the sorted names of the classes. */
  List<String> all() throws IOException {
    List<String> names = new ArrayList<>();
    for (String jar : jars()) {
      try (ZipFile file = new ZipFile(jar)) {
        file.stream()
            .map(ZipEntry::getName)
            .filter(entry -> entry.endsWith("ITCase.class"))
            .map(entry -> entry.replace(".class", "").replace('/', '.'))
            .filter(name -> !types.describe(name).resolve().isAbstract())
            .forEach(names::add);
      }
    }
    return names.stream().sorted().toList();
  }

  private static List<String> jars() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(jar -> JARS.matcher(String.valueOf(Path.of(jar).getFileName())).matches())
        .toList();
  }

  /** Unpacks the tests' data, because some tests open their resources as files. */
  void unpackData(Path directory) throws IOException {
    for (String jar : jars()) {
      try (ZipFile file = new ZipFile(jar)) {
        for (ZipEntry entry : Collections.list(file.entries())) {
          if (!entry.isDirectory() && !NOT_DATA.matcher(entry.getName()).matches()) {
            Path target = directory.resolve(entry.getName());
            Files.createDirectories(target.getParent());
            Files.copy(file.getInputStream(entry), target, StandardCopyOption.REPLACE_EXISTING);
          }
        }
      }
    }
  }

  /** Returns the names of a class's test methods, including the inherited ones. */
  Set<String> methodsOf(String testClass) {
    Set<String> names = new TreeSet<>();
    for (TypeDefinition type : types.describe(testClass).resolve()) {
      for (MethodDescription method : type.asErasure().getDeclaredMethods()) {
        if (method.getDeclaredAnnotations().asTypeNames().stream()
            .anyMatch(TEST.asMatchPredicate())) {
          names.add(method.getName());
        }
      }
    }
    return names;
  }
}
