package io.cairn.chaos.harness;

import io.cairn.admin.AdminException;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.HealthInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.chaos.CliResult;
import io.cairn.chaos.check.CheckpointAlarmChecker;
import io.cairn.chaos.check.CheckpointReader;
import io.cairn.chaos.check.Flow;
import io.cairn.chaos.check.OutputAlarmChecker;
import io.cairn.chaos.check.OutputChecker;
import io.cairn.chaos.cluster.ChaosCluster;
import io.cairn.chaos.cluster.RunHistory;
import io.cairn.chaos.workload.Workload;
import io.cairn.localcluster.JobHandle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Observes the cluster while faults are being injected. Each of the following runs on its own
 * thread:
 *
 * <ul>
 *   <li>a linearizable read through the admin API, four times a second, to measure availability and
 *       latency;
 *   <li>a sample of each workload's progress, once a second;
 *   <li>a check of the cluster's alarms, once a second;
 *   <li>the {@link CheckpointReader}, which reads each completed checkpoint back from the blob
 *       store.
 * </ul>
 */
final class Observers implements AutoCloseable {
  private static final long PROBE_MILLIS = 250;
  private static final long SAMPLE_MILLIS = 1_000;
  private static final long END_SECONDS = 90;

  private final ChaosCluster cluster;
  private final RunHistory runHistory;
  private final List<Workload> workloads;
  private final CheckpointReader reader;
  private final ScheduledExecutorService probes = Executors.newSingleThreadScheduledExecutor();
  private final ScheduledExecutorService samples = Executors.newSingleThreadScheduledExecutor();
  private final ScheduledExecutorService reads = Executors.newSingleThreadScheduledExecutor();
  private final ScheduledExecutorService alarms = Executors.newSingleThreadScheduledExecutor();
  private final CheckpointAlarmChecker checkpointAlarms;
  private final OutputChecker output;
  private final OutputAlarmChecker outputAlarms;

  /** The checkers to which the observers pass their observations. */
  record Checks(
      CheckpointAlarmChecker checkpointAlarms,
      OutputChecker output,
      OutputAlarmChecker outputAlarms) {}

  Observers(
      ChaosCluster cluster,
      RunHistory runHistory,
      List<Workload> workloads,
      CheckpointReader reader,
      Checks checks) {
    this.checkpointAlarms = checks.checkpointAlarms();
    this.output = checks.output();
    this.outputAlarms = checks.outputAlarms();
    this.cluster = cluster;
    this.runHistory = runHistory;
    this.workloads = workloads;
    this.reader = reader;
  }

  void start() {
    every(probes, this::probe, PROBE_MILLIS);
    every(samples, this::sample, SAMPLE_MILLIS);
    every(reads, this::read, SAMPLE_MILLIS);
    every(alarms, this::alarms, SAMPLE_MILLIS);
  }

  /**
   * Runs a task periodically. An exception is recorded in the run's history, and does not stop
   * later runs of the task.
   */
  private void every(ScheduledExecutorService thread, Runnable task, long millis) {
    Runnable noting =
        () -> {
          try {
            task.run();
          } catch (RuntimeException e) {
            runHistory.add("trouble", Map.of("observer", e.toString()));
          }
        };
    var unused = thread.scheduleWithFixedDelay(noting, 0, millis, TimeUnit.MILLISECONDS);
  }

  private void probe() {
    long begun = runHistory.now();
    boolean answered;
    try {
      var unused = cluster.admin().jobs();
      answered = true;
    } catch (AdminException e) {
      answered = false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return;
    }
    long millis = runHistory.now() - begun;
    runHistory.addAt(begun, "probe", Map.of("millis", millis, "answered", answered ? 1 : 0));
  }

  private void sample() {
    Map<String, Object> line = new LinkedHashMap<>();
    List<Flow> flows = new ArrayList<>();
    for (Workload workload : workloads) {
      line.put(workload.name(), workload.progress());
      flows.addAll(workload.flows());
    }
    runHistory.add("progress", line);
    output.look(
        runHistory.now(),
        flows,
        () -> CliResult.at(cluster.adminAddresses(), List.of("status", "-o", "wide")).output());
  }

  private void alarms() {
    try {
      List<JobInfo> jobs = cluster.admin().jobs();
      Map<Long, List<CheckpointInfo>> checkpoints = new HashMap<>();
      for (Workload workload : workloads) {
        for (JobHandle job : workload.jobs()) {
          checkpoints.put(job.id(), job.checkpoints());
        }
      }
      long now = runHistory.now();
      HealthInfo health = cluster.admin().health();
      checkpointAlarms.look(now, jobs, health, checkpoints);
      outputAlarms.look(now, health);
      workloads.forEach(workload -> workload.health(now, Optional.of(health)));
    } catch (AdminException noMajority) {
      checkpointAlarms.unanswered();
      outputAlarms.unanswered();
      workloads.forEach(workload -> workload.health(runHistory.now(), Optional.empty()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void read() {
    List<JobHandle> jobs = new ArrayList<>();
    workloads.forEach(workload -> jobs.addAll(workload.jobs()));
    reader.look(jobs, cluster.store(), cluster.hadoopSettings());
  }

  /** Stops the threads and waits for their current tasks to finish. */
  @Override
  public void close() {
    List<ScheduledExecutorService> threads = List.of(probes, samples, reads, alarms);
    threads.forEach(ScheduledExecutorService::shutdown);
    try {
      for (ScheduledExecutorService thread : threads) {
        if (!thread.awaitTermination(END_SECONDS, TimeUnit.SECONDS)) {
          thread.shutdownNow();
        }
      }
    } catch (InterruptedException e) {
      threads.forEach(ScheduledExecutorService::shutdownNow);
      Thread.currentThread().interrupt();
    }
  }
}
