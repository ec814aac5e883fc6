package io.cairn.flink.savepoint;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import java.io.File;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.flink.util.InstantiationUtil;

/**
 * Runs a part of a test in a JVM of its own, and returns its result. That JVM inherits the system
 * properties {@code cairn.state.*}.
 */
final class OtherProcess {
  /** The build copies Flink's RocksDB backend there. */
  private static final Path ROCKSDB = Path.of("target", "flink-rocksdb").toAbsolutePath();

  private static final ClassLoader LOADER = OtherProcess.class.getClassLoader();
  private static final Duration TIME_LIMIT = Duration.ofMinutes(15);
  private static final String DONE = "the part has run";

  private OtherProcess() {}

  /** Code whose captured values and result are serializable. */
  interface Part<T> extends Serializable {
    T run() throws Exception;
  }

  /** Code that needs a cluster of Flink. */
  interface FlinkPart<T> extends Serializable {
    T run(OnFlink flink) throws Exception;
  }

  /** Runs code with the class path of the tests. */
  static <T> T run(Path scratch, int heapMebibytes, Part<T> part) throws Exception {
    return run(scratch, Jvm.plain().with("-Xmx" + heapMebibytes + "m"), part);
  }

  /**
   * Runs code with Flink's fork of RocksDB in place of Cairn's RocksDB. The process is then killed,
   * with the jobs that still run in it.
   */
  static <T> T onFlink(Path scratch, int heapMebibytes, FlinkPart<T> part) throws Exception {
    assertTrue(Files.isDirectory(ROCKSDB), ROCKSDB + " is missing; build with Maven");
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !new File(entry).getName().startsWith("rocksdbjni-"))
            .collect(
                Collectors.joining(File.pathSeparator, "", File.pathSeparator + ROCKSDB + "/*"));
    Jvm jvm =
        Jvm.plain()
            .with("-Xmx" + heapMebibytes + "m")
            // Flink's start scripts open these packages too.
            .with("--add-opens=java.base/java.util=ALL-UNNAMED")
            .with("--add-opens=java.base/java.lang=ALL-UNNAMED")
            .classPath(classPath);
    return run(scratch, jvm, () -> part.run(new OnFlink()));
  }

  private static <T> T run(Path scratch, Jvm jvm, Part<T> part) throws Exception {
    Path own = Files.createTempDirectory(scratch, "process-");
    Path file = Files.write(own.resolve("part"), InstantiationUtil.serializeObject(part));
    jvm.with("-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", "-Djava.io.tmpdir=" + own);
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith("cairn.state."))
        .forEach(name -> jvm.with("-D" + name + "=" + System.getProperty(name)));
    try (ChildProcess process =
        jvm.launch(OtherProcess.class, file.toString())
            .readyWhen(DONE::equals)
            .start("part", own.resolve("log"))) {
      var unused = process.awaitReady(TIME_LIMIT);
      process.kill();
      assertTrue(process.awaitEnd(TIME_LIMIT));
    }
    return InstantiationUtil.deserializeObject(Files.readAllBytes(file), LOADER);
  }

  /** Runs the code in a file, replaces it by its result, and waits to be killed. */
  public static void main(String[] arguments) {
    Path file = Path.of(arguments[0]);
    try {
      Part<?> part = InstantiationUtil.deserializeObject(Files.readAllBytes(file), LOADER);
      Files.write(file, InstantiationUtil.serializeObject(part.run()));
      System.out.println(DONE);
      // The input ends if the test's process dies first.
      var unused = System.in.read();
    } catch (Exception | AssertionError e) {
      e.printStackTrace(System.out);
    } finally {
      // Flink's threads would keep the process alive. The test deletes its temporary files.
      Runtime.getRuntime().halt(1);
    }
  }
}
