package io.cairn.api.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The next lines of one file of a log while they are emitted: about a megabyte of a plain file, or
 * the rest of a packed one. Of the task's thread.
 */
final class TailedLines<T> implements Closeable {
  private final LogFiles log;
  private final LogReading file;
  private final LogContent content;
  private final long hole;

  /** Null for a packed file. */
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

  /** Loads what is next in a file; empty if it has no whole line, or is another file by now. */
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
      if (same && content.isPacked()) {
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

  /** It was cut off or renamed since the last look; the next one finds out. */
  private static <T> Optional<TailedLines<T>> changed(LogFiles log, LogReading file) {
    file.noteNothingUpTo(Long.MAX_VALUE);
    log.lookAgain();
    return Optional.empty();
  }

  LogFiles log() {
    return log;
  }

  /** The name that the file has now. */
  String name() {
    return file.known().name();
  }

  /** The byte up to which the file is read. */
  long readTo() {
    return Math.max(file.known().read(), hole);
  }

  /** Whether it is a single line that is too long to be read. */
  boolean isTooLong() {
    return whole != null && whole.isTooLong();
  }

  /** Whether the last failure was the store's, not the file's. */
  boolean isStoreAway() {
    return content.isAway();
  }

  /** The file as records; null until {@link #reader} was called. */
  @Nullable RecordFile<T> records() {
    return records;
  }

  /** The reader that stands at the next line. */
  RecordReader<T> reader(ReadFormat<T> format) throws IOException {
    RecordReader<T> open = reader;
    if (open == null) {
      long next = readTo() - hole;
      RecordFile<T> all =
          whole == null
              ? content.unpacked(hole, format)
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

  /** Notes that all before the reader's position is emitted. */
  void emitted(RecordReader<T> at) {
    TailedFile known = file.known();
    file.set(
        whole == null
            ? known.readTo(areOver(at) ? TailedFile.ALL : hole + at.index(), known.end())
            : whole.readTo(known, Math.max(known.read(), hole + at.position())));
  }

  /** Counts all of them as read. */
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
