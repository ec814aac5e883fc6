package io.cairn.api.files;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Serializer;
import io.cairn.api.Source;
import io.cairn.api.TypedInput;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Describes what a {@link FileSource} reads, and how. Get one from {@link FileSource#records},
 * adjust it with the methods below, and give it to the job. This class is immutable: each method
 * returns a changed copy.
 *
 * <p>A bad record is one that cannot be parsed or has no timestamp. It goes to the job's
 * {@linkplain io.cairn.api.JobBuilder#deadLetters dead-letter sink}. If the job has none, the task
 * fails. {@link #onBadRecord} overrides this default.
 *
 * @param <T> the record type
 */
public final class FileReading<T> implements Supplier<Source<T>>, TypedInput<T> {
  private final URI file;
  private final ReadFormat<T> format;
  private final Options options;

  /**
   * The settings that have defaults.
   *
   * @param watch how the directory is watched, or empty if the input ends with the files that exist
   *     at the start
   */
  private record Options(
      long repeat,
      double ratePerSecond,
      Optional<BadRecordPolicy> badRecords,
      Optional<DirectoryWatch> watch) {
    Options {
      if (repeat < 1 || !(ratePerSecond >= 0)) {
        throw new IllegalArgumentException(
            "repeat %d, rate %s: repeat must be at least 1, and the rate at least 0"
                .formatted(repeat, ratePerSecond));
      }
      if (repeat > 1 && watch.isPresent()) {
        throw new IllegalArgumentException(
            "a directory that is watched is read once, so repeat() cannot be used with watch()");
      }
    }
  }

  private FileReading(URI file, ReadFormat<T> format, Options options) {
    String path = file.getPath();
    if (file.getScheme() == null || path == null || !path.startsWith("/")) {
      throw new IllegalArgumentException(
          "'" + file + "' is not an absolute URI; write file:///path or hdfs://host:port/path");
    }
    this.file = file;
    this.format = format;
    this.options = options;
  }

  FileReading(URI file, ReadFormat<T> format) {
    this(file, format, new Options(1, 0, Optional.empty(), Optional.empty()));
  }

  private FileReading<T> with(Options changed) {
    return new FileReading<>(file, format, changed);
  }

  private FileReading<T> with(Optional<BadRecordPolicy> choice) {
    return with(new Options(repeat(), ratePerSecond(), choice, watched()));
  }

  private FileReading<T> with(DirectoryWatch watch) {
    return with(new Options(repeat(), ratePerSecond(), badRecords(), Optional.of(watch)));
  }

  /** Sets how many times the input is read. The default is once. */
  public FileReading<T> repeat(long times) {
    return with(new Options(times, ratePerSecond(), badRecords(), watched()));
  }

  /** Limits each instance to about this many records per second. The default, 0, is no limit. */
  public FileReading<T> ratePerSecond(double records) {
    return with(new Options(repeat(), records, badRecords(), watched()));
  }

  /**
   * Chooses what happens to a bad record. The policy {@link BadRecordPolicy#deadLetter} needs the
   * job's dead-letter sink. The command {@code cairn job bad-records} overrides this choice.
   */
  public FileReading<T> onBadRecord(BadRecordPolicy policy) {
    return with(Optional.of(policy));
  }

  /**
   * Also reads the files that arrive in the directory while the job runs, so the input never ends.
   * Each file is read once, after it has not changed for five seconds. In HDFS it must also be
   * closed. Files with temporary names, such as {@code .x}, {@code _x}, {@code x.part} and {@code
   * x.tmp}, are ignored until they are renamed. A file that has a known name but other content
   * counts as a new file.
   *
   * <p>A last line without a line break is read only after ten minutes without a change, because
   * its writer may have stalled.
   *
   * <p>You may delete or move a file once it has been read and a later checkpoint has completed.
   * Until then, a restart needs the file.
   *
   * <p>The watermark waits for the next file, because that file may contain records that are as old
   * as those already read. {@link #timeGoesOn} changes that.
   */
  public FileReading<T> watch() {
    return watch(DirectoryWatch.SETTLED);
  }

  /**
   * Watches the directory as {@link #watch()} does, with another waiting time.
   *
   * @param settled how long a file must stay unchanged to count as complete. A last line without a
   *     line break waits 120 times as long. Use zero if files are written elsewhere and then moved
   *     into the directory.
   */
  public FileReading<T> watch(Duration settled) {
    return with(new DirectoryWatch(settled, true));
  }

  /**
   * Marks a watched directory as idle while there is no file to read, so that it does not hold the
   * watermark back. The records of a later file may then be late.
   */
  public FileReading<T> timeGoesOn() {
    DirectoryWatch watch =
        watched()
            .orElseThrow(
                () -> new IllegalStateException("timeGoesOn() needs watch(); call that first"));
    return with(new DirectoryWatch(watch.settled(), false));
  }

  /**
   * Follows the files while they are written, as {@code tail -F} follows a log, even when they are
   * renamed, compressed or truncated. The format must have one record per line.
   */
  public FileTail<T> tail() {
    if (watched().isPresent() || repeat() > 1) {
      throw new IllegalStateException(
          "tail() finds new files itself and reads each line once; leave out watch() and repeat()");
    }
    return new FileTail<>(this, false);
  }

  /** Creates the source for one task. */
  public FileSource<T> build() {
    return new FileSource<>(this, ListingEnvironment.BACKGROUND);
  }

  @Override
  public Source<T> get() {
    return build();
  }

  /** Returns the serializer of the format's records, if the format knows their type. */
  @Override
  @SuppressWarnings("unchecked") // A format describes the type of its own records.
  public Optional<Serializer<T>> recordSerializer() {
    return format instanceof TypedInput<?> typed
        ? ((TypedInput<T>) typed).recordSerializer()
        : Optional.empty();
  }

  URI file() {
    return file;
  }

  ReadFormat<T> format() {
    return format;
  }

  long repeat() {
    return options.repeat;
  }

  double ratePerSecond() {
    return options.ratePerSecond;
  }

  Optional<BadRecordPolicy> badRecords() {
    return options.badRecords;
  }

  Optional<DirectoryWatch> watched() {
    return options.watch;
  }
}
