package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.Churn;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.coordinator.alarm.ReplicaRoute;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.protocol.value.HashedMap;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorChains;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Drain;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.protocol.FormatLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes the cluster and its agents for the HTTP API. */
final class ClusterJson {
  private ClusterJson() {}

  private static AgentInfo.@Nullable Drain drain(@Nullable Drain drain) {
    return drain == null ? null : new AgentInfo.Drain(drain.who(), drain.wallMillis());
  }

  /**
   * Returns the cluster as this replica sees it.
   *
   * @param index the log index of the state
   * @param churn a report that the leader changes too often, or null if it does not
   * @param agents the agents, as {@link #AGENTS} builds them
   */
  static ClusterInfo of(
      ClusterState state,
      long index,
      Cluster cluster,
      @Nullable Churn churn,
      List<AgentInfo> agents) {
    Leadership leadership = cluster.replica().leadership();
    CurrentMembership membership = cluster.members();
    Optional<ClusterMember> leader = leadership.leaderId().flatMap(membership::member);
    List<ClusterInfo.Member> members = new ArrayList<>();
    for (ClusterMember member : membership.members()) {
      boolean leads = leader.isPresent() && leader.get().equals(member);
      members.add(
          new ClusterInfo.Member(
              member.id(),
              member.raft().toString(),
              member.session().toString(),
              member.admin().toString(),
              leads));
    }
    return new ClusterInfo(
        state.clusterId(),
        membership.selfId(),
        leader
            .map(
                m -> new ClusterInfo.Leader(m.id(), leadership.currentTerm(), m.admin().toString()))
            .orElse(null),
        leadership.currentTerm(),
        index,
        ReplicaRoute.hex(state.stateHash()),
        state.members().format(),
        FormatLevel.NEWEST,
        churn,
        cluster.blobStore(),
        members,
        agents);
  }

  /** Builds the cacheable list of all agents, with their used slots. */
  static final JsonCache.View<AgentInputs> AGENTS = new JsonCache.View<>(ClusterJson::agents);

  /** The immutable objects from which {@link #AGENTS} builds its list. */
  record AgentInputs(
      HashedMap<AgentId, AgentState> agents,
      List<JobInputs> jobs,
      Integer formatLevel,
      Map<Placement, String> releases)
      implements JsonCache.Inputs {
    static AgentInputs of(ClusterState state, Map<Placement, String> releases) {
      List<JobInputs> jobs = new ArrayList<>();
      for (JobState job : state.jobs().values()) {
        AttemptState attempt = job.attempt();
        if (attempt != null && (attempt.status().isLive() || attempt.isPartlyDown())) {
          jobs.add(new JobInputs(job.spec().graph(), attempt));
        }
      }
      return new AgentInputs(state.agents(), jobs, state.members().format(), releases);
    }
  }

  private record JobInputs(JobGraph graph, AttemptState attempt) implements JsonCache.Inputs {}

  private static List<AgentInfo> agents(AgentInputs inputs) {
    Map<Placement, Integer> used = new HashMap<>();
    Map<Placement, Integer> tasks = new HashMap<>();
    for (JobInputs job : inputs.jobs()) {
      List<Placement> places = Slots.of(job.graph(), job.attempt());
      places.forEach(place -> tasks.merge(place, 1, Integer::sum));
      Slots.taken(OperatorChains.of(job.graph(), inputs.formatLevel()), places)
          .forEach(slot -> used.merge(slot, 1, Integer::sum));
    }
    List<AgentInfo> views = new ArrayList<>();
    for (AgentState agent : inputs.agents().values()) {
      Placement place = new Placement(agent.id(), agent.incarnation());
      views.add(
          new AgentInfo(
              agent.id().value(),
              agent.incarnation().value(),
              agent.shownStatus().name(),
              agent.dataHost(),
              agent.dataPort(),
              agent.zone(),
              agent.slots(),
              used.getOrDefault(place, 0),
              tasks.getOrDefault(place, 0),
              agent.sinceWallMillis(),
              drain(agent.drain()),
              agent.activeExclusions().stream()
                  .map(
                      one ->
                          new AgentInfo.Exclusion(
                              one.symptom().word(),
                              one.evidence(),
                              one.job(),
                              one.sinceWallMillis()))
                  .toList(),
              inputs.releases().getOrDefault(place, ""),
              agent.namedPool()));
    }
    return views;
  }
}
