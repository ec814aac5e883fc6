package io.cairn.flink.contracts;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.flink.FlinkProgram;
import io.cairn.local.RestartingJob;
import io.cairn.localcluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.operators.MailboxExecutor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.lib.NumberSequenceSource;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.runtime.state.StateSnapshotContext;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.KeyedProcessOperator;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.util.Collector;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that timers, notices and checkpoints reach an operator that is busy or blocked. */
@SuppressWarnings("serial")
@Tag("slow")
final class MailTest {
  private static final Duration BOUND = Duration.ofMinutes(1);

  private static final AtomicLong counted = new AtomicLong();
  private static volatile boolean released;
  private static volatile boolean waiting;

  @BeforeEach
  void reset() {
    counted.set(0);
    released = false;
    waiting = false;
  }

  private static RestartingJob start(
      Map<String, String> settings, UnaryOperator<DataStream<Long>> steps) throws IOException {
    FlinkProgram program =
        FlinkProgram.of(
            env -> {
              env.configure(Configuration.fromMap(settings));
              env.setParallelism(1).enableCheckpointing(1_000);
              WatermarkStrategy<Long> watermarks =
                  WatermarkStrategy.<Long>forMonotonousTimestamps()
                      .withTimestampAssigner((n, none) -> n);
              steps
                  .apply(
                      env.fromSource(
                          new NumberSequenceSource(1, Long.MAX_VALUE), watermarks, "numbers"))
                  .sinkTo(new DiscardingSink<>());
              env.execute();
            });
    return RestartingJob.of(program.job(), Map.of()).timeLimit(BOUND).start();
  }

  private static Long block(Long number) throws InterruptedException {
    waiting = true;
    new CountDownLatch(1).await();
    return number;
  }

  private static final class Ticking extends AbstractStreamOperator<Long>
      implements OneInputStreamOperator<Long, Long> {
    private boolean hasEmitted;

    @Override
    public void open() {
      var unused =
          getProcessingTimeService()
              .scheduleWithFixedDelay(
                  now -> {
                    // Only the ticks with no record since the last one are counted.
                    counted.set(hasEmitted ? 0 : counted.get() + 1);
                    hasEmitted = false;
                  },
                  10,
                  10);
    }

    @Override
    public void processElement(StreamRecord<Long> record) {
      hasEmitted = true;
      output.collect(record);
    }
  }

  @Test
  void timersFireUnderBackpressure() throws Exception {
    try (RestartingJob job =
        start(
            Map.of(),
            in ->
                in.transform("ticking", Types.LONG, new Ticking())
                    .rebalance()
                    .map(MailTest::block))) {
      job.awaitRunning();
      Await.until(BOUND, () -> waiting && counted.get() >= 30, () -> "the timer has stopped");
    }
  }

  /** After its snapshot, it yields until it hears that the checkpoint has completed. */
  private static final class Yielding extends AbstractStreamOperator<Long>
      implements OneInputStreamOperator<Long, Long> {
    private long pending;

    @Override
    public void snapshotState(StateSnapshotContext context) {
      pending = context.getCheckpointId();
    }

    @Override
    public void notifyCheckpointComplete(long id) {
      pending = 0;
    }

    @Override
    public void processElement(StreamRecord<Long> record) throws InterruptedException {
      MailboxExecutor mailbox =
          getContainingTask().getMailboxExecutorFactory().createExecutor(config.getChainIndex());
      while (pending > 0) {
        mailbox.yield();
      }
      counted.incrementAndGet();
    }
  }

  @Test
  void anOperatorThatYieldsHearsOfACompletedCheckpoint() throws Exception {
    try (RestartingJob job =
        start(Map.of(), in -> in.transform("yielding", Types.LONG, new Yielding()))) {
      for (int round = 0; round < 3; round++) {
        job.checkpoint();
        long before = counted.get();
        Await.until(BOUND, () -> counted.get() > before, () -> "the operator still yields");
      }
    }
  }

  /** Its first record sets timers that are all due at once, and that would take an hour. */
  private static final class Storm extends KeyedProcessOperator<Long, Long, Long> {
    Storm() {
      super(new SlowTimers());
    }

    @Override
    public boolean useInterruptibleTimers(ReadableConfig config) {
      return true;
    }
  }

  private static final class SlowTimers extends KeyedProcessFunction<Long, Long, Long> {
    @Override
    public void processElement(Long number, Context context, Collector<Long> out) {
      for (long timer = 1; number == 1 && timer <= 50_000; timer++) {
        context.timerService().registerEventTimeTimer(-timer);
      }
    }

    @Override
    public void onTimer(long at, OnTimerContext context, Collector<Long> out)
        throws InterruptedException {
      counted.incrementAndGet();
      if (!released) {
        Thread.sleep(70);
      }
    }
  }

  @Test
  void aCheckpointPassesBetweenInterruptibleTimers() throws Exception {
    Map<String, String> settings =
        Map.of(
            "execution.checkpointing.unaligned.enabled", "true",
            "execution.checkpointing.unaligned.interruptible-timers.enabled", "true");
    try (RestartingJob job =
        start(settings, in -> in.keyBy(n -> 0L).transform("storm", Types.LONG, new Storm()))) {
      Await.until(BOUND, () -> counted.get() > 0, () -> "no timer fires");
      job.checkpoint();
      assertTrue(counted.get() < 50_000, "the checkpoint has waited for all timers");
      released = true;
      Await.until(BOUND, () -> counted.get() == 50_000, () -> counted + " timers have fired");
    }
  }
}
