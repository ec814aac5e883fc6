package io.cairn.api.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The batch of lines that a source is currently emitting from a growing or rotated log file. For an
 * uncompressed file, a batch is about one megabyte. For a compressed file, it is the whole rest of
 * the file. Only the task's thread may use this class.
 */
final class TailedLines<T> implements Closeable {
  private final LogFiles log;
  private final LogReading file;
  private final LogContent content;
  private final long hole;

  /** The lines in memory, or null for a compressed file. */
  private final @Nullable WholeLines whole;

  private @Nullable RecordFile<T> records;
  private @Nullable RecordReader<T> reader;

  private TailedLines(
      LogFiles log, LogReading file, LogContent content, long hole, @Nullable WholeLines whole) {
    this.log = log;
    this.file = file;
    this.content = content;
    this.hole = hole;
    this.whole = whole;
  }

  /**
   * Loads the next lines of a file. Returns nothing if there is no complete unread line, or if the
   * file's name now belongs to another file.
   */
  static <T> Optional<TailedLines<T>> load(
      InputFiles store, LogFiles log, LogReading file, long now) throws IOException {
    LogContent content;
    try {
      content = LogContent.open(store, file.known().name());
    } catch (NoSuchFileException e) {
      return changed(log, file);
    }
    try {
      boolean same = content.is(file.known());
      long hole = same ? file.hole(content) : 0;
      if (same && content.isCompressed()) {
        return Optional.of(new TailedLines<>(log, file, content, hole, null));
      }
      long begin = Math.max(file.known().read(), hole);
      WholeLines whole =
          same ? WholeLines.after(file.known(), begin, content, file.isClosed(now)) : null;
      if (whole != null && whole.length() > begin) {
        file.set(file.known().beginning(content.start()));
        return Optional.of(new TailedLines<>(log, file, content, hole, whole));
      }
      file.noteNothingUpTo(content.length());
      content.close();
      return whole == null ? changed(log, file) : Optional.empty();
    } catch (IOException e) {
      content.close();
      throw e;
    }
  }

  /**
   * Handles a file that was truncated or renamed since the directory was last listed. Reading
   * pauses until the next listing has located the file again.
   */
  private static <T> Optional<TailedLines<T>> changed(LogFiles log, LogReading file) {
    file.noteNothingUpTo(Long.MAX_VALUE);
    log.lookAgain();
    return Optional.empty();
  }

  LogFiles log() {
    return log;
  }

  /** Returns the file's present name. */
  String name() {
    return file.known().name();
  }

  /** Returns the byte offset up to which the file has been read. */
  long readTo() {
    return Math.max(file.known().read(), hole);
  }

  /** Returns whether the loaded input is a single line that is too long to be read. */
  boolean isTooLong() {
    return whole != null && whole.isTooLong();
  }

  /** Returns whether the last failure was caused by the store rather than the file. */
  boolean isStoreAway() {
    return content.isAway();
  }

  /** Returns the file as records, or null if {@link #reader} has not been called yet. */
  @Nullable RecordFile<T> records() {
    return records;
  }

  /** Returns a reader that is positioned at the next line. */
  RecordReader<T> reader(ReadFormat<T> format) throws IOException {
    RecordReader<T> open = reader;
    if (open == null) {
      long next = readTo() - hole;
      RecordFile<T> all =
          whole == null
              ? content.decompressed(hole, format)
              : format.open(LeadingHole.without(hole, whole));
      records = all;
      open = whole == null ? all.at(0, next) : all.at(Math.max(next, all.begin()), 0);
      reader = open;
    }
    return open;
  }

  boolean areOver(RecordReader<T> at) {
    return whole == null
        ? at.position() >= content.length()
        : hole + at.position() >= whole.length();
  }

  /** Records that everything before the reader's position has been emitted. */
  void emitted(RecordReader<T> at) {
    TailedFile known = file.known();
    file.set(
        whole == null
            ? known.readTo(areOver(at) ? TailedFile.ALL : hole + at.index(), known.end())
            : whole.readTo(known, Math.max(known.read(), hole + at.position())));
  }

  /** Marks all loaded lines as read. */
  void skip() {
    TailedFile known = file.known();
    file.set(
        whole == null
            ? known.readTo(TailedFile.ALL, known.end())
            : whole.readTo(known, whole.length()));
  }

  @Override
  public void close() throws IOException {
    try (content) {
      if (reader != null) {
        reader.close();
      }
    }
  }
}
