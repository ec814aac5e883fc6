package io.cairn.flink.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.cli.hdfs.HdfsServers;
import io.cairn.flink.ClassPaths;
import io.cairn.flink.FlinkCluster;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the job of a {@link Lake} through faults and changes, on a cluster and with the commands
 * that a user has. Its tables are on a real HDFS, and must be exact after each step.
 *
 * <p>Input arrives during each step, except where the test later returns to that step's state. The
 * test must know where the repeated input begins. Flink's compaction also cannot restore state that
 * names files which it has since compacted.
 */
@Tag("full")
class TableFormatsOnClusterIT {
  private static final Logger log = LoggerFactory.getLogger(TableFormatsOnClusterIT.class);
  private static final String NAME = "lake";

  @TempDir Path directory;
  private Lake lake;
  private FlinkCluster cluster;
  private JobHandle job;

  @Test
  void tablesAreExactThroughFaultsAndChanges() throws Exception {
    install();
    try (HdfsServers hdfs = HdfsServers.start(directory.resolve("hdfs"), Map.of());
        FlinkCluster started =
            FlinkCluster.named("tables").coordinators(3).agentJvm("-Xmx1g").start()) {
      lake = new Lake(hdfs.uri() + "/lake");
      cluster = started;
      cluster.awaitLeader();
      apply(1);
      feedAndAwaitExact("the start");
      underLoad("the leader's death", this::killLeader);
      returnToTheCutOfAnUpgrade();
      underLoad("an upgrade", () -> assertSays("is done", apply(3)));
      underLoad("a rollback", () -> rollBack("--keep-state"));
      underLoad("a stop with a savepoint", this::stopAndContinue);
      underLoad("a drain", this::drainAnAgent);
      underLoad("a salvaged checkpoint", this::salvage);
      underLoad("a rescale", this::rescale);
      startFromAnOlderSavepoint();
    }
  }

  private void underLoad(String what, RunningJob.Step step) throws Exception {
    Feeder feeder = Feeder.start(Duration.ofSeconds(1), number -> lake.feed());
    try (feeder) {
      step.run();
    }
    feedAndAwaitExact(what);
  }

  private void feedAndAwaitExact(String after) throws Exception {
    lake.feed();
    long deadline = System.nanoTime() + RunningJob.TIME_LIMIT.toNanos();
    Optional<String> difference;
    do {
      job.awaitNextCheckpoint();
      difference = lake.difference();
    } while (difference.isPresent() && System.nanoTime() - deadline < 0);
    assertEquals(Optional.empty(), difference, "after " + after + ": " + job.info().failures());
    log.info("{} numbers are exact after {}, in attempt {}", lake.fed(), after, job.attempt());
  }

  private void killLeader() throws Exception {
    long attempt = job.attempt();
    job.awaitNewestCheckpoint("is running", checkpoint -> !checkpoint.hasEnded());
    cluster.killLeader();
    job.awaitNextCheckpoint();
    assertEquals(attempt, job.attempt(), "the leader's death has restarted the job");
  }

  /** The formats skip a commit whose id they have seen, so repeated input must get new ids. */
  private void returnToTheCutOfAnUpgrade() throws Exception {
    long cut = lake.fed();
    assertSays("is done", apply(2));
    feedAndAwaitExact("an upgrade without input");
    lake.returnTo(cut);
    rollBack("--to-cut");
    feedAndAwaitExact("a rollback to the cut");
  }

  private void rollBack(String kind) {
    assertSays("is done", cluster.cairn("job", "rollback", NAME, kind, "--yes"));
  }

  private void stopAndContinue() throws Exception {
    long stopped = job.id();
    job.stopWithSavepoint("stop");
    apply(1);
    assertEquals(stopped, job.info().origin().jobId());
  }

  private void startFromAnOlderSavepoint() throws Exception {
    long position = lake.fed();
    String savepoint = "job-" + job.id() + "/older";
    cluster.cairn("savepoint", "create", NAME, "older");
    feedAndAwaitExact("a savepoint");
    long committed = job.lastCompleted();
    job.cancel();
    job.awaitState("CANCELLED");
    lake.returnTo(position);
    cluster.cairn(
        "flink",
        "sql",
        script(1).toString(),
        "--name=" + NAME,
        "--flink-home=" + directory.resolve("flink"),
        "--library=" + directory.resolve("libraries"),
        "-Dexecution.state-recovery.path=" + savepoint);
    job = cluster.job(NAME);
    job.awaitNextCheckpoint();
    assertTrue(job.lastCompleted() > committed, "the tables have already seen this checkpoint id");
    feedAndAwaitExact("a start from an older savepoint");
  }

  private void drainAnAgent() throws Exception {
    String agent = job.agentsOf(Plan.CONTROL_ID).first();
    cluster.cairn("agent", "drain", agent, "--yes", "--wait");
    job.awaitNextCheckpoint();
    assertFalse(job.agentsOf("").contains(agent));
  }

  /** The other agent is drained, so the job waits for the one that has its snapshots. */
  private void salvage() throws Exception {
    String agent = job.agentsOf(Plan.CONTROL_ID).first();
    long before = job.attempt();
    cluster.processes().limitUploads(agent, 1);
    cluster.killAgent(job, agent);
    CheckpointInfo uploading =
        job.awaitNewestCheckpoint(
            "waits only for uploads",
            one -> one.attempt() > before && !one.hasEnded() && allHaveSnapshots(one.id()));
    cluster.processes().kill(agent);
    cluster.processes().limitUploads(agent, 0);
    cluster.restart(agent);
    job.awaitSucceeded(uploading.id());
    assertNotNull(job.checkpoint(uploading.id()).salvage());
    for (String each : cluster.processes().agents()) {
      cluster.cairn("agent", "undrain", each);
    }
  }

  private boolean allHaveSnapshots(long checkpoint) {
    return job.command(client -> client.checkpoint(checkpoint)).tasks().stream()
        .noneMatch(task -> List.of("PENDING", "STARTED").contains(task.phase()));
  }

  private void rescale() throws Exception {
    job.rescale(3);
    job.awaitNextCheckpoint();
    assertEquals(
        List.of(3),
        job.info().operators().stream()
            .filter(chain -> chain.description().contains("dynamic-bucket-assigner"))
            .map(chain -> chain.parallelism())
            .toList());
  }

  /** Makes an installation of Flink without its other connectors, and a directory of libraries. */
  private void install() throws IOException {
    Path home = ClassPaths.flinkHome(directory.resolve("flink"));
    for (Path jar : ClassPaths.jars("flink-connector-kafka", "flink-connector-jdbc")) {
      Files.delete(home.resolve(jar.getFileName()));
    }
    link(home, List.of("flink-table-planner-loader"));
    Path libraries = Files.createDirectory(directory.resolve("libraries"));
    link(libraries, SinkTrial.HADOOP);
    link(libraries, List.of("paimon-", "iceberg-"));
  }

  private static void link(Path place, List<String> prefixes) throws IOException {
    for (Path jar : ClassPaths.jars(prefixes.toArray(String[]::new))) {
      Files.createSymbolicLink(place.resolve(jar.getFileName()), jar);
    }
  }

  private Path script(int version) throws IOException {
    StringBuilder text = new StringBuilder();
    new TreeMap<>(Lake.settings("2 s", false))
        .forEach((key, value) -> text.append("SET '%s' = '%s';\n".formatted(key, value)));
    lake.statements(version).forEach(statement -> text.append(statement).append(";\n"));
    return Files.writeString(directory.resolve("lake.sql"), text);
  }

  /** Applies a job file with this version, and returns what the command has printed. */
  private String apply(int version) throws IOException {
    String text =
        "{name: %s, sql: \"%s\", libraries: [libraries], flink: {home: \"%s\"}}"
            .formatted(NAME, script(version), directory.resolve("flink"));
    Path file = Files.writeString(directory.resolve("lake.yaml"), text);
    String printed = cluster.cairn("job", "apply", "-f", file.toString(), "--probation=1");
    job = cluster.job(NAME);
    return printed;
  }

  private static void assertSays(String expected, String printed) {
    assertTrue(printed.contains(expected), printed);
  }
}
