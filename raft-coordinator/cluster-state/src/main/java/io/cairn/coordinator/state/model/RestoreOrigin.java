package io.cairn.coordinator.state.model;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The savepoint or checkpoint from which a job was submitted. Until the new job has completed a
 * checkpoint of its own, every restart restores this one. Below, "savepoint" stands for both.
 *
 * @param job the job that took the savepoint
 * @param savepoint the savepoint's checkpoint id in that job
 * @param dropped the operators and states that are deliberately discarded, as in {@link
 *     RestoreWish}
 * @param leavesTransactions whether the new job must not commit the sink transactions in the
 *     savepoint. That is the case if the old job was still running at the submission, because the
 *     old job commits them itself
 * @param unproven true until it is known that the new job's code declares every named state that
 *     the savepoint contains. That is known once all tasks run. The flag is set only from format
 *     level {@value SinceLevel#DROPPED_STATES} on
 */
public record RestoreOrigin(
    @Field(1) JobId job,
    @Field(2) CheckpointId savepoint,
    @Field(3) SortedSet<String> dropped,
    @Field(4) boolean leavesTransactions,
    @Field(value = 5, level = SinceLevel.DROPPED_STATES) boolean unproven) {

  /** Copies the set. */
  public RestoreOrigin {
    dropped = Collections.unmodifiableSortedSet(new TreeSet<>(dropped));
  }

  /** Creates the origin of a job whose code need not be checked against the state. */
  public RestoreOrigin(
      JobId job, CheckpointId savepoint, SortedSet<String> dropped, boolean leavesTransactions) {
    this(job, savepoint, dropped, leavesTransactions, false);
  }

  /** Returns the dropped entries that name individual states, as {@code operator/state}. */
  public List<String> droppedStates() {
    return dropped.stream().filter(RestoreWish::isState).toList();
  }

  public RestoreOrigin unproven(boolean now) {
    return new RestoreOrigin(job, savepoint, dropped, leavesTransactions, now);
  }

  void addTo(Hash64 hash) {
    hash.add("origin").add(job.value()).add(savepoint.value()).add(leavesTransactions);
    dropped.forEach(hash::add);
    hash.add(dropped.size());
    if (unproven) {
      hash.add("unproven");
    }
  }
}
