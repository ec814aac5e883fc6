package io.cairn.simulation;

import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobScale;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that the slots of one pool belong to a job. A job that has run is owed its slots until an
 * agent is lost or drained: through restarts, for the rollback of a change, and for a change that
 * has been accepted. This check counts slots by itself, without the product's shares.
 */
@SuppressWarnings("ReferenceEquality") // values never change: the same one is an equal one
final class KeptSlotsCheck {
  private final World world;
  private final String pool;

  /** The slots that each job had when it last had no pending change. */
  private final Map<JobId, Integer> owed = new TreeMap<>();

  /** The jobs whose upgrade waits, because a job that has lost an agent got its slots. */
  private final Set<JobId> preempted = new TreeSet<>();

  KeptSlotsCheck(World world, String pool) {
    this.pool = pool;
    this.world = world;
  }

  /** All jobs have been held, so none is owed any slots. */
  void released() {
    owed.clear();
  }

  static int slotsOf(JobGraph graph) {
    Graph shape = Graph.of(graph);
    return shape.sources() + shape.lanes();
  }

  /** Returns the slots of the agents that may get tasks. */
  static int capacity(ClusterState state, String pool) {
    return state.agents().entries().values().stream()
        .filter(agent -> agent.mayHostMore() && PoolMoves.isIn(agent, pool))
        .mapToInt(AgentState::slots)
        .sum();
  }

  /** Returns the slots in which a job runs on the agents that may get tasks. */
  static int inUse(ClusterState state, JobState job, String pool) {
    List<Placement> places = Slots.of(job);
    Graph graph = Graph.of(job.spec().graph());
    int slots = 0;
    for (int task = 0; task < places.size(); task++) {
      Placement place = places.get(task);
      // A sink that was placed under an older format level may be apart from its input.
      boolean chained = graph.isSink(task) && place.equals(places.get(graph.inputs(task).get(0)));
      if (!chained
          && !place.equals(Placement.NOWHERE)
          && state.agent(place.agent()).mayHostMore()
          && PoolMoves.isIn(state.agent(place.agent()), pool)) {
        slots++;
      }
    }
    return slots;
  }

  /** Returns the most slots of a pool to which a job may have a claim. */
  static int mostClaimed(ClusterState state, JobState job, String pool) {
    if (job.status().isEnded() || job.attempt() == null || !job.pool().equals(pool)) {
      return inUse(state, job, pool);
    }
    JobGraph graph = job.spec().graph();
    Upgrade upgrade = job.versions().starting();
    JobGraph before =
        upgrade != null
            ? upgrade.before().graph()
            : job.scale().unproven()
                ? graph.withParallelism(job.scale().before(graph.parallelism()))
                : graph;
    return Math.max(Math.max(slotsOf(graph), slotsOf(before)), targetOf(job));
  }

  void observe(Event event, Outcome outcome, ClusterState before, ClusterState after) {
    if (!before.hasLevel(RuleLevel.KEPT_SLOTS) || event instanceof CheckpointEvent.Acked) {
      return;
    }
    if (event instanceof JobEvent.RescaleJob rescale && before.requests() != after.requests()) {
      rescaled(rescale, outcome, before);
    }
    if (capacity(after, pool) < capacity(before, pool)
        || event instanceof AgentEvent.RegisterAgent) {
      owed.keySet().removeIf(id -> !keepsItsAgents(before, after, after.job(id)));
    }
    int claimed = 0;
    boolean anyDown = false;
    int growth = 0;
    for (JobState job : after.jobs().values()) {
      int present = slotsOf(job.spec().graph());
      boolean gone = job.status().isEnded() || !job.pool().equals(pool);
      if (gone) {
        owed.remove(job.id());
      } else if (!isChanging(job) && (owed.containsKey(job.id()) || runs(after, job))) {
        owed.put(job.id(), present);
      }
      int slots = Math.max(inUse(after, job, pool), owed.getOrDefault(job.id(), 0));
      claimed += slots;
      anyDown |= !gone && job.attempt() != null && !owed.containsKey(job.id());
      if (!waits(job)) {
        preempted.remove(job.id());
      }
      boolean reserved = owed.containsKey(job.id()) && !preempted.contains(job.id());
      growth += reserved ? Math.max(0, targetOf(job) - slots) : 0;
    }
    int capacity = capacity(after, pool);
    if (capacity > 0 && claimed + growth == capacity) {
      world.count("all slots are owed");
    }
    Violation.unless(
        claimed <= capacity,
        "a job has lost its slots: %s are owed of %d, after %s",
        owed,
        capacity,
        event);
    // A job that has lost an agent comes before the growth of another.
    if (anyDown && claimed + growth > capacity) {
      after.jobs().entries().values().stream()
          .filter(KeptSlotsCheck::waits)
          .forEach(job -> preempted.add(job.id()));
    }
    Violation.unless(
        anyDown || claimed + growth <= capacity,
        "an accepted change has no slots: %d are promised of %d, after %s",
        claimed + growth,
        capacity,
        event);
  }

  /** A job with a pending change may have been promised slots on the agent that has gone. */
  private boolean keepsItsAgents(ClusterState before, ClusterState after, JobState job) {
    boolean sameCapacity = capacity(after, pool) >= capacity(before, pool);
    return job != null
        && (sameCapacity
            || (!isChanging(job) && !isChanging(before.existing(job.id())) && runs(after, job)));
  }

  private boolean runs(ClusterState state, JobState job) {
    return job.status() == JobStatus.RUNNING
        && inUse(state, job, pool) == slotsOf(job.spec().graph());
  }

  private static boolean waits(JobState job) {
    return job.versions().inProgress() != null && job.versions().inProgress().waiting();
  }

  static boolean isChanging(JobState job) {
    return job.scale().wish() != null
        || job.scale().unproven()
        || job.versions().inProgress() != null;
  }

  private static int targetOf(JobState job) {
    Upgrade upgrade = job.versions().inProgress();
    JobScale.Wish wish = job.scale().wish();
    JobGraph graph = upgrade == null ? job.spec().graph() : upgrade.request().spec().graph();
    return slotsOf(wish == null ? graph : graph.withParallelism(wish.parallelism()));
  }

  /** A job that surely does not fit can always be made smaller. */
  private void rescaled(JobEvent.RescaleJob event, Outcome outcome, ClusterState before) {
    JobState job = before.job(event.job());
    if (job == null || !job.pool().equals(pool)) {
      return;
    }
    if (outcome.isAccepted()) {
      world.count("rescale by " + event.who());
    }
    if (event.operators().size() < 3
        || job.versions().starting() != null
        || !Slots.of(job).isEmpty()
        || (job.status() != JobStatus.SUBMITTED && job.status() != JobStatus.RESTARTING)) {
      return;
    }
    int free = capacity(before, pool);
    for (JobState other : before.jobs().values()) {
      free -= inUse(before, other, pool);
    }
    int present = slotsOf(job.spec().graph());
    if (present > free
        && event.operators().get("read") + event.operators().get("count") < present) {
      world.count("job made smaller while it waits for slots");
      Violation.unless(
          outcome.isAccepted(),
          "%s waits for slots, and cannot be made smaller: %s",
          job.id(),
          outcome);
    }
  }
}
