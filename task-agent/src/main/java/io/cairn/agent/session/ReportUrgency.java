package io.cairn.agent.session;

import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether new reports must be sent at once, or can wait for later ones. Only the session's
 * thread may use this class.
 *
 * <p>A task reports LOCAL when its snapshot is complete on the agent's disk. Once all of the
 * agent's tasks have reported LOCAL, the checkpoint survives the loss of the agent's process. The
 * checkpoint can complete once all tasks have sent their acks. In both cases, one task's report
 * changes nothing until the last task has reported too. So this class counts the reports, and
 * treats only the last one as urgent.
 *
 * <p>The last LOCAL still waits a moment. A small snapshot is uploaded in that time, and then one
 * entry of the Raft log holds both stages. If checkpoints are frequent, little is lost without a
 * salvage, so it waits for the acks or the next heartbeat. So do the sinks' commits of the
 * checkpoint before, because nothing waits for those.
 */
final class ReportUrgency {

  /**
   * The maximum number of counters; there is one for each stage of each checkpoint. Beyond this
   * limit, the oldest counter is dropped. That only delays the last report of its checkpoint until
   * the next heartbeat.
   */
  private static final int MAX_COUNTED = 1_024;

  private final Map<Report.Stage, Integer> counts =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Report.Stage, Integer> eldest) {
          return size() > MAX_COUNTED;
        }
      };

  /** The last LOCAL waits for this many ticks of the session, which is 25 to 50 ms. */
  private static final int LOCAL_TICKS = 2;

  /** For each job, the ids of its latest unbroken series of frequent checkpoints. */
  private final Map<Long, Series> frequent = new HashMap<>();

  private record Series(long first, long last) {}

  private final Set<Long> idleJobs = new HashSet<>();
  private final SessionListener agent;
  private int ticksLeft;

  ReportUrgency(SessionListener agent) {
    this.agent = agent;
  }

  /**
   * Notes which of a job's checkpoints are frequent, and returns whether the job has become idle.
   */
  boolean view(JobView view) {
    for (RunningCheckpoint running : view.getRunningList()) {
      long id = running.getCheckpointId();
      if (running.getAppends()) {
        frequent.merge(
            view.getJobId(), new Series(id, id), (old, now) -> new Series(old.first(), id));
      } else {
        frequent.remove(view.getJobId());
      }
    }
    if (view.getEnded()) {
      frequent.remove(view.getJobId());
    }
    if (view.getIdle() && !view.getEnded()) {
      return idleJobs.add(view.getJobId());
    }
    idleJobs.remove(view.getJobId());
    return false;
  }

  private boolean canWait(Report report) {
    if (report instanceof Report.Active task) {
      return !idleJobs.contains(task.active().getJobId());
    }
    return report instanceof Report.Commit sink
        ? isFrequent(sink.commit().getJobId(), sink.commit().getCheckpointId())
        : report.canWait();
  }

  private boolean isFrequent(long job, long checkpoint) {
    Series series = frequent.get(job);
    return series != null && series.first() <= checkpoint && checkpoint <= series.last();
  }

  /** Counts new reports, and returns whether any of them must be sent at once. */
  boolean isUrgent(List<Report> reports) {
    boolean urgent = false;
    for (Report report : reports) {
      urgent |= report.stage().map(this::isUrgent).orElse(!canWait(report));
    }
    return urgent;
  }

  private boolean isUrgent(Report.Stage stage) {
    if (!isLast(stage)) {
      return false;
    }
    boolean waits = stage.kind() == Report.Stage.Kind.LOCAL;
    if (!waits) {
      ticksLeft = 0;
    } else if (ticksLeft == 0 && !isFrequent(stage.jobId(), stage.checkpointId())) {
      ticksLeft = LOCAL_TICKS;
    }
    return !waits;
  }

  /** Counts a tick of the session, and returns whether the reports have waited long enough. */
  boolean tick() {
    return ticksLeft > 0 && --ticksLeft == 0;
  }

  private boolean isLast(Report.Stage stage) {
    int count = counts.merge(stage, 1, Integer::sum);
    if (count < agent.tasksHere(stage.jobId(), stage.attempt())) {
      return false;
    }
    counts.remove(stage);
    return true;
  }
}
