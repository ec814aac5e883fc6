package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.member.CounterFloors;
import io.cairn.coordinator.checkpoint.setting.JobSettings;
import io.cairn.coordinator.checkpoint.setting.Setting;
import io.cairn.coordinator.checkpoint.snapshot.MetadataStamp;
import io.cairn.coordinator.checkpoint.snapshot.SegmentSet;
import io.cairn.coordinator.checkpoint.snapshot.TaskProgress;
import io.cairn.coordinator.checkpoint.snapshot.TaskRows;
import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.Editable;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.Hash64;
import io.cairn.coordinator.checkpoint.value.HashedWithTexts;
import io.cairn.coordinator.checkpoint.value.NotStored;
import io.cairn.coordinator.checkpoint.value.Reserved;
import io.cairn.coordinator.checkpoint.value.RuleLevel;
import org.jspecify.annotations.Nullable;

/**
 * One checkpoint, from its request until it is dropped from the history of ended checkpoints.
 *
 * <p>A segment is a file in the blob store that holds snapshot data of tasks. The cluster's elapsed
 * time is a clock in the replicated state that only log entries advance.
 *
 * @param id the checkpoint's id within its job
 * @param kind why it was requested
 * @param attempt the number of the job's deployment that takes it
 * @param base the completed checkpoint whose files it may reuse; the base's files are kept while
 *     this checkpoint is unfinished
 * @param requestedElapsedMillis the cluster's elapsed time at the request, from which the timeout
 *     counts
 * @param requestedWallMillis wall clock at the request, for display
 * @param taskCount number of tasks of the job
 * @param floors the newest ids that the cluster had allocated at the time of the request
 * @param status the checkpoint's status
 * @param endedElapsedMillis the elapsed time at which it was completed or aborted, or 0 before that
 * @param cause why it was aborted, or null; the cause stays when the status becomes DISCARDED
 * @param tally counts and sums over the tasks, which are kept even after the entries in {@code
 *     tasks} are dropped
 * @param tasks the progress of each task that has reported; these entries are dropped from old
 *     checkpoints in the history
 * @param segments the segments that its acks name. They are protected from deletion while this
 *     checkpoint is unfinished, is completed, or is the base of an unfinished checkpoint. The set
 *     is empty for a savepoint, whose directory is deleted as a whole
 * @param metadata the length and checksum of its metadata file, once it has completed
 * @param savepoint the name and the requesting user of a savepoint, or null for other checkpoints
 * @param salvage normally empty. If the job failed and then waited for this checkpoint's remaining
 *     uploads, it holds the reason for that failure
 * @param settings the job's settings at the request, which go into the metadata; null if they were
 *     those of the job's specification
 */
@Editable
@Field(7)
@Reserved("28 to 39")
public record CheckpointState(
    @Field(1) CheckpointId id,
    @Field(2) CheckpointKind kind,
    @Field(3) Attempt attempt,
    @Field(4) CheckpointId base,
    @Field(5) long requestedElapsedMillis,
    @Field(6) long requestedWallMillis,
    @Field(7) int taskCount,
    @Field({8, 9}) CounterFloors floors,
    @Field(10) CheckpointStatus status,
    @Field(11) long endedElapsedMillis,
    @Field @Nullable AbortCause cause,
    @Field CheckpointTally tally,
    @NotStored("records of their own follow") TaskRows tasks,
    @Field(19) SegmentSet segments,
    @Field({20, 21}) MetadataStamp metadata,
    @Field({24, 25, 26}) @Nullable SavepointInfo savepoint,
    @Field(27) String salvage,
    @Field(value = 46, level = RuleLevel.NAME_HISTORY) @Nullable JobSettings settings)
    implements HashedWithTexts, CheckpointStateEdit.With {

  /** Returns the cluster's elapsed time at which the checkpoint times out. */
  public long deadlineElapsedMillis(JobSettings policy) {
    long deadline = requestedElapsedMillis + policy.get(Setting.TIMEOUT_MILLIS);
    return deadline < 0 ? Long.MAX_VALUE : deadline;
  }

  /**
   * Returns the status that users see. An aborted checkpoint is still shown as ABORTED after its
   * files are deleted.
   */
  public CheckpointStatus shownStatus() {
    return cause == null ? status : CheckpointStatus.ABORTED;
  }

  /** Returns why the checkpoint was aborted, or null if it was not. */
  public @Nullable AbortReason abort() {
    return cause == null ? null : cause.reason();
  }

  /** Returns the explanation of the abort, or an empty string if there is none. */
  public String detail() {
    return cause == null ? "" : cause.detail();
  }

  /** Returns the number of acks. */
  public int acks() {
    return tally.acks();
  }

  /** Returns whether the task has acknowledged. */
  public boolean isAcked(int task) {
    return tasks.isAcked(task);
  }

  /**
   * Returns the elapsed milliseconds from the request to the end, or 0 if the checkpoint is
   * unfinished.
   */
  public long durationMillis() {
    return endedElapsedMillis == 0 ? 0 : endedElapsedMillis - requestedElapsedMillis;
  }

  /** Returns whether the checkpoint was ever completed. */
  public boolean wasCompleted() {
    return metadata.length() > 0;
  }

  public CheckpointState withProgress(
      CheckpointStatus to, CheckpointTally nowTally, TaskProgress row, SegmentSet nowSegments) {
    return withRows(to, nowTally, tasks.plus(row), nowSegments);
  }

  public CheckpointState withRows(
      CheckpointStatus to, CheckpointTally nowTally, TaskRows nowTasks, SegmentSet nowSegments) {
    return with().status(to).tally(nowTally).tasks(nowTasks).segments(nowSegments).done();
  }

  public CheckpointState completed(long elapsedMillis, MetadataStamp stamp) {
    return with()
        .status(CheckpointStatus.COMPLETED)
        .endedElapsedMillis(elapsedMillis)
        .metadata(stamp)
        .done();
  }

  public CheckpointState aborted(long elapsedMillis, AbortCause why) {
    return with()
        .status(CheckpointStatus.ABORTED)
        .endedElapsedMillis(elapsedMillis)
        .cause(why)
        .done();
  }

  @Override
  public boolean mayHaveTexts() {
    return cause != null || !salvage.isEmpty();
  }

  @Override
  public long hash(boolean withTexts) {
    Hash64 hash = Hash64.of("checkpoint").add(id.value()).add(kind.code()).add(attempt.value());
    hash.add(base.value()).add(requestedElapsedMillis).add(requestedWallMillis).add(taskCount);
    hash.add(floors.job()).add(floors.incarnation());
    hash.add(status.code()).add(endedElapsedMillis);
    hash.add(cause == null ? 0 : cause.reason().code());
    hash.addText(detail(), withTexts).add(tasks.sum()).add(tasks.size()).add(segments.sum());
    tally.addTo(hash);
    if (cause != null) {
      cause.addTo(hash);
    }
    if (savepoint != null) {
      savepoint.addTo(hash);
    }
    if (!salvage.isEmpty()) {
      hash.add("salvage").addText(salvage, withTexts);
    }
    if (settings != null) {
      hash.add(settings.hash());
    }
    return hash.add(metadata.length()).add(metadata.crc32c()).end();
  }
}
