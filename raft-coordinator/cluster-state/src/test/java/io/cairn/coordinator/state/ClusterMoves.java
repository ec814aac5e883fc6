package io.cairn.coordinator.state;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.event.TimelineEvent;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.member.MemberState;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.BadRecordOverride;
import io.cairn.coordinator.state.model.ClusterLimits;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Scaling;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.Pools;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;

/** The rare events of a cluster: its members, its limits, its pools, and facts that it records. */
final class ClusterMoves {
  /** The only pool besides the default one. */
  static final String POOL = "blue";

  private final Random random;
  private final ClusterState state;
  private final String requestId;

  ClusterMoves(Random random, ClusterState state, String requestId) {
    this.random = random;
    this.state = state;
    this.requestId = requestId;
  }

  /** Returns an event about the cluster, or about this job. */
  Event next(JobState job) {
    String member = "c" + random.nextInt(3);
    String raft = member + ":" + (random.nextInt(5) == 0 ? 2 : 1);
    return switch (random.nextInt(12)) {
      case 0 ->
          new MemberEvent.MemberDescribed(
              new MemberState(member, raft, member + ":3", member + ":" + (4 + random.nextInt(2))),
              "ada");
      case 1 -> new MemberEvent.MemberRemoved(member, raft, random.nextInt(4) == 0, "ada");
      case 2 -> new MemberEvent.LeaderStarted(1L + random.nextInt(20), member);
      case 3 -> new MemberEvent.EventsRefused("7", List.of(new MemberEvent.EventPosition(7, 0)));
      case 4 -> new MemberEvent.LimitsChanged(limits());
      case 5 -> new TimelineEvent.RequestedBy("ada");
      case 6 ->
          new TimelineEvent.AlarmChanged(
              "job-stands-still", random.nextBoolean(), job.spec().name(), "", "it waits", 10);
      case 7 -> new CheckpointEvent.BackupEnded(job.id(), random.nextBoolean());
      case 8 ->
          new JobEvent.LoadMeasured(
              job.id(), job.attemptNumber(), Scaling.NONE.withPause(random.nextInt(3)));
      case 9 -> new JobEvent.BadRecordsOverridden(requestId, job.id(), override());
      case 10 -> stopping();
      default -> move(job);
    };
  }

  /** Returns the request to restore a job from a checkpoint of another cluster. */
  Event restore(JobSpec spec) {
    long checkpoint = 1L + random.nextInt(5);
    var handle = Samples.handle(List.of(Samples.segment(checkpoint, 2, "far-0")));
    var from =
        new ForeignCheckpoint(
            "file:/other",
            "jobs/1",
            "cluster-2",
            new JobId(1L + random.nextInt(2)),
            new CheckpointId(checkpoint),
            new Attempt(2),
            new CounterFloors(2, 9),
            Collections.nCopies(spec.graph().taskCount(), handle));
    return new JobEvent.RestoreJob(requestId, spec, from, random.nextBoolean());
  }

  /** The limit of requests stays, because the invariants expect every answer to be remembered. */
  private ClusterLimits limits() {
    return new ClusterLimits(
        4 + random.nextInt(5),
        1 + random.nextInt(2),
        2 + random.nextInt(4),
        ClusterLimits.USUAL.requests());
  }

  private BadRecordOverride override() {
    var action = Coded.of(BadRecordOverride.Action.class, 1 + random.nextInt(4));
    return new BadRecordOverride(random.nextBoolean() ? "read" : "count", action, 5, "ada");
  }

  private Event stopping() {
    AgentState agent = anyAgent();
    return new AgentEvent.AgentStopping(agent.id(), agent.incarnation());
  }

  /** Moves the job to another pool, or all its slots to one agent. */
  private Event move(JobState job) {
    AgentState agent = anyAgent();
    TreeMap<String, Integer> slots = new TreeMap<>();
    if (random.nextBoolean()) {
      slots.put(agent.id().value(), Slots.needed(state, job.spec().graph()));
    }
    return new JobEvent.MoveJob(requestId, job.id(), agent.pool(), slots, "ada");
  }

  /** Returns the request that brings a job back to the default pool. */
  Event moveBack(JobState job) {
    return new JobEvent.MoveJob(requestId, job.id(), Pools.DEFAULT, new TreeMap<>(), "ada");
  }

  private AgentState anyAgent() {
    List<AgentState> agents = List.copyOf(state.agents().entries().values());
    return agents.get(random.nextInt(agents.size()));
  }
}
