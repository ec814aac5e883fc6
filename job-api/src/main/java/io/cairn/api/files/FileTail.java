package io.cairn.api.files;

import io.cairn.api.Serializer;
import io.cairn.api.Source;
import io.cairn.api.TypedInput;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Describes a source that follows files while they are written, as {@code tail -F} follows a log.
 * Get one from {@link FileReading#tail}. This class is immutable.
 *
 * <p>The source reads each line once, as soon as the line is complete. This holds through log
 * rotation: the file may be renamed while a new one takes its place, it may be copied and
 * truncated, and it may be compressed later. The source recognizes a file by its content. Rotated
 * files such as {@code app.log.1} and {@code app-2026-12-01.log.gz} belong to {@code app.log} and
 * are read before it.
 *
 * <p>A record cannot span lines. If the last line of a rotated file has no newline, that line is
 * read after a minute. Lines that are truncated or deleted before they are read are lost, and a
 * warning names the file. Files that are compressed with anything but gzip or zstd are skipped.
 *
 * @param <T> the record type
 */
public final class FileTail<T> implements Supplier<Source<T>>, TypedInput<T> {
  private final FileReading<T> reading;
  private final boolean fromNow;

  FileTail(FileReading<T> reading, boolean fromNow) {
    this.reading = reading;
    this.fromNow = fromNow;
  }

  /** Returns a copy that skips the lines which exist when the job starts for the first time. */
  public FileTail<T> fromNow() {
    return new FileTail<>(reading, true);
  }

  /** Creates the source for one task. Each log is read by exactly one task. */
  public Source<T> build() {
    return new TailSource<>(reading, fromNow, ListingEnvironment.BACKGROUND);
  }

  @Override
  public Source<T> get() {
    return build();
  }

  @Override
  public Optional<Serializer<T>> recordSerializer() {
    return reading.recordSerializer();
  }
}
