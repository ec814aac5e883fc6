package io.cairn.flink.exact;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import io.cairn.flink.FlinkProgram;
import io.cairn.local.LocalJob;
import io.cairn.local.LocalJobException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.runtime.state.FunctionInitializationContext;
import org.apache.flink.runtime.state.FunctionSnapshotContext;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares operators that ask more of the runtime than keyed state with Flink, under all faults.
 */
@Tag("full")
final class OperatorsTest {
  @TempDir Path directory;

  @Test
  void aCoordinatorInTheMiddleOfAJobIsCheckpointedWithItsEvents() throws Exception {
    SameAsFlink.of(
            directory,
            (env, arguments) -> {
              // The second checkpoint begins only when the answers before the first have arrived.
              var numbers = Numbers.of(arguments, "numbers").endingAfter(Echo.ALL_ANSWERED, 2);
              Lines.write(
                  numbers
                      .addTo(env, Numbers.eventTime())
                      .rebalance()
                      .transform("echo", Types.LONG, new Echo(arguments.text(Gate.ARGUMENT))),
                  arguments);
              env.execute();
            })
        .checkpointingEvery(Duration.ofMillis(20))
        .counting(gate -> assertTrue(gate.counted(Echo.RESTORED) > 0))
        .check(Fault.ALL);
  }

  /** The windows emit 38 MB, which is far more than the channels to the slow operator can hold. */
  @Test
  void timersAndBarriersKeepTheirOrderUnderLongBackpressure() throws Exception {
    SameAsFlink.of(
            directory,
            (env, arguments) -> {
              Lines.write(
                  Numbers.read(env, arguments)
                      .keyBy(n -> n % 600)
                      .window(TumblingEventTimeWindows.of(Duration.ofSeconds(3)))
                      .reduce(Long::sum)
                      .map(sum -> sum + " ".repeat(32_000))
                      .rebalance()
                      .map(OperatorsTest::stripSlowly),
                  arguments);
              env.execute();
            })
        .checkpointingEvery(Duration.ofMillis(100))
        .check(Fault.ALL);
  }

  private static String stripSlowly(String text) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5)); // This imitates a call to a service.
    return text.strip();
  }

  @Test
  void everySubtaskGetsAllUnionStateAtEachRestore() throws Exception {
    SameAsFlink.of(
            directory,
            (env, arguments) -> {
              Lines.write(
                  Numbers.read(env, arguments)
                      .rebalance()
                      .map(new RollCall(arguments.text(Gate.ARGUMENT))),
                  arguments);
              env.execute();
            })
        .counting(
            gate ->
                Stream.of("[0/1]", "[0/2, 1/2]", "[0/3, 1/3, 2/3]")
                    .forEach(all -> assertTrue(gate.counted(all) > 0, all)))
        .check(Fault.ALL);
  }

  /** Keeps the name of its subtask in union state, and fails if a restore lacks any name. */
  private static final class RollCall extends RichMapFunction<Long, Long>
      implements CheckpointedFunction {
    private final String gate;
    private transient ListState<String> names;

    RollCall(String gate) {
      this.gate = gate;
    }

    @Override
    public void initializeState(FunctionInitializationContext context) throws Exception {
      names =
          context
              .getOperatorStateStore()
              .getUnionListState(new ListStateDescriptor<>("names", String.class));
      if (context.isRestored()) {
        List<String> all = StreamSupport.stream(names.get().spliterator(), false).sorted().toList();
        assertTrue(all.get(0).endsWith("/" + all.size()), all::toString);
        Gate.named(gate).count(all.toString());
      }
    }

    @Override
    public void snapshotState(FunctionSnapshotContext context) throws Exception {
      var task = getRuntimeContext().getTaskInfo();
      names.update(
          List.of(task.getIndexOfThisSubtask() + "/" + task.getNumberOfParallelSubtasks()));
    }

    @Override
    public Long map(Long number) {
      return number;
    }
  }

  @Test
  void aFailedSnapshotIsReportedByItsCause() {
    Job job =
        FlinkProgram.of(
                env -> {
                  env.enableCheckpointing(1_000);
                  env.fromSequence(0, 9).map(new FullDisk());
                  env.execute();
                })
            .job();
    String reason =
        assertThrows(LocalJobException.class, () -> LocalJob.run(job, Map.of())).getMessage();
    assertTrue(reason.endsWith("failed: IOException: the disk is full"), reason);
  }

  private static final class FullDisk implements MapFunction<Long, Long>, CheckpointedFunction {
    @Override
    public void initializeState(FunctionInitializationContext context) {}

    @Override
    public void snapshotState(FunctionSnapshotContext context) throws IOException {
      throw new IOException("the disk is full");
    }

    @Override
    public Long map(Long number) {
      return number;
    }
  }
}
