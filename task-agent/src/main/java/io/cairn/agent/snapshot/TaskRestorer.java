package io.cairn.agent.snapshot;

import io.cairn.agent.Directories;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.LocalFiles;
import io.cairn.storage.snapshot.OperatorStateRestore;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.RestoreResult;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.CompletenessCheck;
import io.cairn.storage.state.rescale.RescaleRequest;
import io.cairn.storage.state.rescale.StatePart;
import io.cairn.storage.state.rescale.StateRescale;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the state of a task. It links every file that is on this agent's disk already, and
 * downloads the rest from the blob store. The files may come from the task's own local snapshot,
 * from a copy that this agent has kept for the task, or from any other snapshot of the job. If the
 * blob store has lost the snapshot, the state is restored from the task's local snapshot alone.
 * This class is thread-safe, and its methods block.
 */
public final class TaskRestorer {

  private static final Logger log = LoggerFactory.getLogger(TaskRestorer.class);

  private final LocalSnapshots local;
  private final @Nullable LocalMirrors mirrors;
  private final SnapshotRestore restore;
  private final OperatorStateRestore operatorStates;

  /**
   * Creates a restorer that uses no copies of other agents' snapshots.
   *
   * @param local the snapshots on this machine
   * @param store the blob store with the uploaded snapshots
   */
  public TaskRestorer(LocalSnapshots local, BlobStore store) {
    this(local, null, store);
  }

  /** Creates a restorer that also uses this agent's copies of other agents' snapshots. */
  public TaskRestorer(LocalSnapshots local, @Nullable LocalMirrors mirrors, BlobStore store) {
    this.local = local;
    this.mirrors = mirrors;
    this.restore = new SnapshotRestore(store);
    this.operatorStates = new OperatorStateRestore(store);
  }

  /**
   * Identifies the checkpoint to restore.
   *
   * @param jobId the job whose tasks restore it
   * @param root a directory in the blob store; the paths of the checkpoint's files are relative to
   *     it
   * @param ofOtherJob whether another job took the checkpoint; no local copy is used then
   */
  public record Origin(long jobId, long checkpointId, String root, boolean ofOtherJob) {}

  /**
   * Writes the files of a snapshot into a directory.
   *
   * @param taskName the task's name, as {@code operator/instance}
   * @param target the directory, which must be empty or not exist yet
   * @return how many bytes came from the local copy, and how many from the blob store
   * @throws IOException if the snapshot is intact neither locally nor in the blob store, or lacks a
   *     state that the task had; the message names the task, and the file or the state
   */
  public RestoreResult restore(
      Origin origin, int task, String taskName, StoredSnapshot from, Path target)
      throws IOException {
    RestoreResult result = fetch(origin, task, taskName, from, target);
    log.info(
        "restored {} of job-{} from checkpoint {}: {} bytes here, {} from the blob store",
        taskName,
        origin.jobId(),
        origin.checkpointId(),
        result.reusedBytes(),
        result.fetchedBytes());
    return result;
  }

  /**
   * Restores a task whose operator had a different parallelism when the checkpoint was taken. If an
   * old task's key groups overlap with those of the new task, the old task's whole snapshot is
   * downloaded. From the other old tasks, only the operator state is downloaded.
   *
   * @return the number of bytes read from the blob store or a local copy
   * @throws io.cairn.storage.state.value.IncompatibleStateException if the old tasks' state cannot
   *     be redistributed
   * @throws IOException if a file cannot be read or written; the message names the task and the
   *     file
   */
  public long rescale(RescaledTask request) throws IOException {
    Path parts = request.target().resolveSibling(request.target().getFileName() + ".parts");
    Directories.delete(parts);
    List<StatePart> restored = new ArrayList<>();
    long bytes = 0;
    for (RescaledTask.OldTask old : request.old()) {
      Path part = parts.resolve(Integer.toString(restored.size()));
      restored.add(new StatePart(part, old.keyGroups()));
      bytes += restorePart(request, old, part);
    }
    StateRescale.assemble(
        new RescaleRequest(
            request.target(),
            request.settings(),
            request.instance(),
            request.parallelism(),
            restored));
    Directories.delete(parts);
    log.info(
        "restored {} of job-{} from {} tasks in checkpoint {}: {} bytes",
        request.name(),
        request.origin().jobId(),
        request.old().size(),
        request.origin().checkpointId(),
        bytes);
    return bytes;
  }

  private long restorePart(RescaledTask request, RescaledTask.OldTask old, Path part)
      throws IOException {
    Origin origin = request.origin();
    // The overlap of key groups matters even for an operator without keys, because a sink stores
    // its uncommitted output in key groups.
    if (!KeyGroups.overlap(old.keyGroups(), request.settings().range())) {
      operatorStates.restore(
          new RestoreRequest(origin.root(), old.name(), old.snapshot(), part, null));
      return 0;
    }
    RestoreResult result = fetch(origin, old.task(), old.name(), old.snapshot(), part);
    return result.fetchedBytes() + result.reusedBytes();
  }

  private RestoreResult fetch(
      Origin origin, int task, String taskName, StoredSnapshot from, Path target)
      throws IOException {
    RestoreResult result = fetchFiles(origin, task, taskName, from, target);
    CompletenessCheck.check(target, taskName);
    return result;
  }

  private RestoreResult fetchFiles(
      Origin origin, int task, String taskName, StoredSnapshot from, Path target)
      throws IOException {
    if (mirrors != null) {
      mirrors.restoreBegins(origin.jobId());
    }
    try {
      return restore.restore(
          new RestoreRequest(origin.root(), taskName, from, target, null),
          localFiles(origin, task, taskName));
    } catch (CorruptSnapshotException e) {
      RestoreResult whole = wholeCopy(origin, task, target).orElseThrow(() -> e);
      log.warn(
          "{} of job-{} is restored from this disk alone: {}",
          taskName,
          origin.jobId(),
          e.getMessage());
      return whole;
    } finally {
      if (mirrors != null) {
        mirrors.restoreEnds(origin.jobId());
      }
    }
  }

  /**
   * Restores the local copy alone, which may be intact although the copy in the blob store is
   * damaged.
   */
  private Optional<RestoreResult> wholeCopy(Origin origin, int task, Path target) {
    Receipt entry =
        origin.ofOtherJob()
            ? null
            : local.find(origin.jobId(), origin.checkpointId(), task).orElse(null);
    if (entry == null) {
      return Optional.empty();
    }
    try {
      Directories.delete(target);
      return Optional.of(SnapshotRestore.restoreCopy(entry.snapshot(), target));
    } catch (IOException e) {
      log.warn("the copy on this disk cannot be restored either: {}", e.getMessage());
      return Optional.empty();
    }
  }

  private LocalFiles localFiles(Origin origin, int task, String taskName) {
    if (origin.ofOtherJob()) {
      return LocalFiles.NONE;
    }
    List<LocalFiles> sources = new ArrayList<>();
    local
        .find(origin.jobId(), origin.checkpointId(), task)
        .ifPresent(own -> sources.add(local.filesOf(own.id())));
    if (mirrors != null) {
      sources.add(mirrors.filesOf(origin.jobId(), taskName.split("/", 2)[0]));
    }
    sources.add(local.filesOfJob(origin.jobId()));
    return LocalFiles.firstOf(sources);
  }

  /**
   * Stops trusting the local files that a task has used, because the task has failed and a damaged
   * file may be the cause. The next restore checks them, and downloads those that are damaged. This
   * method does not block.
   *
   * @param task the task's number
   * @param named the same task, by its operator and instance
   */
  public void distrust(int task, CopyId named) {
    local.distrust(named.jobId(), task);
    if (mirrors != null) {
      mirrors.distrust(named);
    }
  }
}
