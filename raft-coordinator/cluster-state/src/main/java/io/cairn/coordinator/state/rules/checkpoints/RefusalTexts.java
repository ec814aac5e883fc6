package io.cairn.coordinator.state.rules.checkpoints;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Refusal;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.Verdict;

/** Words the protocol's refusals of what a task has reported or acknowledged. */
final class RefusalTexts {
  private RefusalTexts() {}

  /**
   * Returns the verdict on a task's message. A late or repeated message is ignored. An ack that
   * names an unacceptable segment is invalid.
   *
   * @param repeated the text for a repeated message
   */
  static Verdict ofTask(ClusterState state, JobState job, Refusal refusal, String repeated) {
    CheckpointId id = refusal.checkpoint();
    CheckpointState checkpoint = job.checkpoint(id);
    if (checkpoint == null) {
      return noSuchCheckpoint(state);
    }
    SegmentPath path = refusal.segment();
    return switch (refusal.reason()) {
      case OTHER_ATTEMPT ->
          Verdict.ignored(
              state, "checkpoint " + id + " belongs to attempt " + checkpoint.attempt());
      case UNKNOWN_TASK -> Verdict.ignored(state, "no task " + refusal.task());
      case REPEATED -> Verdict.ignored(state, repeated);
      case NOT_SELF_CONTAINED ->
          Verdict.invalid(
              state, path + " was not written for savepoint " + id + ", which is self-contained");
      case MISSING_SEGMENT -> Verdict.invalid(state, path + " is missing in the blob store");
      case UNPROTECTED_SEGMENT ->
          Verdict.invalid(state, path + " neither lives nor was written for checkpoint " + id);
      default -> Verdict.ignored(state, "checkpoint " + id + " is " + checkpoint.status());
    };
  }

  static Verdict noSuchCheckpoint(ClusterState state) {
    return Verdict.ignored(state, "no such checkpoint");
  }
}
