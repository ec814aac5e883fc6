package io.cairn.chaos.workload;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializer;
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
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/**
 * A job whose output shows whether any record was lost or duplicated. Several chaos workloads use
 * it, and so do the tests that kill processes.
 *
 * <p>Each record is a unique number, from which its key is derived. An operator counts the records
 * of each key. For each record, it writes the line {@code number key count} to a transactional
 * sink. The job runs until it is drained.
 *
 * <p>The operator also appends each number to its task's <em>witness file</em>, outside any
 * transaction. The write is unbuffered, so it survives a kill of the process. A number that appears
 * twice in the witness files was replayed.
 *
 * <p>The job can contain several copies of this pipeline, each with its own files. The copies
 * exchange no records, so each is a separate failover region.
 */
public final class RecordLedger implements Job {
  /** The parallelism of every operator. */
  public static final int PARALLELISM = 2;

  public static final long KEYS = 2_000;

  public static final String OUTPUT = "output";
  public static final String WITNESS = "witness";
  public static final String RATE = "ratePerSecond";

  /** The argument that sets how long the operator spends on each record. */
  public static final String WORK = "workMillis";

  /**
   * The argument that makes the sources alternately read and pause for this long. With 0, they
   * never pause.
   */
  public static final String PAUSE = "pauseMillis";

  /** The argument that adds phases in which nearly all records have the same key. */
  public static final String SKEWED = "skewed";

  /** The argument that adds this many bytes to each record that leaves a source. */
  public static final String PADDING_BYTES = "paddingBytes";

  /** The argument that sets the number of copies of the pipeline. */
  public static final String COPIES = "copies";

  /**
   * The argument that makes the state large but nearly constant. Each key then gets this many
   * random bytes once, and every later record of the key checks them.
   */
  public static final String FIXED_PAGE_BYTES = "fixedPageBytes";

  /**
   * If {@link #SKEWED} is set, phases with and without a hot key alternate. Each phase has this
   * many records.
   */
  private static final int HOT_RECORDS = 512;

  /**
   * The number of random bytes in each key's state. They cannot be compressed, so a checkpoint
   * uploads several megabytes.
   */
  private static final int PAGE_BYTES = 2_048;

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    LedgerRates pace =
        new LedgerRates(
            arguments.integer(RATE, 1, 1_000_000, 4_000),
            Duration.ofMillis(arguments.integer(PAUSE, 0, 3_600_000, 0)),
            Duration.ofMillis(arguments.integer(WORK, 0, 60_000, 0)),
            arguments.bool(SKEWED, false),
            (int) arguments.integer(FIXED_PAGE_BYTES, 0, 1 << 20, 0),
            (int) arguments.integer(PADDING_BYTES, 0, 1 << 20, 0));
    long copies = arguments.integer(COPIES, 1, 9, 1);
    for (int copy = 1; copy <= copies; copy++) {
      String suffix = suffix(copy);
      URI output = URI.create(arguments.text(OUTPUT).replaceAll("/$", "") + suffix);
      define(job, suffix, pace, output, Path.of(arguments.text(WITNESS) + suffix));
    }
  }

  private record LedgerRates(
      long rate,
      Duration pause,
      Duration work,
      boolean skewed,
      int fixedPageBytes,
      int paddingBytes) {}

  /**
   * Returns the suffix of a copy's operator ids and directories: none for the first, {@code -2} for
   * the second, and so on.
   */
  public static String suffix(int copy) {
    return copy == 1 ? "" : "-" + copy;
  }

  /**
   * Returns the path of a file that a test can create to make one copy of the pipeline fail. The
   * copy is identified by the directory of its witness files. When a task of that copy sees the
   * file, it deletes the file and throws an exception.
   */
  public static Path failure(Path witness) {
    return witness.resolveSibling(witness.getFileName() + ".fail");
  }

  /**
   * Returns the path of a file that a test can create to make the operator fail in one process, for
   * as long as the file exists. Each failure adds a byte to the file.
   */
  static Path failuresIn(Path witness, long pid) {
    return witness.resolveSibling(witness.getFileName() + ".fail-in-" + pid);
  }

  private static Serializer<Long> padded(int bytes) {
    return Serializers.of(
        "padded",
        (number, out) -> {
          out.write(Entries.randomBytes(number, bytes));
          out.writeLong(number);
        },
        in -> {
          in.readFully(new byte[bytes]);
          return in.readLong();
        });
  }

  private static void define(
      JobBuilder job, String suffix, LedgerRates pace, URI output, Path witness) {
    job.source(
            "numbers" + suffix,
            PARALLELISM,
            () ->
                new PausingSource<>(
                    new GeneratorSource<Long>(number -> number, 0, pace.rate()), pace.pause()),
            pace.paddingBytes() == 0 ? Serializers.longs() : padded(pace.paddingBytes()))
        .keyBy(number -> key(number, pace.skewed()), Serializers.longs())
        .process(
            "ledger" + suffix,
            PARALLELISM,
            () -> new Entries(witness, pace.work(), pace.fixedPageBytes()),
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
    private final Path failuresHere;
    private final Duration work;
    private final int fixedPageBytes;
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);

    @SuppressWarnings("NullAway.Init") // open sets this field before any use.
    private ValueState<Long> count;

    @SuppressWarnings("NullAway.Init") // open sets this field before any use.
    private ValueState<byte[]> page;

    @SuppressWarnings("NullAway.Init") // open sets this field before any use.
    private FileChannel witness;

    Entries(Path directory, Duration work, int fixedPageBytes) {
      this.fixedPageBytes = fixedPageBytes;
      this.directory = directory;
      this.failuresHere = failuresIn(directory, ProcessHandle.current().pid());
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
      if (Files.exists(failuresHere)) {
        Files.write(failuresHere, new byte[1], StandardOpenOption.APPEND);
        throw new IllegalStateException("on purpose, in this process");
      }
      LockSupport.parkNanos(work.toNanos()); // This imitates a call to an external service.
      count.put(now);
      if (fixedPageBytes == 0) {
        page.put(randomBytes(record, PAGE_BYTES));
      } else if (before == null) {
        page.put(randomBytes(key, fixedPageBytes));
      } else if (!Arrays.equals(page.get(), randomBytes(key, fixedPageBytes))) {
        throw new IllegalStateException("the state of key " + key + " has changed");
      }
      number.clear().putLong(record).flip();
      while (number.hasRemaining()) {
        witness.write(number);
      }
      out.emit(record + " " + key + " " + now);
    }

    private static byte[] randomBytes(long seed, int length) {
      byte[] bytes = new byte[length];
      new Random(seed).nextBytes(bytes);
      return bytes;
    }

    @Override
    public void close() throws IOException {
      witness.close();
    }
  }
}
