package io.cairn.api.files;

import io.cairn.api.Source;
import java.util.function.Supplier;

/**
 * Files that are written while the job runs, as logs are. Immutable.
 *
 * <p>Each line is read once, as soon as its end is written, whatever becomes of the file: it may be
 * renamed while another one begins in its place, copied and cut off, and packed later. A file is
 * known by what is in it. Older files beside it, such as {@code app.log.1} and {@code
 * app-2026-12-01.log.gz}, belong to {@code app.log} and are read first.
 *
 * <p>A record ends with its line. The last line of a file that is written no more is read without
 * an end, after a minute. What is cut off or deleted before it was read is lost, and a warning
 * names the file. Files compressed with other programs than gzip and zstd are left out.
 *
 * @param <T> the record type
 */
public final class FileTail<T> implements Supplier<Source<T>> {
  private final FileReading<T> reading;
  private final boolean fromNow;

  FileTail(FileReading<T> reading, boolean fromNow) {
    this.reading = reading;
    this.fromNow = fromNow;
  }

  /** Begins with what is written after the job's start. */
  public FileTail<T> fromNow() {
    return new FileTail<>(reading, true);
  }

  /** A source of its own for one task; each log is read by one. */
  public Source<T> build() {
    return new TailSource<>(reading, fromNow, Looking.BESIDE);
  }

  @Override
  public Source<T> get() {
    return build();
  }
}
