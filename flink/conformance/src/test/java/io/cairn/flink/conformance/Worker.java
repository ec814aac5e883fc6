package io.cairn.flink.conformance;

import io.cairn.flink.conformance.Result.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * A process that runs Flink's test classes. Its arguments are a directory and the classes. Several
 * workers share that directory. Each takes a class by creating the file for its results.
 */
final class Worker implements TestExecutionListener {
  /** The exit code of a worker that has given up on a test. Another worker must take over. */
  static final int STUCK = 3;

  /** The method's name in a result that concerns a whole class. */
  static final String WHOLE_CLASS = "*";

  private static final Duration TIME_LIMIT =
      Duration.ofSeconds(Long.getLong("cairn.conformance.seconds", 600));

  private static final ScheduledExecutorService TIMER = Executors.newScheduledThreadPool(2);

  private final String testClass;
  private final Path results;
  private final Exceptions exceptions;
  private final Set<String> seen = new HashSet<>();
  private final List<Future<?>> alarms = new ArrayList<>();
  private long begunNanos;

  private Worker(String testClass, Path results, Exceptions exceptions) {
    this.testClass = testClass;
    this.results = results;
    this.exceptions = exceptions;
  }

  public static void main(String[] arguments) throws IOException {
    Redirection.install();
    Exceptions exceptions = new Exceptions();
    for (String testClass : List.of(arguments).subList(1, arguments.length)) {
      try {
        Path results = Files.createFile(Path.of(arguments[0], testClass + ".tsv"));
        new Worker(testClass, results, exceptions).run();
      } catch (FileAlreadyExistsException taken) {
        // Another worker has this class.
      }
    }
    Runtime.getRuntime().halt(0); // Flink's tests leave threads behind.
  }

  private void run() {
    // If the process dies in this class, the file has no other line that reports it.
    write(WHOLE_CLASS, Outcome.FAILED, "the class has not run to its end");
    PostDiscoveryFilter filter = this::select;
    try {
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(DiscoverySelectors.selectClass(testClass))
                  .filters(filter)
                  .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                  .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                  .build(),
              this);
      List<String> lines = Files.readAllLines(results);
      Files.write(results, lines.subList(1, lines.size()));
    } catch (IOException | RuntimeException | LinkageError e) {
      write(WHOLE_CLASS, Outcome.FAILED, describe(e));
    }
  }

  /** Leaves out the listed methods, and all but the first parameters of a test of JUnit 4. */
  private FilterResult select(TestDescriptor test) {
    Optional<String> method = methodOf(test.getSource());
    if (method.isEmpty()) {
      return FilterResult.included("a container");
    }
    if (!seen.add(method.get())) {
      return FilterResult.excluded(ParameterSample.LEFT_OUT);
    }
    Optional<Exceptions.Entry> listed = exceptions.of(testClass, method.get());
    listed.ifPresent(entry -> write(method.get(), Outcome.LISTED, entry.line()));
    return FilterResult.includedIf(listed.isEmpty());
  }

  private static Optional<String> methodOf(Optional<TestSource> source) {
    return source
        .filter(MethodSource.class::isInstance)
        .map(of -> ((MethodSource) of).getMethodName());
  }

  private static String nameOf(TestIdentifier test) {
    return methodOf(test.getSource()).orElse(WHOLE_CLASS);
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    if (test.isTest()) {
      System.out.println("== " + testClass + "#" + nameOf(test));
      begunNanos = System.nanoTime();
      Thread thread = Thread.currentThread();
      long limit = TIME_LIMIT.toMillis();
      alarms.add(TIMER.schedule(() -> breakOff(test, thread), limit, TimeUnit.MILLISECONDS));
      alarms.add(
          TIMER.schedule(
              () -> Runtime.getRuntime().halt(STUCK), limit + limit / 4, TimeUnit.MILLISECONDS));
    }
  }

  private void breakOff(TestIdentifier test, Thread thread) {
    write(nameOf(test), Outcome.FAILED, "it hangs");
    Thread.getAllStackTraces()
        .forEach(
            (each, frames) -> System.out.println(each.getName() + " " + Arrays.toString(frames)));
    thread.interrupt();
    var unused = reset();
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    if (!reason.equals(ParameterSample.LEFT_OUT)) {
      write(nameOf(test), Outcome.DISABLED_BY_FLINK, reason);
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    alarms.forEach(alarm -> alarm.cancel(false));
    alarms.clear();
    boolean unused = Thread.interrupted();
    CairnMiniCluster.Use use = reset();
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      Throwable failure = result.getThrowable().orElseThrow();
      failure.printStackTrace(System.out);
      write(nameOf(test), Outcome.FAILED, use.obstacle() + " " + describe(failure));
    } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
      write(nameOf(test), Outcome.DISABLED_BY_FLINK, "an assumption does not hold");
    } else if (test.isTest()) {
      write(
          nameOf(test),
          use.jobs() > 0 ? Outcome.PASSED : Outcome.PASSED_WITHOUT_A_JOB,
          use.obstacle());
    }
  }

  private static CairnMiniCluster.Use reset() {
    try {
      return CairnMiniCluster.reset();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String describe(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root.toString();
  }

  private void write(String method, Outcome outcome, String detail) {
    long millis =
        begunNanos == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
    new Result(testClass, method, outcome, millis, detail).appendTo(results);
  }
}
