package io.cairn.chaos.workload;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/**
 * The job of the kill tests: every record is a number of its own, goes by its key to a counter, and
 * leaves one line, {@code number key count}, in a transactional sink. Endless until it is drained.
 *
 * <p>Each number is also written to a file of its task as soon as it is processed, outside of any
 * transaction: what is there twice was replayed. The operating system has it when the process dies.
 *
 * <p>It may be there several times in one job, with files of its own each time: parts that exchange
 * no records.
 */
public final class RecordLedger implements Job {
  /** Instances of each operator. */
  public static final int PARALLELISM = 2;

  public static final long KEYS = 2_000;

  public static final String OUTPUT = "output";
  public static final String WITNESS = "witness";
  public static final String RATE = "ratePerSecond";

  /** So long each record keeps its counter busy. */
  public static final String WORK = "workMillis";

  /** The sources read for so long, and then nothing for as long; 0: they never pause. */
  public static final String PAUSE = "pauseMillis";

  /** Whether at times nearly all records have the same key. */
  public static final String SKEWED = "skewed";

  /** How often all of it is there; files of the second one end in {@code -2}. */
  public static final String COPIES = "copies";

  /** One key is hot for so many records, then none is for as many. */
  private static final int HOT_RECORDS = 512;

  /** State per key that cannot be compressed, so that an upload has some megabytes. */
  private static final int PAGE_BYTES = 2_048;

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    Pace pace =
        new Pace(
            arguments.integer(RATE, 1, 1_000_000, 4_000),
            Duration.ofMillis(arguments.integer(PAUSE, 0, 3_600_000, 0)),
            Duration.ofMillis(arguments.integer(WORK, 0, 60_000, 0)),
            arguments.bool(SKEWED, false));
    long copies = arguments.integer(COPIES, 1, 9, 1);
    for (int copy = 1; copy <= copies; copy++) {
      String suffix = suffix(copy);
      URI output = URI.create(arguments.text(OUTPUT).replaceAll("/$", "") + suffix);
      define(job, suffix, pace, output, Path.of(arguments.text(WITNESS) + suffix));
    }
  }

  private record Pace(long rate, Duration pause, Duration work, boolean skewed) {}

  /** What names of operators and files end in. */
  public static String suffix(int copy) {
    return copy == 1 ? "" : "-" + copy;
  }

  /** Once this file is there, a task of that copy throws, and the file is gone. */
  public static Path failure(Path witness) {
    return witness.resolveSibling(witness.getFileName() + ".fail");
  }

  private static void define(JobBuilder job, String suffix, Pace pace, URI output, Path witness) {
    job.source(
            "numbers" + suffix,
            PARALLELISM,
            () ->
                new PausingSource<>(
                    new GeneratorSource<Long>(number -> number, 0, pace.rate()), pace.pause()),
            Serializers.longs())
        .keyBy(number -> key(number, pace.skewed()), Serializers.longs())
        .process(
            "ledger" + suffix,
            PARALLELISM,
            () -> new Entries(witness, pace.work()),
            Serializers.string())
        .sink(
            "lines" + suffix, PARALLELISM, () -> new TransactionalFileSink<>(output, line -> line));
  }

  public static long key(long number) {
    return new Random(number).nextInt((int) KEYS);
  }

  public static long key(long number, boolean skewed) {
    long turn = number / HOT_RECORDS;
    boolean hot = skewed && turn % 2 == 1 && number / PARALLELISM % 8 != 0;
    return hot ? turn % KEYS : key(number);
  }

  /** Counts the records of each key. */
  static final class Entries implements KeyedOperator<Long, Long, String> {
    private final Path directory;
    private final Duration work;
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);

    @SuppressWarnings("NullAway.Init") // set by open, before all else
    private ValueState<Long> count;

    @SuppressWarnings("NullAway.Init") // set by open, before all else
    private ValueState<byte[]> page;

    @SuppressWarnings("NullAway.Init") // set by open, before all else
    private FileChannel witness;

    Entries(Path directory, Duration work) {
      this.directory = directory;
      this.work = work;
    }

    @Override
    public void open(KeyedContext context) throws IOException {
      count = context.value("count", Serializers.longs());
      page = context.value("page", Serializers.bytes());
      Files.createDirectories(directory);
      witness =
          FileChannel.open(
              directory.resolve(context.attempt() + "-" + context.instance()),
              StandardOpenOption.CREATE,
              StandardOpenOption.APPEND);
    }

    @Override
    public void process(Long key, Long record, Output<String> out) throws Exception {
      Long before = count.get();
      long now = before == null ? 1 : before + 1;
      if (record % 16 == 0 && Files.deleteIfExists(failure(directory))) {
        throw new IllegalStateException("on purpose");
      }
      LockSupport.parkNanos(work.toNanos()); // as an operator that asks another service
      count.put(now);
      byte[] bytes = new byte[PAGE_BYTES];
      new Random(record).nextBytes(bytes);
      page.put(bytes);
      number.clear().putLong(record).flip();
      while (number.hasRemaining()) {
        witness.write(number);
      }
      out.emit(record + " " + key + " " + now);
    }

    @Override
    public void close() throws IOException {
      witness.close();
    }
  }
}
