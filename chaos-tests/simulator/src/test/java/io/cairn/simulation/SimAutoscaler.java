package io.cairn.simulation;

import io.cairn.coordinator.progress.ReportedProgress;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskHealth;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.replication.node.SimulatedReplica;
import io.cairn.coordinator.scaling.Autoscaler;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.value.JobId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Steps the shipped {@link Autoscaler} on one coordinator. The counters of the tasks are modelled,
 * and each of its looks stands for a whole measurement, so that jobs are rescaled within seconds.
 */
final class SimAutoscaler {
  /** The length of a measurement, which is the least that the setting allows. */
  static final long MEASUREMENT_MILLIS = 4_000;

  private static final long LOOK_EVERY = 300 * World.MILLI;

  private final Cluster cluster;
  private final World world;
  private final SimulatedReplica replica;
  private final World.Life life;
  private final ReportedProgress reported = new ReportedProgress(() -> 0);
  private final Autoscaler autoscaler = new Autoscaler(reported);
  private final Map<JobId, TaskCounters> counters = new HashMap<>();
  private boolean overloaded = true;

  SimAutoscaler(Cluster cluster, SimulatedReplica replica, World.Life life) {
    this.cluster = cluster;
    this.world = cluster.world();
    this.replica = replica;
    this.life = life;
  }

  /** Looks regularly until the faults of the run have ceased. */
  void watch() {
    if (!cluster.faults().isOver()) {
      replica.leadership().readyTerm().ifPresent(this::look);
      world.after(LOOK_EVERY, life, this::watch);
    }
  }

  private void look(Term term) {
    ClusterState state = replica.state();
    for (JobState job : state.jobs().values()) {
      if (job.policy().isScaled() && job.status() == JobStatus.RUNNING) {
        overloaded ^= world.chance(0.08);
        TaskCounters now = next(job);
        counters.put(job.id(), now);
        IntStream.range(0, job.spec().graph().taskCount())
            .forEach(task -> reported.put(job.id(), task, now));
      }
    }
    for (List<Event> events : autoscaler.step(state)) {
      var unused = replica.propose(term, events);
    }
  }

  private TaskCounters next(JobState job) {
    long attempt = job.attemptNumber().value();
    TaskCounters last = counters.get(job.id());
    boolean goesOn = last != null && last.attempt() == attempt;
    long busy = overloaded ? MEASUREMENT_MILLIS : MEASUREMENT_MILLIS / 20;
    long records = (goesOn ? last.read() : 0) + busy;
    return new TaskCounters(
        attempt,
        records,
        records,
        (goesOn ? last.busyMillis() : 0) + busy,
        0,
        (goesOn ? last.idleMillis() : 0) + MEASUREMENT_MILLIS - busy,
        TaskCounters.Still.NOT,
        null,
        null,
        0,
        TaskHealth.NONE);
  }
}
