package io.cairn.coordinator.checker;

import static io.cairn.coordinator.invariants.Violation.unless;

import io.cairn.coordinator.protocol.Acknowledge;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.Recovery;
import io.cairn.coordinator.protocol.Retention;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.protocol.Taking;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What single commands must achieve, beyond the invariants of every step. */
final class Outcomes {
  private Outcomes() {}

  static void check(JobCheckpoints before, Command command, StepResult step) {
    JobCheckpoints after = step.next();
    if (command instanceof Acknowledge batch) {
      checkBatch(before, batch, after);
    } else if (command instanceof Cleanup.Retain retain) {
      checkRetention(retained(before), retain.retention(), after);
    } else if (command instanceof Decision.Complete complete && step.refusal() == null) {
      checkCompletion(before, complete, after);
    } else if (command instanceof Cleanup.FilesDeleted deleted) {
      checkDeletion(before, deleted, after);
      unless(
          (step.refusal() != null) == after.equals(before),
          "cleanup: a deletion that changes nothing is accepted");
    } else if (command instanceof Cleanup.Delete delete) {
      boolean stays =
          before.isCompleted(delete.id()) && delete.id().equals(before.newestCompleted());
      unless(
          after.isCompleted(delete.id()) == stays,
          "cleanup: checkpoint %s should %s at a user's request",
          delete.id(),
          stays ? "stay" : "go");
    } else if (command instanceof Cleanup.DropRows drop) {
      checkRows(after.get(drop.id()));
    } else if (command instanceof Recovery.GoBack back && before.isCompleted(back.to())) {
      unless(
          after.newestCompleted().equals(back.to()),
          "invariant 1: the job cannot go back to checkpoint %s",
          back.to());
    } else if (command instanceof Decision.AbortAll abort
        && abort.which() == Decision.Which.FINAL_SAVEPOINTS) {
      checkStopTakenBack(before, after);
    } else if (command instanceof Cleanup.FilesMissing lost) {
      unless(
          after.files().missing().all().containsAll(lost.segments()),
          "invariant 4: the loss of %s is not recorded",
          lost.segments());
    } else if (command instanceof Cleanup.Forget forget) {
      checkForgetting(before.get(forget.id()), after);
    } else if (command instanceof Taking.Report report) {
      checkReport(report, after.get(report.id()));
      checkStart(before, report);
    } else if (command instanceof Taking.Salvage salvage) {
      checkSalvage(before.existing(salvage.id()), step.refusal() == null);
    }
    for (CheckpointState open : after.unfinished()) {
      unless(
          !after.isDoomed(open) || after.files().missing().size() > 0,
          "invariant 2: checkpoint %s is doomed, and no file is missing",
          open.id());
    }
  }

  private static List<CheckpointState> retained(JobCheckpoints state) {
    List<CheckpointState> all = new ArrayList<>(state.live().values());
    all.removeIf(one -> one.status() != CheckpointStatus.COMPLETED || one.kind().isSavepoint());
    return all;
  }

  private static void checkForgetting(@Nullable CheckpointState was, JobCheckpoints after) {
    if (was == null) {
      return;
    }
    boolean forgotten = after.get(was.id()) == null;
    unless(
        was.status() == CheckpointStatus.DISCARDED
            ? forgotten
            : !(forgotten && was.kind().isSavepoint()),
        "cleanup: checkpoint %s is %s, and %s",
        was.id(),
        was.status(),
        forgotten ? "forgotten with its directory" : "stays for ever");
  }

  private static void checkReport(Taking.Report report, @Nullable CheckpointState open) {
    if (open != null && open.status().wantsAcks() && open.attempt().equals(report.sender())) {
      unless(
          hasSnapshot(open, report.task()),
          "invariant 2: checkpoint %s has lost the report of task %d",
          open.id(),
          report.task());
    }
  }

  /** The model reports no starts. That leaves nothing out if no snapshot depends on them. */
  private static void checkStart(JobCheckpoints before, Taking.Report report) {
    Command start =
        new Taking.Report(report.id(), report.sender(), report.task(), false, 0, report.runs());
    checkReport(report, report.step(start.step(before, 0).next(), 0).next().get(report.id()));
    checkReport(report, start.step(report.step(before, 0).next(), 0).next().get(report.id()));
  }

  private static void checkRows(@Nullable CheckpointState one) {
    if (one != null) {
      int rows = (int) IntStream.range(0, one.taskCount()).filter(one::isAcked).count();
      unless(
          rows == (one.status().hasEnded() ? 0 : one.acks()),
          "cleanup: checkpoint %s is %s, and has %d acks",
          one.id(),
          one.status(),
          rows);
    }
  }

  private static void checkStopTakenBack(JobCheckpoints before, JobCheckpoints after) {
    for (CheckpointState open : before.unfinished()) {
      unless(
          after.existing(open.id()).status().isUnfinished()
              == (open.kind() != CheckpointKind.FINAL_SAVEPOINT),
          "invariant 2: a stop that is taken back has the wrong effect on checkpoint %s",
          open.id());
    }
  }

  private static void checkSalvage(CheckpointState open, boolean salvaged) {
    boolean local = IntStream.range(0, open.taskCount()).allMatch(task -> hasSnapshot(open, task));
    unless(
        salvaged || !local || !open.kind().isProgress(),
        "invariant 2: checkpoint %s is given up with every snapshot on a disk",
        open.id());
  }

  private static boolean hasSnapshot(CheckpointState open, int task) {
    TaskProgress row = open.tasks().get(task);
    return row != null && row.phase() != SnapshotPhase.STARTED;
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
    for (Ack ack : batch.acks()) {
      unless(
          after.equals(before)
              || ack.handle().segments().stream().noneMatch(before.files().missing()::contains),
          "invariant 4: an ack that names a missing file counts");
    }
  }

  private static void checkCompletion(
      JobCheckpoints before, Decision.Complete complete, JobCheckpoints after) {
    CheckpointState completed = after.existing(complete.id());
    unless(
        completed.lacksReplicas() == complete.lacksReplicas(),
        "retention: checkpoint %s has forgotten how many replicas it has",
        complete.id());
    unless(
        completed.wasCompleted() && !before.existing(complete.id()).wasCompleted(),
        "invariant 1: checkpoint %s does not show when it has completed",
        complete.id());
    for (CheckpointState other : before.unfinished()) {
      unless(
          other.id().compareTo(complete.id()) <= 0 || other.equals(after.get(other.id())),
          "invariant 2: an older completion has changed checkpoint %s",
          other.id());
    }
    if (completed.kind().isProgress()) {
      List<CheckpointState> all = retained(before);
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
