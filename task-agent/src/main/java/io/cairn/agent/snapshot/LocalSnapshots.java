package io.cairn.agent.snapshot;

import io.cairn.agent.Directories;
import io.cairn.agent.OneLine;
import io.cairn.agent.uploads.SnapshotId;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.storage.snapshot.DurableFiles;
import io.cairn.storage.snapshot.LocalFiles;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.value.SnapshotRecycler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the snapshots on this agent's disk and their receipts:
 *
 * <pre>
 * snapshots/job-7/task-3/c31-a2/           the snapshot for checkpoint 31, taken by attempt 2
 * snapshots/job-7/task-3/c31-a2.journal    exists once the snapshot is complete
 * </pre>
 *
 * <p>Small snapshots are in files that several tasks share; see {@link SmallSnapshots}. A directory
 * without a receipt file is left over from a crash, and is deleted when the agent starts. This
 * class is thread-safe.
 *
 * <p>What is recorded survives a kill of the process. Only {@link #sync} makes it survive a power
 * loss.
 */
public final class LocalSnapshots {

  private static final Logger log = LoggerFactory.getLogger(LocalSnapshots.class);
  private static final String RECEIPT = ".journal";

  private final Path root;
  private final ConcurrentMap<SnapshotId, Receipt> entries = new ConcurrentHashMap<>();

  /** The files of the snapshots that have a directory. */
  private final ConcurrentMap<SnapshotId, LocalFiles> files = new ConcurrentHashMap<>();

  /** The recyclers of the snapshots that continue a changelog. */
  private final ConcurrentMap<SnapshotId, SnapshotRecycler> recyclers = new ConcurrentHashMap<>();

  private final SmallSnapshots small;

  private LocalSnapshots(Path root) {
    this.root = root;
    this.small = new SmallSnapshots(root);
  }

  /** Reads the receipts, and deletes all snapshots that have none. */
  public static LocalSnapshots open(Path root) throws IOException {
    Files.createDirectories(root);
    LocalSnapshots snapshots = new LocalSnapshots(root);
    for (Path job : children(root)) {
      for (Path child : children(job)) {
        if (SmallSnapshots.isOne(child)) {
          snapshots.small.read(child, snapshots::take);
        } else {
          snapshots.readTask(child);
        }
      }
    }
    snapshots.deleteEmptyDirectories(Set.of());
    return snapshots;
  }

  private void take(SmallSnapshots.Found found) {
    SnapshotId id = found.id();
    entries.put(id, new Receipt(id, directoryOf(id), found.handle(), found.place()));
  }

  private void readTask(Path taskDirectory) throws IOException {
    for (Path child : children(taskDirectory)) {
      String name = String.valueOf(child.getFileName());
      if (name.endsWith(RECEIPT)) {
        String of = name.substring(0, name.length() - RECEIPT.length());
        readEntry(child, taskDirectory.resolve(of));
      } else if (!Files.exists(receiptOf(child))) {
        Directories.delete(child);
      }
    }
  }

  private void readEntry(Path receipt, Path directory) throws IOException {
    try {
      Receipt entry = Receipt.read(receipt, directory);
      if (Files.isDirectory(directory) && directory.equals(directoryOf(entry.id()))) {
        entries.put(entry.id(), entry);
        files.put(entry.id(), LocalFiles.ofSnapshot(directory, false));
        return;
      }
      log.warn(
          "the receipt file {} does not match the snapshot {}; both are deleted",
          receipt,
          directory);
    } catch (IOException e) {
      log.warn(
          "a local snapshot is dropped; a restore will use the blob store instead: {}",
          e.getMessage());
    }
    Files.deleteIfExists(receipt);
    Directories.delete(directory);
  }

  /**
   * Returns the directory for a new snapshot. The directory does not exist, but its parent does.
   */
  public Path newDirectory(SnapshotId id) throws IOException {
    Path directory = directoryOf(id);
    // The checks save the task's thread two exceptions that would be thrown and caught inside.
    if (Files.exists(directory)) {
      Directories.delete(directory);
    }
    Path parent = directory.getParent();
    if (parent != null && !Files.isDirectory(parent)) {
      Files.createDirectories(parent);
    }
    return directory;
  }

  /**
   * Records that a snapshot is complete. A small snapshot that is still in memory is first written
   * to the disk.
   */
  public void record(SnapshotId id, LocalSnapshot snapshot) throws IOException {
    if (!snapshot.isInMemory()) {
      record(id);
      return;
    }
    var place = small.add(id, snapshot.content());
    Receipt before = entries.put(id, new Receipt(id, directoryOf(id), Optional.empty(), place));
    forget(before);
  }

  /** Records that a snapshot is complete in its directory. */
  void record(SnapshotId id) throws IOException {
    Receipt entry = new Receipt(id, directoryOf(id), Optional.empty());
    DurableFiles.replace(receiptOf(entry.directory()), entry.seal());
    files.put(id, LocalFiles.ofSnapshot(entry.directory(), true));
    entries.put(id, entry);
  }

  /** Notes that a recorded snapshot continues a changelog, whose store wants its links back. */
  void recycleWith(SnapshotId id, SnapshotRecycler recycler) {
    recyclers.put(id, recycler);
    if (!entries.containsKey(id)) {
      recyclers.remove(id); // The snapshot has just been deleted.
    }
  }

  /**
   * Records the handle of an uploaded snapshot, which is its location in the blob store. If this
   * process is killed, the next one thus knows about the upload. This method does nothing if the
   * snapshot has been deleted.
   */
  public void recordHandle(SnapshotId id, SnapshotHandle handle) throws IOException {
    Receipt entry = entries.get(id);
    if (entry == null) {
      return;
    }
    Receipt uploaded = entry.uploaded(handle);
    if (entry.small() == null) {
      DurableFiles.replace(receiptOf(entry.directory()), uploaded.seal());
      // An inline handle contains the whole snapshot, which is already in the file.
    } else if (handle.getInline().isEmpty()) {
      small.addHandle(id, entry.small(), handle);
    }
    entries.replace(id, entry, uploaded); // the snapshot may have been deleted by now
  }

  /**
   * Makes the snapshots of a checkpoint and their receipts durable. It leaves out those that
   * continue a changelog, because the next checkpoint replaces them within a second.
   *
   * @throws java.nio.file.NoSuchFileException if they are deleted meanwhile
   */
  void sync(long jobId, long checkpointId) throws IOException {
    Set<Path> receiptsAndParents = new HashSet<>();
    for (Receipt entry : entries.values()) {
      if (entry.id().jobId() == jobId
          && entry.id().checkpointId() == checkpointId
          && !recyclers.containsKey(entry.id())) {
        SmallSnapshots.Place place = entry.small();
        if (place == null) {
          entry.snapshot().sync();
        }
        Path receipt = place == null ? receiptOf(entry.directory()) : place.path();
        for (Path path = receipt; path != null && path.startsWith(root); path = path.getParent()) {
          receiptsAndParents.add(path);
        }
      }
    }
    for (Path path : receiptsAndParents) {
      DurableFiles.sync(path);
    }
  }

  /** Returns a task's snapshot for a checkpoint, if it is on this disk. */
  public Optional<Receipt> find(long jobId, long checkpointId, int task) {
    return entries.values().stream()
        .filter(e -> e.id().jobId() == jobId && e.id().task() == task)
        .filter(e -> e.id().checkpointId() == checkpointId)
        .findFirst();
  }

  /**
   * Returns the files of one snapshot. A small snapshot has none, and needs none: it is either
   * contained in the checkpoint's metadata, or quick to download.
   */
  LocalFiles filesOf(SnapshotId id) {
    return files.getOrDefault(id, LocalFiles.NONE);
  }

  /** Returns the immutable files of all snapshots of a job, whichever task has taken them. */
  LocalFiles filesOfJob(long jobId) {
    List<LocalFiles> found = new ArrayList<>();
    files.forEach(
        (id, ofSnapshot) -> {
          if (id.jobId() == jobId) {
            found.add(ofSnapshot);
          }
        });
    return LocalFiles.firstOf(found).immutableOnly();
  }

  /** Has the files of a task's present snapshots checked again whenever they are used. */
  void distrust(long jobId, int task) {
    files.replaceAll(
        (id, ofSnapshot) ->
            id.jobId() == jobId && id.task() == task
                ? LocalFiles.ofSnapshot(directoryOf(id), false)
                : ofSnapshot);
  }

  /** Returns a snapshot's receipt, if it is on this disk. */
  Optional<Receipt> entry(SnapshotId id) {
    return Optional.ofNullable(entries.get(id));
  }

  /** Returns all snapshots of a job that are on this disk. */
  public List<SnapshotId> ofJob(long jobId) {
    return entries.keySet().stream().filter(id -> id.jobId() == jobId).toList();
  }

  /** Returns one snapshot of each job that has any on this disk. */
  Collection<SnapshotId> oneOfEachJob() {
    Map<Long, SnapshotId> jobs = new TreeMap<>();
    entries.keySet().forEach(id -> jobs.put(id.jobId(), id));
    return jobs.values();
  }

  /**
   * Deletes a snapshot. Its receipt file is deleted first, so that a partly deleted directory is
   * recognized as a leftover after a crash.
   */
  public void delete(SnapshotId id) {
    Receipt entry = entries.remove(id);
    files.remove(id);
    SnapshotRecycler recycler = recyclers.remove(id);
    if (entry != null && entry.small() != null) {
      forget(entry);
      return;
    }
    Path directory = directoryOf(id);
    try {
      Files.deleteIfExists(receiptOf(directory));
      // A snapshot without a handle may have failed because one of its links is missing.
      if (recycler != null && entry != null && entry.handle().isPresent()) {
        recycler.recycle(StoredSnapshot.isOpenSegment(entry.handle().get().getSegment()));
      }
      Directories.delete(directory);
    } catch (IOException e) {
      log.warn("cannot delete the local snapshot {}: {}", directory, OneLine.of(e));
    }
  }

  /**
   * Deletes the empty directories of all jobs but the given ones. Otherwise each job that has ever
   * run on this agent would leave some behind.
   */
  void deleteEmptyDirectories(Set<Long> runningJobs) {
    Set<Path> spared = runningJobs.stream().map(this::directoryOf).collect(Collectors.toSet());
    try {
      for (Path job : children(root)) {
        if (!spared.contains(job)) {
          for (Path task : children(job)) {
            deleteIfEmpty(task);
          }
          deleteIfEmpty(job);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      // Another worker may have deleted the directory. If not, the next call tries again.
      log.debug("cannot delete the empty directories in {}: {}", root, OneLine.of(e));
    }
  }

  private static void deleteIfEmpty(Path path) throws IOException {
    if (Files.isDirectory(path) && children(path).isEmpty()) {
      Files.deleteIfExists(path);
    }
  }

  private void forget(@Nullable Receipt entry) {
    if (entry != null && entry.small() != null) {
      small.drop(entry.small());
    }
  }

  private Path directoryOf(long jobId) {
    return root.resolve("job-" + jobId);
  }

  private Path directoryOf(SnapshotId id) {
    return directoryOf(id.jobId())
        .resolve("task-" + id.task())
        .resolve("c" + id.checkpointId() + "-a" + id.attempt());
  }

  private static Path receiptOf(Path directory) {
    return directory.resolveSibling(directory.getFileName() + RECEIPT);
  }

  private static List<Path> children(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> children = Files.list(directory)) {
      return new ArrayList<>(children.sorted().toList());
    }
  }
}
