package io.cairn.chaos;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializers;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A job whose input arrives when a test releases it, and not by the clock. It writes the same lines
 * as {@link PacedNumbers}, so {@link NumbersOutput} can check them.
 *
 * <p>The argument {@code gate} names a directory. The job reads the batch N of {@link #BATCH}
 * numbers once the file {@code released-N} exists there, and then creates the file {@code read-N}.
 */
public final class ReleasedNumbers implements Job {
  static final int BATCH = 5_000;

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI output = arguments.location("output");
    URI gate = arguments.location("gate");
    job.source("numbers", 1, () -> new Batches(Path.of(gate)), Serializers.longs())
        .keyBy(number -> number % PacedNumbers.KEYS, Long.class)
        .mapWithState("count", 4, Long.class, ReleasedNumbers::count, String.class)
        .rebalance()
        .sink("files", 2, () -> new TransactionalFileSink<>(output, line -> line));
  }

  private static String count(Long number, ValueState<Long> total) {
    total.put(total.getOr(0L) + 1);
    return number + " " + total.getOr(0L);
  }

  /** Emits the numbers of the batches that have been released. */
  static final class Batches implements Source<Long> {
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Path gate;
    private long next;

    Batches(Path gate) {
      this.gate = gate;
    }

    @Override
    public void open(TaskContext context) {
      next = context.restored().map(bytes -> ByteBuffer.wrap(bytes).getLong()).orElse(0L);
    }

    @Override
    public Poll poll(Output<Long> out) throws Exception {
      long batch = next / BATCH + 1;
      if (next % BATCH == 0 && !Files.exists(gate.resolve("released-" + batch))) {
        return Poll.idle(PAUSE);
      }
      out.emit(next++);
      if (next % BATCH == 0) {
        Files.writeString(gate.resolve("read-" + batch), "");
      }
      return Poll.more();
    }

    @Override
    public byte[] snapshot() {
      return ByteBuffer.allocate(Long.BYTES).putLong(next).array();
    }
  }
}
