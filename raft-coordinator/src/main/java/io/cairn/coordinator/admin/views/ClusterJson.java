package io.cairn.coordinator.admin.views;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorChains;
import io.cairn.coordinator.checkpoint.rules.Slots;
import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.Drain;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Placement;
import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.HashedMap;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.health.Churn;
import io.cairn.coordinator.health.ReplicaRoute;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.protocol.FormatLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code GET /cluster}.
 *
 * @param id the id of the coordinator that answers
 * @param leader the leader, or null if none is known
 * @param stateHash the hash of the replicated state, as 16 hexadecimal digits. All replicas have
 *     the same hash at the same log index
 * @param formatLevel the version of the data formats that the cluster uses. Every coordinator and
 *     agent can read this version
 * @param newestFormatLevel the highest such version that this coordinator can read
 * @param churn a report that the leader changes too often, or null if it does not
 * @param blobStore the root of the blob store, from which the CLI reads checkpoints
 * @param agents a list of {@link AgentJson}, or its serialized form from the cache
 */
public record ClusterJson(
    String clusterId,
    String id,
    @Nullable LeaderJson leader,
    long term,
    long appliedIndex,
    String stateHash,
    int formatLevel,
    int newestFormatLevel,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Churn churn,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String blobStore,
    List<MemberJson> members,
    Object agents) {

  record LeaderJson(String id, long term, String admin) {}

  record MemberJson(String id, String raft, String session, String admin, boolean leader) {}

  /**
   * An agent. Each start of the agent's process is a new <em>incarnation</em>, and only the newest
   * one is shown.
   *
   * @param since when the agent registered, in milliseconds since 1970. For a LOST agent, it is the
   *     time when the agent was lost
   * @param zone the failure domain that the agent names; absent if it names none
   * @param usedSlots the number of slots that are taken. From format level 8 on, a whole operator
   *     chain takes only one slot
   * @param tasks the number of tasks that run on the agent or are being deployed there
   */
  public record AgentJson(
      String id,
      long incarnation,
      String state,
      String host,
      int port,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String zone,
      int slots,
      int usedSlots,
      int tasks,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long since,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable DrainJson drain) {}

  /** Who asked for an agent to be drained, and when, in milliseconds since 1970. */
  record DrainJson(String who, long since) {
    static @Nullable DrainJson of(@Nullable Drain drain) {
      return drain == null ? null : new DrainJson(drain.who(), drain.wallMillis());
    }
  }

  /**
   * Returns the cluster as this replica sees it.
   *
   * @param index the log index of the state
   * @param churn a report that the leader changes too often, or null if it does not
   * @param agents the agents, as {@link #AGENTS} builds them
   */
  static ClusterJson of(
      ClusterState state, long index, Cluster cluster, @Nullable Churn churn, Object agents) {
    Leadership leadership = cluster.replica().leadership();
    CurrentMembership membership = cluster.members();
    Optional<ClusterMember> leader = leadership.leaderId().flatMap(membership::member);
    List<MemberJson> members = new ArrayList<>();
    for (ClusterMember member : membership.members()) {
      boolean leads = leader.isPresent() && leader.get().equals(member);
      members.add(
          new MemberJson(
              member.id(),
              member.raft().toString(),
              member.session().toString(),
              member.admin().toString(),
              leads));
    }
    return new ClusterJson(
        state.clusterId(),
        membership.selfId(),
        leader
            .map(m -> new LeaderJson(m.id(), leadership.currentTerm(), m.admin().toString()))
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

  /** The objects of the replicated state from which {@link #AGENTS} builds its list. */
  record AgentInputs(
      HashedMap<AgentId, AgentState> agents, List<JobInputs> jobs, Integer formatLevel)
      implements JsonCache.Inputs {
    static AgentInputs of(ClusterState state) {
      List<JobInputs> jobs = new ArrayList<>();
      for (JobState job : state.jobs().values()) {
        AttemptState attempt = job.attempt();
        if (attempt != null && (attempt.status().isLive() || attempt.isPartlyDown())) {
          jobs.add(new JobInputs(job.spec().graph(), attempt));
        }
      }
      return new AgentInputs(state.agents(), jobs, state.members().format());
    }
  }

  private record JobInputs(JobGraph graph, AttemptState attempt) implements JsonCache.Inputs {}

  private static List<AgentJson> agents(AgentInputs inputs) {
    Map<Placement, Integer> used = new HashMap<>();
    Map<Placement, Integer> tasks = new HashMap<>();
    for (JobInputs job : inputs.jobs()) {
      List<Placement> places = Slots.of(job.graph(), job.attempt());
      places.forEach(place -> tasks.merge(place, 1, Integer::sum));
      Slots.taken(OperatorChains.of(job.graph(), inputs.formatLevel()), places)
          .forEach(slot -> used.merge(slot, 1, Integer::sum));
    }
    List<AgentJson> views = new ArrayList<>();
    for (AgentState agent : inputs.agents().values()) {
      Placement place = new Placement(agent.id(), agent.incarnation());
      views.add(
          new AgentJson(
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
              DrainJson.of(agent.drain())));
    }
    return views;
  }
}
