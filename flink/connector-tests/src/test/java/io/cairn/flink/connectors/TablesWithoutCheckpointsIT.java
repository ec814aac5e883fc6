package io.cairn.flink.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.flink.FlinkProgram;
import io.cairn.flink.adapter.plan.ProgramRunner;
import io.cairn.local.LocalJobException;
import io.cairn.local.LocalSavepoint;
import io.cairn.local.RestartingJob;
import io.cairn.localcluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.lib.NumberSequenceSource.NumberSequenceSplit;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiter;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.KafkaSourceBuilder;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.util.ExceptionUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs jobs that write tables and enable no checkpoints. Their source waits in the middle of its
 * input, where the tests take the checkpoints that a cluster may take.
 */
@Tag("full")
class TablesWithoutCheckpointsIT {
  private static final long ROWS = 40;
  private static final long MIDDLE = ROWS / 2;
  private static final Duration TIME_LIMIT = Duration.ofMinutes(2);
  private static final String OVERWRITING = "ICEBERG.*|PAIMON";
  private static final String FAILURE = "the last record is bad";

  private static volatile CompletableFuture<Void> secondHalf = new CompletableFuture<>();
  private static volatile long newest;
  private static volatile boolean fails;

  @TempDir Path directory;

  private static final class Halfway implements RateLimiter<NumberSequenceSplit> {
    @Override
    public CompletionStage<Void> acquire(int records) {
      return newest >= MIDDLE ? secondHalf : CompletableFuture.completedFuture(null);
    }
  }

  @BeforeEach
  void closeTheSecondHalf() {
    secondHalf = new CompletableFuture<>();
    newest = -1;
    fails = false;
  }

  private static Long generate(Long number) {
    if (fails && number == ROWS - 1) {
      throw new IllegalStateException(FAILURE);
    }
    newest = number;
    return number;
  }

  private static FlinkProgram program(TableSink sink, Path root, long rows, boolean overwrites) {
    return FlinkProgram.of(
            env -> {
              var source =
                  new DataGeneratorSource<Long>(
                      TablesWithoutCheckpointsIT::generate,
                      rows,
                      subtasks -> new Halfway(),
                      Types.LONG);
              var numbers = env.fromSource(source, WatermarkStrategy.noWatermarks(), "numbers");
              sink.write(numbers, root, overwrites);
              env.execute();
            })
        .with("parallelism.default", "1");
  }

  private static RestartingJob.Builder builder(FlinkProgram program) {
    return RestartingJob.of(program.job(), Map.of()).timeLimit(TIME_LIMIT);
  }

  private static void awaitMiddle(RestartingJob job) throws Exception {
    job.awaitRunning();
    Await.until(TIME_LIMIT, () -> newest >= MIDDLE, () -> "the job stays at " + newest);
  }

  /** Takes a checkpoint, and moves the job. The second checkpoint follows the first commit. */
  private static void disturb(RestartingJob job) throws Exception {
    awaitMiddle(job);
    job.checkpoint();
    job.checkpoint();
    job.rescale(1);
    job.checkpoint();
  }

  private static List<Long> below(long end) {
    return LongStream.range(0, end).boxed().toList();
  }

  private Path created(TableSink sink, String name) throws Exception {
    Path root = directory.resolve(name);
    sink.create(root);
    return root;
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = OVERWRITING)
  void anOverwriteReplacesItsTableOnce(TableSink sink) throws Exception {
    Path root = created(sink, "table");
    program(sink, root, 3, false).runOnFlink();
    try (RestartingJob job = builder(program(sink, root, ROWS, true)).start()) {
      disturb(job);
      assertEquals(below(3), sink.read(root));
      secondHalf.complete(null);
      job.awaitEnd();
    }
    assertEquals(below(ROWS), sink.read(root));
    assertEquals(2, sink.commits(root));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = OVERWRITING)
  void anEndlessOverwriteCommitsNothing(TableSink sink) throws Exception {
    Path root = created(sink, "table");
    try (RestartingJob job = builder(program(sink, root, Long.MAX_VALUE, true)).start()) {
      disturb(job);
    }
    assertEquals(0, sink.commits(root));
  }

  @ParameterizedTest
  @EnumSource(names = {"ICEBERG_FLINK_SINK", "PAIMON"})
  void anOverwriteCanBeStoppedButNotContinued(TableSink sink) throws Exception {
    Path root = created(sink, "table");
    FlinkProgram program = program(sink, root, ROWS, true);
    LocalSavepoint saved;
    // Paimon fails on purpose once it has committed a restored checkpoint.
    try (RestartingJob job = builder(program).maxRestarts(1).start()) {
      awaitMiddle(job);
      saved = job.stopWithSavepointAndKill(directory.resolve("savepoint"));
    }
    assertEquals(below(MIDDLE + 1), sink.read(root));
    secondHalf.complete(null);
    try (RestartingJob job = builder(program).from(saved).start()) {
      String thrown =
          ExceptionUtils.stringifyException(assertThrows(LocalJobException.class, job::awaitEnd));
      assertTrue(thrown.contains("overwrites a table cannot continue from state"), thrown);
    }
    assertEquals(below(MIDDLE + 1), sink.read(root));
  }

  @ParameterizedTest
  @EnumSource
  void aLoadThatFailsLeavesWhatItLeavesOnFlink(TableSink sink) throws Exception {
    fails = true;
    Path root = created(sink, "cairn");
    try (RestartingJob job = builder(program(sink, root, ROWS, false)).start()) {
      disturb(job);
      secondHalf.complete(null);
      assertFailure(assertThrows(LocalJobException.class, job::awaitEnd));
    }
    Path onFlink = created(sink, "flink");
    assertFailure(assertThrows(Exception.class, program(sink, onFlink, ROWS, false)::runOnFlink));
    assertEquals(sink.read(onFlink), sink.read(root));
    assertEquals(sink.commits(onFlink), sink.commits(root));
  }

  private static void assertFailure(Exception thrown) {
    String trace = ExceptionUtils.stringifyException(thrown);
    assertTrue(trace.contains(FAILURE), trace);
  }

  @ParameterizedTest
  @EnumSource
  void aLoadThatIsMovedHasEachRowOnce(TableSink sink) throws Exception {
    Path root = created(sink, "table");
    try (RestartingJob job = builder(program(sink, root, ROWS, false)).start()) {
      disturb(job);
      secondHalf.complete(null);
      job.awaitEnd();
    }
    assertEquals(below(ROWS), sink.read(root));
  }

  /** Release 0.6.0 has given such loads periodic checkpoints. */
  @ParameterizedTest
  @EnumSource(names = {"ICEBERG_FLINK_SINK", "PAIMON", "FILE_SINK", "PARTITIONED_FILES_SQL"})
  void aLoadContinuesFromTheStateOfOneWithCheckpoints(TableSink sink) throws Exception {
    Path root = created(sink, "table");
    FlinkProgram load = program(sink, root, ROWS, false);
    LocalSavepoint saved;
    try (RestartingJob job = builder(load.with("execution.checkpointing.interval", "1h")).start()) {
      awaitMiddle(job);
      saved = job.stopWithSavepoint(directory.resolve("savepoint"));
    }
    assertFalse(sink.read(root).isEmpty());
    secondHalf.complete(null);
    try (RestartingJob job = builder(load).from(saved).start()) {
      job.awaitEnd();
    }
    assertEquals(below(ROWS), sink.read(root));
  }

  /** With this version of Flink, Cairn cannot tell that SQL's file sink restores exactly. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PARTITIONED_FILES_SQL")
  void anEndlessJobThatAppendsCommitsWithItsDefaultCheckpoints(TableSink sink) throws Exception {
    Path root = created(sink, "table");
    try (RestartingJob job = builder(program(sink, root, Long.MAX_VALUE, false)).start()) {
      awaitMiddle(job);
      job.checkpoint();
      job.checkpoint();
      job.checkpoint();
    }
    assertEquals(below(MIDDLE + 1), sink.read(root));
  }

  /** The source commits its offsets at a checkpoint. It is only planned, so it needs no broker. */
  @Test
  void aKafkaSourceGetsDefaultCheckpointsOnlyIfItNeverStops() {
    assertTrue(takesCheckpoints(source -> source));
    assertFalse(takesCheckpoints(source -> source.setBounded(OffsetsInitializer.latest())));
    assertFalse(takesCheckpoints(source -> source.setUnbounded(OffsetsInitializer.latest())));
  }

  private static boolean takesCheckpoints(UnaryOperator<KafkaSourceBuilder<String>> ending) {
    KafkaSourceBuilder<String> source =
        KafkaSource.<String>builder()
            .setBootstrapServers("127.0.0.1:1")
            .setTopics("unused")
            .setValueOnlyDeserializer(new SimpleStringSchema());
    return ProgramRunner.plan(
            () -> {
              var env = StreamExecutionEnvironment.getExecutionEnvironment();
              env.fromSource(ending.apply(source).build(), WatermarkStrategy.noWatermarks(), "in")
                  .print();
              env.execute();
            },
            new Configuration(),
            TablesWithoutCheckpointsIT.class.getClassLoader())
        .takesCheckpoints();
  }
}
