package io.cairn.benchmarks.runtime;

import static java.util.Objects.requireNonNull;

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
import org.jspecify.annotations.Nullable;

/**
 * A job with a large state of fixed size. Each key has one value of a kilobyte, called a page. The
 * job first writes all pages. Then it reads and rewrites random pages at a steady rate. Optionally,
 * it also reads random pages as fast as it can.
 */
public final class RandomPages implements Job {
  /** The argument that sets the total number of pages. */
  static final String PAGES = "pages";

  /** The argument that sets how many pages are rewritten per second, in total. */
  static final String RATE = "rate";

  /**
   * The argument that enables the additional reads at full speed. Its value is a directory. Each
   * task keeps a {@link ProgressFile} there, which counts these reads.
   */
  static final String READS = "reads";

  static final int PARALLELISM = 2;
  static final int PAGE_BYTES = 1_024;

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    long pages = arguments.integer(PAGES, 1, Long.MAX_VALUE, 2_000_000) / PARALLELISM;
    long rate = arguments.integer(RATE, 1, 1_000_000, 5_000) / PARALLELISM;
    String reads = arguments.text(READS, "");
    var unused =
        job.source(
                "numbers",
                PARALLELISM,
                () -> new Numbers(pages, rate, !reads.isEmpty()),
                Serializers.longs())
            .keyBy(number -> number < 0 ? ~number : number, Serializers.longs())
            .process("pages", PARALLELISM, () -> new Pages(reads), Serializers.longs());
  }

  /**
   * A source that emits page numbers. A plain number means that the page is to be written. The
   * bitwise complement of a number means that the page is only to be read.
   */
  private static final class Numbers implements Source<Long> {
    private static final int MOST = 64;

    private final long pages;
    private final long rate;
    private final boolean reading;
    private final Random random = new Random();
    private long next;
    private long filledMillis;
    private int instance;

    Numbers(long pages, long rate, boolean reading) {
      this.pages = pages;
      this.rate = rate;
      this.reading = reading;
    }

    @Override
    public void open(TaskContext context) {
      instance = context.instance();
      ByteBuffer restored =
          context.restored().map(ByteBuffer::wrap).orElseGet(() -> ByteBuffer.allocate(16));
      next = restored.getLong();
      filledMillis = restored.getLong();
    }

    @Override
    public Poll poll(Output<Long> out) throws Exception {
      for (int i = 0; i < MOST; i++) {
        if (next < pages) {
          out.emit(next * PARALLELISM + instance);
          filledMillis = System.currentTimeMillis();
        } else {
          long early = filledMillis + (next - pages) * 1_000 / rate - System.currentTimeMillis();
          if (early > 0 && reading) {
            out.emit(~any());
            continue;
          }
          if (early > 0) {
            return Poll.idleNanos(TimeUnit.MILLISECONDS.toNanos(early));
          }
          out.emit(any());
        }
        next++;
      }
      return Poll.more();
    }

    private long any() {
      return random.nextLong(pages) * PARALLELISM + instance;
    }

    @Override
    public byte[] snapshot() {
      return ByteBuffer.allocate(16).putLong(next).putLong(filledMillis).array();
    }
  }

  private static final class Pages implements KeyedOperator<Long, Long, Long> {
    private final Random random = new Random();
    private final String directory;
    private @Nullable ProgressFile reads;

    @SuppressWarnings("NullAway.Init") // open() sets this field before any use.
    private ValueState<byte[]> page;

    Pages(String directory) {
      this.directory = directory;
    }

    @Override
    public void open(KeyedContext context) throws IOException {
      page = context.value("page", Serializers.bytes());
      if (!directory.isEmpty()) {
        reads = ProgressFile.open(Path.of(directory), context.instance());
        reads.begin();
      }
    }

    @Override
    public void process(Long key, Long record, Output<Long> out) {
      byte[] before = page.get();
      if (record < 0) {
        requireNonNull(before, "a page that was written");
        requireNonNull(reads).processed(System.nanoTime());
        return;
      }
      byte[] bytes = new byte[PAGE_BYTES];
      random.nextBytes(bytes);
      bytes[0] = before == null ? 0 : before[0];
      page.put(bytes);
    }
  }
}
