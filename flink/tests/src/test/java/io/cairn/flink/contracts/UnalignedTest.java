package io.cairn.flink.contracts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.task.InheritedStates;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.flink.FlinkProgram;
import io.cairn.flink.exact.Lines;
import io.cairn.local.LocalAttempt;
import io.cairn.local.LocalJobException;
import io.cairn.local.LocalSavepoint;
import io.cairn.local.RestartingJob;
import io.cairn.localcluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.functions.source.legacy.SourceFunction;
import org.apache.flink.streaming.api.watermark.Watermark;
import org.apache.flink.util.Collector;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.interceptor.Context;

/** Tests unaligned checkpoints, with in-flight records before a slow operator. */
@SuppressWarnings("serial")
@Tag("slow")
final class UnalignedTest {
  private static final Duration BOUND = Duration.ofMinutes(2);
  private static final int KEYS = 7;
  private static final AtomicLong calls = new AtomicLong();
  private static final AtomicLong emitted = new AtomicLong();
  private static final AtomicLong timers = new AtomicLong();
  private static volatile long fastCalls;

  @TempDir private Path directory;

  @BeforeEach
  void reset() {
    calls.set(0);
    emitted.set(0);
    timers.set(0);
    fastCalls = 0;
  }

  /** Stands for a service that suddenly becomes slow. */
  private static <T> T call(T value) throws InterruptedException {
    if (calls.incrementAndGet() > fastCalls) {
      Thread.sleep(100);
    }
    return value;
  }

  private interface Steps {
    DataStream<?> after(DataStream<Long> numbers);
  }

  private static Long count(Long number) {
    emitted.incrementAndGet();
    return number;
  }

  private static DataStream<Long> numbers(StreamExecutionEnvironment env, long count) {
    return env.fromSequence(0, count - 1)
        .uid("numbers")
        .setParallelism(1)
        .map(UnalignedTest::count)
        .setParallelism(1);
  }

  private Job job(Function<StreamExecutionEnvironment, DataStream<?>> results) {
    JobArguments output =
        JobArguments.of(Map.of(Lines.OUTPUT, directory.resolve("out").toUri().toString()));
    return FlinkProgram.of(
            env -> {
              env.enableCheckpointing(1_000).getCheckpointConfig().enableUnalignedCheckpoints();
              Lines.write(results.apply(env), output);
              env.execute();
            })
        .with("parallelism.default", "2")
        .job();
  }

  private RestartingJob.Builder job(long count, Steps steps) {
    return unaligned(job(env -> steps.after(numbers(env, count))));
  }

  private static RestartingJob.Builder unaligned(Job job) {
    return RestartingJob.of(job, Map.of()).unalignAfter(Duration.ZERO).timeLimit(BOUND);
  }

  private static void awaitSlowCalls() throws Exception {
    Await.until(BOUND, () -> calls.get() > fastCalls + 2, () -> "the service is not called");
  }

  private void assertEndsWithEachNumberOnce(RestartingJob job, long count) throws Exception {
    fastCalls = Long.MAX_VALUE;
    job.awaitEnd();
    assertArrayEquals(
        LongStream.range(0, count).toArray(),
        Lines.committed(directory.resolve("out")).stream()
            .mapToLong(Long::parseLong)
            .sorted()
            .toArray());
  }

  /** Fails unless the numbers of each key arrive in their order. */
  private static final class InOrder extends KeyedProcessFunction<Long, Long, Long> {
    @Override
    public void processElement(Long number, Context context, Collector<Long> out) throws Exception {
      ValueState<Long> next =
          getRuntimeContext().getState(new ValueStateDescriptor<>("next", Types.LONG));
      assertEquals(Objects.requireNonNullElse(next.value(), number % KEYS), number);
      next.update(number + KEYS);
      out.collect(call(number));
    }
  }

  @Test
  void barriersPassASuddenSlowdownAndKeysKeepTheirOrderAtAnyParallelism() throws Exception {
    fastCalls = 30_000;
    Steps steps =
        in -> in.keyBy(n -> n % KEYS).map(n -> n).keyBy(n -> n % KEYS).process(new InOrder());
    try (RestartingJob job = job(100_000, steps).start()) {
      awaitSlowCalls();
      job.checkpoint();
      job.killAndRescale(3);
      job.killBeforeCommit();
      job.killAndRescale(1);
      assertEndsWithEachNumberOnce(job, 100_000);
      assertEquals(3, job.unalignedRestores());
    }
  }

  @Test
  void largeRecordsOfAFinishedSourceAreRestored() throws Exception {
    Steps steps =
        in ->
            in.map(n -> n + " ".repeat(n == 399 ? 1_500_000 : 0))
                .setParallelism(1)
                .rebalance()
                .map(text -> call(text.strip()));
    try (RestartingJob job = job(400, steps).start()) {
      Await.until(BOUND, () -> emitted.get() == 400, () -> "the source has not ended");
      job.checkpoint();
      job.killAndRescale(3);
      assertEndsWithEachNumberOnce(job, 400);
      assertEquals(1, job.unalignedRestores());
    }
  }

  @Test
  void anEdgeThatKeepsItsOrderStaysAligned() throws Exception {
    try (RestartingJob job =
        job(
                10,
                in ->
                    in.rescale()
                        .map(UnalignedTest::call, Types.LONG)
                        .union(endless(in))
                        .map(n -> n))
            .start()) {
      Await.until(BOUND, () -> emitted.get() == 10, () -> "the source has not ended");
      job.checkpoint();
      assertEquals(10, calls.get());
    }
  }

  /** Returns a stream without records that keeps the job running. */
  private static DataStream<Long> endless(DataStream<Long> beside) {
    return thenNothing(beside.getExecutionEnvironment(), 0);
  }

  /** Returns numbers, followed by one watermark. After a restore, the source emits nothing. */
  @SuppressWarnings("deprecation") // jobs still use SourceFunction
  private static DataStream<Long> thenNothing(StreamExecutionEnvironment env, long count) {
    return env.addSource(
        new SourceFunction<Long>() {
          @Override
          public void run(SourceContext<Long> context) throws InterruptedException {
            synchronized (context.getCheckpointLock()) {
              if (emitted.get() < count) {
                LongStream.range(0, count).forEach(n -> context.collectWithTimestamp(count(n), n));
                context.emitWatermark(new Watermark(count));
              }
            }
            new CountDownLatch(1).await();
          }

          @Override
          public void cancel() {}
        });
  }

  private static final class OnTime extends KeyedProcessFunction<Long, Long, Long> {
    @Override
    public void processElement(Long number, Context context, Collector<Long> out) throws Exception {
      assertTrue(context.timerService().currentWatermark() < number, "a record is late");
      context.timerService().registerEventTimeTimer(call(number));
    }

    @Override
    public void onTimer(long at, OnTimerContext context, Collector<Long> out) {
      timers.incrementAndGet();
    }
  }

  @Test
  void anInFlightWatermarkFollowsAllRestoredRecords() throws Exception {
    try (RestartingJob job =
        unaligned(job(env -> thenNothing(env, 300).keyBy(n -> n).process(new OnTime()))).start()) {
      awaitSlowCalls();
      job.killAndRescale(1);
      job.killBeforeCommit();
      job.awaitRunning();
      assertEquals(0, timers.get());
      fastCalls = Long.MAX_VALUE;
      Await.until(BOUND, () -> timers.get() == 300, () -> timers + " timers have fired");
    }
  }

  private static DataStream<Long> slow(DataStream<Long> in, String uid) {
    return in.map(UnalignedTest::call, Types.LONG).uid(uid);
  }

  @Test
  void anotherVersionTakesTheRecordsOverOrNeedsConsent() throws Exception {
    LocalSavepoint kept;
    try (RestartingJob job = job(2_000, in -> slow(in.keyBy(n -> n), "slow")).start()) {
      awaitSlowCalls();
      kept = job.retainedCheckpoint(directory.resolve("kept"));
    }
    Steps rekeyed = in -> slow(in.keyBy(n -> n + 1), "slow");
    assertRefused(kept, "their keys have changed", rekeyed);
    assertRefused(kept, "their partitioning has changed", in -> slow(in.rebalance(), "slow"));
    assertRefused(kept, "no longer has their chain", in -> slow(in.keyBy(n -> n), "other"));
    assertRefused(
        kept,
        "their type has changed",
        in -> in.map(n -> n / 2.0).setParallelism(1).keyBy(n -> 0L).map(n -> n).uid("slow"));
    try (RestartingJob job =
        job(2_000, in -> slow(in.keyBy(n -> n), "slow").map(n -> n)).from(kept).start()) {
      assertEndsWithEachNumberOnce(job, 2_000);
    }

    JobArguments none = JobArguments.of(Map.of());
    JobDefinition next = JobDefinition.of(job(env -> rekeyed.after(numbers(env, 2_000))), none);
    var run = new LocalAttempt.Run("next", next, none, directory.resolve("next"), BOUND);
    calls.set(0);
    try (var attempt =
        new LocalAttempt(
            run, kept, new InheritedStates(true, Set.of("flink-control/cairn.unfinished")))) {
      attempt.start();
      attempt.awaitEnd(BOUND);
    }
    assertTrue(calls.get() > 0, "the version with consent has not run");
  }

  private void assertRefused(LocalSavepoint from, String why, Steps steps) throws Exception {
    try (RestartingJob job = job(2_000, steps).from(from).start()) {
      String message = assertThrows(LocalJobException.class, job::awaitEnd).getMessage();
      assertTrue(message.contains(why), message);
      assertTrue(message.contains("--drop-state flink-control/cairn.unfinished"), message);
    }
  }
}
