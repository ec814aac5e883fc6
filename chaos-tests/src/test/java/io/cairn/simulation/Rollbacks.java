package io.cairn.simulation;

import io.cairn.coordinator.checkpoint.event.CheckpointsDeleted;
import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.event.VersionEvent;
import io.cairn.coordinator.checkpoint.setting.Setting;
import io.cairn.coordinator.checkpoint.state.JobSpec;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.PreviousVersion;
import io.cairn.coordinator.checkpoint.state.StopMode;
import io.cairn.coordinator.checkpoint.state.UpgradeRequest;
import io.cairn.coordinator.checkpoint.state.VersionStep;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.RuleLevel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The users who upgrade jobs with a probation, return to their cuts, and release those cuts. */
final class Rollbacks {
  private final Cluster cluster;
  private final World world;
  private final People people;
  private final Jobs jobs;
  private final Upgrades upgrades;
  private int requests;

  Rollbacks(Cluster cluster, People people, Jobs jobs, Upgrades upgrades) {
    this.cluster = cluster;
    this.world = cluster.world();
    this.people = people;
    this.jobs = jobs;
    this.upgrades = upgrades;
  }

  /** Returns what many runs with these commands must reach, and these counts lack. */
  static List<String> missed(Map<String, Integer> counts) {
    return Stream.of(
            "rollback in place",
            "rollback as a new job",
            "CutExpired",
            "CutGivenUp",
            "OperatorsTried",
            "CheckpointsDeleted")
        .filter(what -> !counts.containsKey(what))
        .toList();
  }

  /** Gives a command every few hundred milliseconds, until the faults cease. */
  void start() {
    world.after(
        world.delay(100 * World.MILLI, 500 * World.MILLI),
        cluster.eternal(),
        () -> {
          if (!cluster.faults().isOver()) {
            JobState job = world.chance(0.8) ? jobs.anyUnended() : jobs.any();
            if (job != null && cluster.ledger().state().hasLevel(RuleLevel.ROLLBACK)) {
              people.propose(command(job));
            }
            start();
          }
        });
  }

  private Event command(JobState job) {
    String request = "rollback-" + ++requests;
    List<PreviousVersion> previous = job.versions().history().previous();
    if (job.status().isEnded() && world.chance(0.3)) {
      return new CheckpointsDeleted(request, job.id(), CheckpointId.NONE, world.chance(0.5));
    }
    // The simulated agents report no counters, so these two stand for the leader's conclusions.
    if (job.versions().starting() != null) {
      return new VersionEvent.OperatorsTried(
          job.id(), job.attemptNumber(), List.of("read", "count"));
    }
    if (job.versions().pending() != null) {
      return new VersionEvent.CutGivenUp(job.id(), job.attemptNumber());
    }
    if (previous.isEmpty() || world.chance(0.3)) {
      return upgrade(job);
    }
    return switch (world.random.nextInt(6)) {
      case 0 -> new Event.StopJob(request, job.id(), StopMode.CANCEL);
      case 1 ->
          new Event.SettingsChanged(
              request,
              job.id(),
              "ada",
              0,
              new TreeMap<>(Map.of(Setting.ROLLBACK_WINDOW_MILLIS, world.delay(0, 3_000))));
      default ->
          new VersionEvent.ReturnToCut(
              request,
              job.id(),
              previous.get(world.random.nextInt(previous.size())).number(),
              "ada");
    };
  }

  /** The version keeps the graph and all state, so that the model can run it again from any cut. */
  private Event upgrade(JobState job) {
    Version version = world.chance(0.8) ? Version.GOOD : Version.FAILS_AT_BARRIER;
    UpgradeRequest usual = upgrades.request(job, version).to();
    JobSpec spec = version.spec(job, requests, job.spec().graph(), List.of());
    return new Event.UpgradeJob(
        "probation-" + requests,
        job.id(),
        new UpgradeRequest(
            spec,
            List.of(),
            usual.settings(),
            usual.timeoutMillis(),
            "ada",
            world.delay(0, 1_500),
            VersionStep.FORWARD));
  }
}
