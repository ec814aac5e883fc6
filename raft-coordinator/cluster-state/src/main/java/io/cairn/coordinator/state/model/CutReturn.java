package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;

/**
 * Says that an {@link Upgrade} starts a previous version from its own cut. The job's newest
 * checkpoint stays what it is until that version has completed one.
 *
 * @param origin the cut, which this job or an earlier job of its name has taken
 * @param uncommitted whether a sink had not confirmed the newest checkpoint when the job left it
 */
public record CutReturn(@Field(1) RestoreOrigin origin, @Field(2) boolean uncommitted) {

  /** Returns the cut if this job has taken it, and otherwise NONE. */
  public CheckpointId checkpointOf(JobId job) {
    return origin.job().equals(job) ? origin.savepoint() : CheckpointId.NONE;
  }

  void addTo(Hash64 hash) {
    origin.addTo(hash.add("toCut").add(uncommitted));
  }
}
