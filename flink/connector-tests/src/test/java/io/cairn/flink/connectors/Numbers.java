package io.cairn.flink.connectors;

import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.connector.source.lib.NumberSequenceSource;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.connector.jdbc.JdbcConnectionOptions;
import org.apache.flink.connector.jdbc.JdbcExecutionOptions;
import org.apache.flink.connector.jdbc.JdbcStatementBuilder;
import org.apache.flink.connector.jdbc.core.datastream.sink.JdbcSink;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.filesystem.rollingpolicies.DefaultRollingPolicy;

/**
 * A program that writes the numbers 0, 1, 2 and so on to files that stay open across checkpoints,
 * and upserts each into the row of its last digit. A slow function keeps records in flight.
 *
 * @param directory has the output, and the files with which a test steers the program
 */
record Numbers(String url, String table, String directory) implements Serializable {
  static final int KEYS = 10;

  /** The function cannot be opened at this parallelism. */
  static final int TOO_WIDE = 4;

  /** One call in the upsert sink hangs while this file exists. */
  static final String HANG = "hang";

  /** The call that hangs creates this file. */
  static final String HANGS = "hangs";

  Path path(String name) {
    return Path.of(directory, name);
  }

  String createTable() {
    return "CREATE TABLE %s (id BIGINT PRIMARY KEY, n BIGINT, writer BIGINT, wrong INT DEFAULT 0)"
        .formatted(table);
  }

  /**
   * Returns the upsert. It counts a write as wrong if an older attempt makes it, or if it does not
   * follow the row's number. A newer attempt may go back.
   */
  private String upsert() {
    String skips = "excluded.n <> t.n + %d AND excluded.writer = t.writer".formatted(KEYS);
    return ("INSERT INTO %s AS t VALUES (?, ?, ?) ON CONFLICT (id) DO UPDATE SET n = excluded.n,"
            + " writer = excluded.writer, wrong = t.wrong"
            + " + (excluded.writer < t.writer OR %s)::int")
        .formatted(table, skips);
  }

  void define(StreamExecutionEnvironment env, int version, int parallelism) {
    env.setParallelism(parallelism).setMaxParallelism(8).enableCheckpointing(500);
    env.getCheckpointConfig().enableUnalignedCheckpoints();
    DataStream<String> lines =
        env.fromSource(
                new NumberSequenceSource(0, Long.MAX_VALUE - 1),
                WatermarkStrategy.noWatermarks(),
                "numbers")
            .uid("numbers")
            .setParallelism(1)
            .setMaxParallelism(1)
            .map(number -> after(4, number))
            .uid("pace")
            .setParallelism(1)
            .setMaxParallelism(1)
            .keyBy(number -> number % KEYS)
            .map(new Stamp(version))
            .uid("stamp");
    lines
        .sinkTo(
            FileSink.<String>forRowFormat(
                    new org.apache.flink.core.fs.Path(path("out").toUri()),
                    new SimpleStringEncoder<>())
                .withRollingPolicy(
                    DefaultRollingPolicy.builder()
                        .withRolloverInterval(Duration.ofHours(1))
                        .withInactivityInterval(Duration.ofHours(1))
                        .build())
                .build())
        .uid("files");
    lines.sinkTo(upserts()).uid("table");
  }

  private JdbcSink<String> upserts() {
    JdbcStatementBuilder<String> row =
        (statement, line) -> {
          hangIfTold();
          String[] parts = line.split(" ", -1);
          statement.setLong(1, Long.parseLong(parts[0]) % KEYS);
          statement.setLong(2, Long.parseLong(parts[0]));
          statement.setLong(3, Long.parseLong(parts[1]));
        };
    return JdbcSink.<String>builder()
        .withQueryStatement(upsert(), row)
        .withExecutionOptions(JdbcExecutionOptions.builder().withBatchSize(10).build())
        .buildAtLeastOnce(
            new JdbcConnectionOptions.JdbcConnectionOptionsBuilder()
                .withUrl(url)
                .withDriverName("org.postgresql.Driver")
                .build());
  }

  private static long after(long millis, long number) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    return number;
  }

  /** Swallows interrupts, as a loop that retries after any exception does. */
  private void hangIfTold() {
    try {
      if (Files.exists(path(HANG)) && path(HANGS).toFile().createNewFile()) {
        while (Files.exists(path(HANG))) {
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
          var unused = Thread.interrupted();
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Makes a line of a number, the time at which the attempt has opened it, and the version. */
  private static final class Stamp extends RichMapFunction<Long, String> {
    private static final long serialVersionUID = 1;

    private final int version;
    private long openedMillis;

    Stamp(int version) {
      this.version = version;
    }

    @Override
    public void open(OpenContext context) {
      if (getRuntimeContext().getTaskInfo().getIndexOfThisSubtask() == TOO_WIDE - 1) {
        throw new IllegalStateException("there are too few connections");
      }
      openedMillis = System.currentTimeMillis();
    }

    @Override
    public String map(Long number) {
      // Every tenth number takes long, so that others wait in the channels without piling up.
      return after(number % KEYS == 0 ? 25 : 0, number) + " " + openedMillis + " v" + version;
    }
  }
}
