package io.cairn.api.files;

import io.cairn.api.SideOutput;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * What a {@link FileSource} reads, and how. Immutable: each method returns one with one thing
 * changed.
 *
 * @param <T> the record type
 */
public final class FileReading<T> {
  private final URI file;
  private final ReadFormat<T> format;
  private final Options options;

  /**
   * What need not be said.
   *
   * @param watch empty: the input ends with the files that are there at the start
   */
  private record Options(
      long repeat,
      double ratePerSecond,
      BrokenLines brokenRecords,
      Optional<SideOutput<BrokenLine>> side,
      Optional<DirectoryWatch> watch) {
    Options {
      if (repeat < 1 || !(ratePerSecond >= 0)) {
        throw new IllegalArgumentException("repeat " + repeat + ", rate " + ratePerSecond);
      }
      if (repeat > 1 && watch.isPresent()) {
        throw new IllegalArgumentException("a directory that is watched is read once, not again");
      }
    }
  }

  private FileReading(URI file, ReadFormat<T> format, Options options) {
    String path = file.getPath();
    if (file.getScheme() == null || path == null || !path.startsWith("/")) {
      throw new IllegalArgumentException(
          "'" + file + "' names no file or directory; write file:///path or hdfs://host:port/path");
    }
    this.file = file;
    this.format = format;
    this.options = options;
  }

  FileReading(URI file, ReadFormat<T> format) {
    this(file, format, new Options(1, 0, BrokenLines.FAIL, Optional.empty(), Optional.empty()));
  }

  private FileReading<T> with(Options changed) {
    return new FileReading<>(file, format, changed);
  }

  /** How often the file is read; once, if nothing is said. */
  public FileReading<T> repeat(long times) {
    return with(new Options(times, ratePerSecond(), brokenRecords(), options.side, options.watch));
  }

  /** Records of each instance, about; 0: as fast as possible, as if nothing is said. */
  public FileReading<T> ratePerSecond(double records) {
    return with(new Options(repeat(), records, brokenRecords(), options.side, options.watch));
  }

  /**
   * What to do about records that cannot be understood or have no timestamp; if nothing is said,
   * the task fails. {@code cairn job bad-records} replaces this choice.
   */
  public FileReading<T> onBrokenRecord(BrokenLines policy) {
    return with(new Options(repeat(), ratePerSecond(), policy, options.side, options.watch));
  }

  /**
   * Leaves out the records that cannot be understood, and emits each to a side output: see {@link
   * io.cairn.api.Stream#side}.
   */
  public FileReading<T> brokenRecordsTo(SideOutput<BrokenLine> output) {
    return with(
        new Options(
            repeat(), ratePerSecond(), BrokenLines.SKIP, Optional.of(output), options.watch));
  }

  /**
   * Goes on with files that come into the directory while the job runs, and never ends. Each file
   * is read once, when it has not changed for five seconds and, in HDFS, is closed. Names of files
   * that are being written are left out until they get their own: {@code .x}, {@code _x}, {@code
   * x.part}, {@code x.tmp} and the like. A file with other content under a known name is a new one.
   *
   * <p>A file may be deleted or moved away once a checkpoint has completed after it was read.
   * Before that, a restart needs it again.
   *
   * <p>The time of the stream waits for the next file, whose records may be as old as the last
   * ones, unless {@link #timeGoesOn} is said.
   */
  public FileReading<T> watch() {
    return watch(DirectoryWatch.SETTLED);
  }

  /**
   * As {@link #watch()}.
   *
   * @param settled a file that has not grown for so long is complete; zero, if programs write
   *     elsewhere and move each file here
   */
  public FileReading<T> watch(Duration settled) {
    return with(
        new Options(
            repeat(),
            ratePerSecond(),
            brokenRecords(),
            options.side,
            Optional.of(new DirectoryWatch(settled, true))));
  }

  /** While there is no file to read, time goes on by the clock: what comes later may be late. */
  public FileReading<T> timeGoesOn() {
    DirectoryWatch watch =
        options.watch.orElseThrow(
            () -> new IllegalStateException("say watch() first: only then does a file come later"));
    return with(
        new Options(
            repeat(),
            ratePerSecond(),
            brokenRecords(),
            options.side,
            Optional.of(new DirectoryWatch(watch.settled(), false))));
  }

  /**
   * Goes on with what is written to the files while the job runs, as to logs, also when they are
   * renamed, packed or cut off. For formats whose records are lines.
   */
  public FileTail<T> tail() {
    if (options.watch.isPresent() || repeat() > 1) {
      throw new IllegalStateException(
          "tail() reads files that come later, too, and each line once");
    }
    return new FileTail<>(this, false);
  }

  /** A source of its own for one task. */
  public FileSource<T> build() {
    return new FileSource<>(this, Looking.BESIDE);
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

  BrokenLines brokenRecords() {
    return options.brokenRecords;
  }

  Optional<SideOutput<BrokenLine>> side() {
    return options.side;
  }

  Optional<DirectoryWatch> watched() {
    return options.watch;
  }
}
