package io.cairn.coordinator.health;

import io.cairn.coordinator.leader.BlobOwnership;
import io.cairn.process.Repeated;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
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
import org.jspecify.annotations.Nullable;

/**
 * Whether something that this coordinator stands on is well, the blob store or its disk: it is
 * tried again and again. The coordinator would learn the same from its work, but late: a leader
 * uses the store for checkpoints only, a follower not at all; and the log writes into room that it
 * took before the disk was full.
 *
 * <p>Clients of stores may hang for minutes, and so may disks. So the question has a thread of its
 * own, and how long it has been waiting is an answer too. Any thread may look.
 */
public final class Probe {
  private static final long PAUSE_MILLIS = 2_000;

  /** One that is busy answers later than usual; this is no trouble yet. */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(4);

  /** One failure of a store may be a NameNode that hands over. */
  private static final int FAILURES_OF_STORE = 2;

  /** More than a file system keeps beside the name of a file, without a block of its own. */
  private static final int DISK_BYTES = 16 * 1024;

  /** With less, the probe's own file may fit and the next snapshot not. */
  private static final long LEAST_FREE_BYTES = 1 << 20;

  private final Question question;
  private final int tolerated;
  private final LongSupplier nanoClock;
  private final String name;

  private int failures;
  private String failure = "";
  private long wellAtNanos;
  private long askedAtNanos;
  private boolean waits;
  private String lasting = "";

  /** What is tried; by the probe's thread. */
  private interface Question {
    /** What is wrong; empty when all is well. */
    String ask() throws IOException;
  }

  /**
   * Trouble.
   *
   * @param forMillis how long it has lasted; the clocks of coordinators may differ
   * @param why for a person
   */
  public record Trouble(long forMillis, String why) {}

  private Probe(String name, Question question, int failures, LongSupplier nanoClock) {
    this.question = question;
    this.tolerated = failures - 1;
    this.nanoClock = nanoClock;
    this.wellAtNanos = nanoClock.getAsLong();
    this.name = name;
  }

  /** Of a blob store: asks for one small file. Does not ask yet. */
  public static Probe ofStore(BlobStore store, LongSupplier nanoClock) {
    // Where another disk was mounted nothing fails, and everything is gone.
    boolean[] wasThere = {false};
    Question question =
        () -> {
          boolean there = store.exists(BlobOwnership.PATH);
          boolean gone = !there && wasThere[0];
          wasThere[0] |= there;
          return gone ? "its file " + BlobOwnership.PATH + " is gone" : BlobStores.loginTrouble();
        };
    return new Probe("store-probe", question, FAILURES_OF_STORE, nanoClock);
  }

  /** Of the disk that this directory is on: writes a new file there, and deletes it. */
  public static Probe ofDisk(Path directory, LongSupplier nanoClock) {
    Path file = directory.resolve("probe");
    return new Probe("disk-probe", () -> write(file), 1, nanoClock);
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
    boolean isKnown = directory.getTotalSpace() > 0; // some file systems do not say
    return isKnown && free < LEAST_FREE_BYTES ? "No space left but " + free / 1024 + " KiB" : "";
  }

  public Repeated.Running start() {
    return new Repeated("probe", this::ask).start(name, 0, PAUSE_MILLIS);
  }

  /** Null when all is well. */
  public synchronized @Nullable Trouble trouble() {
    long now = nanoClock.getAsLong();
    if (waits && now - askedAtNanos >= SILENCE_NANOS) {
      return trouble(now, failures > 0 ? wellAtNanos : askedAtNanos, "it does not answer");
    }
    return failures > tolerated ? trouble(now, wellAtNanos, failure) : null;
  }

  private static Trouble trouble(long now, long since, String why) {
    return new Trouble(TimeUnit.NANOSECONDS.toMillis(now - since), why);
  }

  /** Asks once. */
  void ask() {
    begun();
    try {
      ended(question.ask());
    } catch (IOException | RuntimeException e) { // clients of stores throw both when in trouble
      ended(words(e));
    }
  }

  /** From now on there is trouble: what a question finds, or else this. */
  public void failedForGood(String why) {
    synchronized (this) {
      lasting = failure.isEmpty() ? why : failure;
    }
    ask();
  }

  /** The reason without the file, as far as there is one. */
  private static String words(Exception e) {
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
      wellAtNanos = nanoClock.getAsLong();
    } else {
      failures++;
    }
  }
}
