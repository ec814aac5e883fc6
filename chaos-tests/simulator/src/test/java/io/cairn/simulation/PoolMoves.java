package io.cairn.simulation;

import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Draws the moves of jobs, and checks that tasks start only where and when their pools allow. */
final class PoolMoves {
  static final String SECOND = "second";

  private static final String BETWEEN = "job relocated to another pool";
  private static final String WITHIN = "job relocated to the slots that were asked for";

  private PoolMoves() {}

  /** Returns what many runs with pools must reach, and these counts lack. */
  static List<String> missed(Map<String, Integer> counts) {
    return Stream.of(BETWEEN, WITHIN).filter(what -> !counts.containsKey(what)).toList();
  }

  /** Returns a move to any pool, or to any slots of the job's own pool. */
  static Event any(Cluster cluster, JobState job, String request) {
    World world = cluster.world();
    List<AgentState> agents =
        cluster.ledger().state().agents().entries().values().stream()
            .filter(agent -> isIn(agent, job.pool()))
            .toList();
    SortedMap<String, Integer> slots = new TreeMap<>();
    if (agents.isEmpty() || world.chance(0.6)) {
      return new JobEvent.MoveJob(request, job.id(), cluster.anyPool(), slots, "ada");
    }
    for (int left = KeptSlotsCheck.slotsOf(job.spec().graph()); left > 0; left--) {
      slots.merge(agents.get(world.random.nextInt(agents.size())).id().value(), 1, Integer::sum);
    }
    return new JobEvent.MoveJob(request, job.id(), job.pool(), slots, "ada");
  }

  static boolean isIn(AgentState agent, String pool) {
    return agent.pool().equals(pool);
  }

  static void observe(
      World world, Event event, Outcome outcome, ClusterState before, ClusterState after) {
    if (!(event instanceof OfJob of)
        || !outcome.isAccepted()
        || before.job(of.job()) == null
        || after.job(of.job()) == null) {
      return;
    }
    JobState job = before.existing(of.job());
    Violation.unless(
        event instanceof JobEvent.MoveJob || after.existing(job.id()).pool().equals(job.pool()),
        "%s changes its pool by %s",
        job.id(),
        event);
    if (event instanceof JobEvent.StartAttempt start) {
      placed(world, before, job, start.placement());
      if (job.attempt() == null && before.hasLevel(RuleLevel.LASTING_CLAIMS)) {
        firstStart(after, job);
      }
    }
  }

  private static void placed(
      World world, ClusterState state, JobState job, List<Placement> places) {
    List<Placement> running = Slots.of(job);
    for (int task = 0; task < places.size(); task++) {
      Placement place = places.get(task);
      Violation.unless(
          isIn(state.agent(place.agent()), job.pool())
              || (!running.isEmpty() && running.get(task).equals(place)),
          "task %d of %s starts outside its pool, on %s",
          task,
          job.id(),
          place.agent());
    }
    AttemptState last = job.attempt();
    if (last != null && last.relocating()) {
      AgentState former = state.agent(last.placement().get(0).agent());
      if (former != null && !isIn(former, job.pool())) {
        world.count(BETWEEN);
      } else if (places.stream()
          .allMatch(place -> last.destination().containsKey(place.agent().value()))) {
        world.count(WITHIN);
      }
    }
  }

  /** A first start must leave room for each job of the pool that waits to run again. */
  private static void firstStart(ClusterState after, JobState started) {
    String pool = started.pool();
    int free = KeptSlotsCheck.capacity(after, pool);
    for (JobState job : after.jobs().values()) {
      free -= KeptSlotsCheck.inUse(after, job, pool);
    }
    for (JobState job : after.jobs().values()) {
      if (job.pool().equals(pool)
          && job.status() == JobStatus.RESTARTING
          && job.attempt() != null
          && Slots.of(job).isEmpty()
          && !KeptSlotsCheck.isChanging(job)) {
        Violation.unless(
            KeptSlotsCheck.slotsOf(job.spec().graph()) <= free,
            "%s never ran, and takes slots for which %s waits",
            started.id(),
            job.id());
      }
    }
  }
}
