package io.cairn.flink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.JobDefinitionException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.restartstrategy.RestartStrategies;
import org.apache.flink.api.common.state.CheckpointListener;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.ExecutionEnvironment;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.checkpoint.ListCheckpointed;
import org.apache.flink.streaming.api.functions.source.SourceFunction;
import org.apache.flink.util.CloseableIterator;
import org.junit.jupiter.api.Test;

/** Runs a program that is written with the interfaces that Flink 2 has removed. */
@SuppressWarnings({"deprecation", "try"})
final class Flink120Test {
  private static final int NUMBERS = 100;
  private static final AtomicBoolean HAS_FAILED = new AtomicBoolean();

  @Test
  void aSourceFunctionAndAFunctionThatOpensWithAConfigurationSurviveAFailure() throws Exception {
    List<Long> sums = new ArrayList<>();
    FlinkProgram.of(
            flink -> {
              flink.setParallelism(2).enableCheckpointing(50);
              flink.setRestartStrategy(RestartStrategies.fixedDelayRestart(1, 0));
              try (CloseableIterator<Long> rows =
                  flink
                      .addSource(new Numbers())
                      .keyBy(number -> 0, Types.INT)
                      .map(new Summing())
                      .executeAndCollect()) {
                rows.forEachRemaining(sums::add);
              }
            })
        .runOnCairn();

    assertEquals(LongStream.range(0, NUMBERS).map(n -> n * (n + 1) / 2).boxed().toList(), sums);
    assertEquals(true, HAS_FAILED.get());
  }

  /** Emits half of the numbers, and fails once when a checkpoint has them. */
  private static final class Numbers
      implements SourceFunction<Long>, ListCheckpointed<Long>, CheckpointListener {
    private static final long serialVersionUID = 1;
    private long next;
    private long saved;
    private volatile boolean cancelled;

    @Override
    public void run(SourceContext<Long> context) throws InterruptedException {
      while (next < NUMBERS && !cancelled) {
        synchronized (context.getCheckpointLock()) {
          if (next == NUMBERS / 2 && !HAS_FAILED.get()) {
            context.getCheckpointLock().wait(10);
          } else {
            context.collect(next++);
          }
        }
      }
    }

    @Override
    public void cancel() {
      cancelled = true;
    }

    @Override
    public List<Long> snapshotState(long checkpointId, long timestamp) {
      saved = next;
      return List.of(next);
    }

    @Override
    public void restoreState(List<Long> state) {
      next = state.get(0);
    }

    @Override
    public void notifyCheckpointComplete(long checkpointId) {
      if (saved == NUMBERS / 2 && !HAS_FAILED.getAndSet(true)) {
        throw new IllegalStateException("the test has asked for this failure");
      }
    }
  }

  private static final class Summing extends RichMapFunction<Long, Long> {
    private static final long serialVersionUID = 1;
    private transient ValueState<Long> sum;

    @Override
    public void open(Configuration parameters) {
      sum = getRuntimeContext().getState(new ValueStateDescriptor<>("sum", Types.LONG, 0L));
    }

    @Override
    public Long map(Long number) throws Exception {
      sum.update(sum.value() + number);
      return sum.value();
    }
  }

  @Test
  void aDataSetProgramIsRefusedAsBatchModeIs() {
    FlinkProgram program =
        FlinkProgram.of(
            unused -> ExecutionEnvironment.getExecutionEnvironment().fromElements(1).print());
    String message = assertThrows(JobDefinitionException.class, program::runOnCairn).getMessage();
    assertTrue(message.contains("the DataSet API, which runs in batch mode"), message);
  }
}
