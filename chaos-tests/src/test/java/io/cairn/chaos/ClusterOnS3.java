package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.answer.AlarmInfo;
import io.cairn.agent.Directories;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import io.cairn.localcluster.Surroundings;
import io.cairn.servers.MemoryS3;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** A coordinator and an agent in processes of their own, whose blob store is a {@link MemoryS3}. */
record ClusterOnS3(MemoryS3 s3, LocalCluster processes) implements AutoCloseable {
  private static final String BUCKET = "s3a://" + MemoryS3.BUCKET;

  /** Starts the cluster, with its store under the prefix {@code store}. */
  static ClusterOnS3 start(String name) throws Exception {
    return start(name, new Loopback());
  }

  /** Starts a cluster whose data directories and variables are those of {@code around}. */
  static ClusterOnS3 start(String name, Surroundings around) throws Exception {
    MemoryS3 s3 = MemoryS3.start();
    StringBuilder hadoop = new StringBuilder("hadoop:\n");
    s3.client().forEach((key, value) -> hadoop.append("  " + key + ": \"" + value + "\"\n"));
    ClusterPlan plan =
        ClusterPlan.small(name, ClusterPlan.Store.FILE, false)
            .withCoordinators(List.of("c1"))
            .withAgents(List.of("a1"), 8, List.of());
    Unhurried surroundings =
        new Unhurried() {
          @Override
          public String settings() {
            return hadoop.toString();
          }

          @Override
          public Path dataDir(String id, Path usual) {
            return around.dataDir(id, usual);
          }

          @Override
          public Map<String, String> environment(String id) {
            return around.environment(id);
          }
        };
    ClusterOnS3 cluster =
        new ClusterOnS3(s3, LocalCluster.create(plan, surroundings, System.out::println));
    try {
      cluster.processes.startOn(BUCKET + "/store");
      return cluster;
    } catch (Exception | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  /** Runs {@link PaddedNumbers}, with its output under the prefix {@code out}. */
  JobHandle run(Path jar, JobSubmission.Policy policy) {
    Map<String, String> arguments = Map.of("out", BUCKET + "/out");
    JobHandle job =
        JobHandle.submit(
            processes,
            new JobSubmission(jar, PaddedNumbers.class.getName(), "numbers", arguments, policy));
    job.awaitRunning();
    return job;
  }

  /** Starts the agent again with an empty disk. */
  void loseTheAgentsDisk() throws IOException {
    processes.kill("a1");
    Directories.delete(processes.dataDir("a1"));
    processes.restart("a1");
  }

  /** Waits for an alarm of this kind that has the text in its cause. */
  AlarmInfo awaitAlarm(String kind, String cause) {
    List<AlarmInfo> alarms =
        Await.value(
            JobHandle.BOUND,
            () -> processes.admin().health().alarms(),
            all -> all.stream().anyMatch(alarm -> says(alarm, kind, cause)),
            "the alarm " + kind + " says: " + cause);
    return alarms.stream().filter(alarm -> says(alarm, kind, cause)).findFirst().orElseThrow();
  }

  private static boolean says(AlarmInfo alarm, String kind, String cause) {
    return alarm.kind().equals(kind) && (alarm.why() + alarm.detail()).contains(cause);
  }

  /** Ends the job, and checks that it has written each number once, with the right state. */
  void assertExact(JobHandle job) throws IOException {
    job.drain();
    job.awaitFinished();
    List<String> lines = new ArrayList<>();
    try (BlobStore out = BlobStores.open(URI.create(BUCKET + "/out"), s3.client())) {
      for (BlobInfo file : out.list("committed")) {
        try (BlobInput in = out.open(file.path());
            InputStream all = in.stream(0)) {
          lines.addAll(new String(all.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
        }
      }
    }
    assertEquals(
        LongStream.range(0, Math.max(1, lines.size()))
            .mapToObj(number -> number + "," + (number - PaddedNumbers.KEYS))
            .sorted()
            .toList(),
        lines.stream().sorted().toList());
  }

  @Override
  public void close() throws IOException {
    try (s3) {
      processes.close();
    }
  }
}
