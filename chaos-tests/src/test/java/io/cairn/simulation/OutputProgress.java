package io.cairn.simulation;

import io.cairn.coordinator.checkpoint.value.JobId;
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
    for (List<SimAttempt> part : parts(job)) {
      SimAttempt any = part.get(0);
      long since = 0;
      boolean quiet = !cluster.isRunning(any);
      for (SimAttempt each : part) {
        quiet |= each.isQuiet();
        since = Math.max(since, Math.max(each.undisturbedSince(), each.lastOutput()));
      }
      Violation.unless(
          quiet || world.micros() - since <= load.outputWithin(),
          "%s stands still: part %d has input, and no output since %d ms",
          job,
          any.part(),
          since / World.MILLI);
    }
  }

  /** What agents run of the newest attempt of each part. */
  private List<List<SimAttempt>> parts(JobId job) {
    Map<Integer, List<SimAttempt>> parts = new TreeMap<>();
    for (SimAgent agent : cluster.agents()) {
      for (SimAttempt attempt : agent.attempts(job.value())) {
        List<SimAttempt> part = parts.computeIfAbsent(attempt.part(), first -> new ArrayList<>());
        if (!part.isEmpty() && part.get(0).attempt() < attempt.attempt()) {
          part.clear();
        }
        if (part.isEmpty() || part.get(0).attempt() == attempt.attempt()) {
          part.add(attempt);
        }
      }
    }
    return List.copyOf(parts.values());
  }

  /** A task that has read nothing since then though there is input; "" if there is none. */
  String still(JobId job, long sinceMicros) {
    if (cluster.load(job.value()).isBusy()) {
      for (List<SimAttempt> part : parts(job)) {
        for (SimAttempt attempt : part) {
          int task = attempt.still(sinceMicros);
          if (task >= 0) {
            return "task " + task + " reads on";
          }
        }
      }
    }
    return "";
  }

  /**
   * How many more records wait than channels hold. A task that waits for a barrier takes in what
   * stands before it, up to 8 MiB if the sender has not heard of the checkpoint. Its sources then
   * rest until it has read all that.
   */
  long piledUp(JobId job) {
    long piled = 0;
    for (List<SimAttempt> part : parts(job)) {
      List<SimTask> tasks = part.stream().flatMap(attempt -> attempt.tasks().stream()).toList();
      for (SimTask reader : tasks) {
        for (SimTask sender : tasks) {
          boolean feeds = part.get(0).graph().outputs(sender.task).contains(reader.task);
          piled += feeds ? Math.max(0, reader.behind(sender) - Load.UNDER_WAY) : 0;
        }
      }
    }
    return piled;
  }
}
