package io.cairn.chaos.harness;

import io.cairn.chaos.CliResult;
import io.cairn.chaos.check.CheckpointReader;
import io.cairn.chaos.check.Verdict;
import io.cairn.chaos.cluster.ChaosCluster;
import io.cairn.chaos.nemesis.BlastRadius;
import io.cairn.chaos.nemesis.Cluster;
import io.cairn.chaos.nemesis.Fault;
import io.cairn.chaos.nemesis.InjectedFault;
import io.cairn.chaos.nemesis.Nemesis;
import io.cairn.chaos.workload.ChaosJobs;
import io.cairn.chaos.workload.Workload;
import io.cairn.localcluster.JobHandle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Kills all coordinators and agents, and deletes their disks. The healing follows the runbook: a
 * new cluster restores each job from the store alone. This class is not thread-safe.
 */
final class ClusterLoss implements Nemesis {
  private final ChaosCluster cluster;
  private final List<Workload> workloads;
  private final CheckpointReader reader;
  private final List<Verdict> ofLostHistories = new ArrayList<>();

  ClusterLoss(ChaosCluster cluster, List<Workload> workloads, CheckpointReader reader) {
    this.cluster = cluster;
    this.workloads = workloads;
    this.reader = reader;
  }

  @Override
  public String name() {
    return "lose-cluster";
  }

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.AGENTS;
  }

  @Override
  public Fault inject(Cluster same, Random random) throws Exception {
    List<String> all = new ArrayList<>(cluster.coordinators());
    all.addAll(cluster.agents());
    Collections.shuffle(all, random);
    for (String name : all) {
      cluster.kill(name);
    }
    ofLostHistories.addAll(ChaosRun.judgeHistories(cluster, ChaosRun.coordinators(cluster)));
    return new InjectedFault("gone with their disks: " + all, false, this::restore);
  }

  private void restore() throws Exception {
    String lost = cluster.store();
    cluster.startAfresh();
    for (Workload workload : workloads) {
      String name = workload.jobs().get(0).name();
      CliResult restored =
          CliResult.at(cluster.adminAddresses(), List.of("job", "restore", lost, "--job", name));
      if (restored.exit() != 0) {
        throw new AssertionError(name + " cannot be restored: " + restored.output());
      }
      workload.continueAs(JobHandle.of(cluster, name).within(ChaosJobs.BOUND));
    }
    reader.forgetJobs();
  }

  /** Adds what the histories of the lost clusters have shown about the same invariant. */
  Verdict withLostClusters(Verdict last) {
    return ofLostHistories.stream()
        .filter(earlier -> earlier.invariant().equals(last.invariant()))
        .reduce(last, Verdict::and);
  }
}
