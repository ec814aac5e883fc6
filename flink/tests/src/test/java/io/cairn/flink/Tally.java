package io.cairn.flink;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.runtime.state.FunctionInitializationContext;
import org.apache.flink.runtime.state.FunctionSnapshotContext;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.SingleOutputStreamOperator;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.functions.sink.filesystem.rollingpolicies.OnCheckpointRollingPolicy;
import org.apache.flink.util.Collector;

/** A program in several versions, whose output shows whether each has had its state. */
public final class Tally {
  static final int KEYS = 5;

  private Tally() {}

  /**
   * Runs the program.
   *
   * @param arguments the output directory, and the version
   */
  public static void main(String[] arguments) throws Exception {
    int version = Integer.parseInt(arguments[1]);
    StreamExecutionEnvironment flink = StreamExecutionEnvironment.getExecutionEnvironment();
    DataStream<Long> numbers = numbers(flink, Long.MAX_VALUE).setParallelism(1);
    if (version > 1) {
      numbers = numbers.filter(number -> number >= 0).setParallelism(1);
    }
    SingleOutputStreamOperator<String> lines =
        numbers
            .keyBy(number -> number % KEYS, Types.LONG)
            .process(new Counting(), Types.STRING)
            .uid(version == 3 ? "forgetful" : "count")
            .name("count " + version);
    if (version > 1) {
      lines = lines.rebalance().map(new Noting<>(), Types.STRING).uid("added");
    }
    lines.map(line -> line + ",v" + version, Types.STRING).sinkTo(sink(arguments[0])).uid("files");
    flink.execute();
  }

  static SingleOutputStreamOperator<Long> numbers(StreamExecutionEnvironment flink, long count) {
    var source =
        new DataGeneratorSource<Long>(
            n -> n, count, RateLimiterStrategy.perSecond(200), Types.LONG);
    return flink.fromSource(source, WatermarkStrategy.noWatermarks(), "numbers").uid("numbers");
  }

  static FileSink<String> sink(String directory) {
    return FileSink.forRowFormat(
            new org.apache.flink.core.fs.Path(directory), new SimpleStringEncoder<String>())
        .withRollingPolicy(OnCheckpointRollingPolicy.build())
        .build();
  }

  /** Returns the committed lines below a directory, each divided at its commas. */
  static List<List<String>> committed(Path directory) throws IOException {
    List<List<String>> lines = new ArrayList<>();
    File[] entries = Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0]);
    for (File entry : entries) {
      if (entry.isDirectory()) {
        lines.addAll(committed(entry.toPath()));
      } else if (entry.getName().startsWith("part-")) {
        Files.readAllLines(entry.toPath()).forEach(line -> lines.add(List.of(line.split(",", -1))));
      }
    }
    return lines;
  }

  private static final class Counting extends KeyedProcessFunction<Long, Long, String> {
    private static final long serialVersionUID = 1;

    @Override
    public void processElement(Long number, Context context, Collector<String> out)
        throws IOException {
      ValueState<Long> count =
          getRuntimeContext().getState(new ValueStateDescriptor<>("count", Types.LONG));
      count.update(count.value() == null ? 1 : count.value() + 1);
      out.collect(number + "," + count.value());
    }
  }

  /**
   * Keeps its subtask's index in union state, and fails unless it gets those of all subtasks back.
   */
  static final class Noting<T> extends RichMapFunction<T, T> implements CheckpointedFunction {
    private static final long serialVersionUID = 1;
    private transient ListState<Integer> indexes;

    @Override
    public void initializeState(FunctionInitializationContext context) throws Exception {
      indexes =
          context
              .getOperatorStateStore()
              .getUnionListState(new ListStateDescriptor<>("indexes", Types.INT));
      List<Integer> restored = new ArrayList<>();
      indexes.get().forEach(restored::add);
      int subtasks = getRuntimeContext().getTaskInfo().getNumberOfParallelSubtasks();
      if (!restored.isEmpty() && restored.size() != subtasks) {
        throw new IllegalStateException("the union state is " + restored);
      }
    }

    @Override
    public void snapshotState(FunctionSnapshotContext context) throws Exception {
      indexes.update(List.of(getRuntimeContext().getTaskInfo().getIndexOfThisSubtask()));
    }

    @Override
    public T map(T value) {
      return value;
    }
  }
}
