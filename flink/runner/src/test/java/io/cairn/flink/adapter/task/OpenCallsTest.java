package io.cairn.flink.adapter.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.agent.runtime.TaskLoad;
import io.cairn.flink.FlinkProgram;
import io.cairn.local.RestartingJob;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.streaming.api.datastream.AsyncDataStream;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.functions.async.AsyncFunction;
import org.apache.flink.streaming.api.functions.async.ResultFuture;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.apache.flink.streaming.api.functions.source.legacy.SourceFunction;
import org.apache.flink.table.runtime.operators.TableKeyedAsyncWaitOperatorFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Flink's asynchronous operators count as busy by the share of their capacity that they use. */
@SuppressWarnings("deprecation") // SourceFunction is the shortest source that stays open
@Tag("slow")
class OpenCallsTest {
  private static final int CAPACITY = 10;
  private static final long TIMEOUT_MILLIS = TimeUnit.HOURS.toMillis(1);
  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(45);

  /** How the job's last task has spent a period. Time spent on calls is never a stall. */
  private record Spent(long busyPercent, long callPercent) {}

  private record Unanswered() implements AsyncFunction<Long, Long> {
    @Override
    public void asyncInvoke(Long number, ResultFuture<Long> answer) {}
  }

  /** Emits some numbers, and then waits until it is interrupted. */
  private record Numbers(long count) implements SourceFunction<Long> {
    @Override
    public void run(SourceContext<Long> out) throws InterruptedException {
      for (long n = 0; n < count; n++) {
        out.collect(n);
      }
      new CountDownLatch(1).await();
    }

    @Override
    public void cancel() {}
  }

  private static DataStream<Long> unordered(DataStream<Long> numbers, long timeoutMillis) {
    return AsyncDataStream.unorderedWait(
        numbers, new Unanswered(), timeoutMillis, TimeUnit.MILLISECONDS, CAPACITY);
  }

  @Test
  void belowItsCapacityAnOperatorIsPartlyBusy() throws Exception {
    assertSpends(
        new Spent(80, 80),
        8,
        numbers ->
            AsyncDataStream.orderedWait(
                numbers, new Unanswered(), TIMEOUT_MILLIS, TimeUnit.MILLISECONDS, CAPACITY));
  }

  @Test
  void atItsCapacityAnOperatorInsideAChainWaitsForCalls() throws Exception {
    assertSpends(
        new Spent(100, 100),
        20,
        numbers -> unordered(numbers.rebalance().map(n -> n, Types.LONG), TIMEOUT_MILLIS));
  }

  @Test
  void aWaitWithoutATimeoutIsBusyButCanBeAStall() throws Exception {
    assertSpends(new Spent(100, 0), 20, numbers -> unordered(numbers.rebalance(), 0));
  }

  @Test
  void lookupsOfSqlInKeyOrderCountToo() throws Exception {
    assertSpends(
        new Spent(60, 60),
        6,
        numbers ->
            numbers
                .keyBy(n -> n, Types.LONG)
                .transform(
                    "lookup",
                    Types.LONG,
                    new TableKeyedAsyncWaitOperatorFactory<Long, Long, Long>(
                        new Unanswered(), n -> n, TIMEOUT_MILLIS, CAPACITY)));
  }

  /** Runs a job until a period shows the expected times, and fails if none does. */
  private static void assertSpends(Spent expected, long count, UnaryOperator<DataStream<Long>> body)
      throws Exception {
    FlinkProgram program =
        FlinkProgram.of(
            env -> {
              env.setParallelism(1);
              body.apply(env.addSource(new Numbers(count))).sinkTo(new DiscardingSink<>());
              env.execute();
            });
    try (RestartingJob job = RestartingJob.of(program.job(), Map.of()).start()) {
      job.awaitRunning();
      long deadline = System.nanoTime() + PATIENCE_NANOS;
      Spent spent = period(job, count);
      while (!spent.equals(expected) && System.nanoTime() < deadline) {
        spent = period(job, count);
      }
      assertEquals(List.of(), job.failures());
      assertEquals(expected, spent);
    }
  }

  private static Spent period(RestartingJob job, long count) {
    TaskLoad before = last(job);
    LockSupport.parkNanos(PERIOD_NANOS);
    TaskLoad now = last(job);
    long busy = now.busyNanos() - before.busyNanos();
    long calls = now.callNanos() - before.callNanos();
    long all = busy + now.idleNanos() - before.idleNanos();
    // A task is also busy while it opens its operators, before it has read the records.
    return before.read() < Math.min(count, CAPACITY)
        ? new Spent(0, 0)
        : new Spent(Math.round(100.0 * busy / all), Math.round(100.0 * calls / all));
  }

  private static TaskLoad last(RestartingJob job) {
    return job.loads().stream().max(Comparator.comparingInt(TaskLoad::number)).orElseThrow();
  }
}
