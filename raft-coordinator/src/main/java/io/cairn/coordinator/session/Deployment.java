package io.cairn.coordinator.session;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.codec.RecordCodec;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.graph.FailoverRegions;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.BadRecordOverride;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.protocol.PackedPlaces;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.JobSpec;
import io.cairn.protocol.v1.OperatorBadRecords;
import io.cairn.protocol.v1.TaskPlace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the messages that tell the agents which tasks of an attempt to start. All tasks are
 * visited only once, when an instance is created. The message for one agent then costs only as much
 * as that agent's own tasks.
 */
final class Deployment {
  /** A list of up to this many places is sent as it is, because packing it would save little. */
  static final int MOST_PLAIN_PLACES = 256;

  /** The part of the message that is the same for all agents, and for the whole attempt. */
  private final Deploy common;

  /** The tasks that begin on each agent. After a partial restart, the others keep running. */
  private final Map<Placement, List<Integer>> begun;

  private Deployment(Deploy common, Map<Placement, List<Integer>> begun) {
    this.common = common;
    this.begun = begun;
  }

  /** Returns the deployment of the job's attempt, unless that has ended or has lost an agent. */
  static Optional<Deployment> of(Term term, ClusterState state, JobState job) {
    AttemptState attempt = job.attempt();
    if (attempt == null || !job.status().hasLiveAttempt()) {
      return Optional.empty();
    }
    FailoverRegions regions = new FailoverRegions(job.spec().graph());
    List<TaskPlace> places = new ArrayList<>();
    Map<Placement, List<Integer>> begun = new HashMap<>();
    for (Placement place : attempt.placement()) {
      int region = regions.of(places.size());
      Attempt began = attempt.regions().attempt(region);
      AgentState agent = state.agent(place.agent());
      if (agent == null || !agent.incarnation().equals(place.incarnation())) {
        return Optional.empty();
      }
      if (began.equals(attempt.number())) {
        begun.computeIfAbsent(place, first -> new ArrayList<>()).add(places.size());
      }
      places.add(
          TaskPlace.newBuilder()
              .setAgentId(place.agent().value())
              .setIncarnation(place.incarnation().value())
              .setPart(region)
              .setAttempt(began.equals(attempt.number()) ? 0 : began.value())
              .setHost(agent.dataHost())
              .setPort(agent.dataPort())
              .build());
    }
    Deploy.Builder common =
        Deploy.newBuilder()
            .setTerm(term.value())
            .setJobId(job.id().value())
            .setAttempt(attempt.number().value())
            .setSpec(RecordCodec.encode(job.spec(), JobSpec.parser()));
    if (places.size() > MOST_PLAIN_PLACES && state.members().format() >= SinceLevel.PACKED_PLACES) {
      common.setPackedPlaces(PackedPlaces.pack(places));
    } else {
      common.addAllPlaces(places);
    }
    return Optional.of(new Deployment(common.build(), begun));
  }

  JobId job() {
    return new JobId(common.getJobId());
  }

  /** Returns whether this is the deployment of the job's newest attempt. */
  boolean isOf(JobState job) {
    return common.getJobId() == job.id().value()
        && common.getAttempt() == job.attemptNumber().value();
  }

  /**
   * Returns the message for one agent. The result is empty if the attempt has ended, or if the
   * checkpoint from which it started no longer exists. Every agent then has had its message long
   * ago.
   */
  Optional<Deploy> to(Placement agent, ClusterState state, JobState job) {
    AttemptState attempt = job.attempt();
    if (attempt == null || !job.status().hasLiveAttempt()) {
      return Optional.empty();
    }
    Deploy.Builder deploy = common.toBuilder().setFormatLevel(state.members().format());
    // The overrides were meant for the old version's code, and apply again after a rollback.
    List<BadRecordOverride> overrides =
        job.versions().starting() == null ? job.badRecords() : List.of();
    for (BadRecordOverride override : overrides) {
      deploy.addBadRecords(
          OperatorBadRecords.newBuilder()
              .setOperator(override.operator())
              .setActionValue(override.action().code())
              .setLimit(override.limit()));
    }
    return TaskRestores.add(deploy, state, job, attempt, begun.getOrDefault(agent, List.of()))
        ? Optional.of(deploy.build())
        : Optional.empty();
  }
}
