package io.cairn.storage.state.changelog;

import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.state.database.BarrierFiles;
import io.cairn.storage.state.database.ChangeRecorder;
import io.cairn.storage.state.database.StateDatabase;
import io.cairn.storage.state.database.StateDirectories;
import io.cairn.storage.state.value.ChangelogSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a barrier cost what has changed since the one before, whatever the size of the state.
 *
 * <p>The keyed state in a snapshot is a {@link Materialization}, which is the files of the flushed
 * database at some barrier, and a <i>changelog</i> of the write batches since then. A restore
 * {@linkplain io.cairn.storage.state.database.ChangelogReplay replays} them. A barrier that flushes
 * gives a snapshot whose changelog is empty. That is always correct, so it is the answer to
 * everything unusual: the {@link ChangelogChoice} is against logging, the {@link ChangeRecorder}
 * has missed something, a limit is reached, or a file cannot be written.
 *
 * <p>Otherwise the barrier only closes a file. From time to time it also begins the {@link
 * NextMaterialization}, for which nothing waits. Snapshots keep the old one and the whole changelog
 * until they have uploaded the new one in slices.
 *
 * <p>The changelog's files are immutable files of the snapshot like any other, so uploads, local
 * recovery and standbys need not know them. RocksDB's own write-ahead log would not do, because
 * RocksDB starts and deletes its files at every flush, and it cannot be given up halfway.
 *
 * <p>The task's thread uses this class at a barrier, and then the thread that finishes the
 * snapshot. They never overlap, because a store takes one snapshot at a time.
 */
public final class Changelog {
  private static final Logger LOG = LoggerFactory.getLogger(Changelog.class);

  /** The number of files at which a materialization begins. Each file has its own segment. */
  private static final int DUE_FILES = 32;

  /** The number of files at which a barrier flushes, because materializations lag behind. */
  static final int MAX_FILES = 3 * DUE_FILES;

  /** Each range deletion in a memtable slows down the reads, so this many are flushed. */
  private static final int DUE_RANGE_DELETIONS = 512;

  /**
   * The age at which a materialization is replaced anyway. Compactions and the purge of deleted
   * rows are driven by flushes, and their results reach the blob store only in a materialization.
   */
  private static final long DUE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The same age if nothing has changed, so that a materialization costs no flush. */
  private static final long IDLE_DUE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * A slice that is in a segment of its own has at least the state's size divided by this number. A
   * snapshot can reuse only 440 segments, and a full compaction doubles the files for a time.
   */
  private static final int SLICES_PER_STATE = 96;

  /**
   * A slice has at least this many times the changes of its snapshot. Flushes and compactions write
   * each change about three times, and the upload must keep up with them.
   */
  private static final int SLICE_PER_CHANGED_BYTE = 4;

  private final Path directory;
  private final @Nullable ChangelogSettings settings;
  private final ChangelogChoice choice;
  private final SstCatalog ssts;
  private final LoggedChanges changes;

  /** The materialization that the changes continue, or null if the next barrier must flush. */
  private @Nullable Materialization present;

  private volatile @Nullable NextMaterialization next;
  private volatile SpareLinks links;

  /** Whether the last snapshot that was recycled had been appended to an open segment. */
  private volatile boolean appends;

  private boolean hasDirectory;
  private long materializations;
  private long flushedNanos;
  private long rangeDeletions;

  /**
   * Creates the changelog of a store.
   *
   * @param settings null if every barrier is to flush
   */
  public Changelog(Path store, @Nullable ChangelogSettings settings, SstCatalog ssts, UUID writer) {
    this.directory = store.resolve("changelog");
    this.settings = settings;
    this.choice = new ChangelogChoice(settings == null ? 0 : settings.maxBarrierBytes());
    this.ssts = ssts;
    this.changes = new LoggedChanges(directory, writer);
    this.links = new SpareLinks(directory);
    this.hasDirectory = Files.exists(directory);
  }

  /**
   * Captures the keyed state at a barrier.
   *
   * @param afterCollection runs on this thread whenever a {@link BarrierFiles} has begun
   */
  public KeyedFiles atBarrier(StateDatabase database, Runnable afterCollection) throws IOException {
    if (settings == null) {
      return flush(database, afterCollection, false);
    }
    long sequence = database.sequence();
    long now = settings.nanoClock().getAsLong();
    ChangeRecorder recorder = database.recorder();
    long changedBytes = recorder.bytes();
    boolean logs = choice.atBarrier(now, changedBytes);
    Optional<ChangeRecorder.Recording> recording = recorder.finish(sequence);
    recording.ifPresent(changes::add);
    recorder.count();
    KeyedFiles files;
    if (logs && recording.isPresent() && canContinue(settings)) {
      rangeDeletions += recording.get().rangeDeletions();
      Optional<Materialization> ready = next == null ? Optional.empty() : next.result();
      if (next == null && isDue(settings, now)) {
        materialize(database, afterCollection, settings, now);
      }
      ChangelogSettings limits = settings;
      files = (target, check) -> link(target, ready, changedBytes, limits);
    } else {
      flushedNanos = now;
      files = flush(database, afterCollection, logs);
    }
    if (logs) {
      recorder.record(changes.nextFile(), sequence, settings.maxBarrierBytes());
    }
    return files;
  }

  private boolean canContinue(ChangelogSettings limits) {
    return present != null
        && (next == null || !next.hasFailed())
        && changes.bytes() <= limits.maxBytes()
        && changes.count() <= MAX_FILES;
  }

  private boolean isDue(ChangelogSettings limits, long now) {
    return changes.bytes() >= limits.dueBytesFor(Objects.requireNonNull(present).bytes())
        || changes.count() >= DUE_FILES
        || rangeDeletions >= DUE_RANGE_DELETIONS
        || now - flushedNanos >= (changes.count() == 0 ? IDLE_DUE_NANOS : DUE_NANOS);
  }

  private KeyedFiles flush(StateDatabase database, Runnable afterCollection, boolean logs)
      throws IOException {
    discard();
    if (logs) {
      hasDirectory = true;
      Files.createDirectories(directory.resolve(StateDirectories.DATABASE));
    }
    BarrierFiles collection = database.collectFiles();
    afterCollection.run();
    return new KeyedFiles.Flushed(collection, ssts, logs ? this::continueFrom : (at, files) -> {});
  }

  /** Keeps the files of a snapshot that has flushed, as the present materialization. */
  private void continueFrom(Path snapshot, KeyedFiles.Linked files) {
    Path kept = newDirectory();
    try {
      Files.createDirectories(kept.resolve(StateDirectories.DATABASE));
      Materialization.link(snapshot, files.needed(), kept);
      Materialization.link(snapshot, files.ahead(), kept);
      present = Materialization.of(kept, files);
    } catch (IOException e) {
      LOG.debug("cannot link {}, so the next barrier flushes: {}", kept, e.toString());
    }
  }

  private Path newDirectory() {
    return directory.resolve("materialization-" + ++materializations);
  }

  private void materialize(
      StateDatabase database, Runnable afterCollection, ChangelogSettings limits, long now)
      throws IOException {
    Materialization old = Objects.requireNonNull(present);
    KeyedFiles files =
        new KeyedFiles.Flushed(database.collectFilesInBackground(), ssts, (at, linked) -> {});
    afterCollection.run();
    NextMaterialization begun = new NextMaterialization(newDirectory(), files);
    limits.background().execute(() -> begun.make(old));
    next = begun;
    changes.mark();
    flushedNanos = now;
    rangeDeletions = 0;
  }

  /** Links a snapshot's files, on the thread that finishes it. */
  private KeyedFiles.Linked link(
      Path target, Optional<Materialization> ready, long changedBytes, ChangelogSettings limits)
      throws IOException {
    Materialization from = Objects.requireNonNull(present);
    present = null; // After a failure, the next barrier flushes.
    Materialization aheadFrom = from;
    List<SnapshotFile> ahead = from.ahead();
    if (ready.isPresent()) {
      aheadFrom = ready.get();
      NextMaterialization sliced = Objects.requireNonNull(next);
      long sliceBytes = sliceBytes(aheadFrom, sliced.unlistedBytes(), changedBytes, limits);
      if (sliced.unlistedBytes() > sliceBytes) {
        ahead = sliced.slice(sliceBytes);
      } else {
        StateDirectories.tryToDelete(from.directory());
        changes.deleteMarked();
        next = null;
        from = aheadFrom;
        ahead = from.ahead();
      }
    }
    changes.merge(limits.maxBarrierBytes());
    List<SnapshotFile> logged = changes.files();
    Map<SnapshotFile, Path> sources = new HashMap<>();
    addAll(from.needed(), from.directory(), sources);
    addAll(logged, directory, sources);
    addAll(ahead, aheadFrom.directory(), sources);
    SpareLinks spares = links;
    spares.link(sources, target);
    present = from;
    return new KeyedFiles.Linked(
        Stream.concat(from.needed().stream(), logged.stream()).toList(),
        ahead,
        appended -> {
          appends = appended;
          spares.takeBack(sources.keySet(), target);
        });
  }

  private static void addAll(List<SnapshotFile> files, Path in, Map<SnapshotFile, Path> sources) {
    files.forEach(file -> sources.put(file, in));
  }

  /** At the present rate of changes, the slices end before the changelog is three quarters full. */
  private long sliceBytes(
      Materialization sliced, long unlistedBytes, long changedBytes, ChangelogSettings limits) {
    long room = Math.max(1, limits.maxBytes() - limits.dueBytes() - changes.bytes());
    long inTime = (long) ((double) changedBytes / room * unlistedBytes);
    return Math.max(
        Math.max(limits.minSliceBytes(), appends ? 0 : sliced.bytes() / SLICES_PER_STATE),
        Math.max(SLICE_PER_CHANGED_BYTE * changedBytes, inTime));
  }

  /** Takes note of a barrier whose snapshot holds the rows themselves, and so needs no files. */
  public void atSmallSnapshot(StateDatabase database) throws IOException {
    database.recorder().count();
    discard();
    database.afterSmallSnapshot();
  }

  private void discard() {
    close();
    links = new SpareLinks(directory);
    next = null;
    present = null;
    rangeDeletions = 0;
    changes.clear();
    if (hasDirectory) {
      StateDirectories.tryToDelete(directory);
      hasDirectory = false;
    }
  }

  /** Ends the work in the background, so that the database can be closed. */
  public void close() {
    links.close();
    NextMaterialization running = next;
    if (running != null) {
      running.cancel();
    }
  }
}
