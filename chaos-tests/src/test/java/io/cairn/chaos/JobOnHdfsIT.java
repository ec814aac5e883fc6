package io.cairn.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.Directories;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.hdfs.HadoopFiles;
import io.cairn.cli.hdfs.HdfsServers;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.FreePorts;
import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.crypto.key.KeyProvider;
import org.apache.hadoop.crypto.key.KeyProviderFactory;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.protocol.HdfsConstants;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * A job whose checkpoints and output are in an HDFS with small limits. The checkpoints are in an
 * encryption zone.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JobOnHdfsIT {
  private static final Map<String, String> SITE =
      Map.of("dfs.replication", "1", "dfs.namenode.fs-limits.max-directory-items", "24");
  private static final int MEASURED = 10;
  private static final String KEYS = "hadoop.security.key.provider.path";

  private HdfsServers hdfs;
  private DistributedFileSystem files;
  private LocalCluster cluster;
  private java.nio.file.Path jar;
  private String http;

  @BeforeAll
  void start(@TempDir java.nio.file.Path directory) throws Exception {
    http = "127.0.0.1:" + FreePorts.find(1).get(0);
    Map<String, String> servers = new HashMap<>(SITE);
    servers.put("dfs.namenode.http-address", http);
    servers.put(KEYS, createKey(directory));
    hdfs = HdfsServers.start(directory.resolve("hdfs"), servers);
    files = (DistributedFileSystem) FileSystem.newInstance(hdfs.uri(), new Configuration());
    files.mkdirs(new Path("/cairn"));
    files.createEncryptionZone(new Path("/cairn"), "cairn");
    jar = JobJar.of(PaddedNumbers.class, directory);
    ClusterPlan plan =
        ClusterPlan.small("on-hdfs", ClusterPlan.Store.FILE, false)
            .withCoordinators(List.of("c1"))
            .withAgents(List.of("a1"), 8, List.of());
    cluster = LocalCluster.create(plan, new Unhurried() {}, System.out::println);
    cluster.useHadoopSettings(SITE);
    cluster.startOn(hdfs.uri() + "/cairn");
  }

  /**
   * Returns the address of a new key store. Each use of its key derives a password, here cheaply.
   */
  private static String createKey(java.nio.file.Path directory) throws Exception {
    System.setProperty("jdk.jceks.iterationCount", "10000");
    Configuration conf = new Configuration();
    conf.set(KEYS, "jceks://file" + directory.resolve("keys.jceks"));
    try (KeyProvider keys = KeyProviderFactory.getProviders(conf).get(0)) {
      keys.createKey("cairn", new KeyProvider.Options(conf));
      keys.flush();
    }
    return conf.get(KEYS);
  }

  @AfterAll
  void stop() throws IOException {
    cluster.close();
    files.close();
    hdfs.close();
  }

  /** The job may not restart at all, so it would be FAILED if a limit failed a task. */
  private JobHandle run(String name) {
    JobHandle job =
        JobHandle.submit(
            cluster,
            new JobSubmission(
                jar,
                PaddedNumbers.class.getName(),
                name,
                Map.of("out", hdfs.uri() + "/" + name),
                JobSubmission.Policy.every(0).with("maxRestarts", 0)));
    job.awaitRunning();
    return job;
  }

  @Test
  void aFullDirectoryAndAQuotaAreNamedAndWaitedFor() throws Exception {
    JobHandle job = run("out");
    job.set("intervalMillis", 300);
    awaitAlarm("store-degraded", "HDFS allows 24");
    awaitAlarm("output-waits", StoreTrouble.DIRECTORY_FULL.cause());

    files.setQuota(new Path("/cairn"), 1, HdfsConstants.QUOTA_DONT_SET);
    job.set("intervalMillis", 3_000);
    job.set("timeoutMillis", 10_000);
    assertTrue(files.rename(new Path("/out/committed"), new Path("/archive")));
    awaitAlarm("", StoreTrouble.QUOTA.cause());

    job.set("timeoutMillis", 600_000);
    files.setQuota(new Path("/cairn"), HdfsConstants.QUOTA_RESET, HdfsConstants.QUOTA_DONT_SET);
    job.awaitCompletedCount(job.info().counts().completed() + 1);
    assertExact(job, "/archive", "/out/committed");
  }

  @Test
  void anAgentWithoutItsDiskRestoresFromTheZoneAfterAReaderHasTakenTheOutput() throws Exception {
    JobHandle job = run("restored");
    job.set("maxRestarts", 10);
    job.await(
        "it has output",
        () -> job.takeCheckpoint() > 2 && files.exists(new Path("/restored/committed")));
    job.await(
        "its output is committed",
        () -> files.listStatus(new Path("/restored/pending")).length == 0);
    FileStatus[] segments = files.listStatus(new Path("/cairn/jobs/" + job.id() + "/segments"));
    assertTrue(segments[0].isEncrypted());

    cluster.kill("a1");
    Directories.delete(cluster.dataDir("a1"));
    assertTrue(files.rename(new Path("/restored/committed"), new Path("/taken")));
    cluster.restart("a1");

    job.await("it runs again", now -> now.attempt() > 1 && now.state().equals("RUNNING"));
    job.await(
        "it has new output",
        () -> job.takeCheckpoint() > 0 && files.exists(new Path("/restored/committed")));
    assertExact(job, "/taken", "/restored/committed");
  }

  private void assertExact(JobHandle job, String... directories) throws IOException {
    job.drain();
    job.awaitFinished();

    List<String> lines = new ArrayList<>();
    for (String directory : directories) {
      HadoopFiles.forEach(
          hdfs.uri().resolve(directory),
          Map.of(),
          (name, in) -> new String(in.readAllBytes(), UTF_8).lines().forEach(lines::add));
    }
    assertEquals(
        LongStream.range(0, Math.max(1, lines.size()))
            .mapToObj(number -> number + "," + (number - PaddedNumbers.KEYS))
            .sorted()
            .toList(),
        lines.stream().sorted().toList());
  }

  private void awaitAlarm(String kind, String cause) {
    Await.value(
        JobHandle.BOUND,
        () -> cluster.admin().health().alarms(),
        all ->
            all.stream()
                .anyMatch(
                    one -> one.kind().contains(kind) && (one.why() + one.detail()).contains(cause)),
        "an alarm says: " + cause);
  }

  /** Prints the table of docs/hdfs.md. */
  @Test
  @Tag("full")
  void aCheckpointTakesFewCallsOfTheNameNode() throws Exception {
    JobHandle job = run("counted");
    Map<String, Long> before = callsAfter(job, 5);
    Map<String, Long> calls = callsAfter(job, MEASURED);
    job.cancel();
    calls.replaceAll((call, count) -> count - before.getOrDefault(call, 0L));
    calls.forEach(
        (call, count) -> System.out.printf("| %s | %.1f |%n", call, (double) count / MEASURED));
    assertEquals(2 * MEASURED, calls.get("Rename2"), "of the metadata and of the output");
    assertTrue(calls.get("Create") <= 5 * MEASURED, calls::toString);
  }

  /** Takes checkpoints, and returns the NameNode's own counts of its clients' calls. */
  private Map<String, Long> callsAfter(JobHandle job, int checkpoints) throws Exception {
    for (int i = 0; i < checkpoints; i++) {
      var unused = job.takeCheckpoint();
    }
    // The counts are published every ten seconds, so a rare call marks the end.
    long marks = calls().getOrDefault("GetContentSummary", 0L);
    for (long wanted : List.of(marks + 1, marks + 2)) {
      var unused = files.getContentSummary(new Path("/"));
      Await.until(
          JobHandle.BOUND,
          () -> calls().getOrDefault("GetContentSummary", 0L) == wanted,
          () -> "new counts");
    }
    return calls();
  }

  private Map<String, Long> calls() throws IOException {
    URI page = URI.create("http://" + http + "/jmx?qry=Hadoop:service=NameNode,name=RpcDetailed*");
    Map<String, Long> calls = new TreeMap<>();
    try (InputStream in = page.toURL().openStream()) {
      Pattern.compile("\"(?!Overall)(\\w+)NumOps\" : ([1-9]\\d*)")
          .matcher(new String(in.readAllBytes(), UTF_8))
          .results()
          .forEach(one -> calls.put(one.group(1), Long.parseLong(one.group(2))));
    }
    return calls;
  }
}
