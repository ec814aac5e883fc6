package io.cairn.api.files;

import io.cairn.api.InputProgress;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.SplitSource;
import io.cairn.api.TaskContext;
import io.cairn.storage.blob.BlobInfo;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the records of a file, or of all files in a directory, or of those that fit a pattern such
 * as {@code file:///data/part-*.csv}. Each record is read by exactly one of the parallel instances:
 * they share a file by ranges of bytes, and a directory by whole files. Its position is the ranges
 * that are left, so it goes on exactly where a checkpoint was taken, at another parallelism too.
 *
 * <p>What is there when the job starts must stay as it is. What comes later is not read, unless the
 * source {@linkplain FileReading#watch() watches} the directory for new files, or follows those
 * that {@linkplain FileReading#tail grow}. Empty lines are left out. When the store goes away, the
 * source waits, for ten minutes.
 *
 * <pre>{@code
 * FileSource.records(URI.create("file:///data/flights.csv"), Csv.of(Flight.class))
 *     .repeat(3).ratePerSecond(2_000).onBrokenRecord(BrokenLines.SKIP)
 *     .build()
 * }</pre>
 *
 * <p>Of the task's thread only.
 *
 * @param <T> the record type
 */
public final class FileSource<T> implements SplitSource<T>, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(FileSource.class);

  /** Bounds one poll to a fraction of a millisecond's work or so: a barrier waits for it. */
  private static final int RECORDS_PER_POLL = 256;

  private static final Duration ASK_AGAIN = Duration.ofSeconds(1);

  /** While there is no file to read. */
  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

  /** Then somebody is to hear of it, by a failure of the task. */
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final FileReading<T> settings;
  private final Looking looking;
  private final Pace pace;
  private final FileSplits splits;
  private final BrokenRecords broken;
  private @Nullable FileSplit current;
  private @Nullable InputFiles files;
  private @Nullable OpenInput<T> file;

  /** Since when, by {@link System#nanoTime}; counts while it is away. */
  private long awaySince;

  private boolean away;
  private int formatLevel;

  /** What this instance reads of the file in all passes, in bytes; after a rescale about that. */
  private long share;

  private @Nullable RecordReader<T> reader;

  /** Null: no file comes later. */
  private @Nullable Watched watched;

  private record Watched(NewFiles files, DirectoryLooks looks) {}

  FileSource(FileReading<T> settings, Looking looking) {
    this.settings = settings;
    this.looking = looking;
    this.splits = new FileSplits(settings.repeat());
    this.pace = new Pace(settings.ratePerSecond());
    this.broken = new BrokenRecords(settings);
  }

  /**
   * Begins to describe a source of files in some format.
   *
   * @param file {@code file:///…} or {@code hdfs://…}: a file, a directory, or a pattern
   * @param format such as {@code Csv} of the artifact {@code cairn-formats}
   */
  public static <T> FileReading<T> records(URI file, ReadFormat<T> format) {
    return new FileReading<>(file, format);
  }

  /**
   * Begins to describe a source of lines in UTF-8, also of files that gzip or zstd has packed.
   *
   * @param file {@code file:///…} or {@code hdfs://…}: a file, a directory, or a pattern
   * @param parser makes a record of each line
   */
  public static <T> FileSourceSettings<T> lines(URI file, LineParser<T> parser) {
    return new FileSourceSettings<>(file, parser);
  }

  @Override
  public void open(TaskContext context) throws IOException {
    formatLevel = context.formatLevel();
    if (settings.watched().isPresent()) {
      watch(context, settings.watched().get());
      return;
    }
    InputFiles found = InputFiles.find(settings.file(), context);
    files = found;
    int instance = context.instance();
    int parallelism = context.parallelism();
    Optional<List<byte[]>> restored = context.restoredSplits();
    if (restored.isPresent()) {
      restored.get().forEach(octets -> splits.add(FileSplit.decode(octets)));
    } else if (found.areSeveral()) {
      found
          .of(instance, parallelism)
          .forEach(one -> splits.add(FileSplit.whole(one.name(), one.length())));
    }
    long all = found.files().stream().mapToLong(BlobInfo::length).sum();
    if (!found.areSeveral()) {
      OpenInput<T> only = OpenInput.open(found, "", settings.format());
      file = only;
      long begin = only.records().begin();
      if (restored.isEmpty()) {
        FileRange range = FileRange.of(only.octets(), begin, instance, parallelism);
        long print = Fingerprint.upTo(only.octets(), only.octets().length());
        splits.add(
            FileSplit.fresh(range.from(), range.to(), only.octets().length()).withPrint(print));
      }
      all = only.octets().length() - begin;
    }
    share = all / parallelism * settings.repeat();
    current = splits.take();
    if (current != null && !found.areSeveral()) {
      opened(current).check(current);
    }
  }

  private void watch(TaskContext context, DirectoryWatch how) throws IOException {
    InputFiles all = InputFiles.watched(settings.file(), context);
    files = all;
    NewFiles later = new NewFiles(context, all, how);
    DirectoryLooks looks = new DirectoryLooks(settings.file().toString(), all::now, looking);
    watched = new Watched(later, looks);
    context.restoredSplits().orElse(List.of()).forEach(part -> add(FileSplit.decode(part)));
    long now = looking.now();
    later.added(looks.first(now), now).forEach(this::add);
  }

  private void add(FileSplit later) {
    splits.add(later);
    share += later.left();
  }

  /** Whether there is something to read now, or will be. */
  private Poll look(Watched directory, long now) throws IOException {
    var there = directory.looks().next(now);
    if (there.isPresent()) {
      directory.looks().succeeded(now);
      directory.files().added(there.get(), now).forEach(this::add);
    }
    if (current == null) {
      current = splits.take();
    }
    if (current != null) {
      return Poll.more();
    }
    directory.files().pause();
    return Poll.idle(LOOK_AGAIN);
  }

  @Override
  public Poll poll(Output<T> out) throws Exception {
    try {
      Poll next = read(out);
      away = false;
      return next;
    } catch (Exception e) { // formats wrap what a store has thrown
      OpenInput<T> input = file;
      if (input == null || !input.octets().isAway() || hasWaitedLong()) {
        throw e;
      }
      log.debug("{} cannot be read now", settings.file(), e);
      try {
        closeReader();
      } catch (IOException unused) {
        // It is opened anew.
      }
      return Poll.idle(ASK_AGAIN);
    }
  }

  private boolean hasWaitedLong() {
    long now = System.nanoTime();
    if (!away) {
      log.warn("{} cannot be read now; trying again", settings.file());
      away = true;
      awaySince = now;
    }
    return now - awaySince > PATIENCE_NANOS;
  }

  private Poll read(Output<T> out) throws Exception {
    long now = System.nanoTime();
    Watched directory = watched;
    if (directory != null) {
      Poll there = look(directory, looking.now());
      if (there.state() != Poll.State.MORE) {
        return there;
      }
    }
    for (int i = 0; i < RECORDS_PER_POLL && (i == 0 || out.takesMore()); i++) {
      FileSplit split = current;
      if (split == null) {
        return directory == null ? Poll.end() : Poll.more();
      }
      RecordReader<T> records = openReader(split);
      split = known(split);
      if (records.octet() >= split.to()) {
        passed(split);
        continue;
      }
      long wait = pace.waitNanos(now);
      if (wait > 0) {
        return Poll.idleNanos(wait);
      }
      if (readOne(split, records, out)) {
        pace.emitted(now);
      }
    }
    return Poll.more();
  }

  /** What is left of the file for this instance, in up to {@value FileSplits#PARTS} parts. */
  @Override
  public List<byte[]> splits() {
    Watched directory = watched;
    if (directory != null) {
      directory.files().keep();
    }
    return splits.divided(current).stream().map(one -> one.ofLevel(formatLevel).encode()).toList();
  }

  /** In bytes, of all passes. */
  @Override
  public Optional<InputProgress> inputProgress() {
    long left = splits.left(current);
    return Optional.of(new InputProgress(Math.max(0, share - left), left));
  }

  /** Broken lines left out by this instance since it was opened. */
  public long brokenLines() {
    return broken.count();
  }

  private boolean readOne(FileSplit split, RecordReader<T> records, Output<T> out)
      throws Exception {
    long octet = records.octet();
    T record;
    try {
      record = records.next();
    } catch (BrokenRecordException e) {
      OpenInput<T> input = opened(split);
      broken.add(input.called(), input.records(), octet, e, out);
      record = null;
    } catch (IOException e) {
      throw new IOException(opened(split).called() + ": " + e.getMessage(), e);
    }
    FileSplit after = split.readTo(records.octet(), records.index());
    if (record != null) {
      out.emit(record);
    }
    // Only once the record is out: a failure between must not lose it.
    current = after;
    return record != null;
  }

  /** It has a fingerprint from now on, by which it is known again if it grows. */
  private FileSplit known(FileSplit split) throws IOException {
    if (Fingerprint.isTaken(split.print())) {
      return split;
    }
    FileSplit known = split.withPrint(Fingerprint.upTo(opened(split).octets(), split.fileLength()));
    current = known;
    return known;
  }

  private void passed(FileSplit split) throws IOException {
    closeReader();
    splits.add(split.nextPass());
    current = splits.take();
  }

  /** The file of a part. */
  private OpenInput<T> opened(FileSplit split) throws IOException {
    OpenInput<T> open = file;
    if (open == null || !open.name().equals(split.file())) {
      if (files == null) {
        throw new IllegalStateException("open was not called");
      }
      closeFile();
      open = OpenInput.open(files, split.file(), settings.format());
      file = open;
      open.check(split);
    }
    return open;
  }

  private RecordReader<T> openReader(FileSplit split) throws IOException {
    RecordReader<T> open = reader;
    if (open == null) {
      RecordFile<T> records = opened(split).records();
      open =
          split.begun()
              ? records.at(split.at(), split.index())
              : records.from(Math.max(split.at(), records.begin()));
      reader = open;
    }
    return open;
  }

  private void closeReader() throws IOException {
    RecordReader<T> open = reader;
    reader = null;
    if (open != null) {
      open.close();
    }
  }

  private void closeFile() throws IOException {
    OpenInput<T> open = file;
    file = null;
    if (open != null) {
      open.close();
    }
  }

  @Override
  public void close() throws IOException {
    closeReader();
    closeFile();
    if (files != null) {
      files.close();
    }
  }
}
