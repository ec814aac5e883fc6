package io.cairn.api.files;

import io.cairn.api.InputProgress;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Preflight;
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
 * A source that reads the records of a file, of all files in a directory, or of the files that
 * match a pattern such as {@code file:///data/part-*.csv}. Describe the input with {@link #records}
 * or {@link #lines}, and give the description to the job:
 *
 * <pre>{@code
 * job.source("flights", FileSource.records(file, Csv.of(Flight.class)))
 * }</pre>
 *
 * <p>Each record is read by exactly one of the parallel instances. The instances share a single
 * file by byte ranges, and a directory by whole files. A checkpoint holds the ranges that are still
 * unread, so the source resumes exactly where the checkpoint was taken, even with another
 * parallelism.
 *
 * <p>If the stream has watermarks, each file must be in order by itself. The watermark waits for
 * the files that have not been read, so they may cover the same time.
 *
 * <p>The files that exist when the job starts must not change. Later files are not read, unless the
 * source {@linkplain FileReading#watch() watches} the directory or {@linkplain FileReading#tail
 * tails} growing files. Empty lines are skipped. If the file store becomes unavailable, the source
 * waits for ten minutes before it fails. It waits without a limit for a missing directory.
 *
 * <p>Only the task's thread may use this class.
 *
 * @param <T> the record type
 */
public final class FileSource<T> implements SplitSource<T>, Preflight, AutoCloseable {

  /** Limits one poll to less than about a millisecond of work, because a barrier waits for it. */
  private static final int RECORDS_PER_POLL = 256;

  private static final Duration ASK_AGAIN = Duration.ofSeconds(1);

  /** The pause between polls while there is no file to read. */
  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

  private final FileReading<T> settings;
  private final ListingEnvironment environment;
  private final RecordRateLimit pace;
  private final FileSplits splits;

  /** Tracks for how long the store has failed to return the current file. */
  private final Outage outage;

  private @Nullable BrokenRecords broken;
  private @Nullable FileSplit current;
  private @Nullable SplitReader<T> input;

  /**
   * The total number of bytes that this instance has to read. If the input is repeated, each pass
   * over it counts. After a rescale the number is an estimate.
   */
  private long share;

  /** The state of the watched directory, or null if the source does not watch one. */
  private @Nullable Watched watched;

  /** What holds the watermark back, or null if the input is one file or has no event time. */
  private @Nullable UnreadFiles<T> unread;

  private record Watched(NewFiles files, DirectoryLister lister) {}

  FileSource(FileReading<T> settings, ListingEnvironment environment) {
    this.settings = settings;
    this.environment = environment;
    this.splits = new FileSplits(settings.repeat());
    this.pace = new RecordRateLimit(settings.ratePerSecond());
    this.outage = new Outage(settings.file().toString());
  }

  /**
   * Returns the description of a source that reads files in the given format.
   *
   * @param file a file, a directory or a pattern, as {@code file:///…} or {@code hdfs://…}
   * @param format the file format, such as {@code Csv} from the artifact {@code cairn-formats}
   */
  public static <T> FileReading<T> records(URI file, ReadFormat<T> format) {
    return new FileReading<>(file, format);
  }

  /**
   * Returns the description of a source whose records are the lines of UTF-8 text, as strings. The
   * files may be compressed with gzip or zstd.
   *
   * @param file a file, a directory or a pattern, as {@code file:///…} or {@code hdfs://…}
   */
  public static FileSourceSettings<String> lines(URI file) {
    return lines(file, TextLines.AS_STRINGS);
  }

  /**
   * Returns the description of a source that parses each line of UTF-8 text into a record. The
   * files may be compressed with gzip or zstd.
   *
   * @param file a file, a directory or a pattern, as {@code file:///…} or {@code hdfs://…}
   * @param parser the function that turns a line into a record
   */
  public static <T> FileSourceSettings<T> lines(URI file, LineParser<T> parser) {
    return new FileSourceSettings<>(file, parser);
  }

  /** Checks that the input exists. Of a single file, it also reads the header. */
  @Override
  public void preflight(TaskContext context) throws IOException {
    if (settings.watched().isPresent()) {
      try (InputFiles watchedFiles = InputFiles.watched(settings.file(), context)) {
        var unused = watchedFiles.now();
      }
      return;
    }
    InputFiles found = InputFiles.find(settings.file(), context);
    input = new SplitReader<>(found, settings.format(), null);
    try {
      if (!found.areSeveral()) {
        var unused = input.open("").records().begin();
      }
    } finally {
      close();
    }
  }

  @Override
  public void open(TaskContext context) throws IOException {
    broken = new BrokenRecords(settings, context);
    if (settings.watched().isPresent()) {
      watch(context, settings.watched().get());
      return;
    }
    InputFiles found = InputFiles.find(settings.file(), context);
    SplitReader<T> reader = new SplitReader<>(found, settings.format(), null);
    input = reader;
    if (found.areSeveral()) {
      holdWatermark(context, new SplitReader<>(found, settings.format(), null));
    }
    int instance = context.instance();
    int parallelism = context.parallelism();
    Optional<List<byte[]>> restored = context.restoredSplits();
    if (restored.isPresent()) {
      restored.get().forEach(bytes -> queue(FileSplit.decode(bytes)));
    } else if (found.areSeveral()) {
      found
          .of(instance, parallelism)
          .forEach(one -> queue(FileSplit.whole(one.name(), one.length())));
    }
    long all = found.files().stream().mapToLong(BlobInfo::length).sum();
    if (!found.areSeveral()) {
      OpenInput<T> only = reader.open("");
      long begin = only.records().begin();
      if (restored.isEmpty()) {
        FileRange range = FileRange.of(only.bytes(), begin, instance, parallelism);
        long fingerprint = Fingerprint.upTo(only.bytes(), only.bytes().length());
        splits.add(
            FileSplit.fresh(range.from(), range.to(), only.bytes().length())
                .withFingerprint(fingerprint));
      }
      all = only.bytes().length() - begin;
    }
    share = all / parallelism * settings.repeat();
    advance();
    if (current != null && !found.areSeveral()) {
      reader.fileOf(current).check(current, false);
    }
  }

  private void watch(TaskContext context, DirectoryWatch how) throws IOException {
    InputFiles all = InputFiles.watched(settings.file(), context);
    NewFiles later;
    try {
      later = new NewFiles(context, all, how, settings.format());
    } catch (RuntimeException e) {
      all.close();
      throw e;
    }
    input = new SplitReader<>(all, settings.format(), later);
    holdWatermark(context, new SplitReader<>(all, settings.format(), later));
    DirectoryLister lister = new DirectoryLister(settings.file().toString(), all::now, environment);
    watched = new Watched(later, lister);
    context.restoredSplits().orElse(List.of()).forEach(bytes -> add(FileSplit.decode(bytes)));
    take(later, lister.first(environment.now()));
  }

  private void take(NewFiles later, Optional<DirectoryLister.Listing> listing) throws IOException {
    if (listing.isPresent()) {
      later.added(listing.get(), splits.files(current)).forEach(this::add);
      if (unread != null) {
        unread.expect(later.incomplete());
      }
    }
  }

  private void add(FileSplit later) {
    queue(later);
    share += later.left();
  }

  private void holdWatermark(TaskContext context, SplitReader<T> ahead) {
    unread = context.inputTimestamps().map(times -> new UnreadFiles<>(times, ahead)).orElse(null);
  }

  private void queue(FileSplit split) {
    splits.add(split);
    if (unread != null) {
      unread.add(split);
    }
  }

  /** Makes the next split the current one, if there is one. */
  private void advance() {
    current = splits.take();
    if (unread != null) {
      unread.begin(current);
    }
  }

  @Override
  public Poll poll(Output<T> out) throws Exception {
    Poll next = listAndRead(out);
    if (unread != null) {
      unread.limitWatermark();
    }
    return next;
  }

  private Poll listAndRead(Output<T> out) throws Exception {
    Watched directory = watched;
    if (directory != null) {
      long now = environment.now();
      take(directory.files(), directory.lister().next(now));
      if (current == null) {
        advance();
      }
      if (current == null) {
        directory.files().pause(directory.lister().proofAgeNanos(now));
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
      Poll next = unread != null && unread.lookAhead() ? Poll.more() : read(out);
      outage.end();
      return next;
    } catch (StoreAwayException e) {
      input().abandon(e);
      outage.failed(e.why(), environment.now());
      return Poll.idle(ASK_AGAIN);
    } catch (UnreadableFileException e) {
      input().abandon(e);
      outage.end();
      FileSplit split = Objects.requireNonNull(current);
      broken().addFile(input().displayName(split), split.at(), e, out);
      splits.removeFile(split.file());
      if (unread != null) {
        unread.removeFile(split.file());
      }
      advance();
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
      if (split.left() == 0) { // The file is not opened, because it may have been deleted by now.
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

  /**
   * Returns this instance's unread input as splits. If the input is large enough, it is divided
   * into at least {@value FileSplits#SPLITS} splits, so that a rescale can share it out.
   */
  @Override
  public List<byte[]> splits() {
    Watched directory = watched;
    if (directory != null) {
      directory.files().keep();
    }
    return splits.divided(current).stream().map(FileSplit::encode).toList();
  }

  /** Returns the progress in bytes. If the input is repeated, each pass over it counts. */
  @Override
  public Optional<InputProgress> inputProgress() {
    long left = splits.left(current);
    return Optional.of(new InputProgress(Math.max(0, share - left), left));
  }

  @Override
  public Optional<String> inputTrouble() {
    long now = environment.now();
    Watched directory = watched;
    Optional<String> trouble = outage.trouble(now);
    return directory == null
        ? trouble
        : trouble
            .or(() -> directory.lister().trouble(now))
            .or(() -> directory.files().trouble(now));
  }

  /** Returns how many bad records this instance has met since it was opened. */
  public long brokenLines() {
    return broken == null ? 0 : broken.count();
  }

  private boolean readOne(FileSplit split, RecordReader<T> records, Output<T> out)
      throws Exception {
    long offset = records.position();
    long index = records.index();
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
      // The format has mistaken an error of the store for a bad record.
      if (file.bytes().isAway()) {
        throw new StoreAwayException(file.displayName(), e);
      }
      broken()
          .add(
              new BrokenRecords.Position(file.displayName(), offset, index),
              file.records(),
              e,
              out);
    }
    // The position advances only after the record is emitted, so a failure cannot lose it.
    current = split.readTo(records.position(), records.index());
    return emitted;
  }

  /**
   * Adds a fingerprint to the split, so that its file can be recognized even after the file has
   * grown.
   */
  private FileSplit known(FileSplit split) throws IOException {
    if (Fingerprint.isTaken(split.fingerprint())) {
      return split;
    }
    long fingerprint = Fingerprint.upTo(input().fileOf(split).bytes(), split.fileLength());
    FileSplit known = split.withFingerprint(fingerprint);
    current = known;
    return known;
  }

  private void passed(FileSplit split) throws IOException {
    input().closeReader();
    splits.add(split.nextPass());
    advance();
    FileSplit next = current;
    if (next == null
        || !next.file().equals(split.file())
        || next.fileLength() != split.fileLength()) {
      input().closeFile(); // A later split with this name may belong to another file.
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
    SplitReader<T> reader = input;
    try (reader) {
      if (unread != null) {
        unread.close();
      }
    }
  }
}
