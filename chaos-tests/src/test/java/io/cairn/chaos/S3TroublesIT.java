package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.JobHandle;
import io.cairn.servers.MemoryS3.Fault;
import io.cairn.storage.blob.StoreTrouble;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes: a job with a sink on S3 outlives the troubles of that store. */
@Tag("full")
class S3TroublesIT {
  private static final JobSubmission.Policy ONE_RESTART =
      new JobSubmission.Policy(1_000, 60_000, 2, 100).with("maxRestarts", 1);

  @TempDir private Path directory;

  @Test
  void neitherTheSinkNorCheckpointsNorRestoresUseUpTheRestarts() throws Exception {
    try (ClusterOnS3 cluster = ClusterOnS3.start("s3-outage")) {
      JobHandle job = cluster.run(JobJar.of(PaddedNumbers.class, directory), ONE_RESTART);
      job.awaitCompletedCount(2);

      // The leader can still use the store, so only the reason of each failure blames it.
      cluster.s3().faults(r -> r.contains("out") ? Fault.refusal(403, "AccessDenied") : Fault.NONE);
      awaitRestarts(job, 4);
      assertAlarm(cluster, "job-keeps-failing", StoreTrouble.ACCESS_DENIED);
      recover(cluster, job);

      cluster.s3().faults(request -> Fault.refusal(403, "InvalidAccessKeyId"));
      assertAlarm(cluster, "output-waits", StoreTrouble.UNKNOWN_CREDENTIALS);
      assertEquals("RUNNING", job.info().state());
      // A checkpoint times out, and the restores that follow cannot read the store.
      job.set(Map.of("tolerableFailures", 0L, "timeoutMillis", 1_000L));
      awaitRestarts(job, 4);
      assertAlarm(cluster, "job-keeps-failing", StoreTrouble.UNKNOWN_CREDENTIALS);
      job.set("timeoutMillis", 60_000);
      recover(cluster, job);
      cluster.assertExact(job);
    }
  }

  @Test
  void aJobIsRestoredAfterAllFilesOfTheStoreWereArchived() throws Exception {
    try (ClusterOnS3 cluster = ClusterOnS3.start("s3-archive")) {
      Path jar = JobJar.of(PaddedNumbers.class, directory);
      // The next periodic checkpoint is an hour away, so only the loss can cause one.
      JobHandle job = cluster.run(jar, JobSubmission.Policy.every(3_600_000).with("retained", 1));
      job.await("it has state", () -> job.checkpoint(job.takeCheckpoint()).stateBytes() > 100_000);
      long lost = job.lastCompleted();
      job.await(
          "the checkpoint is published",
          () -> cluster.s3().keys().contains("store/jobs/1/checkpoints/" + lost + "/_metadata"));

      Set<String> archived = ConcurrentHashMap.newKeySet();
      cluster.s3().keys().stream().filter(key -> key.startsWith("store/")).forEach(archived::add);
      cluster
          .s3()
          .faults(
              request -> {
                String key = request.substring(request.indexOf(' ') + 1);
                if (request.startsWith("DELETE ")) {
                  archived.remove(key);
                }
                return request.startsWith("GET ") && archived.contains(key)
                    ? Fault.refusal(403, "InvalidObjectState")
                    : Fault.NONE;
              });
      job.await("the owner file is written again", () -> !archived.contains("store/_owner"));
      var unused = cluster.processes().admin().deleteOrphans();
      job.awaitCompleted(lost + 1);
      assertAlarm(cluster, "files-replaced", StoreTrouble.ARCHIVED);
      assertEquals(
          "a jar of its code is lost",
          cluster.awaitAlarm("files-missing", StoreTrouble.ARCHIVED.cause()).what());

      var uploaded = cluster.processes().admin().uploadJar(jar);
      assertFalse(archived.contains("store/jars/" + uploaded.sha256() + ".jar"));
      long before = job.attempt();
      cluster.loseTheAgentsDisk();
      job.awaitAttemptAfter(before);
      job.awaitRunning();
      cluster.assertExact(job);
    }
  }

  private static void awaitRestarts(JobHandle job, int more) throws InterruptedException {
    long wanted = job.info().restarts() + more;
    job.await("it has restarted " + wanted + " times", info -> info.restarts() >= wanted);
  }

  private static void assertAlarm(ClusterOnS3 cluster, String kind, StoreTrouble trouble) {
    assertEquals(trouble.advice(), cluster.awaitAlarm(kind, trouble.cause()).next());
  }

  private static void recover(ClusterOnS3 cluster, JobHandle job) throws InterruptedException {
    long before = job.lastCompleted();
    cluster.s3().faults(request -> Fault.NONE);
    job.await("it completes a checkpoint", info -> info.lastCompleted() > before);
  }
}
