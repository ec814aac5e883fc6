package io.cairn.flink.differential;

import io.cairn.api.JobArguments;
import io.cairn.flink.FlinkProgram;
import io.cairn.flink.exact.Lines;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.io.FinalizeOnMaster;
import org.apache.flink.api.common.io.OutputFormat;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.lib.NumberSequenceSource;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;

/**
 * A Flink program and what happens to it, both chosen by a seed.
 *
 * @param records how many numbers each source reads
 * @param sources each source with the stages that follow it
 * @param connected whether two sources meet in an operator with two inputs, and not in a union
 * @param stages the stages after the sources have met
 * @param failsAt after how many records an operator throws once, or 0 if none does
 * @param alignmentMillis after which time a checkpoint becomes unaligned, or -1 if none does
 */
@SuppressWarnings({"deprecation", "serial"}) // jobs still use SourceFunction and OutputFormat
record RandomProgram(
    long seed,
    int records,
    int parallelism,
    int intervalMillis,
    List<Branch> sources,
    boolean connected,
    List<Stage> stages,
    int failsAt,
    List<Step> steps,
    int alignmentMillis) {
  /** The file that gets a line for about every tenth record that reaches the sink. */
  static final String PROGRESS = "progress";

  static final String OUTPUT = "output";

  enum SourceKind {
    READER,
    FUNCTION,
    FUNCTION_THAT_KEEPS_ITS_LOCK,
    QUEUE
  }

  record Branch(SourceKind source, List<Stage> stages) {}

  /** What a user or a fault does to a running job. */
  enum Action {
    STOP_AND_RESUME,
    SAVEPOINT,
    RESCALE,
    KILL
  }

  /** An action, which is due when the file {@link #PROGRESS} has this many lines. */
  record Step(int progress, Action action, int parallelism) {}

  static RandomProgram of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int records = random.nextInt(300, 600);
    List<Branch> sources = new ArrayList<>();
    for (int left = random.nextInt(1, 3); left > 0; left--) {
      sources.add(new Branch(pick(SourceKind.values(), random), stages(random.nextInt(3), random)));
    }
    // A queue cannot replay its records, so its job must neither fail nor be rescaled.
    boolean replays = sources.stream().noneMatch(branch -> branch.source() == SourceKind.QUEUE);
    Action[] actions = Arrays.copyOf(Action.values(), replays ? Action.values().length : 2);
    List<Step> steps = new ArrayList<>();
    for (int progress : random.ints(random.nextInt(1, 4), 1, records / 15).sorted().toArray()) {
      steps.add(new Step(progress, pick(actions, random), random.nextInt(1, 4)));
    }
    return new RandomProgram(
        seed,
        records,
        random.nextInt(1, 4),
        random.nextInt(80, 300),
        sources,
        random.nextBoolean(),
        stages(random.nextInt(1, 4), random),
        replays && random.nextBoolean() ? random.nextInt(1, records / 4) : 0,
        steps,
        seed % 2 == 0 ? pick(new Integer[] {0, 0, 0, 20}, random) : -1);
  }

  private static <T> T pick(T[] all, SplittableRandom random) {
    return all[random.nextInt(all.length)];
  }

  private static List<Stage> stages(int count, SplittableRandom random) {
    return Stream.generate(() -> pick(Stage.values(), random)).limit(count).toList();
  }

  /** Returns the program with this parallelism. Its chains are the same for any parallelism. */
  FlinkProgram program(Evidence evidence, int tasks) {
    return FlinkProgram.of(
        env -> {
          define(env, evidence, tasks);
          env.execute("seed-" + seed);
        });
  }

  void define(StreamExecutionEnvironment env, Evidence evidence, int tasks) {
    env.configure(
        Configuration.fromMap(
            Map.of(
                "parallelism.default",
                Integer.toString(tasks),
                "execution.checkpointing.interval",
                intervalMillis + " ms",
                "execution.checkpointing.min-pause",
                "50 ms",
                "pipeline.auto-watermark-interval",
                "20 ms",
                "restart-strategy.type",
                "fixed-delay",
                "execution.checkpointing.tolerable-failed-checkpoints",
                "100",
                "restart-strategy.fixed-delay.attempts",
                "20",
                "restart-strategy.fixed-delay.delay",
                "10 ms")));
    if (alignmentMillis >= 0) {
      env.getCheckpointConfig().enableUnalignedCheckpoints();
      env.getCheckpointConfig().setAlignedCheckpointTimeout(Duration.ofMillis(alignmentMillis));
    }
    env.addSource(new SourceFunctions.Waiting(evidence))
        .uid("waiting")
        .sinkTo(new DiscardingSink<>())
        .uid("nowhere")
        .setParallelism(1);
    List<DataStream<Long>> branches = new ArrayList<>();
    for (Branch branch : sources) {
      String uid = "source-" + branches.size();
      branches.add(add(branch.stages(), read(env, branch.source(), uid, evidence), uid, evidence));
    }
    DataStream<Long> met = branches.get(0);
    if (branches.size() == 2) {
      met = connected ? Stage.counted(met, branches.get(1)).uid("met") : met.union(branches.get(1));
    }
    DataStream<Long> staged = add(stages, met, "stage", evidence);
    if (alignmentMillis >= 0) {
      // Records queue before a slow last operator, so that some are in flight at a checkpoint.
      staged = staged.keyBy(number -> number, Types.LONG).map(RandomProgram::slowly).uid("slow");
    }
    DataStream<Long> results = staged.map(new Witness(evidence, failsAt)).uid("witness");
    results.writeUsingOutputFormat(new Staged(evidence)).uid("staged");
    Lines.write(
        results, JobArguments.of(Map.of(Lines.OUTPUT, evidence.file(OUTPUT).toUri().toString())));
  }

  private static Long slowly(Long number) throws InterruptedException {
    Thread.sleep(5);
    return number;
  }

  private DataStream<Long> read(
      StreamExecutionEnvironment env, SourceKind kind, String uid, Evidence evidence) {
    if (kind == SourceKind.READER) {
      WatermarkStrategy<Long> watermarks =
          WatermarkStrategy.<Long>forMonotonousTimestamps()
              .withTimestampAssigner((number, none) -> number);
      return env.fromSource(new NumberSequenceSource(1, records), watermarks, "numbers")
          .uid(uid)
          .map(
              number -> {
                Thread.sleep(2);
                return number;
              })
          .uid(uid + "-pace")
          .transform("order", Types.LONG, new CallOrder(evidence, false))
          .uid(uid + "-order");
    }
    return env.addSource(
            kind == SourceKind.QUEUE
                ? new SourceFunctions.Consuming(records, evidence, uid)
                : new SourceFunctions.Replaying(records, kind != SourceKind.FUNCTION),
            Types.LONG)
        .uid(uid)
        .transform("order", Types.LONG, new CallOrder(evidence, false))
        .uid(uid + "-order")
        .setParallelism(1)
        .rebalance()
        .map(number -> number)
        .uid(uid + "-spread");
  }

  private static DataStream<Long> add(
      List<Stage> stages, DataStream<Long> input, String prefix, Evidence evidence) {
    DataStream<Long> stream = input;
    for (int index = 0; index < stages.size(); index++) {
      String uid = prefix + "-" + index;
      stream = stages.get(index).add(stream, uid, evidence).uid(uid);
    }
    return stream;
  }

  /** Reports the job's progress, and fails once. */
  private static final class Witness implements MapFunction<Long, Long> {
    private final Evidence evidence;
    private final int failsAt;
    private int seen;

    Witness(Evidence evidence, int failsAt) {
      this.evidence = evidence;
      this.failsAt = failsAt;
    }

    @Override
    public Long map(Long number) throws IOException {
      if (seen++ % 10 == 0) {
        evidence.note(PROGRESS, "");
      }
      if (seen == failsAt && evidence.isFirst("failed")) {
        throw new IOException("the failure that the seed has chosen");
      }
      return number;
    }
  }

  /**
   * Stands for a format that publishes in the end what its subtasks have handed in at their close.
   */
  private static final class Staged implements OutputFormat<Long>, FinalizeOnMaster {
    private final Evidence evidence;
    private boolean open;

    Staged(Evidence evidence) {
      this.evidence = evidence;
    }

    @Override
    public void configure(Configuration parameters) {}

    @Override
    public void open(InitializationContext context) {
      open = true;
      evidence.note("formats-opened", "");
    }

    @Override
    public void writeRecord(Long number) {}

    @Override
    public void close() {
      if (open) {
        open = false;
        evidence.note("formats-closed", "");
      }
    }

    @Override
    public void finalizeGlobal(FinalizationContext context) {
      evidence.note("finalized", "");
      evidence.require(
          evidence.lines("formats-opened").size() == evidence.lines("formats-closed").size(),
          "finalizeGlobal follows the close of each output format");
    }
  }
}
