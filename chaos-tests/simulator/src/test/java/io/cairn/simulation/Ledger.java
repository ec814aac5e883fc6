package io.cairn.simulation;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.AppliedListener.Applied;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.graph.FailoverRegions;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What really happened, seen from outside: the one log, and every effect on the world. Checks the
 * invariants of docs/architecture.md at each of them.
 */
@SuppressWarnings("ReferenceEquality") // values never change: the same one is an equal one
final class Ledger {
  private static final int FULL_EVERY = 64;

  private final World world;
  private final Faults faults;
  private final StoredFiles stored;
  private final Transitions transitions;
  private final List<ClusterState> states = new ArrayList<>();
  private final NameCheck names;
  final RestartCauses causes;
  private final List<KeptSlotsCheck> slots;
  private final Outputs outputs;
  private final UpgradeCheck upgrades;
  private final Set<String> snapshots = new HashSet<>();
  private final Set<String> started = new HashSet<>();
  private final Set<JobId> finished = new HashSet<>();
  private final Cuts cuts = new Cuts();
  private ClusterState state = ClusterState.empty();
  private long newestData;

  /** The log has been restored. Effects are checked against its last true state meanwhile. */
  private boolean rewound;

  Ledger(World world, InMemoryBlobStore files, Faults faults) {
    this.world = world;
    this.faults = faults;
    this.stored = new StoredFiles(world, files);
    this.transitions = new Transitions(world, faults, stored);
    this.names = new NameCheck(world);
    this.causes = new RestartCauses(world);
    this.slots =
        List.of(
            new KeptSlotsCheck(world, Pools.DEFAULT), new KeptSlotsCheck(world, PoolMoves.SECOND));
    this.outputs = new Outputs(world, names);
    this.upgrades = new UpgradeCheck(world, faults, cuts, outputs);
    states.add(state);
  }

  /** The newest index of an entry with data that any replica has applied. */
  long index() {
    return newestData;
  }

  /** A replica comes by an entry that says who votes. */
  void passed(long index) {
    if (index == states.size()) {
      states.add(states.get(states.size() - 1));
    }
  }

  /** All replicas have lost the entries after this index. */
  void rewind(long index) {
    states.subList((int) index + 1, states.size()).clear();
    newestData = index;
    rewound = true;
  }

  boolean isRewound() {
    return rewound;
  }

  /** The state's hash there. */
  long hashAt(long index) {
    return states.get((int) index).stateHash();
  }

  /** The state at the newest index that any replica has applied. */
  ClusterState state() {
    return state;
  }

  Transitions transitions() {
    return transitions;
  }

  StoredFiles stored() {
    return stored;
  }

  /** Listens to a replica. */
  AppliedListener of(String id) {
    return new AppliedListener() {
      @Override
      public void onApplied(Applied applied) {
        applied(id, applied);
      }

      @Override
      public void onReplaced(long index, ClusterState replaced) {
        same(id, index, replaced);
        sameInFull(id, index, replaced);
      }
    };
  }

  private void applied(String id, AppliedListener.Applied applied) {
    if (applied.index() < states.size()) {
      same(id, applied.index(), applied.after());
      if (applied.index() % FULL_EVERY == 0) {
        sameInFull(id, applied.index(), applied.after());
      } else if (applied.before().history() != applied.after().history()) {
        sameHistory(id, applied.index(), applied.after());
      }
      return;
    }
    Violation.unless(
        applied.index() == states.size(), "%s skipped to entry %d", id, applied.index());
    Batch batch = applied.batch();
    ClusterState current = applied.before();
    long elapsed = batch.elapsedMillis();
    for (Event event : batch.events()) {
      Step step =
          StateMachine.apply(current, new Batch(elapsed, batch.wallMillis(), List.of(event)));
      ClusterState next = step.next();
      elapsed = 0;
      if (world.exempt(Exemption.EVENT_OF_OLD_LOG, rewound)) {
        recovers(current, next);
        current = next;
        continue;
      }
      names.observe(event, step.outcomes().get(0), current, next);
      PoolMoves.observe(world, event, step.outcomes().get(0), current, next);
      for (KeptSlotsCheck pool : slots) {
        pool.observe(event, step.outcomes().get(0), current, next);
      }
      transitions.observe(event, current, next);
      causes.observe(event, current, next);
      upgraded(event, current, next);
      finished(current, next);
      current = next;
    }
    states.add(applied.after());
    newestData = applied.index();
    state = rewound ? state : applied.after();
  }

  /** The usual checks go on when the jobs do. */
  private void recovers(ClusterState before, ClusterState after) {
    if (before.oldLog() != null && after.oldLog() == null) {
      rewound = false;
      slots.forEach(KeptSlotsCheck::released);
      RestoredLog.check(world, state, after);
      names.recovered(after);
      after.jobs().values().forEach(transitions::adopted);
      after.jobs().values().forEach(upgrades::adopted);
    }
  }

  private void same(String id, long index, ClusterState replica) {
    Violation.unless(
        hashAt(index) == replica.stateHash(),
        "%s has another state at index %d than the first replica to get there",
        id,
        index);
  }

  /** Also what the hash leaves out because it is derived: history, statistics, holders. */
  private void sameInFull(String id, long index, ClusterState replica) {
    world.count("states compared in full");
    sameHistory(id, index, replica);
    Violation.unless(
        states.get((int) index).equals(replica),
        "%s differs at index %d in what is derived",
        id,
        index);
  }

  private void sameHistory(String id, long index, ClusterState replica) {
    Violation.unless(
        states.get((int) index).history().equals(replica.history()),
        "%s has another history at index %d than the first replica to get there",
        id,
        index);
  }

  /** A coordinator told an agent that its ack is confirmed. */
  void confirmed(CheckpointComplete ack) {
    JobState job = state.job(new JobId(ack.getJobId()));
    CheckpointState checkpoint =
        job == null ? null : job.checkpoint(new CheckpointId(ack.getCheckpointId()));
    boolean counts =
        checkpoint != null && isOf(job, checkpoint, ack) && checkpoint.status().wantsAcks();
    Violation.unless(
        !counts
            || checkpoint.isAcked(ack.getTask())
            || world.exempt(Exemption.ACK_OF_OLD_LOG, rewound),
        "the ack of task %d for checkpoint %d is confirmed and not in the log",
        ack.getTask(),
        ack.getCheckpointId());
  }

  private static boolean isOf(JobState job, CheckpointState checkpoint, CheckpointComplete ack) {
    AttemptState attempt = job.attempt();
    int region = new FailoverRegions(job.spec().graph()).of(ack.getTask());
    return attempt != null
        && attempt.number().equals(checkpoint.attempt())
        && attempt.regions().attempt(region).value() == ack.getAttempt();
  }

  /** A file of the store becomes another one, for good. */
  void published(String path) {
    if (path.endsWith("/_metadata")) {
      CheckpointState checkpoint = checkpointOf(path);
      world.count("metadata published");
      Violation.unless(
          checkpoint == null || checkpoint.wasCompleted(),
          "%s is published, and the checkpoint is %s",
          path,
          checkpoint == null ? "" : checkpoint.status());
    }
  }

  /** A file or directory is about to be deleted. */
  void deleting(String path) {
    String[] names = path.split("/", 5);
    Violation.unless(
        !names[0].equals(Foreign.DIRECTORY), "%s is deleted, and is another cluster's", path);
    if (names.length < 4 || !names[0].equals("jobs")) {
      return;
    }
    if (names[2].equals("segments")) {
      JobId id = new JobId(Long.parseLong(names[1]));
      world.count("segment deleted");
      stored.mayDelete(id, state.job(id), names[2] + "/" + names[3]);
      return;
    }
    CheckpointState checkpoint = checkpointOf(path);
    if (checkpoint != null && !path.endsWith(".pending")) {
      if (names[2].equals("savepoints")) {
        world.count("savepoint's files deleted");
      }
      Violation.unless(
          checkpoint.status() != CheckpointStatus.COMPLETED && !checkpoint.status().isUnfinished(),
          "%s is deleted, and the checkpoint is %s",
          path,
          checkpoint.status());
    }
  }

  private CheckpointState checkpointOf(String path) {
    String[] names = path.split("/", 5);
    JobState job = state.job(new JobId(Long.parseLong(names[1])));
    return job == null ? null : job.checkpoint(StoredFiles.checkpointIn(path));
  }

  /** A task of an attempt cannot find a file that its handle names. */
  void missing(long jobId, long attempt, String path) {
    JobState job = state.job(new JobId(jobId));
    boolean matters =
        job != null && job.attemptNumber().value() == attempt && job.status().hasLiveAttempt();
    Violation.unless(!matters, "%s is missing at the restore of attempt %d", path, attempt);
  }

  /** Tasks of an attempt start on an agent. */
  void tasksStart(long job, long attempt, int region, String agent) {
    world.count("tasks start");
    JobState known = state.job(new JobId(job));
    Violation.unless(
        known == null ? job <= state.lastJob() : attempt <= known.attemptNumber().value(),
        "tasks of attempt %d of job %d start, which is not in the log",
        attempt,
        job);
    boolean first = started.add(job + "/" + attempt + "/" + region + "/" + agent);
    Violation.unless(
        first || !faults.coordinatorsOnly, "tasks of attempt %d start twice on %s", attempt, agent);
  }

  /** A task snapshots for a checkpoint. */
  void snapshotTaken(long job, long attempt, long checkpoint, int task) {
    Violation.unless(
        snapshots.add(job + "/" + attempt + "/" + checkpoint + "/" + task),
        "task %d snapshots for checkpoint %d a second time",
        task,
        checkpoint);
  }

  private void upgraded(Event event, ClusterState before, ClusterState after) {
    if (before.agents() != after.agents()) {
      upgrades.observeSlots(before, after.elapsedMillis());
    }
    for (JobState job :
        before.jobs() == after.jobs() ? List.<JobState>of() : after.jobs().values()) {
      if (before.job(job.id()) != job) {
        upgrades.observe(event, before, after, job);
      }
    }
  }

  NameCheck names() {
    return names;
  }

  UpgradeCheck upgrades() {
    return upgrades;
  }

  /**
   * A job that has ended its input has made all of its output visible. After the log was restored,
   * it may finish a second time, when a later job of its name has already committed more.
   */
  private void finished(ClusterState before, ClusterState after) {
    if (before.jobs() == after.jobs()) {
      return;
    }
    for (JobState job : after.jobs().values()) {
      JobState old = before.job(job.id());
      if (job.status() == JobStatus.FINISHED
          && old.status() != JobStatus.FINISHED
          && !world.exempt(Exemption.FINISHED_AGAIN, !finished.add(job.id()))) {
        long id = job.id().value();
        long cut = transitions.newestCompleted(id);
        List<Position> ends = new ArrayList<>();
        int lanes = Graph.of(job.graphOf(job.existing(job.newestCompleted()))).lanes();
        for (int lane = 0; lane < lanes; lane++) {
          ends.add(cuts.at(id, cut, "write", lane));
        }
        outputs.finished(id, lanes, ends);
      }
    }
  }

  /** A sink makes output visible. */
  void committed(long job, Position.Output output) {
    Violation.unless(
        output.checkpoint() <= Math.max(transitions.highestCompleted(job), names.beginOf(job)),
        "lane %d commits output of checkpoint %d, which is not completed",
        output.lane(),
        output.checkpoint());
    upgrades.committed(job, output.checkpoint());
    outputs.committed(job, output);
  }

  /** Where tasks stood. */
  Cuts cuts() {
    return cuts;
  }

  /** What sinks have made visible. */
  Outputs outputs() {
    return outputs;
  }
}
