package io.cairn.flink.connectors;

import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.connector.jdbc.JdbcConnectionOptions;
import org.apache.flink.connector.jdbc.JdbcExecutionOptions;
import org.apache.flink.connector.jdbc.JdbcStatementBuilder;
import org.apache.flink.connector.jdbc.core.datastream.sink.JdbcSink;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * A program that upserts each number into the row of its last digit, with Flink's JDBC sink. Its
 * first attempt is slow, so a later one overtakes it. A test steers it by creating files.
 *
 * @param signals the directory of those files
 */
record Upserts(String url, String table, String signals) implements Serializable {
  static final int KEYS = 10;
  static final long COUNT = 10_000;

  /** A later attempt holds its last number for each key back until this file exists. */
  static final String FINISH = "finish";

  /** One call before the sink hangs while this file exists. */
  static final String HANG_BEFORE_SINK = "hang-before-sink";

  /** One call in the sink hangs while this file exists. */
  static final String HANG_IN_SINK = "hang-in-sink";

  /** The call that hangs creates this file. */
  static final String HANGS = "hangs";

  Path signal(String name) {
    return Path.of(signals, name);
  }

  void define(StreamExecutionEnvironment env, int batchSize, long flushMillis) {
    env.setParallelism(1).enableCheckpointing(1_000);
    JdbcStatementBuilder<Long> row =
        (statement, number) -> {
          hangIf(HANG_IN_SINK);
          statement.setLong(1, number % KEYS);
          statement.setLong(2, number);
        };
    env.fromSequence(0, COUNT - 1)
        .map(new Pace(this))
        .sinkTo(
            JdbcSink.<Long>builder()
                .withQueryStatement(
                    "INSERT INTO "
                        + table
                        + " VALUES (?, ?)"
                        + " ON CONFLICT (id) DO UPDATE SET n = excluded.n",
                    row)
                .withExecutionOptions(
                    JdbcExecutionOptions.builder()
                        .withBatchSize(batchSize)
                        .withBatchIntervalMs(flushMillis)
                        .build())
                .buildAtLeastOnce(
                    new JdbcConnectionOptions.JdbcConnectionOptionsBuilder()
                        .withUrl(url)
                        .withDriverName("org.postgresql.Driver")
                        .build()));
  }

  /** Swallows interrupts, as a loop that retries after any exception does. */
  private void hangIf(String name) {
    if (Files.exists(signal(name)) && !Files.exists(signal(HANGS))) {
      try {
        Files.createFile(signal(HANGS));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      while (Files.exists(signal(name))) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        var unused = Thread.interrupted();
      }
    }
  }

  private static final class Pace extends RichMapFunction<Long, Long> {
    private static final long serialVersionUID = 1;
    private final Upserts program;

    Pace(Upserts program) {
      this.program = program;
    }

    @Override
    public Long map(Long number) throws InterruptedException {
      if (getRuntimeContext().getTaskInfo().getAttemptNumber() == 0) {
        Thread.sleep(100);
        program.hangIf(HANG_BEFORE_SINK);
      }
      while (number == COUNT - KEYS && !Files.exists(program.signal(FINISH))) {
        Thread.sleep(50);
      }
      return number;
    }
  }
}
