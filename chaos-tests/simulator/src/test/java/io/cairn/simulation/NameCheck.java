package io.cairn.simulation;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Follows the history of each job name, so that {@link Outputs} can check the name's output across
 * its jobs. A history goes on for as long as jobs continue the name. It begins anew where a user
 * starts the name afresh, or from a state of another history.
 */
@SuppressWarnings("ReferenceEquality") // values never change: the same one is an equal one
final class NameCheck {
  private final World world;

  /** The first job of each job's history. */
  private final Map<Long, JobState> firstOf = new HashMap<>();

  /** The checkpoint of another job from which each job began, or 0. */
  private final Map<Long, Long> begins = new HashMap<>();

  /** The first job of each name's present history. */
  private final Map<String, JobState> present = new HashMap<>();

  /** The specification with which each name was last seen, also after its jobs are forgotten. */
  private final SortedMap<String, JobSpec> specs = new TreeMap<>();

  /** The histories in which a checkpoint has completed. */
  private final Set<JobId> advanced = new HashSet<>();

  /** How often users have consented that each history goes back. */
  private final Map<Long, Integer> consents = new HashMap<>();

  /** The older states to which users have taken each history back. */
  private final Map<Long, Set<Long>> olderBegins = new HashMap<>();

  NameCheck(World world) {
    this.world = world;
  }

  SortedMap<String, JobSpec> specs() {
    return specs;
  }

  /** Returns the id of the first job of this job's history. */
  long historyOf(long job) {
    return firstOf.get(job).id().value();
  }

  /** Returns how often users have consented that this job's history goes back. */
  int consents(long job) {
    return consents.getOrDefault(historyOf(job), 0);
  }

  /** A user has accepted that this job's history goes back once, and repeats output. */
  void mayGoBack(long job) {
    consents.merge(historyOf(job), 1, Integer::sum);
  }

  /** Returns the checkpoint from which a job began, or 0. */
  long beginOf(long job) {
    return begins.get(job);
  }

  /** Returns whether a job began from an older state that a user has accepted. */
  void observe(Event event, Outcome outcome, ClusterState before, ClusterState after) {
    if (outcome instanceof Outcome.Rejected rejected) {
      count(rejected);
    }
    if (outcome.isAccepted()
        && (event instanceof VersionEvent || event instanceof CheckpointEvent.CheckpointsDeleted)) {
      world.count(event.getClass().getSimpleName());
    }
    if (event instanceof VersionEvent.ReturnToCut back && before.jobs() != after.jobs()) {
      boolean inPlace = after.lastJob() == before.lastJob();
      world.count(inPlace ? "rollback in place" : "rollback as a new job");
      if (inPlace && !before.hasLevel(RuleLevel.SAFE_CHANGES)) {
        mayGoBack(back.job().value());
      }
    }
    if (after.requests().next() > before.requests().next()) {
      int remembered = after.requests().answers().size();
      Violation.unless(
          remembered <= after.limits().requests(), "%d requests are remembered", remembered);
      if (remembered <= before.requests().answers().size()) {
        world.count("request forgotten");
      }
    }
    if (after.lastJob() > before.lastJob()) {
      submitted(event, before, after);
    }
    JobState job = event instanceof OfJob of ? after.job(of.job()) : null;
    if (job != null) {
      if (!job.newestCompleted().isNone()) {
        advanced.add(firstOf.get(job.id().value()).id());
      }
      if (job.status().isEnded() && after.jobNamed(job.spec().name()) == job) {
        specs.put(job.spec().name(), job.spec());
      }
    }
  }

  /**
   * The jobs continue after the log was restored. A history that began after the backup, and has
   * completed no checkpoint, is lost with the log. Its name returns to the history before it.
   */
  void recovered(ClusterState state) {
    for (JobState job : state.jobs().values()) {
      String name = job.spec().name();
      JobState first = firstOf.get(job.id().value());
      JobState latest = present.get(name);
      if (state.jobNamed(name) == job
          && first != null
          && first.spec().name().equals(name)
          && latest != null
          && latest != first
          && !advanced.contains(latest.id())) {
        world.exempt(Exemption.EARLIER_HISTORY);
        present.put(name, first);
      }
    }
  }

  private void count(Outcome.Rejected rejected) {
    Map.of(
            "which has been deleted", "name refused: its state was deleted",
            "has forgotten", "name refused: its job was forgotten",
            "so restoring checkpoint", "restore refused: it would repeat output",
            "jobs that have not ended", "refused: too many jobs",
            "the most there can be", "refused: too many savepoints")
        .forEach(
            (text, what) -> {
              if (rejected.reason().contains(text)) {
                world.count(what);
              }
            });
  }

  private void submitted(Event event, ClusterState before, ClusterState after) {
    JobState job = after.existing(new JobId(after.lastJob()));
    String name = job.spec().name();
    JobState first = before.hasLevel(RuleLevel.NAME_HISTORY) ? present.get(name) : null;
    if (event instanceof JobEvent.RestoreJob restore
        && first != null
        && !restore.mismatchAccepted()) {
      Violation.unless(
          !advanced.contains(first.id()), "%s is restored from before its output", name);
    }
    RestoreWish wish = event instanceof JobEvent.SubmitJob submit ? submit.restore() : null;
    boolean goesBack = wish != null && wish.older() && beginsIn(first, job);
    boolean continues =
        wish == null
            ? job.versions().upgrade() != null // It returns to a cut, which may yet fail.
            : wish.job() == null && (!wish.older() || goesBack);
    if (first == null || !continues) {
      first = job;
    } else {
      world.count("name continued");
      JobState last = before.jobNamed(name);
      CheckpointId from = SavepointMoves.idsBegin(job);
      // A name continues from such a savepoint at format level 16, and from before it below that.
      if (last != null
          && last.completed().stream()
              .anyMatch(
                  each ->
                      each.kind() == CheckpointKind.SAVEPOINT && each.id().compareTo(from) >= 0)) {
        world.count("name continued with a savepoint as its newest state");
      }
    }
    firstOf.put(job.id().value(), first);
    if (goesBack && continues) {
      mayGoBack(job.id().value());
      olderBegins
          .computeIfAbsent(first.id().value(), history -> new HashSet<>())
          .add(SavepointMoves.idsBegin(job).value());
    }
    begins.put(job.id().value(), SavepointMoves.idsBegin(job).value());
    present.put(name, first);
    specs.put(name, job.spec());
    forgotten(event, before, after, name);
  }

  /** Returns whether a job begins from a state of the history with this first job. */
  private boolean beginsIn(JobState first, JobState job) {
    RestoreOrigin origin = job.savepoints().origin();
    return first != null && origin != null && firstOf.get(origin.job().value()) == first;
  }

  /** A name may count as new again only if the cluster remembers as many names as it can. */
  private void forgotten(Event event, ClusterState before, ClusterState after, String submitted) {
    int jobs = after.jobs().size();
    Violation.unless(jobs <= after.limits().jobs(), "the cluster knows %d jobs", jobs);
    int names = after.names().size();
    Violation.unless(
        names <= after.limits().names() + jobs, "the cluster remembers %d names", names);
    Set<String> known = new TreeSet<>(before.names().entries().keySet());
    for (JobState job : before.jobs().values()) {
      if (after.job(job.id()) == null) {
        world.count("job forgotten");
        // A rollback that starts a new job cancels the old one in the same step.
        boolean ended =
            job.status().isEnded()
                || (event instanceof VersionEvent.ReturnToCut back && back.job().equals(job.id()));
        Violation.unless(ended, "%s is forgotten, and has not ended", job.id());
        known.add(job.spec().name());
      }
    }
    for (String name : known) {
      if (after.names().contains(name)) {
        world.count("name remembered");
      } else if (!name.equals(submitted)
          && after.jobNamed(name) == null
          && names >= after.limits().names()) {
        world.count("name dropped");
        present.remove(name);
      }
    }
  }
}
