package io.cairn.chaos;

import io.cairn.api.InputProgress;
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
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * A job whose input arrives by the wall clock, at rates that a test can change. It counts the
 * numbers 0, 1, 2 and so on by key, and writes each number with its count. The output is the same
 * in every run, so {@link NumbersOutput} can check it at any time.
 *
 * <p>The argument {@code schedule} names a file with lines of a time in milliseconds since 1970 and
 * the numbers per second from then on. The argument {@code workMicros} says how long each takes.
 */
public final class PacedNumbers implements Job {
  static final int KEYS = 1_009;

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI output = arguments.location("output");
    URI schedule = arguments.location("schedule");
    long workNanos = 1_000 * arguments.integer("workMicros", 0, 1_000_000, 0);
    job.keepParallelism("numbers", "files");
    job.source("numbers", 1, () -> new Arrivals(Path.of(schedule)), Serializers.longs())
        .keyBy(number -> number % KEYS, Long.class)
        .mapWithState(
            "count",
            2,
            Long.class,
            (number, total) -> count(number, total, workNanos),
            String.class)
        .rebalance()
        .sink("files", 1, () -> new TransactionalFileSink<>(output, line -> line));
  }

  /** It waits instead of computing, so that more tasks are faster even on few processors. */
  private static String count(Long number, ValueState<Long> total, long workNanos) {
    long until = System.nanoTime() + workNanos;
    while (until - System.nanoTime() > 0) {
      LockSupport.parkNanos(until - System.nanoTime());
    }
    total.put(total.getOr(0L) + 1);
    return number + " " + total.getOr(0L);
  }

  /** Emits the numbers that have arrived, and knows how many wait. */
  static final class Arrivals implements Source<Long> {
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Path schedule;
    private long next;
    private long arrived;

    Arrivals(Path schedule) {
      this.schedule = schedule;
    }

    @Override
    public void open(TaskContext context) {
      next = context.restored().map(bytes -> ByteBuffer.wrap(bytes).getLong()).orElse(0L);
    }

    @Override
    public Poll poll(Output<Long> out) throws Exception {
      if (next >= arrived) {
        arrived = arrivedByNow();
        return Poll.idle(PAUSE);
      }
      out.emit(next++);
      return Poll.more();
    }

    private long arrivedByNow() throws IOException {
      List<String> lines = Files.readAllLines(schedule);
      long until = System.currentTimeMillis();
      long thousandths = 0;
      for (int i = lines.size() - 1; i >= 0; i--) {
        String[] words = lines.get(i).split(" ", -1);
        long from = Math.min(until, Long.parseLong(words[0]));
        thousandths += (until - from) * Long.parseLong(words[1]);
        until = from;
      }
      return thousandths / 1_000;
    }

    @Override
    public Optional<InputProgress> inputProgress() throws IOException {
      return Optional.of(new InputProgress(next, Math.max(0, arrivedByNow() - next)));
    }

    @Override
    public byte[] snapshot() {
      return ByteBuffer.allocate(Long.BYTES).putLong(next).array();
    }
  }
}
