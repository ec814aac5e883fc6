package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.Refusal.Reason;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentSet;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.snapshot.TaskRows;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.HashedWithTexts;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One checkpoint, from its request until it is forgotten.
 *
 * @param attempt the attempt that takes it
 * @param base the completed checkpoint whose files it may reuse, or NONE; the base's files are kept
 *     while this checkpoint is unfinished
 * @param requestedElapsedMillis the caller's clock at the request
 * @param requestedWallMillis the wall clock at the request, for display
 * @param context what else the caller knew at the request
 * @param endedElapsedMillis the caller's clock at the decision, or 0 before that
 * @param cause why it was aborted, or null; the cause stays when the status becomes DISCARDED
 * @param tally counts and sums over the tasks, which outlast the rows in {@code tasks}
 * @param tasks a row for each task that has reported or acknowledged
 * @param segments the segments that it holds. These are the ones that its acks name, while it is
 *     unfinished, is completed, or is the base of an unfinished checkpoint. A savepoint holds none
 * @param metadata the length and checksum of its metadata file, once it has completed
 * @param savepoint the name and the users of a savepoint, or null for other checkpoints
 * @param salvage the note of {@link Taking.Salvage}; normally empty
 */
public record CheckpointState(
    CheckpointId id,
    CheckpointKind kind,
    Attempt attempt,
    CheckpointId base,
    long requestedElapsedMillis,
    long requestedWallMillis,
    int taskCount,
    Context context,
    CheckpointStatus status,
    long endedElapsedMillis,
    @Nullable AbortCause cause,
    CheckpointTally tally,
    TaskRows tasks,
    SegmentSet segments,
    MetadataStamp metadata,
    @Nullable SavepointInfo savepoint,
    String salvage)
    implements HashedWithTexts {
  /** The caller's own data about a checkpoint. The protocol reads only {@link #storesAcks}. */
  public interface Context {
    /** Hashes the checkpoint with this data. The caller does that, because it stores the hash. */
    long hash(CheckpointState checkpoint, boolean withTexts);

    /**
     * Returns whether the agents write their acks into their segments before they send them. The
     * store may then have the whole checkpoint while the log has none of its acks.
     */
    default boolean storesAcks() {
      return false;
    }
  }

  /** Returns why the checkpoint was aborted, or null if it was not. */
  public @Nullable AbortReason abort() {
    return cause == null ? null : cause.reason();
  }

  /** Returns the explanation of the abort, or an empty string if there is none. */
  public String detail() {
    return cause == null ? "" : cause.detail();
  }

  /** Returns the status, except that an aborted checkpoint counts as ABORTED for ever. */
  public CheckpointStatus shownStatus() {
    return cause == null ? status : CheckpointStatus.ABORTED;
  }

  /** Returns the number of acks. */
  public int acks() {
    return tally.acks();
  }

  /** Returns whether the task has acknowledged. */
  public boolean isAcked(int task) {
    return tasks.isAcked(task);
  }

  /** Returns the tasks whose snapshots are not known to be on any disk. */
  public List<Integer> tasksWithoutSnapshot() {
    return IntStream.range(0, taskCount).filter(task -> !hasSnapshot(task)).boxed().toList();
  }

  private boolean hasSnapshot(int task) {
    TaskProgress row = tasks.get(task);
    return row != null && row.phase() != SnapshotPhase.STARTED;
  }

  /** Returns the time from the request to the decision, or 0 if the checkpoint is unfinished. */
  public long durationMillis() {
    return endedElapsedMillis == 0 ? 0 : endedElapsedMillis - requestedElapsedMillis;
  }

  /** Returns whether the checkpoint was ever completed. */
  public boolean wasCompleted() {
    return metadata.length() > 0;
  }

  /**
   * Returns whether it has completed from the acks in its segments. It may have got a file since.
   */
  public boolean completedInSegments() {
    return metadata.equals(MetadataStamp.IN_SEGMENTS);
  }

  /** Returns whether a reader of the store may find all of this checkpoint, now or later. */
  public boolean mayBeWholeInStore() {
    return acks() == taskCount || context.storesAcks();
  }

  /** Returns whether a file of this checkpoint had fewer replicas than the store should keep. */
  public boolean lacksReplicas() {
    return tally.stats().underReplicatedFiles() > 0;
  }

  /** Returns whether this is a savepoint whose directory may still exist. */
  public boolean hasOwnDirectory() {
    return kind.isSavepoint() && status != CheckpointStatus.DISCARDED;
  }

  @Override
  public boolean mayHaveTexts() {
    return cause != null || !salvage.isEmpty();
  }

  @Override
  public long hash(boolean withTexts) {
    return context.hash(this, withTexts);
  }

  /** Returns why a task's message about this checkpoint does not count, or null if it counts. */
  @Nullable Refusal fence(Attempt sender, int task, TaskAttempts runs) {
    if (!runs.began(this, task).equals(sender)) {
      return new Refusal(Reason.OTHER_ATTEMPT, id, task, null);
    }
    if (task < 0 || task >= taskCount) {
      return new Refusal(Reason.UNKNOWN_TASK, id, task, null);
    }
    return status.wantsAcks() ? null : new Refusal(Reason.WRONG_STATUS, id, task, null);
  }

  static CheckpointState requested(
      CheckpointId id, Taking.Request request, CheckpointId base, long nowMillis) {
    return new CheckpointState(
        id,
        request.kind(),
        request.attempt(),
        base,
        nowMillis,
        request.wallMillis(),
        request.taskCount(),
        request.context(),
        CheckpointStatus.REQUESTING,
        0,
        null,
        CheckpointTally.ZERO,
        TaskRows.empty(),
        SegmentSet.EMPTY,
        MetadataStamp.NONE,
        request.savepoint(),
        "");
  }

  CheckpointState withStatus(CheckpointStatus to) {
    return withProgress(to, tally, tasks, segments);
  }

  CheckpointState withFileLackingReplicas() {
    return withProgress(
        status, tally.plusAcks(0, 0, 0, SnapshotStats.LACKING_FILE), tasks, segments);
  }

  CheckpointState withoutRows() {
    return withProgress(status, tally, TaskRows.empty(), segments);
  }

  CheckpointState withoutSegments() {
    return withProgress(status, tally, tasks, SegmentSet.EMPTY);
  }

  CheckpointState withProgress(
      CheckpointStatus to, CheckpointTally sums, TaskRows rows, SegmentSet held) {
    return new CheckpointState(
        id,
        kind,
        attempt,
        base,
        requestedElapsedMillis,
        requestedWallMillis,
        taskCount,
        context,
        to,
        endedElapsedMillis,
        cause,
        sums,
        rows,
        held,
        metadata,
        savepoint,
        salvage);
  }

  CheckpointState withContext(Context other) {
    return new CheckpointState(
        id,
        kind,
        attempt,
        base,
        requestedElapsedMillis,
        requestedWallMillis,
        taskCount,
        other,
        status,
        endedElapsedMillis,
        cause,
        tally,
        tasks,
        segments,
        metadata,
        savepoint,
        salvage);
  }

  CheckpointState completed(long nowMillis, MetadataStamp stamp) {
    return withOutcome(CheckpointStatus.COMPLETED, nowMillis, cause, stamp, savepoint, salvage);
  }

  CheckpointState aborted(long nowMillis, AbortCause why) {
    return withOutcome(CheckpointStatus.ABORTED, nowMillis, why, metadata, savepoint, salvage);
  }

  CheckpointState salvaged(String note) {
    return withOutcome(status, endedElapsedMillis, cause, metadata, savepoint, note);
  }

  CheckpointState deletedBy(String who) {
    SavepointInfo info =
        savepoint == null ? null : new SavepointInfo(savepoint.name(), savepoint.who(), who);
    return withOutcome(status, endedElapsedMillis, cause, metadata, info, salvage);
  }

  private CheckpointState withOutcome(
      CheckpointStatus to,
      long endedMillis,
      @Nullable AbortCause why,
      MetadataStamp stamp,
      @Nullable SavepointInfo info,
      String note) {
    return new CheckpointState(
        id,
        kind,
        attempt,
        base,
        requestedElapsedMillis,
        requestedWallMillis,
        taskCount,
        context,
        to,
        endedMillis,
        why,
        tally,
        tasks,
        segments,
        stamp,
        info,
        note);
  }
}
