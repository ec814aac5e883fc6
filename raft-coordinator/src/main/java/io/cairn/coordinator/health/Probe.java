package io.cairn.coordinator.health;

import io.cairn.admin.answer.ReplicaInfo.Trouble;
import io.cairn.coordinator.leader.files.BlobOwnership;
import io.cairn.process.Repeated;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.blob.StoreOwner;
import io.cairn.storage.blob.StoreTrouble;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Regularly tests the blob store or this coordinator's disk. Without such tests, a problem would be
 * noticed too late. A leader uses the store only for checkpoints, and a follower does not use it at
 * all. The Raft log does not notice a full disk at first, because it writes into preallocated
 * space.
 *
 * <p>A call to the store or the disk may hang for minutes. So the test runs on its own thread, and
 * a test that takes too long counts as a problem too. Any thread may read the result.
 */
public final class Probe {
  private static final String NO_ANSWER = "it does not answer";
  private static final long PAUSE_MILLIS = 2_000;

  /**
   * A test that takes longer than this counts as a problem. A shorter delay may only mean high
   * load.
   */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(4);

  /**
   * The number of consecutive failed tests after which the store counts as having a problem. A
   * single failure may just be caused by a failover of the HDFS NameNode.
   */
  private static final int FAILURES_OF_STORE = 2;

  /**
   * One in so many tests of the store also reads the file. A file that is archived, or whose
   * encryption key is denied, still exists. Each request to an object store costs money.
   */
  static final int TESTS_PER_READ = 10;

  /**
   * The size of the test file. Some file systems store tiny files in their metadata, so the file
   * must be large enough to need a data block.
   */
  private static final int DISK_BYTES = 16 * 1024;

  /**
   * The minimum free space. With less space, the test file may still fit although the next Raft
   * snapshot would not.
   */
  private static final long LEAST_FREE_BYTES = 1 << 20;

  private final Question question;

  /** Describes a test that takes too long. */
  private final Supplier<String> silence;

  private final int tolerated;
  private final LongSupplier nanoClock;
  private final String name;

  private int failures;
  private String failure = "";
  private long wellAtNanos;
  private long askedAtNanos;
  private boolean waits;
  private boolean passed;
  private String lasting = "";

  /** The test, which runs on the probe's thread. */
  private interface Question {
    /** Returns what is wrong, or an empty string if the test passed. */
    String ask() throws IOException;
  }

  private Probe(
      String name,
      Question question,
      Supplier<String> silence,
      int failures,
      LongSupplier nanoClock) {
    this.question = question;
    this.silence = silence;
    this.tolerated = failures - 1;
    this.nanoClock = nanoClock;
    this.wellAtNanos = nanoClock.getAsLong();
    this.name = name;
  }

  /** Creates a probe that looks for one small file in a blob store. The probe is not started. */
  public static Probe ofStore(BlobStore store, LongSupplier nanoClock) {
    // If a different disk is mounted at the store's path, no call fails, but all files are gone. So
    // it also counts as a problem if the file disappears.
    boolean[] wasThere = {false};
    int[] sinceRead = {0};
    Question question =
        () -> {
          boolean there = store.exists(BlobOwnership.PATH);
          if (there && ++sinceRead[0] >= TESTS_PER_READ) {
            var unused = StoreOwner.read(store);
            sinceRead[0] = 0;
          }
          boolean gone = !there && wasThere[0];
          wasThere[0] |= there;
          return gone ? "its file " + BlobOwnership.PATH + " is gone" : BlobStores.loginTrouble();
        };
    Supplier<String> silence =
        () -> BlobStores.recentTrouble().map(StoreTrouble::cause).orElse(NO_ANSWER);
    return new Probe("store-probe", question, silence, FAILURES_OF_STORE, nanoClock);
  }

  /** Creates a probe that writes and deletes a file in this directory. */
  public static Probe ofDisk(Path directory, LongSupplier nanoClock) {
    Path file = directory.resolve("probe");
    return new Probe("disk-probe", () -> write(file), () -> NO_ANSWER, 1, nanoClock);
  }

  private static String write(Path file) throws IOException {
    try (FileChannel out =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      ByteBuffer bytes = ByteBuffer.allocate(DISK_BYTES);
      while (bytes.hasRemaining()) {
        out.write(bytes);
      }
      out.force(false);
    } finally {
      Files.deleteIfExists(file);
    }
    File directory = file.toAbsolutePath().resolveSibling("").toFile();
    long free = directory.getUsableSpace();
    boolean isKnown = directory.getTotalSpace() > 0; // some file systems do not report their size
    return isKnown && free < LEAST_FREE_BYTES ? "No space left: only " + free / 1024 + " KiB" : "";
  }

  public Repeated.Running start() {
    return new Repeated("probe", this::ask).start(name, 0, PAUSE_MILLIS);
  }

  /** Returns whether the test has ever passed in this process. */
  synchronized boolean hasPassed() {
    return passed;
  }

  /** Returns the current problem, or null if there is none. */
  public synchronized @Nullable Trouble trouble() {
    long now = nanoClock.getAsLong();
    if (waits && now - askedAtNanos >= SILENCE_NANOS) {
      return trouble(now, failures > 0 ? wellAtNanos : askedAtNanos, silence.get());
    }
    return failures > tolerated ? trouble(now, wellAtNanos, failure) : null;
  }

  private static Trouble trouble(long now, long since, String why) {
    return new Trouble(TimeUnit.NANOSECONDS.toMillis(now - since), why);
  }

  /** Runs the test once. */
  void ask() {
    begun();
    try {
      ended(question.ask());
      // the client libraries of stores throw unchecked exceptions too
    } catch (IOException | RuntimeException e) {
      ended(reasonOf(e));
    }
  }

  /**
   * Makes the probe report a problem permanently. If the test itself fails, its error is reported
   * as the cause. Otherwise, {@code why} is reported.
   */
  public void failedForGood(String why) {
    synchronized (this) {
      lasting = failure.isEmpty() ? why : failure;
    }
    ask();
  }

  /** Returns the exception's reason without the file name. */
  private static String reasonOf(Exception e) {
    String why = e instanceof FileSystemException failed ? failed.getReason() : e.getMessage();
    return why == null ? e.getClass().getSimpleName() : why;
  }

  private synchronized void begun() {
    askedAtNanos = nanoClock.getAsLong();
    waits = true;
  }

  private synchronized void ended(String why) {
    waits = false;
    failure = why.isEmpty() ? lasting : why;
    if (failure.isEmpty()) {
      failures = 0;
      passed = true;
      wellAtNanos = nanoClock.getAsLong();
    } else {
      failures++;
    }
  }
}
