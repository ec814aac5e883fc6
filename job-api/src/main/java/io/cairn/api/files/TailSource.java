package io.cairn.api.files;

import io.cairn.api.InputProgress;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Preflight;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The source behind {@link FileTail}, which reads log files while they are written, as {@code tail
 * -F} does. Each parallel instance of the source follows its own share of the logs. Only the task's
 * thread may use this class.
 */
final class TailSource<T> implements Source<T>, Preflight {
  /** Limits one poll to less than about a millisecond of work, because a barrier waits for it. */
  private static final int RECORDS_PER_POLL = 256;

  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

  private final FileReading<T> settings;
  private final boolean fromNow;
  private final ListingEnvironment environment;
  private final RecordRateLimit pace;

  /** Tracks for how long a listed file has been unreadable. */
  private final Outage outage;

  private @Nullable WatchedLogs directory;
  private @Nullable Opened opened;
  private @Nullable TailedLines<T> lines;
  private long read;

  /**
   * Whether the last listing of the directory could not be applied, so that the read positions may
   * be out of date.
   */
  private boolean stale;

  private record Opened(
      InputFiles files, DirectoryLister lister, TailedLogs logs, BrokenRecords broken) {}

  TailSource(FileReading<T> settings, boolean fromNow, ListingEnvironment environment) {
    this.environment = environment;
    this.settings = settings;
    this.fromNow = fromNow;
    this.pace = new RecordRateLimit(settings.ratePerSecond());
    this.outage = new Outage(settings.file().toString());
  }

  @Override
  public void preflight(TaskContext context) throws IOException {
    WatchedLogs logs = WatchedLogs.open(settings.file(), context);
    try (InputFiles files = logs.files()) {
      var unused = files.store().list("");
    }
  }

  @Override
  public void open(TaskContext context) throws IOException {
    WatchedLogs files = WatchedLogs.open(settings.file(), context);
    directory = files;
    DirectoryLister lister =
        new DirectoryLister(settings.file().toString(), files::now, environment);
    TailedLogs logs = new TailedLogs(context, files);
    opened = new Opened(files.files(), lister, logs, new BrokenRecords(settings, context));
    Optional<DirectoryLister.Listing> first = lister.first(environment.now());
    if (first.isPresent()) {
      logs.begin(first.get(), fromNow);
    }
  }

  private Opened opened() {
    Opened open = opened;
    if (open == null) {
      throw new IllegalStateException("open was not called");
    }
    return open;
  }

  @Override
  public Poll poll(Output<T> out) throws Exception {
    Opened open = opened();
    long now = environment.now();
    load(open, now);
    TailedLines<T> next = lines;
    Poll result = next == null ? Poll.idle(LOOK_AGAIN) : emit(next, open, out, now);
    open.logs().reportIdleness(outage.lasts() ? -1 : open.lister().proofAgeNanos(now));
    return result;
  }

  /**
   * Applies a new listing of the directory if there is one, and loads the next lines if none are
   * loaded.
   */
  private void load(Opened open, long now) throws IOException {
    Optional<DirectoryLister.Listing> listing = open.lister().next(now);
    try {
      if (listing.isPresent()) {
        stale = true;
        open.logs().update(listing.get());
        stale = false;
      }
      if (lines == null) {
        lines = open.logs().<T>load(now).orElse(null);
        if (lines == null && !stale) {
          outage.end();
        }
      }
    } catch (IOException e) {
      outage.failed(e, now);
    }
  }

  private Poll emit(TailedLines<T> next, Opened open, Output<T> out, long now) throws Exception {
    String displayName = open.files().displayName(next.name());
    if (next.isTooLong()) {
      var at = new BrokenRecords.Position(displayName, next.readTo(), 0);
      open.broken().add(at, null, WholeLines.tooLong(), out);
      return skip(next);
    }
    next.log().split().begin();
    try {
      for (int i = 0; i < RECORDS_PER_POLL && (i == 0 || out.takesMore()); i++) {
        RecordReader<T> reader = readerOf(next, displayName);
        if (next.areOver(reader)) {
          next.emitted(reader); // The reader may have passed a header and nothing else.
          closeLines();
          break;
        }
        long wait = pace.waitNanos(now);
        if (wait > 0) {
          return Poll.idleNanos(wait);
        }
        emitOne(next, reader, displayName, out);
        pace.emitted(now);
      }
    } catch (StoreAwayException e) {
      closeLines();
      outage.failed(e.why(), now);
      return Poll.idle(LOOK_AGAIN);
    } catch (UnreadableFileException e) {
      open.broken().addFile(displayName, next.readTo(), e, out);
      return skip(next);
    }
    if (!stale) {
      outage.end();
    }
    return Poll.more();
  }

  private RecordReader<T> readerOf(TailedLines<T> next, String displayName) throws Exception {
    try {
      return next.reader(settings.format());
    } catch (IOException e) {
      throw classified(next, displayName, e);
    }
  }

  private void emitOne(
      TailedLines<T> next, RecordReader<T> reader, String displayName, Output<T> out)
      throws Exception {
    BrokenRecords broken = opened().broken();
    long offset = reader.position();
    long index = reader.index();
    try {
      T record;
      try {
        record = reader.next();
      } catch (IOException e) {
        throw classified(next, displayName, e);
      }
      if (record != null) {
        broken.emit(record, out);
        read++;
      }
    } catch (BrokenRecordException e) {
      broken.add(new BrokenRecords.Position(displayName, offset, index), next.records(), e, out);
    }
    // The position advances only after the record is emitted, so a failure cannot lose it.
    next.emitted(reader);
  }

  private static IOException classified(
      TailedLines<?> next, String displayName, IOException failure) {
    if (Thread.currentThread().isInterrupted()) {
      return failure;
    }
    return next.isStoreAway() || failure instanceof NoSuchFileException
        ? new StoreAwayException(displayName, failure)
        : UnreadableFileException.of(displayName, failure);
  }

  private Poll skip(TailedLines<T> next) throws IOException {
    next.skip();
    closeLines();
    return Poll.more();
  }

  private void closeLines() throws IOException {
    TailedLines<T> open = lines;
    lines = null;
    if (open != null) {
      open.close();
    }
  }

  @Override
  public byte[] snapshot() {
    opened().logs().keep();
    return new byte[0];
  }

  @Override
  public Optional<InputProgress> inputProgress() {
    return Optional.of(new InputProgress(read, opened == null ? 0 : opened.logs().left()));
  }

  @Override
  public Optional<String> inputTrouble() {
    long now = environment.now();
    return opened().lister().trouble(now).or(() -> outage.trouble(now));
  }

  @Override
  public void close() throws IOException {
    try {
      closeLines();
    } finally {
      if (directory != null) {
        directory.files().close();
      }
    }
  }
}
