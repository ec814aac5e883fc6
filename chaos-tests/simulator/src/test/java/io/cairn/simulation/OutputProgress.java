package io.cairn.simulation;

import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * As long as there is input and operators return, output comes: whatever coordinators do, and
 * whether or not checkpoints complete.
 */
final class OutputProgress {
  private static final long LOOK_EVERY = 200 * World.MILLI;

  private final Cluster cluster;
  private final World world;

  OutputProgress(Cluster cluster) {
    this.cluster = cluster;
    this.world = cluster.world();
  }

  void watch() {
    cluster.ledger().state().jobs().values().forEach(job -> check(job.id()));
    world.after(LOOK_EVERY, cluster.eternal(), this::watch);
  }

  private void check(JobId job) {
    Load load = cluster.load(job.value());
    if (!load.isBusy()) {
      return;
    }
    for (List<SimAttempt> region : regions(job)) {
      SimAttempt any = region.get(0);
      long since = 0;
      boolean stopsReading = !cluster.isRunning(any);
      for (SimAttempt each : region) {
        stopsReading |= each.stopsReading();
        since = Math.max(since, Math.max(each.undisturbedSince(), each.lastOutput()));
      }
      Violation.unless(
          stopsReading || world.micros() - since <= load.outputWithin(),
          "%s stands still: region %d has input, but no output since %d ms",
          job,
          any.region(),
          since / World.MILLI);
    }
  }

  /** What agents run of the newest attempt of each region. */
  private List<List<SimAttempt>> regions(JobId job) {
    Map<Integer, List<SimAttempt>> regions = new TreeMap<>();
    for (SimAgent agent : cluster.agents()) {
      for (SimAttempt attempt : agent.attempts(job.value())) {
        List<SimAttempt> region =
            regions.computeIfAbsent(attempt.region(), first -> new ArrayList<>());
        if (!region.isEmpty() && region.get(0).attempt() < attempt.attempt()) {
          region.clear();
        }
        if (region.isEmpty() || region.get(0).attempt() == attempt.attempt()) {
          region.add(attempt);
        }
      }
    }
    return List.copyOf(regions.values());
  }

  /** A task that has read nothing since then though there is input; "" if there is none. */
  String still(JobId job, long sinceMicros) {
    if (cluster.load(job.value()).isBusy()) {
      for (List<SimAttempt> region : regions(job)) {
        for (SimAttempt attempt : region) {
          int task = attempt.still(sinceMicros);
          if (task >= 0) {
            return "task " + task + " reads on";
          }
        }
      }
    }
    return "";
  }
}
