package io.cairn.simulation;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What must be well again in bounded time after the last fault; begins when that has ceased. */
final class Recovery {
  private final Cluster cluster;
  private final Jobs jobs;
  private final OutputProgress progress;
  private final Map<JobId, Long> completedAtEnd = new HashMap<>();

  /** Since when each job has completed two checkpoints more. */
  private final Map<JobId, Long> wellSince = new HashMap<>();

  /** Each running job when all else was first well with it. */
  private final Map<JobId, JobState> whenWell = new HashMap<>();

  Recovery(Cluster cluster, Jobs jobs, OutputProgress progress) {
    this.cluster = cluster;
    this.jobs = jobs;
    this.progress = progress;
  }

  /** What is not well yet; "" when everything is. */
  String missing() {
    if (cluster.leader() == null) {
      return "a leader";
    }
    if (!cluster.hasAllDisks()) {
      return "a replica that has lost its disk is as the others";
    }
    for (SimAgent agent : cluster.agents()) {
      AgentState known = cluster.ledger().state().agent(new AgentId(agent.id));
      boolean registered =
          known != null
              && known.status() == AgentStatus.REGISTERED
              && known.nonce().equals(agent.nonce());
      if (cluster.setup().drill() == null && !(agent.isStaying() && registered)) {
        return agent.id + " is registered";
      }
    }
    if (!jobs.areAllKnown()) {
      return "all jobs are in the log";
    }
    jobs.restore();
    // A job's waits begin when it is first looked at. They must not add up over the jobs.
    String first = "";
    for (JobState job : jobs.known()) {
      String what = job.status().isEnded() ? unclean(job) : missing(job);
      if (first.isEmpty() && !what.isEmpty()) {
        first = job.id() + ": " + what;
      }
    }
    return first;
  }

  /** Returns whether a job cannot run, or cannot leave a draining agent, for lack of slots. */
  boolean isShortOfSlots() {
    boolean isShort = jobs.known().stream().anyMatch(job -> !job.status().isEnded() && !fits(job));
    if (isShort) {
      cluster.world().count("job waits in the end, because it does not fit");
    }
    return isShort;
  }

  /**
   * Returns whether the living agents of a job's pool have room for it beside the jobs that run. A
   * job with a range of parallelism must give way to one that waits, and so must a job that runs
   * only in part.
   */
  private boolean fits(JobState job) {
    ClusterState state = cluster.ledger().state();
    boolean waits = !job.status().hasLiveAttempt();
    int free = KeptSlotsCheck.capacity(state, job.pool());
    for (JobState other : jobs.known()) {
      if (job.attempt() == null
          && other.attempt() != null
          && other.status() == JobStatus.RESTARTING
          && other.pool().equals(job.pool())
          && !fits(other)) {
        return false; // That job keeps its claim.
      }
      if (!other.id().equals(job.id()) && (!waits || other.status().hasLiveAttempt())) {
        int inUse = KeptSlotsCheck.inUse(state, other, job.pool());
        boolean givesWay =
            waits
                && fewestSlots(other) < KeptSlotsCheck.slotsOf(other.spec().graph())
                && !ScaleMoves.mustMove(state, other);
        free -= givesWay ? Math.min(inUse, fewestSlots(other)) : inUse;
      }
    }
    return fewestSlots(job) <= free;
  }

  private static int fewestSlots(JobState job) {
    boolean mayShrink =
        job.policy().isScaled()
            && job.budget().failuresInRow()
                <= Math.max(1, job.policy().get(Setting.MAX_RESTARTS) / 2);
    return KeptSlotsCheck.slotsOf(
        mayShrink ? job.spec().graph().withParallelism(List.of(1, 1, 1)) : job.spec().graph());
  }

  private String missing(JobState job) {
    boolean waits = job.status() == JobStatus.SUBMITTED || job.status() == JobStatus.RESTARTING;
    if (waits && job.unfinished().isEmpty() && !fits(job)) {
      return "";
    }
    if (job.draining() || job.savepoints().stop() != null) {
      return "the job that ends its input finishes";
    }
    long completed = job.counters().completed();
    long before = completedAtEnd.computeIfAbsent(job.id(), id -> completed);
    // A move may wait a minute for a copy that hangs. Only a drill takes the time to check that.
    if (job.scale().wish() != null || job.scale().unproven()) {
      cluster.copyFaults().end();
      return "the parallelism that it is to have";
    }
    if (job.versions().inProgress() != null) {
      cluster.copyFaults().end();
      return "the end of its upgrade";
    }
    if (job.status() == JobStatus.RUNNING
        && ScaleMoves.mustMove(cluster.ledger().state(), job)
        && fits(job)) {
      cluster.copyFaults().end();
      return "no task on an agent that is drained or in another pool";
    }
    if (job.status() != JobStatus.RUNNING) {
      cluster.copyFaults().end();
      return "RUNNING, since it fits; it is " + job.status();
    }
    if (!Jobs.isOn(job)) {
      return "periodic checkpoints, they are " + job.schedule().mode();
    }
    if (completed < before + 2) {
      return "two more checkpoints";
    }
    if (job.policy().hasStandbys() && cluster.copyFaults().isAnyHanging()) {
      cluster.world().count("checkpoints complete while a copy hangs");
    }
    long now = cluster.world().micros();
    String still = progress.still(job.id(), wellSince.computeIfAbsent(job.id(), id -> now));
    return still.isEmpty() ? unclean(job) : still;
  }

  /**
   * What is retained is published, what is condemned is gone. Of a running job, what was condemned
   * at one moment: with checkpoints without a pause, the entry that says so condemns the next.
   */
  private String unclean(JobState job) {
    StoredFiles stored = cluster.ledger().stored();

    for (CheckpointState checkpoint : job.completed()) {
      if (!stored.isPublished(job, checkpoint)
          && (job.status().isEnded() || !stored.isInSegments(job, checkpoint))) {
        return "checkpoint " + checkpoint.id() + " is published";
      }
    }
    JobState then = job.status().isEnded() ? job : whenWell.computeIfAbsent(job.id(), id -> job);
    boolean gone =
        Collections.disjoint(then.files().condemned().all(), job.files().condemned().all())
            && Collections.disjoint(discardable(then), discardable(job));
    return gone ? "" : "what is condemned is deleted";
  }

  private static List<CheckpointId> discardable(JobState job) {
    return job.discardable().stream().map(CheckpointState::id).toList();
  }

  /** Jobs are asked to end; the first that has not. */
  String unended(StopMode mode) {
    JobStatus wanted = mode == StopMode.CANCEL ? JobStatus.CANCELLED : JobStatus.FINISHED;
    for (JobState job : jobs.known()) {
      if (!job.status().isEnded()) {
        jobs.stop(mode);
        return job.id() + ": " + wanted;
      }
    }
    return "";
  }

  /** Files that nothing refers to and nobody deletes. */
  void countOrphans() {
    for (JobState job : jobs.known()) {
      cluster.ledger().stored().countOrphans(job);
    }
  }
}
