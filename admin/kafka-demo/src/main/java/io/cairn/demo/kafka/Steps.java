package io.cairn.demo.kafka;

import io.cairn.admin.AdminException;
import io.cairn.admin.answer.JobInfo;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.StepTimeout;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** Waits for the steps of the demo, and reads the job's output meanwhile. */
record Steps(LocalCluster cluster, long job, Orders orders, Reader reader) {
  /** The limit for a step that takes a few seconds. {@link StepTimeout} stretches it under load. */
  private static final Duration BOUND = Duration.ofSeconds(90);

  /** Waits until this many totals have arrived since the start. */
  void awaitTotals(long count, String when) throws Exception {
    await(count + " totals have arrived " + when, () -> reader.arrived() >= count);
  }

  /** Waits until the cluster names its leader, and returns the leader's id. */
  String awaitLeader() throws Exception {
    String[] leader = {""};
    await(
        "the cluster has a leader",
        () -> {
          leader[0] = leader();
          return !leader[0].isEmpty();
        });
    return leader[0];
  }

  /** Waits until the leader knows how long so many records have waited, and says that. */
  String awaitWaits(long records) throws Exception {
    String[] line = {""};
    await(
        "the leader knows the wait for a commit",
        () -> {
          line[0] = waits(records);
          return !line[0].isEmpty();
        });
    return line[0];
  }

  private String waits(long records) throws InterruptedException {
    try {
      return cluster.admin().job(job).progress().health().commits().stream()
          .filter(wait -> wait.records() >= records)
          .map(
              wait ->
                  "wait for the commit: median %d ms, 99th percentile %d ms"
                      .formatted(wait.medianMillis(), wait.p99Millis()))
          .findAny()
          .orElse("");
    } catch (AdminException notYet) {
      return "";
    }
  }

  private String leader() throws InterruptedException {
    try {
      return cluster.admin().cluster().leaderId();
    } catch (AdminException notYet) {
      return "";
    }
  }

  /**
   * Waits until a condition holds.
   *
   * @throws IOException with the cause, if a process has ended or the step does not happen
   */
  void await(String what, Callable<Boolean> condition) throws Exception {
    StepTimeout timeout = new StepTimeout(BOUND);
    while (!condition.call()) {
      reader.read();
      orders.requireWell();
      List<String> dead = cluster.dead();
      if (!dead.isEmpty() || timeout.hasExpired()) {
        throw new IOException(
            "waited %d s in vain until %s; %d totals have arrived, and %s%s"
                .formatted(
                    timeout.elapsedSeconds(),
                    what,
                    reader.arrived(),
                    describedJob(),
                    cluster.described(dead)));
      }
    }
  }

  private String describedJob() throws InterruptedException {
    try {
      JobInfo info = cluster.admin().job(job).info();
      return "the job is %s in attempt %d %s"
          .formatted(info.state(), info.attempt(), info.reason())
          .strip();
    } catch (AdminException e) {
      return "the cluster does not answer: " + e.getMessage();
    }
  }
}
