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
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a file, or of all files in a directory, or of those that fit a pattern such
 * as {@code file:///data/part-*.csv}. Each record is read by exactly one of the parallel instances:
 * they share a file by ranges of bytes, and a directory by whole files. Its position is the ranges
 * that are left, so it goes on exactly where a checkpoint was taken, at another parallelism too.
 *
 * <p>What is there when the job starts must stay as it is. What comes later is not read, unless the
 * source {@linkplain FileReading#watch() watches} the directory for new files, or follows those
 * that {@linkplain FileReading#tail grow}. Empty lines are left out. When the store goes away, the
 * source waits for ten minutes, and for a missing directory without a limit.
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

  /** Bounds one poll to a fraction of a millisecond's work or so: a barrier waits for it. */
  private static final int RECORDS_PER_POLL = 256;

  private static final Duration ASK_AGAIN = Duration.ofSeconds(1);

  /** While there is no file to read. */
  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

  private final FileReading<T> settings;
  private final Looking looking;
  private final Pace pace;
  private final FileSplits splits;

  /** Keeps track of a store that does not give the current file. */
  private final Outage outage;

  private @Nullable BrokenRecords broken;
  private @Nullable FileSplit current;
  private @Nullable SplitReader<T> input;
  private int formatLevel;

  /** What this instance reads of the file in all passes, in bytes; after a rescale about that. */
  private long share;

  /** Null: no file comes later. */
  private @Nullable Watched watched;

  private record Watched(NewFiles files, DirectoryLooks looks) {}

  FileSource(FileReading<T> settings, Looking looking) {
    this.settings = settings;
    this.looking = looking;
    this.splits = new FileSplits(settings.repeat());
    this.pace = new Pace(settings.ratePerSecond());
    this.outage = new Outage(settings.file().toString());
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
    broken = new BrokenRecords(settings, context);
    if (settings.watched().isPresent()) {
      watch(context, settings.watched().get());
      return;
    }
    InputFiles found = InputFiles.find(settings.file(), context);
    SplitReader<T> reader = new SplitReader<>(found, settings.format(), null);
    input = reader;
    int instance = context.instance();
    int parallelism = context.parallelism();
    Optional<List<byte[]>> restored = context.restoredSplits();
    if (restored.isPresent()) {
      restored.get().forEach(bytes -> splits.add(FileSplit.decode(bytes)));
    } else if (found.areSeveral()) {
      found
          .of(instance, parallelism)
          .forEach(one -> splits.add(FileSplit.whole(one.name(), one.length())));
    }
    long all = found.files().stream().mapToLong(BlobInfo::length).sum();
    if (!found.areSeveral()) {
      OpenInput<T> only = reader.open("");
      long begin = only.records().begin();
      if (restored.isEmpty()) {
        FileRange range = FileRange.of(only.bytes(), begin, instance, parallelism);
        long print = Fingerprint.upTo(only.bytes(), only.bytes().length());
        splits.add(
            FileSplit.fresh(range.from(), range.to(), only.bytes().length()).withPrint(print));
      }
      all = only.bytes().length() - begin;
    }
    share = all / parallelism * settings.repeat();
    current = splits.take();
    if (current != null && !found.areSeveral()) {
      reader.fileOf(current).check(current, false);
    }
  }

  private void watch(TaskContext context, DirectoryWatch how) throws IOException {
    InputFiles all = InputFiles.watched(settings.file(), context);
    NewFiles later;
    try {
      later = new NewFiles(context, all, how);
    } catch (RuntimeException e) {
      all.close();
      throw e;
    }
    input = new SplitReader<>(all, settings.format(), later);
    DirectoryLooks looks = new DirectoryLooks(settings.file().toString(), all::now, looking);
    watched = new Watched(later, looks);
    context.restoredSplits().orElse(List.of()).forEach(part -> add(FileSplit.decode(part)));
    take(later, looks.first(looking.now()));
  }

  private void take(NewFiles later, Optional<DirectoryLooks.Look> look) throws IOException {
    if (look.isPresent()) {
      later.added(look.get(), splits.files(current)).forEach(this::add);
    }
  }

  private void add(FileSplit later) {
    splits.add(later);
    share += later.left();
  }

  @Override
  public Poll poll(Output<T> out) throws Exception {
    Watched directory = watched;
    if (directory != null) {
      long now = looking.now();
      take(directory.files(), directory.looks().next(now));
      current = current == null ? splits.take() : current;
      if (current == null) {
        directory.files().pause(directory.looks().proofAgeNanos(now));
        return Poll.idle(LOOK_AGAIN);
      }
    }
    Poll next = readOrWait(out);
    if (directory != null && next.state() == Poll.State.IDLE) {
      directory.files().hold();
    }
    return next;
  }

  private Poll readOrWait(Output<T> out) throws Exception {
    try {
      Poll next = read(out);
      outage.end();
      return next;
    } catch (StoreAwayException e) {
      input().abandon(e);
      outage.failed(e.why(), looking.now());
      return Poll.idle(ASK_AGAIN);
    } catch (UnreadableFileException e) {
      input().abandon(e);
      outage.end();
      FileSplit split = Objects.requireNonNull(current);
      broken().addFile(input().called(split), split.at(), e, out);
      splits.removeFile(split.file());
      current = splits.take();
      return Poll.more();
    }
  }

  private Poll read(Output<T> out) throws Exception {
    long now = System.nanoTime();
    SplitReader<T> reader = input();
    for (int i = 0; i < RECORDS_PER_POLL && (i == 0 || out.takesMore()); i++) {
      FileSplit split = current;
      if (split == null) {
        return watched == null ? Poll.end() : Poll.more();
      }
      if (split.left() == 0) { // without opening the file, which may be deleted by now
        passed(split);
        continue;
      }
      RecordReader<T> records;
      try {
        records = reader.readerOf(split);
        split = known(split);
      } catch (IOException | RuntimeException e) {
        throw reader.classified(split, e);
      }
      if (records.position() >= split.to()) {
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

  @Override
  public Optional<String> inputTrouble() {
    long now = looking.now();
    Watched directory = watched;
    Optional<String> trouble = outage.trouble(now);
    return directory == null
        ? trouble
        : trouble.or(() -> directory.looks().trouble(now)).or(() -> directory.files().trouble(now));
  }

  /** Broken lines left out by this instance since it was opened. */
  public long brokenLines() {
    return broken == null ? 0 : broken.count();
  }

  private boolean readOne(FileSplit split, RecordReader<T> records, Output<T> out)
      throws Exception {
    long octet = records.position();
    boolean emitted = false;
    try {
      T record;
      try {
        record = records.next();
      } catch (IOException | RuntimeException e) {
        throw input().classified(split, e);
      }
      if (record != null) {
        broken().emit(record, out);
        emitted = true;
      }
    } catch (BrokenRecordException e) {
      OpenInput<T> file = input().fileOf(split);
      if (file.bytes().isAway()) { // the format has taken the store's error for the record's
        throw new StoreAwayException(file.called(), e);
      }
      broken().add(file.called(), file.records(), octet, e, out);
    }
    // Only once the record is out: a failure between must not lose it.
    current = split.readTo(records.position(), records.index());
    return emitted;
  }

  /** It has a fingerprint from now on, by which it is known again if it grows. */
  private FileSplit known(FileSplit split) throws IOException {
    if (Fingerprint.isTaken(split.print())) {
      return split;
    }
    long print = Fingerprint.upTo(input().fileOf(split).bytes(), split.fileLength());
    FileSplit known = split.withPrint(print);
    current = known;
    return known;
  }

  private void passed(FileSplit split) throws IOException {
    input().closeReader();
    splits.add(split.nextPass());
    FileSplit next = splits.take();
    current = next;
    if (next == null
        || !next.file().equals(split.file())
        || next.fileLength() != split.fileLength()) {
      input().closeFile(); // A later split of this name may be of another file.
    }
  }

  private SplitReader<T> input() {
    return Objects.requireNonNull(input, "open was not called");
  }

  private BrokenRecords broken() {
    return Objects.requireNonNull(broken, "open was not called");
  }

  @Override
  public void close() throws IOException {
    if (input != null) {
      input.close();
    }
  }
}
