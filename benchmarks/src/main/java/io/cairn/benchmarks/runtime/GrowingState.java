package io.cairn.benchmarks.runtime;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializers;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.api.ValueState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * A job whose state keeps growing, for the {@link RecoveryGoal} benchmark. Each record adds a
 * kilobyte of state, and the input rate doubles halfway through the benchmark. Records become due
 * at fixed wall-clock times, even while the job is down, so the job has a backlog after a restart.
 */
public final class GrowingState implements Job {
  static final String DIRECTORY = "directory";

  /** The argument that sets the initial rate of each source instance, in records per second. */
  static final String RATE = "rate";

  /**
   * The argument that sets the number of records after which a source instance doubles its rate.
   */
  static final String DOUBLES_AT = "doublesAt";

  static final int PARALLELISM = 2;
  static final int PAGE_BYTES = 1_024;

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    Path directory = Path.of(arguments.text(DIRECTORY));
    long rate = arguments.integer(RATE, 1, 1_000_000, 1_000);
    long doublesAt = arguments.integer(DOUBLES_AT, 0, Long.MAX_VALUE, 0);
    var unused =
        job.source(
                "numbers",
                PARALLELISM,
                () -> new Numbers(directory, rate, doublesAt),
                Serializers.longs())
            .keyBy(number -> number, Serializers.longs())
            .process("pages", PARALLELISM, Pages::new, Serializers.longs());
  }

  private static final class Numbers implements Source<Long> {
    private static final int MOST = 64;

    private final Path directory;
    private final long rate;
    private final long doublesAt;
    private long next;

    /** The wall-clock time of the first record. */
    private long begunMillis;

    private int instance;

    @SuppressWarnings("NullAway.Init") // open() sets this field before any use.
    private ReplayFile positions;

    Numbers(Path directory, long rate, long doublesAt) {
      this.directory = directory;
      this.rate = rate;
      this.doublesAt = doublesAt;
    }

    @Override
    public void open(TaskContext context) throws IOException {
      instance = context.instance();
      ByteBuffer restored =
          context.restored().map(ByteBuffer::wrap).orElseGet(() -> position(0, now()));
      next = restored.getLong();
      begunMillis = restored.getLong();
      positions = ReplayFile.open(directory, instance, next);
    }

    @Override
    public Poll poll(Output<Long> out) throws Exception {
      for (int i = 0; i < MOST && dueMillis() <= now(); i++) {
        out.emit(next * PARALLELISM + instance);
        next++;
      }
      positions.reached(next);
      long early = dueMillis() - now();
      return early <= 0 ? Poll.more() : Poll.idleNanos(TimeUnit.MILLISECONDS.toNanos(early));
    }

    private long dueMillis() {
      long slow = Math.min(next, doublesAt);
      return begunMillis + slow * 1_000 / rate + (next - slow) * 1_000 / (2 * rate);
    }

    private static long now() {
      return System.currentTimeMillis();
    }

    private static ByteBuffer position(long next, long begunMillis) {
      return ByteBuffer.allocate(2 * Long.BYTES).putLong(next).putLong(begunMillis).flip();
    }

    @Override
    public byte[] snapshot() {
      return position(next, begunMillis).array();
    }

    @Override
    public void close() throws IOException {
      positions.close();
    }
  }

  private static final class Pages implements KeyedOperator<Long, Long, Long> {
    private final byte[] bytes = new byte[PAGE_BYTES];

    @SuppressWarnings("NullAway.Init") // open() sets this field before any use.
    private ValueState<byte[]> page;

    @Override
    public void open(KeyedContext context) {
      page = context.value("page", Serializers.bytes());
    }

    @Override
    public void process(Long key, Long record, Output<Long> out) throws Exception {
      new Random(record).nextBytes(bytes);
      page.put(bytes);
    }
  }
}
