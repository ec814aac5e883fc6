package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.agent.runtime.TaskActivity.Doing;
import io.cairn.api.AsyncCalls;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Operator;
import io.cairn.api.Serializers;
import io.cairn.api.Stream;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An asynchronous operator counts as busy by the share of its limit of open calls that it uses. */
@Tag("slow")
class AsyncLoadTest {
  private static final int LIMIT = 10;
  private static final long ENDLESS = 0;
  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  @TempDir Path directory;

  /** How the task {@code ask/0} has spent a period. */
  private record Spent(long busyPercent, long blockedPercent, Doing doing) {}

  /** Returns calls that are answered either at once or never. */
  private static AsyncCalls<Long, Long> calls(LongPredicate answered) {
    return AsyncCalls.one(
            (Long n) ->
                answered.test(n)
                    ? CompletableFuture.completedFuture(n)
                    : new CompletableFuture<Long>())
        .atMost(LIMIT);
  }

  private static Stream<Long> ask(Stream<Long> numbers, AsyncCalls<Long, Long> calls) {
    return numbers.processAsync("ask", () -> calls, Long.class);
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void atItsLimitItIsBusyAndNeitherBackpressuredNorStuck(boolean keyed, boolean ordered)
      throws Exception {
    AsyncCalls<Long, Long> calls = ordered ? calls(n -> false).inOrder() : calls(n -> false);
    assertSpends(
        new Spent(100, 0, Doing.CALLING),
        ENDLESS,
        numbers ->
            keyed
                ? numbers.keyBy(n -> n % 3, Long.class).processAsync("ask", () -> calls, Long.class)
                : ask(numbers, calls));
  }

  @Test
  void behindAnotherOperatorItIsBusyToo() throws Exception {
    Operator<Long, Long> pass = (n, out) -> out.emit(n);
    assertSpends(
        new Spent(100, 0, Doing.CALLING),
        ENDLESS,
        numbers -> ask(numbers.process("pass", () -> pass, Long.class), calls(n -> false)));
  }

  @Test
  void belowItsLimitItIsPartlyBusy() throws Exception {
    assertSpends(new Spent(80, 0, Doing.CALLING), 8, numbers -> ask(numbers, calls(n -> false)));
  }

  @Test
  void anAnswerTakesUpItsPlaceOnlyIfItMustWaitForAnEarlierOne() throws Exception {
    AsyncCalls<Long, Long> calls = calls(n -> n > 0);
    assertSpends(new Spent(10, 0, Doing.IDLE), 8, numbers -> ask(numbers, calls));
    assertSpends(new Spent(80, 0, Doing.CALLING), 8, numbers -> ask(numbers, calls.inOrder()));
  }

  @Test
  void underBackpressureItsOpenCallsDoNotCount() throws Exception {
    Operator<Long, Long> stuck = (n, out) -> new CountDownLatch(1).await();
    assertSpends(
        new Spent(0, 100, Doing.BLOCKED),
        ENDLESS,
        numbers ->
            ask(numbers, calls(n -> n >= LIMIT - 1))
                .separateThread()
                .process("stuck", () -> stuck, Long.class));
  }

  /** Runs a job until a period shows the expected times, and fails if none does. */
  private void assertSpends(Spent expected, long records, Function<Stream<Long>, Stream<Long>> body)
      throws Exception {
    Path own = Files.createTempDirectory(directory, "run-");
    URI output = own.resolve("output").toUri();
    JobDefinition job =
        JobDefinition.of(
            (builder, arguments) ->
                body.apply(
                        builder.source(
                            "numbers",
                            1,
                            () -> new GeneratorSource<Long>(n -> n, records, 0),
                            Serializers.longs()))
                    .sink("out", 1, () -> new TransactionalFileSink<Long>(output, String::valueOf)),
            JobArguments.none());
    try (LoopbackAgents agents = new LoopbackAgents(own, 1);
        LoopbackAgents.Running running = agents.deploy(job, 1, 0, Map.of()).start()) {
      long deadline = System.nanoTime() + Recorder.PATIENCE.toNanos() / 2;
      Spent spent = period(running.runtimes().get(0));
      while (!spent.equals(expected) && System.nanoTime() < deadline) {
        spent = period(running.runtimes().get(0));
      }
      assertEquals(expected, spent);
    }
  }

  private static Spent period(AttemptRuntime runtime) {
    TaskLoad before = asking(runtime).load();
    LockSupport.parkNanos(PERIOD_NANOS);
    TaskActivity task = asking(runtime);
    TaskLoad now = task.load();
    long busy = now.busyNanos() - before.busyNanos();
    long blocked = now.backPressuredNanos() - before.backPressuredNanos();
    long all = busy + blocked + now.idleNanos() - before.idleNanos();
    return new Spent(
        Math.round(100.0 * busy / all), Math.round(100.0 * blocked / all), task.doing());
  }

  private static TaskActivity asking(AttemptRuntime runtime) {
    return runtime.activity().stream()
        .filter(task -> task.load().task().equals("ask/0"))
        .findAny()
        .orElseThrow();
  }
}
