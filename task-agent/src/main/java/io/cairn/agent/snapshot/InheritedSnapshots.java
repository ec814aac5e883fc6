package io.cairn.agent.snapshot;

import io.cairn.agent.JobAttempts;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import io.cairn.storage.snapshot.StoredSnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The snapshots that an earlier process of this agent has left on the disk. If their checkpoint
 * still waits for acks, this process uploads them. That is safe because a snapshot belongs to a
 * checkpoint of one run (attempt) of a job, and not to the process that took it. Only the agent's
 * decision thread may use this class.
 */
final class InheritedSnapshots {
  private final LocalSnapshots local;
  private final Set<SnapshotId> waiting = new HashSet<>();

  /**
   * Notes all snapshots on the disk. Call this constructor before any task of this process has run.
   */
  InheritedSnapshots(LocalSnapshots local) {
    this.local = local;
    local.oneOfEachJob().forEach(id -> waiting.addAll(local.ofJob(id.jobId())));
  }

  /** Returns the snapshots whose acks the job is waiting for. Each is returned only once. */
  List<JournalEntry> takeWanted(JobView view) {
    List<JournalEntry> wanted = new ArrayList<>();
    for (RunningCheckpoint running : view.getRunningList()) {
      for (SnapshotId id : List.copyOf(waiting)) {
        if (running.getAcksWanted()
            && id.jobId() == view.getJobId()
            && id.attempt() <= view.getAttempt()
            && !JobAttempts.isOver(view, id.attempt())
            && id.checkpointId() == running.getCheckpointId()
            && waiting.remove(id)) {
          local.entry(id).ifPresent(wanted::add);
        }
      }
    }
    return wanted;
  }

  /** Returns what the earlier process uploaded for a checkpoint, if the journal still has it. */
  Optional<StoredSnapshot> stored(long jobId, int task, long checkpointId) {
    return checkpointId <= 0
        ? Optional.empty()
        : local
            .find(jobId, checkpointId, task)
            .flatMap(JournalEntry::handle)
            .map(SnapshotHandles::fromWire);
  }

  void forgetJob(long jobId) {
    waiting.removeIf(id -> id.jobId() == jobId);
  }
}
