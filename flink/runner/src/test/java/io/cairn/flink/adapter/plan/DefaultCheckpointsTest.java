package io.cairn.flink.adapter.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.flink.adapter.plan.DefaultCheckpoints.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.state.CheckpointListener;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.connector.file.src.reader.TextLineInputFormat;
import org.apache.flink.core.fs.Path;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which checkpoints the jobs with Flink's own connectors get if they enable none. */
@SuppressWarnings({"deprecation", "serial"})
final class DefaultCheckpointsTest {
  private static Plan plan(Map<String, String> settings, Consumer<StreamExecutionEnvironment> job) {
    return ProgramRunner.plan(
        () -> {
          var env = StreamExecutionEnvironment.getExecutionEnvironment();
          job.accept(env);
          env.execute();
        },
        Configuration.fromMap(settings),
        DefaultCheckpointsTest.class.getClassLoader());
  }

  private static Kind kindOf(Plan plan) {
    Kind kind =
        plan.takesAllCheckpoints() ? Kind.ALL : plan.takesCheckpoints() ? Kind.LAST : Kind.NONE;
    assertEquals(kind != Kind.ALL, plan.beginsAgain());
    assertEquals(kind != Kind.ALL, plan.reasonAgainstCheckpoints().isPresent());
    assertEquals(
        kind != Kind.ALL, Long.valueOf(0).equals(plan.submission().policy().get("intervalMillis")));
    return kind;
  }

  private static Kind kindOf(Consumer<StreamExecutionEnvironment> job) {
    return kindOf(plan(Map.of(), job));
  }

  private static DataStream<Long> generate(StreamExecutionEnvironment env, long count) {
    var source = new DataGeneratorSource<Long>(n -> n, count, Types.LONG);
    return env.fromSource(source, WatermarkStrategy.noWatermarks(), "numbers");
  }

  private static void toFiles(DataStream<Long> numbers) {
    var sink = FileSink.forRowFormat(new Path("file:///unused"), new SimpleStringEncoder<Long>());
    numbers.sinkTo(sink.build()).name("files");
  }

  @Test
  void aCommitGoalEnablesCheckpointsAndRestartsAsAnIntervalDoes() {
    Plan plan = plan(Map.of("cairn.commit-goal", "200 ms"), env -> toFiles(generate(env, 1_000)));

    assertEquals(Kind.ALL, kindOf(plan));
    assertEquals(200, plan.submission().policy().get("commitGoalMillis"));
    assertTrue(plan.submission().policy().get("maxRestarts") > 0);
  }

  @Test
  void aFileSinkIsWarnedOfOnlyIfCheckpointsAreFrequent() {
    var env = new StreamExecutionEnvironment();
    toFiles(generate(env, 1_000));
    StreamGraph graph = env.getStreamGraph();

    List<String> warnings = FrequentCommits.warnings(graph, Map.of("commitGoalMillis", 200L));

    assertEquals(1, warnings.size());
    assertTrue(
        warnings.get(0).startsWith("each subtask of 'files: Writer' may write 864000 files"),
        warnings.get(0));
    assertEquals(List.of(), FrequentCommits.warnings(graph, Map.of("intervalMillis", 1_000L)));
  }

  @Test
  void aLoadIntoFilesGetsOnlyItsLastCheckpoint() {
    Plan plan = plan(Map.of(), env -> toFiles(generate(env, 1_000_000_000)));
    assertEquals(Kind.LAST, kindOf(plan));
    assertEquals(
        Optional.of("operator 'files: Writer' could commit a part of its bounded input"),
        plan.reasonAgainstCheckpoints());
    assertEquals(Kind.LAST, kindOf(env -> toFiles(env.fromData(1L, 2L))));
    assertEquals(Kind.LAST, kindOf(env -> toFiles(env.fromCollection(List.of(1L, 2L)))));
  }

  @Test
  void aDirectoryIsEndlessIfItIsWatched() {
    var files = FileSource.forRecordStreamFormat(new TextLineInputFormat(), new Path("/unused"));
    Consumer<StreamExecutionEnvironment> copy =
        env ->
            toFiles(
                env.fromSource(files.build(), WatermarkStrategy.noWatermarks(), "lines")
                    .map(line -> Long.valueOf(line)));
    assertEquals(Kind.LAST, kindOf(copy));
    files.monitorContinuously(Duration.ofSeconds(1));
    assertEquals(Kind.ALL, kindOf(copy));
  }

  @Test
  void theSettingsOfALoadDecideFirst() {
    Consumer<StreamExecutionEnvironment> load = env -> toFiles(generate(env, 10));
    assertEquals(Kind.ALL, kindOf(plan(Map.of("execution.checkpointing.interval", "1 s"), load)));
    assertEquals(Kind.NONE, kindOf(plan(Map.of(FlinkSettings.FLINK_DEFAULTS, "true"), load)));
  }

  @Test
  void aGeneratorThatCannotEndCountsAsEndless() {
    assertEquals(Kind.ALL, kindOf(env -> toFiles(generate(env, Long.MAX_VALUE))));
    assertEquals(Kind.ALL, kindOf(env -> toFiles(generate(env, Integer.MAX_VALUE))));
    assertEquals(Kind.ALL, kindOf(env -> toFiles(env.fromSequence(1, Integer.MAX_VALUE))));
    assertEquals(
        Kind.ALL, kindOf(env -> toFiles(env.fromSequence(Long.MIN_VALUE + 2, Long.MAX_VALUE))));
  }

  private static final class Listening implements MapFunction<Long, Long>, CheckpointListener {
    @Override
    public Long map(Long number) {
      return number;
    }

    @Override
    public void notifyCheckpointComplete(long checkpointId) {}
  }

  @Test
  void aLoadKeepsAllCheckpointsOnlyIfNothingActsOnThem() {
    assertEquals(Kind.ALL, kindOf(env -> generate(env, 10).keyBy(n -> n).sum(0).print()));
    assertEquals(Kind.NONE, kindOf(env -> generate(env, 10).map(new Listening()).print()));
  }

  @Test
  void anEndlessPipelineKeepsThemIfItCommits() {
    assertEquals(
        Kind.ALL, kindOf(env -> toFiles(generate(env, Long.MAX_VALUE).union(generate(env, 10)))));
    assertEquals(
        Kind.ALL,
        kindOf(
            env -> {
              toFiles(generate(env, 10));
              toFiles(generate(env, Long.MAX_VALUE));
            }));
  }

  @Test
  void aLoadBesideAnEndlessPipelineDoesNotWaitForTheEndOfTheJob() {
    assertEquals(
        Kind.NONE,
        kindOf(
            env -> {
              toFiles(generate(env, 10));
              generate(env, Long.MAX_VALUE).print();
            }));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          false | 'datagen'
          true  | 'datagen', 'number-of-rows' = '10'
          true  | 'datagen', 'fields.n.kind'='sequence', 'fields.n.start'='1', 'fields.n.end'='9'
          true  | 'filesystem', 'path' = '/unused', 'format' = 'csv'
          false | 'filesystem', 'path'='/unused', 'format'='csv', 'source.monitor-interval'='1 s'
          true  | VALUES
          """)
  void theOptionsOfATableSayWhetherItEnds(boolean ends, String connector) throws IOException {
    var env = StreamExecutionEnvironment.getExecutionEnvironment();
    var tables = StreamTableEnvironment.create(env);
    tables.executeSql(
        connector.equals("VALUES")
            ? "CREATE VIEW input (n) AS VALUES (1), (2)"
            : "CREATE TABLE input (n INT) WITH ('connector' = " + connector + ")");
    tables.toDataStream(tables.from("input")).print();
    StreamGraph graph = env.getStreamGraph();
    StreamNode source = graph.getStreamNode(graph.getSourceIDs().iterator().next());
    assertEquals(ends, BoundedSources.ends(OperatorParts.of(source)));
  }
}
