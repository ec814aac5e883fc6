package io.cairn.simulation;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.PreviousVersion;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.model.VersionStep;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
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
            "return DONE",
            "return ROLLED_BACK",
            "return undone",
            "upgrade withdrawn at PREPARING",
            "upgrade withdrawn at CUTTING",
            "upgrade withdrawn at STARTING",
            "CutExpired",
            "CutGivenUp",
            "OperatorsTried",
            "CheckpointsDeleted")
        .filter(what -> !counts.containsKey(what))
        .toList();
  }

  /** Returns whether a job that has not ended went back to a cut by the rule of format level 13. */
  static boolean isWithoutProbation(JobState old, JobState job) {
    return old != null
        && job.versions().history().present() > old.versions().history().present()
        && job.versions().done() == old.versions().done();
  }

  /** A return to the cut of another job skips the checkpoint ids up to that cut. */
  static boolean hasSkippedIds(JobState job) {
    return job.versions().upgrade() != null
        && job.versions().upgrade().toCut() != null
        && job.checkpoint(job.lastCheckpoint()) == null;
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
              Event command = command(job);
              people.propose(command);
              if (command instanceof JobEvent.StopJob && world.chance(0.7)) {
                people.propose(
                    returnToCut(
                        "revival-" + requests, job, job.versions().history().present() - 1));
              }
              if (cluster.ledger().state().hasLevel(RuleLevel.SAFE_CHANGES)) {
                mayWithdraw(job.id(), command);
              }
            }
            start();
          }
        });
  }

  /** Only an upgrade has a cut, which a withdrawal would otherwise seldom meet. */
  private void mayWithdraw(JobId id, Event command) {
    List<UpgradeStep> steps = List.of(UpgradeStep.values());
    if (command instanceof VersionEvent.UpgradeJob && world.chance(0.35)) {
      withdrawAt(id, UpgradeStep.CUT, 300);
    } else if (world.chance(0.15)) {
      withdrawAt(id, steps.get(world.random.nextInt(steps.size())), 100);
    }
  }

  /** Most steps are short, so the user looks for one every few milliseconds. Some ids are stale. */
  private void withdrawAt(JobId id, UpgradeStep step, int looks) {
    JobState job = cluster.ledger().state().job(id);
    if (job != null && UpgradeStep.of(job) == step) {
      long number = job.versions().upgrade().id() - (world.chance(0.2) ? 1 : 0);
      people.propose(
          new VersionEvent.UpgradeWithdrawn("withdrawal-" + ++requests, id, number, "ada"));
    } else if (looks > 0 && !cluster.faults().isOver()) {
      world.after(5 * World.MILLI, cluster.eternal(), () -> withdrawAt(id, step, looks - 1));
    }
  }

  private Event command(JobState job) {
    String request = "rollback-" + ++requests;
    List<PreviousVersion> previous = job.versions().history().previous();
    if (job.status().isEnded() && world.chance(0.3)) {
      return new CheckpointEvent.CheckpointsDeleted(
          request, job.id(), CheckpointId.NONE, world.chance(0.5));
    }
    if (job.versions().returning() != null && world.chance(0.15)) {
      return new JobEvent.SettingsChanged(
          request, job.id(), "ada", 0, new TreeMap<>(Map.of(Setting.ROLLBACK_WINDOW_MILLIS, 0L)));
    }
    // The simulated agents report no counters, so these two stand for the leader's conclusions.
    if (job.versions().starting() != null) {
      return new VersionEvent.OperatorsTried(
          job.id(), job.attemptNumber(), List.of("read", "count"));
    }
    if (job.versions().pending() != null) {
      return new VersionEvent.CutGivenUp(job.id(), job.attemptNumber());
    }
    VersionHistory history = job.versions().history();
    if (history.returnedTo() != 0 && world.chance(0.5)) {
      return returnToCut(request, job, history.present() - 1);
    }
    if (previous.isEmpty() || world.chance(0.3)) {
      return upgrade(job);
    }
    return switch (world.random.nextInt(6)) {
      case 0 -> new JobEvent.StopJob(request, job.id(), StopMode.CANCEL);
      case 1 ->
          new JobEvent.SettingsChanged(
              request,
              job.id(),
              "ada",
              0,
              new TreeMap<>(Map.of(Setting.ROLLBACK_WINDOW_MILLIS, world.delay(0, 3_000))));
      default ->
          returnToCut(request, job, previous.get(world.random.nextInt(previous.size())).number());
    };
  }

  /** The version keeps the graph and all state, so that the model can run it again from any cut. */
  private Event upgrade(JobState job) {
    Version version = world.chance(0.8) ? Version.GOOD : Version.FAILS_AT_BARRIER;
    UpgradeRequest usual = upgrades.request(job, version).to();
    JobSpec spec = version.spec(job, requests, job.spec().graph(), List.of());
    return new VersionEvent.UpgradeJob(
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

  private Event returnToCut(String request, JobState job, long version) {
    return cluster.ledger().state().hasLevel(RuleLevel.SAFE_CHANGES)
        ? new VersionEvent.ReturnToCut(
            request, job.id(), version, "ada", 20_000, world.delay(0, 1_500))
        : new VersionEvent.ReturnToCut(request, job.id(), version, "ada");
  }
}
