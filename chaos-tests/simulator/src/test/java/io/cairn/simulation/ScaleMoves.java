package io.cairn.simulation;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.FailoverRegions;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.value.JobId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** What docs/internals/state-machines.md says of rescaling and draining, counted and checked. */
@SuppressWarnings("ReferenceEquality") // values never change: the same one is an equal one
final class ScaleMoves {
  private enum Phase {
    NONE,
    WAITING,
    UNPROVEN
  }

  private static final Map<Phase, Set<Phase>> ALLOWED =
      Map.of(
          Phase.NONE, Set.of(Phase.WAITING, Phase.UNPROVEN),
          Phase.WAITING, Set.of(Phase.NONE, Phase.UNPROVEN),
          Phase.UNPROVEN, Set.of(Phase.NONE));

  private final World world;
  private final Map<JobId, JobGraph> before = new HashMap<>();

  ScaleMoves(World world) {
    this.world = world;
  }

  void observe(Event event, ClusterState before, ClusterState after, JobState old, JobState job) {
    if (old == null
        || old.savepoints() != job.savepoints()
        || old.versions() != job.versions()
        || !old.lastCheckpoint().equals(job.lastCheckpoint())) {
      graphs(job);
    }
    AttemptState attempt = job.attempt();
    AttemptState was = old == null ? null : old.attempt();
    // An upgrade that has waited may replace an attempt in the step in which that begins.
    boolean replaced = attempt != null && job.versions().of(attempt.number()) != null;
    if (attempt != null && !replaced && (was == null || !was.number().equals(attempt.number()))) {
      placed(after, job, attempt);
    }
    if (old != null) {
      phase(old, job, event instanceof JobEvent.RescaleJob);
      requested(before, old, job);
    }
  }

  /** Whoever restores a checkpoint must know which task left what. */
  private static void graphs(JobState job) {
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      boolean needed =
          checkpoint.status().isUnfinished() || checkpoint.status() == CheckpointStatus.COMPLETED;
      Violation.unless(
          !needed || job.graphOf(checkpoint).taskCount() == checkpoint.taskCount(),
          "checkpoint %s has %d tasks, its graph %s",
          checkpoint.id(),
          checkpoint.taskCount(),
          job.graphOf(checkpoint).parallelism());
    }
  }

  private static void placed(ClusterState after, JobState job, AttemptState attempt) {
    Violation.unless(
        attempt.placement().size() == job.spec().graph().taskCount(),
        "attempt %s has %d places for %d tasks",
        attempt.number(),
        attempt.placement().size(),
        job.spec().graph().taskCount());
    FailoverRegions regions = new FailoverRegions(job.spec().graph());
    for (int task = 0; task < attempt.placement().size(); task++) {
      AgentState agent = after.agent(attempt.placement().get(task).agent());
      boolean stays = !attempt.regions().attempt(regions.of(task)).equals(attempt.number());
      Violation.unless(
          stays || !agent.isDraining(), "attempt %s is placed on %s", attempt.number(), agent);
    }
  }

  private static Phase phase(JobState job) {
    return job.scale().wish() != null
        ? Phase.WAITING
        : job.scale().unproven() ? Phase.UNPROVEN : Phase.NONE;
  }

  /** A request may replace the rescale or the upgrade of a job that waits for slots. */
  private void phase(JobState old, JobState job, boolean replaced) {
    Phase from = phase(old);
    Phase to = phase(job);
    JobGraph graph = job.spec().graph();
    if (from == to) {
      // A return to a cut may keep the jar, and change only the parallelism.
      boolean upgraded =
          (old.versions().starting() == null
                  ? job.versions().starting() != null
                  : job.versions().rolledBack() > old.versions().rolledBack())
              || Rollbacks.isWithoutProbation(old, job);
      Violation.unless(
          upgraded || (from == Phase.UNPROVEN && replaced) || graph.equals(old.spec().graph()),
          "%s is another graph",
          job.id());
      return;
    }
    // A rescale first rolls back an upgrade that is starting, which may have had the same graph.
    Upgrade rolledBack = to == Phase.UNPROVEN ? old.versions().starting() : null;
    JobGraph earlier = rolledBack == null ? old.spec().graph() : rolledBack.before().graph();
    boolean changed = !graph.equals(earlier);
    boolean back = from == Phase.UNPROVEN && changed;
    world.count("rescale " + from + "->" + to + (back ? ", taken back" : ""));
    world.trace("log", "job %s: rescale %s, %s", job.id(), to, graph.parallelism());
    Violation.unless(ALLOWED.get(from).contains(to), "rescale of %s: %s", job.id(), from);
    Violation.unless((to == Phase.UNPROVEN) == changed || back, "%s: %s to %s", job.id(), from, to);
    if (to == Phase.UNPROVEN) {
      before.put(job.id(), earlier);
    }
    Violation.unless(
        !back || graph.equals(before.get(job.id())),
        "%s gets %s back, and had %s",
        job.id(),
        graph.parallelism(),
        before.get(job.id()));
  }

  private static void requested(ClusterState before, JobState old, JobState job) {
    CheckpointId id = job.lastCheckpoint();
    if (id.equals(old.lastCheckpoint()) || Rollbacks.hasSkippedIds(job)) {
      return;
    }
    CheckpointKind kind = job.checkpoint(id).kind();
    boolean waiting = old.scale().wish() != null && old.status() == JobStatus.RUNNING;
    boolean prepares =
        waiting
            && before.members().format() >= SinceLevel.STANDBY_COPIES
            && kind != CheckpointKind.RELOCATION
            && old.unfinished().stream().noneMatch(open -> open.kind() == CheckpointKind.RESCALE);
    Violation.unless(
        prepares || waiting == (kind == CheckpointKind.RESCALE),
        "a %s checkpoint of %s, which %s",
        kind,
        job.id(),
        waiting ? "waits for a cut" : "is not to be rescaled");
    AttemptState attempt = old.attempt();
    Violation.unless(
        kind != CheckpointKind.RELOCATION || attempt.relocating() || mustMove(before, old),
        "a %s of %s, which is where it may be",
        kind,
        job.id());
  }

  static boolean mustMove(ClusterState state, JobState job) {
    return !job.attempt().destination().isEmpty()
        || job.attempt().placement().stream()
            .map(place -> state.agent(place.agent()))
            .anyMatch(agent -> agent.isDraining() || !PoolMoves.isIn(agent, job.pool()));
  }
}
