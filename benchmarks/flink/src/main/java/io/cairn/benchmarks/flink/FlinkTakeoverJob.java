package io.cairn.benchmarks.flink;

import io.cairn.benchmarks.takeover.OutputLine;
import io.cairn.benchmarks.takeover.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFlatMapFunction;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.runtime.state.FunctionInitializationContext;
import org.apache.flink.runtime.state.FunctionSnapshotContext;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.filesystem.bucketassigners.BasePathBucketAssigner;
import org.apache.flink.streaming.api.functions.sink.filesystem.rollingpolicies.OnCheckpointRollingPolicy;
import org.apache.flink.streaming.api.functions.source.legacy.SourceFunction;
import org.apache.flink.util.Collector;

/** Implements a {@link Workload} as a job of Flink. Its file sink commits at each checkpoint. */
// Flink's newer source API would need five classes for the same source.
@SuppressWarnings("deprecation")
final class FlinkTakeoverJob {
  private FlinkTakeoverJob() {}

  static void define(StreamExecutionEnvironment flink, Configuration settings) {
    Workload workload = Workload.parse(settings.getString("takeover.workload", ""));
    var output = new org.apache.flink.core.fs.Path(settings.getString("takeover.output", ""));
    flink
        .addSource(new Numbers(workload), "numbers", Types.LONG)
        .keyBy(workload::keyOf, Types.LONG)
        .flatMap(new Keep(workload, settings.getString("takeover.owners", "")))
        .sinkTo(
            FileSink.forRowFormat(output, new SimpleStringEncoder<String>())
                .withBucketAssigner(new BasePathBucketAssigner<>())
                .withRollingPolicy(OnCheckpointRollingPolicy.build())
                .build());
  }

  /** Emits the numbers that are due. */
  private static final class Numbers implements SourceFunction<Long>, CheckpointedFunction {
    private static final long serialVersionUID = 1;
    private static final int BATCH = 128;
    private static final long IDLE_MILLIS = 2;

    private final Workload workload;
    private volatile boolean cancelled;
    private long next;

    /** When the last number that fills the state was emitted, or 0 before that. */
    private long fullMillis;

    @SuppressWarnings("NullAway.Init") // initializeState() sets this field before any use.
    private transient ListState<long[]> saved;

    Numbers(Workload workload) {
      this.workload = workload;
    }

    @Override
    public void initializeState(FunctionInitializationContext context) throws Exception {
      saved =
          context
              .getOperatorStateStore()
              .getListState(new ListStateDescriptor<>("position", long[].class));
      for (long[] position : saved.get()) {
        next = position[0];
        fullMillis = position[1];
      }
    }

    @Override
    public void snapshotState(FunctionSnapshotContext context) throws Exception {
      saved.update(List.of(new long[] {next, fullMillis}));
    }

    @Override
    public void run(SourceContext<Long> out) throws InterruptedException {
      while (!cancelled) {
        if (!emitDue(out)) {
          Thread.sleep(IDLE_MILLIS);
        }
      }
    }

    /** Emits a batch, and returns whether more numbers are due. */
    private boolean emitDue(SourceContext<Long> out) {
      synchronized (out.getCheckpointLock()) {
        long now = System.currentTimeMillis();
        if (fullMillis == 0 && !workload.fills(next)) {
          fullMillis = now;
        }
        long due = workload.dueAfter(fullMillis == 0 ? 0 : now - fullMillis);
        for (long end = Math.min(due, next + BATCH); next < end; next++) {
          out.collect(next);
        }
        return next < due;
      }
    }

    @Override
    public void cancel() {
      cancelled = true;
    }
  }

  /** Stores each number, and reports the number that it replaces. */
  private static final class Keep extends RichFlatMapFunction<Long, String> {
    private static final long serialVersionUID = 1;

    private final Workload workload;

    /** The directory in which the task tells the benchmark the id of its process. */
    private final String owners;

    private int instance;
    private long openedMillis;

    @SuppressWarnings("NullAway.Init") // open() sets this field before any use.
    private transient SplittableRandom random;

    @SuppressWarnings("NullAway.Init") // open() sets this field before any use.
    private transient ValueState<byte[]> value;

    Keep(Workload workload, String owners) {
      this.workload = workload;
      this.owners = owners;
    }

    @Override
    public void open(OpenContext context) throws IOException {
      value = getRuntimeContext().getState(new ValueStateDescriptor<>("value", byte[].class));
      instance = getRuntimeContext().getTaskInfo().getIndexOfThisSubtask();
      random = new SplittableRandom();
      openedMillis = System.currentTimeMillis();
      Files.writeString(Path.of(owners, "" + instance), "" + ProcessHandle.current().pid());
    }

    @Override
    public void flatMap(Long number, Collector<String> out) throws IOException {
      if (!workload.fills(number)) {
        byte[] before = value.value();
        long previous = before == null ? -1 : workload.numberIn(before);
        long now = System.currentTimeMillis();
        out.collect(new OutputLine(number, previous, instance, openedMillis, now).text());
      }
      value.update(workload.value(number, random));
    }
  }
}
