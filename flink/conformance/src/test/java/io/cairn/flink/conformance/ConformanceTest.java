package io.cairn.flink.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.flink.conformance.Result.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.flink.util.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs Flink's tests on Cairn, and prints their numbers by outcome. The system property {@code
 * cairn.conformance.only} selects the classes whose names contain a regular expression. The results
 * and the logs stay in {@code target/conformance}.
 */
@Tag("conformance")
final class ConformanceTest {
  private static final String ONLY = System.getProperty("cairn.conformance.only", "");

  /** Fewer passing methods mean that the harness has lost tests. */
  private static final int MIN_PASSED = 1_100;

  /** A test waits for about half of its time. */
  private static final int WORKERS = Math.min(4, Runtime.getRuntime().availableProcessors() + 1);

  private static final Path RESULTS = Path.of("target", "conformance").toAbsolutePath();

  @TempDir private Path scratch;
  @TempDir private Path data;

  @Test
  @Timeout(value = 90, unit = TimeUnit.MINUTES)
  void eachTestThatIsNotListedPasses() throws Exception {
    Exceptions exceptions = new Exceptions();
    TestClasses classes = new TestClasses();
    List<String> chosen = new ArrayList<>();
    List<Result> results = new ArrayList<>();
    for (String name :
        classes.all().stream().filter(Pattern.compile(ONLY).asPredicate()).toList()) {
      Optional<Exceptions.Entry> listed = exceptions.of(name);
      if (listed.isEmpty()) {
        chosen.add(name);
      } else {
        String line = listed.get().line();
        classes
            .methodsOf(name)
            .forEach(method -> results.add(new Result(name, method, Outcome.LISTED, 0, line)));
      }
    }
    classes.unpackData(data);
    results.addAll(run(chosen));
    Collection<Result> methods =
        results.stream()
            .collect(
                Collectors.toMap(
                    result -> result.testClass() + "#" + result.method(),
                    result -> result,
                    BinaryOperator.maxBy(Comparator.comparing(Result::outcome)),
                    TreeMap::new))
            .values();
    print(methods, exceptions);
    assertEquals(List.of(), with(Outcome.FAILED, methods), "see the logs in " + RESULTS);
    if (ONLY.isEmpty()) {
      assertTrue(with(Outcome.PASSED, methods).size() >= MIN_PASSED);
      Set<String> used =
          with(Outcome.LISTED, methods).stream().map(Result::detail).collect(Collectors.toSet());
      assertEquals(
          List.of(),
          exceptions.entries().stream()
              .map(Exceptions.Entry::line)
              .filter(line -> !used.contains(line))
              .toList(),
          "these lines of the list name no test");
    }
  }

  private static List<Result> with(Outcome outcome, Collection<Result> results) {
    return results.stream().filter(result -> result.outcome() == outcome).toList();
  }

  private static void print(Collection<Result> methods, Exceptions exceptions) {
    for (Outcome outcome : Outcome.values()) {
      System.out.printf("%5d %s%n", with(outcome, methods).size(), outcome);
    }
    Map<String, Long> byReason = new LinkedHashMap<>();
    for (Exceptions.Entry entry : exceptions.entries()) {
      long count =
          with(Outcome.LISTED, methods).stream()
              .filter(result -> result.detail().equals(entry.line()))
              .count();
      byReason.merge(entry.reason(), count, Long::sum);
    }
    byReason.forEach((reason, count) -> System.out.printf("%5d listed: %s%n", count, reason));
  }

  private List<Result> run(List<String> classes) throws Exception {
    FileUtils.deleteDirectory(RESULTS.toFile());
    Files.createDirectories(RESULTS);
    ExecutorService threads = Executors.newFixedThreadPool(WORKERS);
    try {
      List<Callable<Integer>> workers = new ArrayList<>();
      for (int number = 1; number <= WORKERS; number++) {
        Path log = RESULTS.resolve("worker-" + number + ".log");
        workers.add(() -> work(classes, log));
      }
      for (Future<Integer> worker : threads.invokeAll(workers)) {
        assertEquals(0, worker.get());
      }
    } finally {
      threads.shutdownNow();
    }
    List<Result> results = new ArrayList<>();
    for (String name : classes) {
      Files.readAllLines(RESULTS.resolve(name + ".tsv"))
          .forEach(line -> results.add(Result.parse(line)));
    }
    return results;
  }

  /** Runs a worker, and replaces it whenever it is stuck. Returns the last exit code. */
  private int work(List<String> classes, Path log) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-Xmx2g",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:ReservedCodeCacheSize=400m",
            "-ea:org.apache.flink..."));
    // Flink's own build opens these packages for its tests.
    for (String opened :
        ("lang lang.reflect io net nio text time util util.concurrent"
                + " util.concurrent.atomic util.concurrent.locks")
            .split(" ", -1)) {
      command.add("--add-opens=java.base/java." + opened + "=ALL-UNNAMED");
    }
    command.addAll(
        List.of(
            "-Djdk.attach.allowAttachSelf=true",
            "-Djunit.platform.reflection.search.useLegacySemantics=true",
            "-Duser.language=en",
            "-Duser.country=US",
            "-Djava.io.tmpdir=" + scratch));
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith("cairn.conformance.") || name.startsWith("cairn.state."))
        .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
    command.addAll(
        List.of(
            "-cp",
            data + File.pathSeparator + System.getProperty("java.class.path"),
            Worker.class.getName(),
            RESULTS.toString()));
    command.addAll(classes);
    int code;
    do {
      Process worker =
          new ProcessBuilder(command)
              .directory(scratch.toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
              .start();
      try {
        code = worker.waitFor();
      } finally {
        worker.destroyForcibly();
      }
    } while (code == Worker.STUCK);
    return code;
  }
}
