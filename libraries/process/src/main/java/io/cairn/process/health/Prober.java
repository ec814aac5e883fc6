package io.cairn.process.health;

import io.cairn.process.threads.Daemons;
import io.cairn.process.threads.Repeated;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Tests a disk or a store again and again, and records the results. A test may hang for minutes, so
 * it runs on a thread of its own.
 */
public final class Prober {
  /**
   * The size of the test file. Some file systems store tiny files in their metadata, so the file
   * must be large enough to need a data block.
   */
  private static final int DISK_BYTES = 16 * 1024;

  /** With less free space, the test file may still fit although the next snapshot would not. */
  private static final long LEAST_FREE_BYTES = 1 << 20;

  private final Question question;
  private final ProbeHistory history;

  /** One test. */
  public interface Question {
    /** Returns what is wrong, or an empty string if the test has passed. */
    String ask() throws IOException;
  }

  /** Creates a prober that is not started. */
  public Prober(Question question, ProbeHistory history) {
    this.question = question;
    this.history = history;
  }

  /** Returns a test that writes, syncs and deletes a file in this directory. */
  public static Question ofDisk(Path directory) {
    return () -> write(directory.resolve("probe"));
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
    boolean isKnown = directory.getTotalSpace() > 0; // Some file systems do not report their size.
    return isKnown && free < LEAST_FREE_BYTES ? "No space left: only " + free / 1024 + " KiB" : "";
  }

  /** Starts the thread. */
  public Repeated.Running start(String name) {
    ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(Daemons.named(name));
    thread.execute(() -> repeatOn(thread));
    return thread::shutdownNow;
  }

  /** The executor ends the repetition when it is shut down, by refusing the next test. */
  private void repeatOn(ScheduledExecutorService thread) {
    new Repeated("probe", this::ask).run();
    var unused =
        thread.schedule(() -> repeatOn(thread), history.pauseMillis(), TimeUnit.MILLISECONDS);
  }

  /** Runs the test once, on the caller's thread. */
  public void ask() {
    history.begun();
    try {
      history.ended(question.ask());
    } catch (IOException | RuntimeException e) { // The clients of stores throw both kinds.
      String why = e instanceof FileSystemException failed ? failed.getReason() : e.getMessage();
      history.ended(why == null || why.isBlank() ? e.getClass().getSimpleName() : why);
    }
  }
}
