package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.HashedMap;
import io.cairn.coordinator.protocol.value.HashedWithTexts;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.member.MemberDirectory;
import io.cairn.coordinator.state.setting.SettingsHistory;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Editable;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The whole replicated state, which is everything that survives the loss of a coordinator. This
 * class is immutable.
 *
 * @param clusterId the cluster's id; empty before the event Bootstrap
 * @param elapsedMillis the total monotonic time that all leaders so far have measured. This clock
 *     stands still while there is no leader. All timeouts use it
 * @param wallMillis the leader's wall clock at the newest log entry, for display
 * @param lastJob the newest job id that was allocated, or 0
 * @param lastIncarnation the newest incarnation number that was granted, or 0. An incarnation is
 *     one run of an agent, which is a worker process
 * @param agents the newest incarnation of each agent
 * @param jobs all jobs, including those that have ended
 * @param requests the most recent requests of users, with their outcomes
 * @param history the order in which ended checkpoints are dropped from the state; it is derived
 *     from the jobs
 * @param settings the most recent changes of job settings
 * @param members the coordinators that the log describes, and the version of the stored formats
 *     that the cluster uses
 * @param names the names whose last job has been forgotten
 * @param limits how many jobs, names, savepoints and requests the state holds
 * @param oldLog the finding that the log is an old copy, until a user lets the jobs continue
 * @param timeline the rare events, for people
 * @param kills the recent ends of agents that a job may have caused
 * @param clockJump the last jump of the wall clock, until it is undone
 * @param operations the recent commands that take time, with their outcomes
 */
@Editable
public record ClusterState(
    String clusterId,
    long elapsedMillis,
    long wallMillis,
    long lastJob,
    long lastIncarnation,
    HashedMap<AgentId, AgentState> agents,
    HashedMap<JobId, JobState> jobs,
    RequestLog requests,
    History history,
    SettingsHistory settings,
    MemberDirectory members,
    HashedMap<String, ForgottenName> names,
    ClusterLimits limits,
    @Nullable OldLog oldLog,
    Timeline timeline,
    List<AgentKill.Logged> kills,
    @Nullable ClockJump clockJump,
    Operations operations)
    implements HashedWithTexts, ClusterStateEdit.With {

  /** Returns the state before the first event. */
  public static ClusterState empty() {
    return new ClusterState(
        "",
        0,
        0,
        0,
        0,
        HashedMap.empty(),
        HashedMap.empty(),
        RequestLog.EMPTY,
        History.empty(MemberDirectory.EMPTY.format()),
        SettingsHistory.EMPTY,
        MemberDirectory.EMPTY,
        HashedMap.empty(),
        ClusterLimits.USUAL,
        null,
        Timeline.EMPTY,
        List.of(),
        null,
        Operations.NONE);
  }

  /** Returns the job with this id, or null if there is none. */
  public @Nullable JobState job(JobId id) {
    return jobs.get(id);
  }

  /** Returns the job with this id, which must exist. */
  public JobState existing(JobId id) {
    return Objects.requireNonNull(jobs.get(id));
  }

  /**
   * Returns the job with this name that has not ended, or else the newest job with the name, or
   * null if there is none.
   */
  public @Nullable JobState jobNamed(String name) {
    JobState newest = null;
    for (JobState job : jobs.values()) {
      if (job.spec().name().equals(name)) {
        if (!job.status().isEnded()) {
          return job;
        }
        newest = job;
      }
    }
    return newest;
  }

  /** Returns the newest incarnation of the agent, or null if there is none. */
  public @Nullable AgentState agent(AgentId id) {
    return agents.get(id);
  }

  /** Returns whether the cluster has reached this format level. */
  public boolean hasLevel(int level) {
    return members.format() >= level;
  }

  /** Returns whether the event Bootstrap has been applied. */
  public boolean isBootstrapped() {
    return !clusterId.isEmpty();
  }

  /**
   * Raises this cluster's id counters to at least those of another cluster, so that no id of the
   * other cluster is allocated again here.
   */
  public ClusterState withFloors(CounterFloors floors) {
    return with()
        .lastJob(Math.max(lastJob, floors.job()))
        .lastIncarnation(Math.max(lastIncarnation, floors.incarnation()))
        .done();
  }

  /**
   * Returns a copy with this agent. If the agent's status or incarnation changed, the current
   * wall-clock time is recorded as the time of that change.
   */
  public ClusterState withAgent(AgentState agent) {
    AgentState before = agents.get(agent.id());
    long since =
        before != null
                && before.status() == agent.status()
                && before.incarnation().equals(agent.incarnation())
            ? before.sinceWallMillis()
            : wallMillis;
    return with()
        .lastIncarnation(Math.max(lastIncarnation, agent.incarnation().value()))
        .agents(agents.plus(agent.id(), agent.withSinceWallMillis(since)))
        .done();
  }

  /**
   * Returns a copy with this job. If the job's status changed, the current wall-clock time is
   * recorded as the time of that change.
   */
  public ClusterState with(JobState job) {
    JobState before = jobs.get(job.id());
    JobState dated =
        before != null && before.status() == job.status()
            ? job.withStatusSince(
                before.counters().statusSinceWallMillis(),
                before.counters().statusSinceElapsedMillis())
            : job.withStatusSince(wallMillis, elapsedStamp());
    return withJobs(jobs.plus(job.id(), dated));
  }

  /**
   * Returns the elapsed time to store beside a date, or 0 if the format level has no room for it.
   */
  public long elapsedStamp() {
    return hasLevel(RuleLevel.CORRECTED_CLOCKS) ? elapsedMillis : 0;
  }

  /** Returns the age of something. Its date counts only if it has no {@link #elapsedStamp}. */
  public long millisSince(long thenWallMillis, long thenElapsedMillis) {
    return Math.abs(
        thenElapsedMillis > 0 ? elapsedMillis - thenElapsedMillis : wallMillis - thenWallMillis);
  }

  /**
   * Returns the hash by which replicas and snapshots are checked. From format level {@value
   * RuleLevel#HASH_WITHOUT_TEXTS} on, it does not depend on how a release words its messages.
   */
  @Override
  public long stateHash() {
    return hash(!hasLevel(RuleLevel.HASH_WITHOUT_TEXTS));
  }

  @Override
  public long hash(boolean withTexts) {
    Hash64 hash = Hash64.of("cluster").add(clusterId).add(elapsedMillis).add(wallMillis);
    hash.add(lastJob).add(lastIncarnation).add(agents.sum()).add(jobs.sum(withTexts));
    hash.add(requests.sum(withTexts));
    settings.addTo(hash);
    members.addTo(hash);
    if (names.size() > 0) {
      hash.add("names").add(names.sum());
    }
    limits.addTo(hash);
    kills.forEach(kill -> kill.addTo(hash));
    if (oldLog != null) {
      hash.add("old log").add(oldLog.caughtUp());
    }
    return hash.end();
  }
}
