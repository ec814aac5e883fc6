package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.member.CounterFloors;
import io.cairn.coordinator.checkpoint.snapshot.MetadataStamp;
import io.cairn.coordinator.checkpoint.snapshot.SegmentSet;
import io.cairn.coordinator.checkpoint.snapshot.TaskProgress;
import io.cairn.coordinator.checkpoint.snapshot.TaskRows;
import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.Editable;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.Hash64;
import io.cairn.coordinator.checkpoint.value.Hashed;
import io.cairn.coordinator.checkpoint.value.NotStored;
import io.cairn.coordinator.checkpoint.value.Reserved;
import org.jspecify.annotations.Nullable;

/**
 * One checkpoint, from its request until its history row is dropped.
 *
 * @param id within the job
 * @param kind why it was requested
 * @param attempt the attempt that takes it
 * @param base the COMPLETED checkpoint its increments build on, pinned while it is unfinished
 * @param requestedElapsedMillis cluster's elapsed time at the request: its budget counts from here
 * @param requestedWallMillis wall clock at the request, for display
 * @param taskCount number of tasks of the job
 * @param floors counters of the cluster at the request
 * @param status where it stands
 * @param endedElapsedMillis when it was COMPLETED or ABORTED; 0 before
 * @param cause why it was ABORTED, kept when DISCARDED
 * @param tally counts and sums over the tasks, kept when the rows are dropped
 * @param tasks a row per task that has reported; dropped with age once it is history
 * @param segments which its acks name; held from deletion while it is unfinished, COMPLETED or
 *     pinned. Empty for a savepoint: its directory lives and dies as a whole
 * @param metadata length and checksum, when COMPLETED once
 * @param savepoint its name and who asked, when it is a savepoint; else null
 * @param salvage why it outlived its attempt, when it did; else empty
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
    @Field(27) String salvage)
    implements Hashed, CheckpointStateEdit.With {

  /** Elapsed time of the cluster at which an unfinished one may be aborted for TIMEOUT. */
  public long deadlineElapsedMillis(CheckpointPolicy policy) {
    long deadline = requestedElapsedMillis + policy.get(Setting.TIMEOUT_MILLIS);
    return deadline < 0 ? Long.MAX_VALUE : deadline;
  }

  /** What it is for people: an ABORTED one stays one when its files are gone. */
  public CheckpointStatus shownStatus() {
    return cause == null ? status : CheckpointStatus.ABORTED;
  }

  /** Why it was ABORTED, for programs; null when it was not. */
  public @Nullable AbortReason abort() {
    return cause == null ? null : cause.reason();
  }

  /** More about the abort; empty when there is none. */
  public String detail() {
    return cause == null ? "" : cause.detail();
  }

  /** Number of acks. */
  public int acks() {
    return tally.acks();
  }

  /** Whether the task has acknowledged. */
  public boolean isAcked(int task) {
    return tasks.isAcked(task);
  }

  /** Milliseconds from the request to the end, by the cluster's elapsed time; 0 when unfinished. */
  public long durationMillis() {
    return endedElapsedMillis == 0 ? 0 : endedElapsedMillis - requestedElapsedMillis;
  }

  /** Whether it was COMPLETED once. */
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
  public long stateHash() {
    Hash64 hash = Hash64.of("checkpoint").add(id.value()).add(kind.code()).add(attempt.value());
    hash.add(base.value()).add(requestedElapsedMillis).add(requestedWallMillis).add(taskCount);
    hash.add(floors.job()).add(floors.incarnation());
    hash.add(status.code()).add(endedElapsedMillis);
    hash.add(cause == null ? 0 : cause.reason().code());
    hash.add(detail()).add(tasks.sum()).add(tasks.size()).add(segments.sum());
    tally.addTo(hash);
    if (cause != null) {
      cause.addTo(hash);
    }
    if (savepoint != null) {
      savepoint.addTo(hash);
    }
    if (!salvage.isEmpty()) {
      hash.add("salvage").add(salvage);
    }
    return hash.add(metadata.length()).add(metadata.crc32c()).end();
  }
}
