package io.cairn.benchmarks.report;

import io.cairn.process.launch.Jvm;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Commands of the JVMs that are compared: all have the same heap. */
public final class Contender {
  /** What Flink asks for on Java 17. */
  private static final List<String> OPEN =
      Stream.of("lang", "lang.invoke", "net", "nio", "text", "time", "util", "util.concurrent")
          .map(name -> "--add-opens=java.base/java." + name + "=ALL-UNNAMED")
          .toList();

  private Contender() {}

  /** Runs a class of the benchmarks; its temporary files are in {@code work}. */
  public static List<String> cairn(Class<?> main, Path work) {
    return of(List.of(), System.getProperty("java.class.path"), main.getName(), work);
  }

  /** The same with the jars of an older release. */
  public static List<String> older(Path jars, Class<?> main, Path work) {
    return of(List.of(), built("").resolve("classes") + ":" + jars + "/*", main.getName(), work);
  }

  /** Runs a class of a module below {@code benchmarks} that has the libraries of Apache Flink. */
  public static List<String> flink(String module, String main, Path work) {
    String path = built(module).resolve("classes") + ":" + built(module).resolve("lib") + "/*";
    return of(OPEN, path, "io.cairn.benchmarks.flink." + main, work);
  }

  private static Path built(String module) {
    return Path.of(System.getProperty("cairn.home"), "benchmarks", module, "target");
  }

  private static List<String> of(List<String> options, String path, String main, Path work) {
    return Jvm.plain()
        .with("-Xms2g", "-Xmx2g", "-XX:+AlwaysPreTouch", "-Djava.io.tmpdir=" + work)
        .with(options)
        .classPath(path)
        .command(main, List.of());
  }

  /** Of what was measured in turns. */
  public static double median(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }
}
