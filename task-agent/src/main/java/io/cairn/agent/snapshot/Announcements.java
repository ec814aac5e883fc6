package io.cairn.agent.snapshot;

import io.cairn.agent.uploads.SnapshotId;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Remembers when this agent first heard of each running checkpoint. A task's barrier is timed from
 * that moment, because the clocks of two machines cannot be compared. Only the agent's decision
 * thread may use this class.
 */
final class Announcements {
  /** For each job, the {@link System#nanoTime} at which a view first named each checkpoint. */
  private final Map<Long, Map<Long, Long>> jobs = new HashMap<>();

  /** Notes the running checkpoints of a job, and forgets its others. */
  void view(JobView view, long nowNanos) {
    Map<Long, Long> before = jobs.getOrDefault(view.getJobId(), Map.of());
    Map<Long, Long> running = new HashMap<>();
    for (RunningCheckpoint one : view.getRunningList()) {
      if (!one.hasBeginAfterMillis()) {
        running.put(one.getCheckpointId(), before.getOrDefault(one.getCheckpointId(), nowNanos));
      }
    }
    jobs.put(view.getJobId(), running);
  }

  void forget(long jobId) {
    jobs.remove(jobId);
  }

  /** Returns how long after the announcement a task began its snapshot, or 0 if it was earlier. */
  long millisUntil(SnapshotId id, long begunNanos) {
    long announced =
        jobs.getOrDefault(id.jobId(), Map.of()).getOrDefault(id.checkpointId(), begunNanos);
    return Math.max(0, TimeUnit.NANOSECONDS.toMillis(begunNanos - announced));
  }
}
