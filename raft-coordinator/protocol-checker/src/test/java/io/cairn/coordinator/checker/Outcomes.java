package io.cairn.coordinator.checker;

import static io.cairn.coordinator.invariants.Violation.unless;

import io.cairn.coordinator.protocol.Acknowledge;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.Retention;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import java.util.ArrayList;
import java.util.List;

/** What single commands must achieve, beyond the invariants of every step. */
final class Outcomes {
  private Outcomes() {}

  static void check(JobCheckpoints before, Command command, StepResult step) {
    JobCheckpoints after = step.next();
    if (command instanceof Acknowledge batch) {
      checkBatch(before, batch, after);
    } else if (command instanceof Cleanup.Retain retain) {
      checkRetention(before.retained(), retain.retention(), after);
    } else if (command instanceof Decision.Complete complete && step.refusal() == null) {
      checkCompletion(before, complete, after);
    } else if (command instanceof Cleanup.FilesDeleted deleted) {
      checkDeletion(before, deleted, after);
    }
  }

  private static void checkBatch(JobCheckpoints before, Acknowledge batch, JobCheckpoints after) {
    JobCheckpoints single = before;
    for (Ack ack : batch.acks()) {
      single =
          new Acknowledge(batch.id(), batch.sender(), List.of(ack), batch.runs())
              .step(single, 0)
              .next();
    }
    unless(single.equals(after), "invariant 2: a batch differs from its acks one by one");
  }

  private static void checkCompletion(
      JobCheckpoints before, Decision.Complete complete, JobCheckpoints after) {
    CheckpointState completed = after.existing(complete.id());
    unless(
        completed.lacksReplicas() == complete.lacksReplicas(),
        "retention: checkpoint %s has forgotten how many replicas it has",
        complete.id());
    if (completed.kind().isProgress()) {
      List<CheckpointState> all = new ArrayList<>(before.retained());
      if (!completed.kind().isSavepoint()) {
        all.add(completed);
      }
      checkRetention(all, complete.retention(), after);
    }
  }

  private static void checkRetention(
      List<CheckpointState> oldestFirst, Retention retention, JobCheckpoints after) {
    boolean replicated = false;
    for (int newer = 0; newer < oldestFirst.size(); newer++) {
      CheckpointState one = oldestFirst.get(oldestFirst.size() - 1 - newer);
      boolean stays =
          newer < retention.count()
              || retention.kept().test(one.id())
              || (!replicated && !one.lacksReplicas());
      replicated |= !one.lacksReplicas();
      unless(
          after.isCompleted(one.id()) == stays,
          "retention: checkpoint %s should %s",
          one.id(),
          stays ? "stay" : "go");
    }
  }

  /** The log must learn of each deletion, or the leader would repeat it for ever. */
  private static void checkDeletion(
      JobCheckpoints before, Cleanup.FilesDeleted deleted, JobCheckpoints after) {
    for (SegmentPath path : deleted.segments()) {
      unless(!after.files().condemned().contains(path), "cleanup: %s is still condemned", path);
    }
    for (CheckpointState ended : before.discardable()) {
      boolean gone = deleted.checkpoints().contains(ended.id()) && ended.segments().size() == 0;
      unless(
          (after.existing(ended.id()).status() == CheckpointStatus.DISCARDED) == gone,
          "cleanup: checkpoint %s should %sbe DISCARDED",
          ended.id(),
          gone ? "" : "not ");
    }
  }
}
