package io.cairn.simulation;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PreviousVersion;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What docs/internals/state-machines.md says of upgrades, counted and checked. */
final class UpgradeCheck {
  private static final String UPGRADE = "upgrade ";

  private final World world;
  private final Faults faults;
  private final Cuts cuts;
  private final Outputs outputs;
  private final Set<String> fetched = new HashSet<>();

  /** The checkpoints of versions that were rolled back, as {@code job/checkpoint}. */
  private final Set<String> rolledBack = new HashSet<>();

  /** The jar that each job must have whenever no new version is on trial. */
  private final Map<JobId, String> proven = new HashMap<>();

  /** When the newest upgrade of each job was accepted. */
  private final Map<JobId, Long> requested = new HashMap<>();

  /** When the new version of each job was last seen to wait for slots. */
  private final Map<JobId, Long> withoutSlots = new HashMap<>();

  UpgradeCheck(World world, Faults faults, Cuts cuts, Outputs outputs) {
    this.world = world;
    this.faults = faults;
    this.cuts = cuts;
    this.outputs = outputs;
  }

  /** Returns what a run of many seeds of upgrades must reach, and these counts lack. */
  static List<String> missed(Map<String, Integer> counts) {
    List<String> missed = new ArrayList<>();
    for (UpgradeStep step : UpgradeStep.values()) {
      missed.addAll(List.of(step.death(true), step.death(false)));
    }
    for (Version version : Version.values()) {
      missed.add(UPGRADE + "to " + version + (version == Version.GOOD ? " DONE" : " ROLLED_BACK"));
    }
    Stream.of(
            "-->PREPARING",
            "-->STARTING",
            "PREPARING->CUTTING",
            "PREPARING->STARTING",
            "CUTTING->PREPARING",
            "CUTTING->STARTING",
            "CUTTING->ROLLED_BACK",
            "STARTING->DONE",
            "STARTING->ROLLED_BACK",
            "aborts a COMMITTING checkpoint",
            "changes the parallelism",
            "replaces the sinks")
        .forEach(what -> missed.add(UPGRADE + what));
    missed.removeAll(counts.keySet());
    return missed;
  }

  /** A job continues after its log was restored, with the version of its newest checkpoint. */
  void adopted(JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    proven.put(job.id(), (newest == null ? job.spec() : job.specOf(newest)).jarSha256());
  }

  /** An agent has fetched this jar. */
  void fetched(long job, String jar) {
    fetched.add(job + "/" + jar);
  }

  /** A sink makes the output of this checkpoint visible. */
  void committed(long job, long checkpoint) {
    Violation.unless(
        !rolledBack.contains(job + "/" + checkpoint),
        "output of checkpoint %d is visible, whose version was rolled back",
        checkpoint);
  }

  void observe(Event event, ClusterState before, ClusterState after, JobState job) {
    long elapsedMillis = after.elapsedMillis();
    JobState old = before.job(job.id());
    Upgrade now = job.versions().upgrade();
    Upgrade was = old == null ? null : old.versions().upgrade();
    UpgradeStatus from = was == null || was.id() != now.id() ? null : was.status();
    if (now != null && now.status() != from) {
      world.count(UPGRADE + (from == null ? "-" : from) + "->" + now.status());
      world.trace("log", "job %s: upgrade %s %s", job.id(), now.status(), now.reason());
      if (from == null) {
        requested.put(job.id(), elapsedMillis);
      }
      switch (now.status()) {
        case PREPARING -> {}
        case CUTTING -> cutting(job, now);
        case STARTING ->
            switched(
                job,
                now,
                before.hasLevel(RuleLevel.SAFE_CHANGES) && hasWaited(old, now, elapsedMillis));
        case DONE -> done(job, now);
        case ROLLED_BACK -> rolledBack(event, before, after, job, now);
      }
    }
    if (event instanceof VersionEvent.ReturnToCut back && Rollbacks.isWithoutProbation(old, job)) {
      proven.put(job.id(), old.versions().history().version(back.version()).spec().jarSha256());
    }
    if (event instanceof VersionEvent.UpgradeWithdrawn withdrawn
        && withdrawn.job().equals(job.id())) {
      withdrawn(withdrawn, old, job);
    }
    String jar = job.spec().jarSha256();
    Violation.unless(
        job.versions().starting() != null
            || jar.equals(proven.computeIfAbsent(job.id(), id -> jar)),
        "%s has another version than the one that wrote its newest checkpoint",
        job.id());
  }

  /** A job whose sources have stopped for a drain has nothing to wait for. */
  private void cutting(JobState job, Upgrade upgrade) {
    Violation.unless(
        job.attempt().relocating()
            || fetched.contains(job.id().value() + "/" + upgrade.request().spec().jarSha256()),
        "the cut of %s begins before any agent has the new jar",
        job.id());
  }

  /** Returns whether a dropped sink has had all the time that it can get. */
  private boolean hasWaited(@Nullable JobState old, Upgrade upgrade, long elapsedMillis) {
    return old != null
        && (elapsedMillis - requested.getOrDefault(old.id(), elapsedMillis)
                >= upgrade.request().timeoutMillis()
            || old.status() == JobStatus.HELD
            || old.budget().counted() >= old.policy().get(Setting.MAX_RESTARTS));
  }

  private void withdrawn(VersionEvent.UpgradeWithdrawn event, JobState old, JobState job) {
    Upgrade was = old.versions().inProgress();
    Upgrade now = job.versions().inProgress();
    if (was == null) {
      return;
    }
    Violation.unless(
        (now == null) == (was.id() == event.upgrade()),
        "the withdrawal of upgrade %d has hit or missed upgrade %d",
        event.upgrade(),
        was.id());
    if (now == null) {
      world.count(UPGRADE + "withdrawn at " + was.status());
    }
    Violation.unless(
        was.status() != UpgradeStatus.PREPARING
            || !old.status().hasLiveAttempt()
            || (job.attempt().equals(old.attempt()) && job.unfinished().equals(old.unfinished())),
        "a withdrawal before the cut has touched %s",
        job.id());
  }

  private void switched(JobState job, Upgrade upgrade, boolean mayLoseOutput) {
    proven.putIfAbsent(job.id(), upgrade.before().jarSha256());
    if (!upgrade.before().graph().equals(job.spec().graph())) {
      world.count(UPGRADE + "changes the parallelism");
    }
    if (upgrade.request().dropped().contains("write") && !upgrade.cut().isNone()) {
      world.count(UPGRADE + "replaces the sinks");
      long id = job.id().value();
      int lanes = Graph.of(job.graphOf(job.existing(upgrade.cut()))).lanes();
      for (int lane = 0; lane < lanes; lane++) {
        Position cut = cuts.at(id, upgrade.cut().value(), "write", lane);
        if (!outputs.hasReached(id, lane, lanes, cut)) {
          Violation.unless(
              world.exempt(Exemption.UNDELIVERED_OUTPUT, mayLoseOutput),
              "sink %d of %s is removed, and has not committed the cut",
              lane,
              job.id());
          outputs.dropped(id, cut);
        }
      }
    }
  }

  private void done(JobState job, Upgrade upgrade) {
    Version version = Version.of(job, upgrade.request().spec());
    world.count(UPGRADE + "to " + version + " DONE");
    Violation.unless(!version.isBad(), "the upgrade to a version that %s is DONE", version);
    proven.put(job.id(), upgrade.request().spec().jarSha256());
    if (upgrade.toCut() != null) {
      returned(job, upgrade);
    }
  }

  /** Only now may output be repeated. After a return that has failed, it must stay exact. */
  private void returned(JobState job, Upgrade upgrade) {
    outputs.mayGoBack(job.id().value());
    VersionHistory history = job.versions().history();
    PreviousVersion target = history.version(history.returnedTo());
    world.count(target != null && target.returnedTo() != 0 ? "return undone" : "return DONE");
    Violation.unless(
        upgrade.cut().isNone()
            || job.policy().get(Setting.ROLLBACK_WINDOW_MILLIS) == 0
            || (job.existing(upgrade.cut()).status() == CheckpointStatus.COMPLETED
                && history.version(history.present() - 1).cut().equals(upgrade.cut())),
        "the state of %s from before its return is not kept",
        job.id());
  }

  private void rolledBack(
      Event event, ClusterState before, ClusterState after, JobState job, Upgrade upgrade) {
    JobState old = before.job(job.id());
    if (upgrade.toCut() != null) {
      world.count("return ROLLED_BACK");
    }
    Version version = Version.of(job, upgrade.request().spec());
    world.count(UPGRADE + "to " + version + " ROLLED_BACK");
    boolean byUser =
        event instanceof JobEvent.RestartJob
            || event instanceof VersionEvent.UpgradeWithdrawn
            || (event instanceof JobEvent.StopJob stop && stop.mode() == StopMode.CANCEL)
            || (event instanceof JobEvent.RescaleJob && Slots.isWaitingForThem(before, old));
    Violation.unless(
        !faults.coordinatorsOnly
            || version != Version.GOOD
            || byUser
            || world.exempt(
                Exemption.ROLLBACK_WITHOUT_SLOTS, lacksSlots(before, after, job, upgrade))
            || world.exempt(
                Exemption.ROLLBACK_AFTER_LATE_SLOTS,
                event instanceof VersionEvent.ChangeOverdue && gotSlotsLate(before, job, upgrade)),
        "a good upgrade is rolled back though only coordinators failed: %s",
        upgrade.reason());
    if (old == null || old.versions().starting() == null) {
      return;
    }
    for (CheckpointState checkpoint : old.checkpoints().since(upgrade.cut())) {
      if (old.versions().of(checkpoint.attempt()) == null) {
        rolledBack.add(job.id().value() + "/" + checkpoint.id().value());
        Violation.unless(
            job.existing(checkpoint.id()).cause() != null,
            "checkpoint %s outlives the version that took it",
            checkpoint.id());
        if (checkpoint.status() == CheckpointStatus.COMMITTING) {
          world.count(UPGRADE + "aborts a COMMITTING checkpoint");
        }
      }
    }
  }

  /** Notes the new versions that have waited for slots in this state, up to this time. */
  void observeSlots(ClusterState state, long elapsedMillis) {
    for (JobState job : state.jobs().values()) {
      if (job.versions().starting() != null && Slots.isWaitingForThem(state, job)) {
        withoutSlots.put(job.id(), elapsedMillis);
      }
    }
  }

  /** Returns whether the new version got its slots only in the last quarter of its time. */
  private boolean gotSlotsLate(ClusterState state, JobState job, Upgrade upgrade) {
    Long waited = withoutSlots.get(job.id());
    return waited != null && state.elapsedMillis() - waited < upgrade.request().timeoutMillis() / 4;
  }

  /**
   * Returns whether the reason is a lack of slots, and the simulator's own count confirms it. The
   * event that causes the rollback may itself take the slots away, as a drain does.
   */
  private static boolean lacksSlots(
      ClusterState state, ClusterState after, JobState job, Upgrade upgrade) {
    int free = KeptSlotsCheck.capacity(after, job.pool());
    for (JobState other : state.jobs().values()) {
      if (!other.id().equals(job.id())) {
        free -= KeptSlotsCheck.mostClaimed(state, other, job.pool());
      }
    }
    return upgrade.reason().contains("slots are needed")
        && KeptSlotsCheck.slotsOf(upgrade.request().spec().graph()) > free;
  }
}
