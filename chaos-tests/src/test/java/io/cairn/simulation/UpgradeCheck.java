package io.cairn.simulation;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.event.VersionEvent;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.CheckpointStatus;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Upgrade;
import io.cairn.coordinator.checkpoint.state.UpgradeStatus;
import io.cairn.coordinator.checkpoint.value.JobId;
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

  void observe(Event event, @Nullable JobState old, JobState job) {
    Upgrade now = job.versions().upgrade();
    Upgrade was = old == null ? null : old.versions().upgrade();
    UpgradeStatus from = was == null || was.id() != now.id() ? null : was.status();
    if (now != null && now.status() != from) {
      world.count(UPGRADE + (from == null ? "-" : from) + "->" + now.status());
      world.trace("log", "job %s: upgrade %s %s", job.id(), now.status(), now.reason());
      switch (now.status()) {
        case PREPARING -> {}
        case CUTTING -> cutting(job, now);
        case STARTING -> switched(old, job, now);
        case DONE -> done(job, now);
        case ROLLED_BACK -> rolledBack(event, old, job, now);
      }
    }
    if (event instanceof VersionEvent.ReturnToCut back && old != null && !job.status().isEnded()) {
      proven.put(job.id(), old.versions().history().version(back.version()).spec().jarSha256());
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

  private void switched(JobState old, JobState job, Upgrade upgrade) {
    if (!old.spec().graph().equals(job.spec().graph())) {
      world.count(UPGRADE + "changes the parallelism");
    }
    if (upgrade.request().dropped().contains("write") && !upgrade.cut().isNone()) {
      world.count(UPGRADE + "replaces the sinks");
      long id = job.id().value();
      int lanes = Graph.of(job.graphOf(job.existing(upgrade.cut()))).lanes();
      for (int lane = 0; lane < lanes; lane++) {
        Violation.unless(
            outputs.hasReached(id, lane, lanes, cuts.at(id, upgrade.cut().value(), "write", lane)),
            "sink %d of %s is removed, and has not committed the cut",
            lane,
            job.id());
      }
    }
  }

  private void done(JobState job, Upgrade upgrade) {
    Version version = Version.of(upgrade.request().spec());
    world.count(UPGRADE + "to " + version + " DONE");
    Violation.unless(!version.isBad(), "the upgrade to a version that %s is DONE", version);
    proven.put(job.id(), upgrade.request().spec().jarSha256());
  }

  private void rolledBack(Event event, JobState old, JobState job, Upgrade upgrade) {
    Version version = Version.of(upgrade.request().spec());
    world.count(UPGRADE + "to " + version + " ROLLED_BACK");
    boolean byUser =
        event instanceof Event.RestartJob
            || event instanceof Event.StopJob
            || event instanceof Event.RescaleJob;
    Violation.unless(
        !faults.coordinatorsOnly || version != Version.GOOD || byUser || isRefused(upgrade),
        "a good upgrade is rolled back though only coordinators failed: %s",
        upgrade.reason());
    if (old.versions().starting() == null) {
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

  /** Other jobs and drains may have taken the slots. */
  private static boolean isRefused(Upgrade upgrade) {
    return upgrade.reason().contains("slots are needed");
  }
}
