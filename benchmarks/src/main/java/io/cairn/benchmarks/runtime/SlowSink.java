package io.cairn.benchmarks.runtime;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import io.cairn.api.ValueState;
import io.cairn.api.generator.GeneratorSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A job that is always under backpressure. Its sources emit as fast as they can, and an operator
 * counts the records by key. The sink accepts records at a limited rate and discards them.
 */
public final class SlowSink implements Job {
  /**
   * The argument that limits how many records per second all sink instances together accept. The
   * value 0 means no limit.
   */
  static final String RATE = "rate";

  private static final int PARALLELISM = 2;
  private static final long KEYS = 100_000;

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    long rate = arguments.integer(RATE, 0, 1_000_000_000, 0);
    job.source(
            "numbers",
            PARALLELISM,
            () -> new GeneratorSource<Long>(n -> KeyedCount.key(n, KEYS), 0, 0),
            Serializers.longs())
        .keyBy(key -> key, Serializers.longs())
        .process("count", PARALLELISM, Count::new, Serializers.longs())
        .sink("slow", PARALLELISM, () -> new Slow(rate));
  }

  private static final class Count implements KeyedOperator<Long, Long, Long> {
    @SuppressWarnings("NullAway.Init") // open() sets this field before any use.
    private ValueState<Long> count;

    @Override
    public void open(KeyedContext context) {
      count = context.value("count", Serializers.longs());
    }

    @Override
    public void process(Long key, Long record, Output<Long> out) throws Exception {
      Long before = count.get();
      long now = before == null ? 1 : before + 1;
      count.put(now);
      out.emit(now);
    }
  }

  private static final class Slow implements Sink<Long> {
    private final long rate;
    private long pauseNanos;
    private long dueNanos;

    Slow(long rate) {
      this.rate = rate;
    }

    @Override
    public void open(TaskContext context) {
      pauseNanos = rate == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) * context.parallelism() / rate;
      dueNanos = System.nanoTime();
    }

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public void write(Long record) throws InterruptedException {
      if (pauseNanos == 0) {
        return;
      }
      dueNanos = Math.max(dueNanos + pauseNanos, System.nanoTime() - pauseNanos);
      for (long rest = dueNanos - System.nanoTime();
          rest > 0;
          rest = dueNanos - System.nanoTime()) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        LockSupport.parkNanos(rest);
      }
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.empty();
    }

    @Override
    public void commit(byte[] transaction) {}
  }
}
