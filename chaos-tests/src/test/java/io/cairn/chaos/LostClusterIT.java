package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.JobInfo;
import io.cairn.agent.Directories;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real processes and a real HDFS: everything is lost but HDFS, or as much that nobody can lead. */
@Tag("full")
class LostClusterIT {
  private static final Duration FINISHED_WITHIN = Duration.ofMinutes(4);
  private static final JobSubmission.Policy POLICY =
      new JobSubmission.Policy(2_000, 120_000, 3, 200);

  /** Of the input, for 48 s: on a busy machine the first three checkpoints may take most of it. */
  private static final long ROUNDS = 6;

  @Test
  void theJobGoesOnExactlyInANewClusterByOneCommand() throws Exception {
    goesOn(ROUNDS, 3, POLICY, LostClusterIT::loseEverythingButTheStore);
  }

  /** What the survivor knows alone was never confirmed; the store has all that counts. */
  @Test
  void theJobGoesOnExactlyWhenTheMajorityIsLostForGood() throws Exception {
    goesOn(ROUNDS, 3, POLICY, LostClusterIT::loseTheMajority);
  }

  /** By then nearly every file that the first checkpoints wrote is deleted. */
  @Test
  void theJobGoesOnExactlyAfterFiftyCheckpoints() throws Exception {
    goesOn(
        12,
        50,
        new JobSubmission.Policy(200, 120_000, 2, 200),
        LostClusterIT::loseEverythingButTheStore);
  }

  /** What is lost; after it nothing of the cluster runs. */
  private interface Loss {
    void inject(LocalCluster cluster) throws Exception;
  }

  private static void goesOn(long repeat, long checkpoints, JobSubmission.Policy policy, Loss loss)
      throws Exception {
    ClusterPlan lost = ClusterPlan.small("lost", ClusterPlan.Store.HDFS, false);
    try (FlightDelaysRun run = FlightDelaysRun.start(lost, repeat, policy)) {
      run.job().awaitCompletedCount(checkpoints);
      loss.inject(run.cluster());
      assertTrue(!run.verdict().exact(), "the input is not at its end");

      String store = run.cluster().store();
      String root = store + "/jobs/" + run.job().id();
      SortedMap<String, Long> before = files(run.cluster(), store);
      long kept = before.keySet().stream().filter(path -> path.endsWith("/_metadata")).count();
      assertTrue(
          kept < policy.settings().get("retained") + 3,
          "older checkpoints were deleted: " + before);
      try (LocalCluster fresh = newCluster()) {
        fresh.startOn(store + "-2");
        CliResult restored = CliResult.at(fresh, List.of("job", "restore", root));
        assertEquals(0, restored.exit(), restored.toString());
        JobHandle restoredJob = JobHandle.of(fresh, "flight-delays");
        JobInfo job = restoredJob.info();
        assertTrue(job.id() > run.job().id(), "ids go on: " + job);
        assertEquals(store, job.origin().store());
        restoredJob.within(FINISHED_WITHIN).awaitFinished();
        run.assertExact();
        assertEquals(before, files(run.cluster(), store), "the old files are only read");
      }
    }
  }

  private static LocalCluster newCluster() throws IOException {
    ClusterPlan plan = ClusterPlan.small("found", ClusterPlan.Store.FILE, false);
    return LocalCluster.create(plan, System.out::println);
  }

  private static void loseEverythingButTheStore(LocalCluster cluster) throws IOException {
    List<String> all =
        Stream.concat(cluster.agents().stream(), cluster.coordinators().stream()).toList();
    stop(cluster, all.stream());
    for (String id : all) {
      Directories.delete(cluster.directory().resolve(id));
    }
  }

  /** Two of three, with their disks. The one that is left decides nothing, and is stopped. */
  private static void loseTheMajority(LocalCluster cluster) throws IOException {
    List<String> lost = cluster.coordinators().subList(0, 2);
    stop(cluster, lost.stream());
    for (String id : lost) {
      Directories.delete(cluster.directory().resolve(id));
    }
    for (String command : List.of("status", "checkpoint trigger flight-delays")) {
      CliResult result = CliResult.at(cluster, List.of(command.split(" ", -1)));
      assertEquals(1, result.exit(), result.toString());
      assertTrue(result.output().contains("majority"), result.toString());
    }
    stop(
        cluster, Stream.concat(cluster.coordinators().stream().skip(2), cluster.agents().stream()));
  }

  private static void stop(LocalCluster cluster, Stream<String> processes) {
    processes.forEach(cluster::kill);
  }

  /** Lengths by path of all that lies in the store. */
  private static SortedMap<String, Long> files(LocalCluster cluster, String root)
      throws IOException {
    SortedMap<String, Long> found = new TreeMap<>();
    try (BlobStore store = BlobStores.open(URI.create(root), cluster.hadoopSettings())) {
      collect(store, "jobs", found);
    }
    assertTrue(!found.isEmpty(), "the old cluster left files");
    return found;
  }

  private static void collect(BlobStore store, String directory, SortedMap<String, Long> found)
      throws IOException {
    for (BlobInfo info : store.list(directory)) {
      if (info.directory()) {
        collect(store, info.path(), found);
      } else {
        found.put(info.path(), info.length());
      }
    }
  }
}
