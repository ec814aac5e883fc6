package io.cairn.benchmarks.report;

import io.cairn.process.launch.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the command lines of the JVMs that a benchmark compares: this release, an older release
 * and Apache Flink. All get the same heap size.
 */
public final class Contender {
  /** The JVM options that Flink needs on Java 17. */
  private static final List<String> OPEN =
      Stream.of("lang", "lang.invoke", "net", "nio", "text", "time", "util", "util.concurrent")
          .map(name -> "--add-opens=java.base/java." + name + "=ALL-UNNAMED")
          .toList();

  private static final List<String> HEAP = List.of("-Xms2g", "-Xmx2g", "-XX:+AlwaysPreTouch");

  private Contender() {}

  /**
   * Returns the command that runs a benchmark class with the jars of this release. Temporary files
   * go to the directory {@code work}.
   */
  public static List<String> cairn(Class<?> main, Path work) {
    return of(HEAP, System.getProperty("java.class.path"), main.getName(), work);
  }

  /** Returns the command that runs a benchmark class on the jars of an older release. */
  public static List<String> older(Path jars, Class<?> main, Path work) {
    return of(HEAP, built("").resolve("classes") + ":" + jars + "/*", main.getName(), work);
  }

  /**
   * Returns the command that runs a class from one of the Flink modules below {@code benchmarks}.
   */
  public static List<String> flink(String module, String main, Path work) {
    return flink(module, main, work, HEAP);
  }

  /** Works like {@link #flink(String, String, Path)}, with these options instead of the heap's. */
  public static List<String> flink(String module, String main, Path work, List<String> options) {
    String path = built(module).resolve("classes") + ":" + built(module).resolve("lib") + "/*";
    return of(
        Stream.concat(OPEN.stream(), options.stream()).toList(),
        path,
        "io.cairn.benchmarks.flink." + main,
        work);
  }

  /** Returns the command that runs a JobManager or a TaskManager for Flink SQL. */
  public static List<String> sqlNode(List<String> jvm, Path work) throws IOException {
    return withFlinkSql(jvm, "io.cairn.benchmarks.sql.SqlNode", "", work);
  }

  /** Returns the command that runs a class of the module {@code flink-sql}, with a client of S3. */
  public static List<String> withFlinkSql(List<String> jvm, String main, Path work)
      throws IOException {
    return withFlinkSql(jvm, main, ":" + built("").resolve("lib") + "/*", work);
  }

  private static List<String> withFlinkSql(List<String> jvm, String main, String more, Path work)
      throws IOException {
    // Flink's and Cairn's builds of RocksDB have the same class names.
    Path module = built("flink-sql");
    String path;
    try (Stream<Path> jars = Files.list(module.resolve("lib"))) {
      path =
          jars.filter(jar -> !String.valueOf(jar.getFileName()).startsWith("rocksdbjni"))
              .map(Path::toString)
              .sorted()
              .collect(Collectors.joining(":", module.resolve("classes") + ":", more));
    }
    List<String> options = new ArrayList<>(OPEN);
    options.addAll(jvm);
    options.add("-Dcairn.log.others=ERROR");
    return of(options, path, main, work);
  }

  private static Path built(String module) {
    return Path.of(System.getProperty("cairn.home"), "benchmarks", module, "target");
  }

  private static List<String> of(List<String> options, String path, String main, Path work) {
    return Jvm.plain()
        .with("-Djava.io.tmpdir=" + work)
        .with(options)
        .classPath(path)
        .command(main, List.of());
  }

  /** Returns the median of the measurements. */
  public static double median(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }
}
