package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.member.CounterFloors;
import io.cairn.coordinator.checkpoint.member.MemberDirectory;
import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.Editable;
import io.cairn.coordinator.checkpoint.value.Hash64;
import io.cairn.coordinator.checkpoint.value.Hashed;
import io.cairn.coordinator.checkpoint.value.HashedMap;
import io.cairn.coordinator.checkpoint.value.JobId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Everything that survives a coordinator. Immutable, for any thread.
 *
 * @param clusterId empty before Bootstrap
 * @param elapsedMillis time the leaders have measured; stands still without a leader. Budgets count
 *     in it.
 * @param wallMillis newest wall clock seen, for display; never runs backwards
 * @param lastJob newest job id allocated; 0: none
 * @param lastIncarnation newest incarnation granted; 0: none
 * @param agents by id, the newest run of each
 * @param jobs by id, ended ones included
 * @param requests the last requests of people with their outcomes
 * @param history which terminal checkpoints go first when history is full; derived from the jobs
 * @param settings the last changes of jobs' settings
 * @param members the coordinators, as far as they were described at run time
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
    MemberDirectory members)
    implements Hashed, ClusterStateEdit.With {

  /** Before the first event. */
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
        MemberDirectory.EMPTY);
  }

  /** The job, or null. */
  public @Nullable JobState job(JobId id) {
    return jobs.get(id);
  }

  /** The job, which the caller knows to be there. */
  public JobState existing(JobId id) {
    return Objects.requireNonNull(jobs.get(id));
  }

  /** The job of this name: one that has not ended, else the newest; null when there is none. */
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

  /** The newest run of the agent, or null. */
  public @Nullable AgentState agent(AgentId id) {
    return agents.get(id);
  }

  /** Whether Bootstrap was applied. */
  public boolean isBootstrapped() {
    return !clusterId.isEmpty();
  }

  /** Raises the counters to those of another cluster, whose ids are not to be given again. */
  public ClusterState withFloors(CounterFloors floors) {
    return with()
        .lastJob(Math.max(lastJob, floors.job()))
        .lastIncarnation(Math.max(lastIncarnation, floors.incarnation()))
        .done();
  }

  /** Also notes since when this run of the agent has its status. */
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

  /** Also notes since when the job has its status. */
  public ClusterState with(JobState job) {
    JobState before = jobs.get(job.id());
    long since =
        before != null && before.status() == job.status()
            ? before.counters().statusSinceWallMillis()
            : wallMillis;
    return withJobs(jobs.plus(job.id(), job.withStatusSince(since)));
  }

  @Override
  public long stateHash() {
    Hash64 hash = Hash64.of("cluster").add(clusterId).add(elapsedMillis).add(wallMillis);
    hash.add(lastJob).add(lastIncarnation).add(agents.sum()).add(jobs.sum());
    hash.add(requests.sum());
    settings.addTo(hash);
    members.addTo(hash);
    return hash.end();
  }
}
