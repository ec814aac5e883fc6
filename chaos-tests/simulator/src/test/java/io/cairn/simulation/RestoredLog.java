package io.cairn.simulation;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The disks of all coordinators are copied at some moment of a run, and are put back later. Some
 * agents restart then, and others keep their tasks. The store and the coordinators keep failing
 * while the cluster recovers. The {@link Ledger} remembers what has really happened, so all its
 * checks of ids, files and output hold across the restore.
 */
final class RestoredLog {

  private static final String RESTORED = "log restored";
  private static final String NEW_JOB = "log restored: it lacks a job";
  private static final String OTHER_SPEC = "log restored: a job was rescaled or upgraded since";
  private static final String ENDED = "log restored: a job has ended since";
  private static final String PENDING = "log restored: a pending checkpoint is adopted";

  private final Simulation simulation;
  private final Cluster cluster;
  private final World world;
  private int requests;

  RestoredLog(Simulation simulation, Cluster cluster) {
    this.simulation = simulation;
    this.cluster = cluster;
    this.world = cluster.world();
  }

  /** Returns what many seeds must reach, and these counts lack. */
  static List<String> missed(Map<String, Integer> counts) {
    return Stream.of(RESTORED, NEW_JOB, OTHER_SPEC, ENDED, "raft: term raised for an agent")
        .filter(what -> !counts.containsKey(what))
        .toList();
  }

  void run(long restoreMicros, MemberMoves moves) {
    Ledger ledger = cluster.ledger();
    // Backups of other members may have no majority, so nobody changes them until the restore.
    moves.allow(false);
    simulation.advanceWhile(() -> true, world.random.nextLong(restoreMicros * 3 / 4));
    simulation.advanceWhile(
        () -> !ledger.state().hasLevel(RuleLevel.OLD_LOGS), restoreMicros - world.micros());
    List<SimCoordinator> members = cluster.coordinators();
    List<RaftDisk> backups = members.stream().map(one -> one.disk.copy()).toList();
    long index = ledger.index();
    ClusterState then = ledger.state();
    simulation.advanceWhile(() -> true, restoreMicros - world.micros());
    moves.allow(true);
    if (world.exempt(Exemption.INCOMPLETE_BACKUP, backups.stream().anyMatch(RaftDisk::isRebuilding))
        || world.exempt(Exemption.BACKUP_THAT_LOOKS_CURRENT, !isOlderThanStore(then))) {
      return;
    }
    count(then, ledger.state());
    for (int i = 0; i < members.size(); i++) {
      members.get(i).crash("and is restored from a backup");
      members.get(i).disk = backups.get(i);
    }
    ledger.rewind(index);
    for (SimAgent agent : cluster.agents()) {
      if (!cluster.faults().coordinatorsOnly && world.chance(0.7)) {
        agent.crash("with the coordinators");
      }
    }
    world.after(world.delay(0, 10_000 * World.MILLI), cluster.eternal(), cluster.faults()::end);
    simulation.until(this::continueJobs);
  }

  /** Returns whether the store has a checkpoint that was requested after the backup. */
  private boolean isOlderThanStore(ClusterState then) {
    for (JobState job : cluster.ledger().state().jobs().values()) {
      JobState old = then.job(job.id());
      CheckpointState newest = job.checkpoint(job.newestCompleted());
      if (newest != null
          && (cluster.ledger().stored().isPublished(job, newest)
              || cluster.ledger().stored().isInSegments(job, newest))
          && (old == null
              || (newest.id().compareTo(old.lastCheckpoint()) > 0
                  && !newest.id().equals(old.checkpoints().reserved())))) {
        return true;
      }
    }
    return false;
  }

  private void count(ClusterState then, ClusterState now) {
    world.count(RESTORED);
    for (JobState job : now.jobs().values()) {
      JobState old = then.job(job.id());
      if (old == null) {
        world.count(NEW_JOB);
      } else if (!old.spec().equals(job.spec())) {
        world.count(OTHER_SPEC);
      } else if (job.status().isEnded() && !old.status().isEnded()) {
        world.count(ENDED);
      }
    }
  }

  /** The operator follows the runbook, and gives the command as early as possible. */
  private String continueJobs() {
    if (!cluster.ledger().isRewound()) {
      return "";
    }
    SimCoordinator leader = cluster.leader();
    if (leader != null && leader.replica().state().oldLog() != null) {
      List<Event> commands = new ArrayList<>();
      ClusterState held = leader.replica().state();
      for (JobState job : held.jobs().values()) {
        JobState really = cluster.ledger().state().job(job.id());
        // The backup may hold a submission that never committed, and whose id went to another job.
        if (really == null
            || !really.spec().name().equals(job.spec().name())
            || hasEndedWithoutTrace(really)) {
          if (!job.status().isEnded()) {
            world.exempt(Exemption.INFORMED_OPERATOR);
          }
          commands.add(
              new JobEvent.StopJob("again-cancelled-" + ++requests, job.id(), StopMode.CANCEL));
        }
      }
      commands.add(new OldLogEvent.JobsContinued("continue-" + ++requests, "ada"));
      var unused =
          leader
              .replica()
              .propose(leader.replica().leadership().readyTerm().orElseThrow(), commands);
    }
    return "the old log is noticed, and the jobs continue";
  }

  /** The store shows the end of a job only for as long as it has the job's last checkpoint. */
  private static boolean hasEndedWithoutTrace(JobState job) {
    return job.status().isEnded()
        && job.completed().stream().noneMatch(each -> each.kind().endsJob());
  }

  /** Compares the state with which the jobs continue to the last one before the restore. */
  static void check(World world, ClusterState lost, ClusterState now) {
    Violation.unless(
        now.lastJob() >= lost.lastJob() && now.lastIncarnation() >= lost.lastIncarnation(),
        "ids of jobs or incarnations would be used again");
    for (JobState was : lost.jobs().values()) {
      if (was.status().isEnded()) {
        continue;
      }
      JobState job = now.job(was.id());
      Violation.unless(
          job == null || !job.reason().contains("were deleted after the log was copied"),
          "%s is cancelled, but the store has its checkpoint",
          was.id());
      if (was.newestCompleted().isNone()) {
        continue;
      }
      Violation.unless(
          job != null && job.newestCompleted().compareTo(was.newestCompleted()) >= 0,
          "%s does not continue from checkpoint %s",
          was.id(),
          was.newestCompleted());
      Violation.unless(
          job.lastCheckpoint().compareTo(was.lastCheckpoint()) >= 0
              && job.attemptNumber().compareTo(was.attemptNumber()) >= 0,
          "ids of %s would be used again",
          was.id());
      if (!job.newestCompleted().equals(was.newestCompleted())) {
        world.count(PENDING);
      }
    }
  }
}
