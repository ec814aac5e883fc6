package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a command.
 *
 * @param next the next state, which is the old one if the command was refused
 * @param refusal why the command has changed nothing, or null if it was accepted
 * @param effects what the caller may have to react to, in the order in which it happened
 */
public record StepResult(JobCheckpoints next, @Nullable Refusal refusal, List<Effect> effects) {
  static StepResult to(JobCheckpoints next) {
    return new StepResult(next, null, List.of());
  }

  static StepResult refused(JobCheckpoints same, Refusal refusal) {
    return new StepResult(same, refusal, List.of());
  }

  static StepResult refused(JobCheckpoints same, Refusal.Reason reason, CheckpointId checkpoint) {
    return refused(same, new Refusal(reason, checkpoint, AbortCause.NO_TASK, null));
  }

  /** Something that a command has done to one checkpoint. */
  public sealed interface Effect {
    /** Returns the checkpoint as the effect has left it. */
    CheckpointState checkpoint();
  }

  /** The checkpoint can now be restored. */
  public record Completed(CheckpointState checkpoint) implements Effect {}

  /** The checkpoint will never complete. */
  public record Aborted(CheckpointState checkpoint) implements Effect {}

  /** The checkpoint was complete, and is no longer kept. */
  public record Subsumed(CheckpointState checkpoint) implements Effect {}

  /** The checkpoint has let go of its segments. Those that no other one holds are condemned. */
  public record Released(CheckpointState checkpoint, List<SegmentPath> condemned)
      implements Effect {}
}
