package io.cairn.benchmarks.runtime;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Logs the times at which a source instance reaches its input positions. An <em>attempt</em> is one
 * run of the source, from a start or restart until it stops. The next attempt uses the log to
 * compute how much input it has to read again.
 *
 * <p>Writes are unbuffered, so they survive a kill of the process. Times come from {@link
 * System#nanoTime}, which on Linux is the same clock in all processes.
 */
final class ReplayFile {
  private static final long EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final int ENTRY_BYTES = 2 * Long.BYTES;
  private static final String REPLAYS = "replays-";

  private final FileChannel file;
  private final ByteBuffer entry = ByteBuffer.allocate(ENTRY_BYTES);
  private long noted;

  private ReplayFile(FileChannel file) {
    this.file = file;
  }

  /**
   * Starts the log of a new attempt. If there was a previous attempt, first records how much input
   * must be replayed. That amount is the time for which the previous attempt kept running after it
   * had reached {@code position}.
   *
   * @param position the restored position, or 0 if the attempt starts from the beginning
   */
  static ReplayFile open(Path directory, int instance, long position) throws IOException {
    Files.createDirectories(directory);
    Path path = directory.resolve("positions-" + instance);
    if (Files.exists(path)) {
      ByteBuffer entries = ByteBuffer.wrap(Files.readAllBytes(path));
      long since = 0;
      long last = 0;
      while (entries.remaining() >= ENTRY_BYTES) {
        long at = entries.getLong();
        last = entries.getLong();
        since = at <= position || since == 0 ? last : since;
      }
      String line = TimeUnit.NANOSECONDS.toMillis(last - since) + "\n";
      Files.writeString(
          directory.resolve(REPLAYS + instance),
          line,
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
    FileChannel file =
        FileChannel.open(
            path,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE);
    ReplayFile opened = new ReplayFile(file);
    opened.reached(position);
    return opened;
  }

  void reached(long position) throws IOException {
    long now = System.nanoTime();
    if (now - noted >= EVERY_NANOS) {
      noted = now;
      entry.clear().putLong(position).putLong(now).flip();
      while (entry.hasRemaining()) {
        file.write(entry);
      }
    }
  }

  void close() throws IOException {
    file.close();
  }

  /** Returns how many milliseconds of input were replayed after each restart. */
  static List<Long> replays(Path directory, int instance) throws IOException {
    Path path = directory.resolve(REPLAYS + instance);
    List<Long> replays = new ArrayList<>();
    if (Files.exists(path)) {
      Files.readAllLines(path).forEach(line -> replays.add(Long.parseLong(line)));
    }
    return replays;
  }
}
