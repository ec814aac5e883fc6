package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;

/**
 * The checkpoint or savepoint up to which the sinks of a job's name have committed their output. A
 * job that starts from this state neither repeats nor loses output.
 *
 * @param clusterId the cluster that took the checkpoint
 * @param job the job that took it, by its id in that cluster
 * @param endOfInput whether it is a FINAL checkpoint, after which there is nothing to continue
 */
public record CommittedOutput(
    @Field(1) String clusterId,
    @Field(2) JobId job,
    @Field(3) CheckpointId checkpoint,
    @Field(4) boolean endOfInput) {
  /** Returns whether the checkpoint belongs to this job of this cluster. */
  public boolean isOf(String cluster, JobId id) {
    return clusterId.equals(cluster) && job.equals(id);
  }

  void addTo(Hash64 hash) {
    hash.add(clusterId).add(job.value()).add(checkpoint.value()).add(endOfInput);
  }
}
