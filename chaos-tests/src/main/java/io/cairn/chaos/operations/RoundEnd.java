package io.cairn.chaos.operations;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.chaos.check.CheckpointReader;
import io.cairn.chaos.workload.SinkFiles;
import io.cairn.cli.offline.StoredCheckpoint;
import io.cairn.localcluster.LocalCluster;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Ends a round, when its commands are answered and its processes are back. It checks that the jobs
 * recover, stops them with savepoints, and checks what they have left. Only one thread may use an
 * instance.
 */
final class RoundEnd {
  private static final long POLL_MILLIS = 300;

  /** The pause before a command that has not led to the goal is sent again. */
  private static final long COMMAND_POLL_MILLIS = 1_000;

  /** Thrown when the cluster has not recovered, which makes further rounds pointless. */
  static final class NotRecovered extends IOException {
    private static final long serialVersionUID = 1L;

    NotRecovered(String message) {
      super(message);
    }
  }

  private interface Goal {
    boolean isReached() throws InterruptedException, IOException;
  }

  private final LocalCluster cluster;
  private final Requests requests;
  private final Watch watch;
  private final Commands commands;
  private final Findings findings;

  RoundEnd(
      LocalCluster cluster, Requests requests, Watch watch, Commands commands, Findings found) {
    this.cluster = cluster;
    this.requests = requests;
    this.watch = watch;
    this.commands = commands;
    this.findings = found;
  }

  /**
   * Waits until the cluster knows exactly these agents as living, and every job that fits them
   * runs. The suite gives the cluster no help meanwhile.
   */
  void awaitFittingJobs(List<String> living) throws InterruptedException, IOException {
    await(
        Findings.Invariant.RUNS,
        "not every job that fits " + living + " runs",
        POLL_MILLIS,
        () -> {
          List<SlotCheck.AgentSample> agents = watch.agents();
          List<JobInfo> jobs = watch.jobs().stream().filter(job -> !job.hasEnded()).toList();

          return agents.stream().map(SlotCheck.AgentSample::id).sorted().toList().equals(living)
              && PoolCheck.ALL.stream().noneMatch(pool -> starves(pool, agents, jobs));
        });
  }

  /** Only the pool's own agents and jobs can excuse a job that does not run. */
  private static boolean starves(
      String pool, List<SlotCheck.AgentSample> agents, List<JobInfo> jobs) {
    int slots = Watch.in(pool, agents).stream().mapToInt(SlotCheck.AgentSample::slots).sum();
    return !SlotCheck.starving(
            jobs.stream()
                .filter(job -> PoolCheck.of(job).equals(pool))
                .map(job -> Watch.sampleOf(job, Set.of()))
                .toList(),
            slots)
        .isEmpty();
  }

  /** Makes both names run and commit output, and then stops them with savepoints. */
  void finishJobs(Random random) throws InterruptedException, IOException {
    awaitFittingJobs(cluster.agents());
    await(
        Findings.Invariant.RUNS,
        "the jobs cannot be made to run side by side",
        COMMAND_POLL_MILLIS,
        () -> bothRun(random));
    for (JobName name : watch.namesInUse()) {
      int files = SinkFiles.finishedFiles(name.committed()).size();
      await(
          Findings.Invariant.RUNS,
          name.text() + " commits no output",
          POLL_MILLIS,
          () -> bothRun(random) && SinkFiles.finishedFiles(name.committed()).size() > files);
      await(
          Findings.Invariant.POOLS,
          name.text() + " stays outside its pool",
          POLL_MILLIS,
          () -> PoolCheck.isAtHome(requests.read(client -> client.job(name.text()).info())));
    }
    await(
        Findings.Invariant.RUNS,
        "the jobs do not stop with savepoints",
        COMMAND_POLL_MILLIS,
        this::bothHaveStopped);
  }

  /** Does what an administrator would: submits what has ended, and shrinks what does not fit. */
  private boolean bothRun(Random random) throws InterruptedException, IOException {
    boolean run = true;
    for (JobName name : watch.namesInUse()) {
      Optional<JobInfo> job = watch.newest(name).filter(one -> !one.hasEnded());
      if (job.isEmpty()) {
        commands.submit(name, random);
      } else if (job.get().waitsFor() != null && !job.get().pool().isEmpty()) {
        commands.move(job.get(), PoolCheck.DEFAULT);
      } else if (job.get().waitsFor() != null && job.get().slots() > 2) {
        // The other job has at most 7 of the 9 slots, so the smallest size always fits.
        commands.set(job.get(), Map.of("minParallelism", 1L, "maxParallelism", 0L));
        commands.rescale(job.get(), 1, 1);
      }
      run &= job.filter(one -> one.state().equals("RUNNING") && !Watch.isChanging(one)).isPresent();
    }
    return run;
  }

  private boolean bothHaveStopped() throws InterruptedException, IOException {
    List<JobInfo> open = watch.jobs().stream().filter(job -> !job.hasEnded()).toList();
    for (JobInfo job : open) {
      if (!job.state().equals("STOPPING")) {
        commands.stop(job); // It is refused while automatic scaling takes a step.
      }
    }
    return open.isEmpty();
  }

  /** Checks the output, the savepoints and the replicas, while no job runs. */
  void checkResults() throws InterruptedException, IOException {
    for (JobName name : watch.names()) {
      name.checkFiles(findings);
      findings.output(name.text(), LedgerOutput.read(name.committed()), name.rolledBack());
    }
    Set<String> listed = watch.readSavepoints(watch.jobs());
    findings.add(Findings.Invariant.SAVEPOINTS, 0, watch.savepoints().differences(listed));
    try (BlobStore store = BlobStores.open(URI.create(cluster.store()), Map.of())) {
      for (SavepointCheck.Savepoint savepoint : watch.savepoints().kept()) {
        verify(store, savepoint);
      }
    }
    await(
        Findings.Invariant.HASHES,
        "the replicas are not shown to be equal",
        POLL_MILLIS,
        () -> findings.replicas(requests.read(AdminClient::health).members()));
  }

  private void verify(BlobStore store, SavepointCheck.Savepoint savepoint)
      throws InterruptedException, IOException {
    String path = savepoint.path();
    // The leader publishes the metadata shortly after the savepoint has completed.
    await(
        Findings.Invariant.SAVEPOINTS,
        path + " has no metadata",
        POLL_MILLIS,
        () -> store.exists(path + "/_metadata"));
    try {
      CheckpointReader.verify(store, StoredCheckpoint.read(store, path, path));
    } catch (CorruptSnapshotException e) {
      findings.violated(Findings.Invariant.SAVEPOINTS, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Deletes the savepoint with which a name has stopped, expects that the name cannot continue, and
   * replaces it with a new name.
   */
  void retire(JobName name, Random random) throws InterruptedException, IOException {
    long last = watch.newest(name).orElseThrow().lastCompleted();
    if (commands.deleteSavepoint(
        one -> one.jobName().equals(name.text()) && one.checkpoint() == last)) {
      watch.add(name.retire());
      commands.submit(name, random);
    }
  }

  private void await(Findings.Invariant invariant, String otherwise, long pauseMillis, Goal goal)
      throws InterruptedException, IOException {
    long deadline = System.nanoTime() + Requests.PATIENCE.toNanos();
    while (!goal.isReached()) {
      if (System.nanoTime() - deadline > 0) {
        List<String> jobs =
            watch.jobs().stream().filter(job -> !job.hasEnded()).map(Watch::summary).toList();
        String text =
            "after %d s, %s: %s".formatted(Requests.PATIENCE.toSeconds(), otherwise, jobs);
        findings.violated(invariant, text);
        throw new NotRecovered(text);
      }
      TimeUnit.MILLISECONDS.sleep(pauseMillis);
    }
    findings.add(invariant, 1, List.of());
  }
}
