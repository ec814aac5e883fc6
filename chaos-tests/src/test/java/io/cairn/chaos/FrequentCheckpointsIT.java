package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.Directories;
import io.cairn.chaos.check.CheckpointReader;
import io.cairn.chaos.workload.LedgerAudit;
import io.cairn.chaos.workload.RecordLedger;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.hdfs.HdfsPair;
import io.cairn.cli.offline.StoredCheckpoint;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.Leaders;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import io.cairn.process.launch.Signal;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Real processes and a real HDFS: a job with an interval of 20 ms keeps a changelog, and appends
 * its snapshots and acks to open segments. Its writers are busy most of the time, so a kill usually
 * meets an append.
 */
class FrequentCheckpointsIT {
  private static final Logger log = LoggerFactory.getLogger(FrequentCheckpointsIT.class);
  private static final Duration BOUND = FlightDelaysRun.BOUND;
  private static final String REPLAYED = "files of changes in";

  /** A slow machine can make a barrier flush, so a kill may meet a snapshot without a changelog. */
  private static final int MAX_KILLS = 5;

  @TempDir Path files;

  @Test
  @Tag("slow")
  void theOutputIsExactAfterADeletionAndTheLossOfAnAgentAndOfTheWholeCluster() throws Exception {
    try (LocalCluster cluster = create("frequent", ClusterPlan.Store.HDFS, List.of("c1"))) {
      cluster.start();
      JobHandle job = submit(cluster);
      goOn(job);
      deleteOpenFiles(cluster, job);
      int kills = 0;
      do {
        assertTrue(++kills <= MAX_KILLS, "no restore has replayed a changelog");
        long attempt = job.attempt();
        cluster.kill("a1");
        Directories.delete(cluster.dataDir("a1").resolve("snapshots"));
        cluster.restart("a1");
        job.awaitAttemptAfter(attempt);
        goOn(job);
      } while (!Files.readString(cluster.log("a1")).contains(REPLAYED));
      long completed = job.lastCompleted();
      List.of("c1", "a1").forEach(cluster::kill);
      restoreElsewhere(cluster, job.id(), completed);
    }
  }

  @Test
  @Tag("full")
  void theOutputIsExactAfterFaultsOfDataNodesNameNodesAndLeaders() throws Exception {
    try (HdfsPair hdfs = HdfsPair.launch(files.resolve("hdfs"), Map.of());
        LocalCluster cluster =
            create("faults", ClusterPlan.Store.FILE, List.of("c1", "c2", "c3"))) {
      cluster.useHadoopSettings(hdfs.clientSettings());
      cluster.startOn(hdfs.uri() + "/cairn");
      JobHandle job = submit(cluster);
      goOn(job);
      String frozen = HdfsPair.DATANODES.get(0);
      Signal.STOP.send(hdfs.pid(frozen));
      goOn(job);
      Signal.CONT.send(hdfs.pid(frozen));
      hdfs.kill(hdfs.active());
      hdfs.failOver();
      hdfs.start(hdfs.standby());
      goOn(job);
      String leader = Leaders.current(cluster.admin()).id();
      cluster.signal(leader, Signal.STOP);
      goOn(job);
      cluster.signal(leader, Signal.CONT);
      hdfs.restartDataNodes();
      goOn(job);
      long completed = job.lastCompleted();
      List.of("c1", "c2", "c3", "a1").forEach(cluster::kill);
      hdfs.restartDataNodes();
      restoreElsewhere(cluster, job.id(), completed);
    }
  }

  @Test
  @Tag("full")
  void noInvariantIsViolatedByFaultsOfOpenFiles() throws Exception {
    String faults = "open-file-deletion,datanodes-restart,datanode-freezes,kill-leader,kill-agent";
    var unused = JudgedRun.clean(files, "--suite", "hdfs", "--interval", "20", "--nemesis", faults);
  }

  private static LocalCluster create(
      String name, ClusterPlan.Store store, List<String> coordinators) throws IOException {
    ClusterPlan plan =
        ClusterPlan.small(name, store, false)
            .withCoordinators(coordinators)
            .withAgents(List.of("a1"), 8, List.of());
    return LocalCluster.create(plan, new Loopback(), log::info);
  }

  private static void goOn(JobHandle job) throws InterruptedException {
    job.awaitCompleted(job.lastCompleted() + 20);
  }

  /**
   * The search for missing files runs only every few minutes, so the writers themselves must
   * notice.
   */
  private static void deleteOpenFiles(LocalCluster cluster, JobHandle job) throws Exception {
    String root = "jobs/" + job.id();
    try (BlobStore store = BlobStores.open(URI.create(cluster.store()), cluster.hadoopSettings())) {
      assertTrue(
          store.list(root + "/segments").stream()
              .anyMatch(file -> file.name().endsWith(".acks.open.seg")));
      assertTrue(store.deleteTree(root + "/segments"));
    }
    job.await(
        "a checkpoint that is whole again",
        () -> CliResult.at(cluster, List.of("checkpoint", "verify", "ledger")).exit() == 0);
  }

  private void restoreElsewhere(LocalCluster lost, long id, long completed) throws Exception {
    try (LocalCluster fresh = create("fresh", ClusterPlan.Store.FILE, List.of("c1"))) {
      fresh.useHadoopSettings(lost.hadoopSettings());
      fresh.startOn(lost.store() + "-2");
      CliResult restored =
          CliResult.at(fresh, List.of("job", "restore", lost.store() + "/jobs/" + id));
      assertEquals(0, restored.exit(), restored.toString());
      JobHandle job = JobHandle.of(fresh, "ledger");
      assertTrue(job.info().origin().checkpointId() >= completed);
      job.awaitRunning();
      job.awaitNextCheckpoint();
      job.drain();
      LedgerAudit.read(files.resolve("output/committed"), files.resolve("witness")).assertExact();
      try (BlobStore store = BlobStores.open(URI.create(fresh.store()), fresh.hadoopSettings())) {
        CheckpointReader.verify(
            store, StoredCheckpoint.read(store, "jobs/" + job.id(), awaitFiles(store, job)));
      }
    }
  }

  private static String awaitFiles(BlobStore store, JobHandle job) throws InterruptedException {
    String directory = "jobs/" + job.id() + "/checkpoints/" + job.lastCompleted();
    Await.until(
        BOUND, () -> store.exists(directory + "/_metadata"), () -> directory + " has no metadata");
    return directory;
  }

  private JobHandle submit(LocalCluster cluster) throws Exception {
    Map<String, String> arguments =
        Map.of(
            RecordLedger.OUTPUT, files.resolve("output").toUri().toString(),
            RecordLedger.WITNESS, files.resolve("witness").toString(),
            RecordLedger.RATE, "200");
    return JobHandle.submit(
        cluster,
        new JobSubmission(
            JobJar.of(RecordLedger.class, files),
            RecordLedger.class.getName(),
            "ledger",
            arguments,
            new JobSubmission.Policy(20, BOUND.toMillis(), 3, 200)));
  }
}
