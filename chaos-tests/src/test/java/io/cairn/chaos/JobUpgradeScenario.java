package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.admin.JobClient;
import io.cairn.admin.JobCode;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.JobHandle;
import io.cairn.process.failpoint.Failpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A job without periodic checkpoints gets a bad version, and then a good one while the leader dies.
 * Both versions remove a sink, add an operator and change a parallelism.
 */
abstract class JobUpgradeScenario extends SharedClusterScenario {
  private static final Duration UPGRADE_TIMEOUT = Duration.ofMinutes(2);
  private static final String NAME = "versioned-counts";

  @TempDir Path directory;
  private JobHandle job;

  @Test
  void aBadVersionLeavesNoTraceAndAGoodOneContinuesExactly() throws Exception {
    Path jar = JobJar.of(VersionedCounts.class, directory);
    var policy = JobSubmission.Policy.every(0);
    job =
        JobHandle.submit(
            cluster,
            new JobSubmission(jar, VersionedCounts.class.getName(), NAME, arguments("1"), policy));
    job.awaitRunning();

    JobRequest bad = version(VersionedCounts.BAD);
    assertEquals(1, job.command(client -> client.upgrade(bad, UPGRADE_TIMEOUT)).id());
    JobInfo.Upgrade back = awaitUpgrade("ROLLED_BACK").upgrade();
    assertTrue(back.reason().contains("this version is bad"), back::toString);
    job.awaitRunning();

    upgradeWhileTheLeaderDies();
    job.drain();
    assertExact();
  }

  private void upgradeWhileTheLeaderDies() throws Exception {
    for (String agent : cluster.agents()) {
      gated.gates().close(agent, Failpoint.BEFORE_ACK);
    }
    JobRequest good = version("2");
    JobClient oneRequest = cluster.admin().withRequestId("good-version").job(job.id());
    assertEquals(2, oneRequest.upgrade(good, UPGRADE_TIMEOUT).id());
    awaitUpgrade("CUTTING");
    cluster.kill(gated.leader());
    gated.gates().openAll();

    JobInfo done = awaitUpgrade("DONE");
    assertEquals(2, oneRequest.upgrade(good, UPGRADE_TIMEOUT).id(), "a repeated request");
    assertEquals(good.code().jarSha256(), done.upgrade().newJarSha256());
    assertEquals(4, done.attempt(), "each switch of versions took one attempt");
    CheckpointInfo cut = job.checkpoint(done.upgrade().cut());
    assertEquals("UPGRADE", cut.kind());
    assertEquals("audit", cut.tasks().get(1).operator(), "it has the old version's graph");
  }

  /** Each number is written once with its count, and the removed sink has those of version 1. */
  private void assertExact() throws IOException {
    List<String> audited = committed("audit");
    List<String> lines = committed("out");
    assertTrue(!audited.isEmpty() && audited.size() < lines.size(), "both versions have output");
    assertEquals(
        LongStream.range(0, audited.size()).mapToObj(String::valueOf).sorted().toList(), audited);
    assertEquals(
        LongStream.range(0, lines.size())
            .mapToObj(
                n -> n + "," + (n / VersionedCounts.KEYS + 1) + (n < audited.size() ? ",1" : ",2"))
            .sorted()
            .toList(),
        lines);
  }

  private List<String> committed(String sink) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory.resolve(sink).resolve("committed"))) {
      for (Path file : files.filter(each -> !each.toString().endsWith(".crc")).toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    return lines.stream().sorted().toList();
  }

  private Map<String, String> arguments(String version) {
    return Map.of(
        "version",
        version,
        "out",
        directory.resolve("out").toUri().toString(),
        "audit",
        directory.resolve("audit").toUri().toString());
  }

  /** Uploads a jar that differs from all others, and returns the request for an upgrade to it. */
  private JobRequest version(String version) throws Exception {
    Path marker = Files.createDirectory(directory.resolve("version-" + version));
    Files.writeString(marker.resolve("version"), version);
    List<Path> places = List.of(JobJar.of(VersionedCounts.class, directory), marker);
    Path jar = JobJar.pack(directory.resolve(version + ".jar"), places);
    String hash = cluster.admin().uploadJar(jar).sha256();
    JobCode code =
        new JobCode(hash, VersionedCounts.class.getName(), arguments(version), List.of());
    GraphInfo graph = cluster.admin().plan(code).graph();
    return new JobRequest(NAME, code, graph, Map.of(), new Restore("", List.of("audit")));
  }

  @CanIgnoreReturnValue
  private JobInfo awaitUpgrade(String status) {
    return job.await(
        "its upgrade is " + status,
        now -> now.upgrade() != null && now.upgrade().status().equals(status));
  }
}
