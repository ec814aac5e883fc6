package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.Hash64;
import io.cairn.coordinator.checkpoint.value.JobId;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The savepoint from which a job was submitted. Its attempts restore it until the job has a
 * completed checkpoint of its own.
 *
 * @param job that took the savepoint
 * @param savepoint its id in that job
 * @param dropped what is left behind on purpose, as in {@link RestoreWish}, sorted
 * @param leavesTransactions whether the sinks' transactions that the savepoint names are not to be
 *     committed: when the job was submitted, the one that took it was alive to do so
 * @param unproven whether the job's code has yet to show that it declares every state it finds: it
 *     has when all tasks run, and is never asked again. Only of jobs submitted from format level
 *     {@value #PROOF_LEVEL} on
 */
public record RestoreOrigin(
    @Field(1) JobId job,
    @Field(2) CheckpointId savepoint,
    @Field(3) SortedSet<String> dropped,
    @Field(4) boolean leavesTransactions,
    @Field(value = 5, level = RestoreOrigin.PROOF_LEVEL) boolean unproven) {
  /** From this format level on single states can be dropped, and must be declared otherwise. */
  public static final int PROOF_LEVEL = 6;

  /** Copies the set. */
  public RestoreOrigin {
    dropped = Collections.unmodifiableSortedSet(new TreeSet<>(dropped));
  }

  /** Of code that has run. */
  public RestoreOrigin(
      JobId job, CheckpointId savepoint, SortedSet<String> dropped, boolean leavesTransactions) {
    this(job, savepoint, dropped, leavesTransactions, false);
  }

  /** The single states among what is left behind, as {@code operator/state}. */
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
