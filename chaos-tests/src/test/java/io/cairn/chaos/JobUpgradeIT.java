package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.agent.GraphJson;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.cli.admin.JobSubmission;
import io.cairn.cli.demo.JobJar;
import io.cairn.localcluster.Await;
import io.cairn.process.failpoint.Failpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real processes: a job without periodic checkpoints gets a bad version, and then a good one while
 * the leader dies. Both versions remove a sink, add an operator and change a parallelism.
 */
@Tag("slow")
class JobUpgradeIT {
  private static final String JOB = "jobs/counts";

  @TempDir Path directory;
  private AdminClient admin;

  @Test
  void aBadVersionLeavesNoTraceAndAGoodOneContinuesExactly() throws Exception {
    Path gates = Files.createDirectory(directory.resolve("gates"));
    try (GatedCluster cluster = GatedCluster.start("job-upgrade", "", gates)) {
      admin = cluster.processes().admin();
      Path jar = JobJar.of(VersionedCounts.class, directory);
      var policy = JobSubmission.Policy.every(0);
      var unused =
          new JobSubmission(jar, VersionedCounts.class.getName(), "counts", arguments("1"), policy)
              .send(admin);
      await("/state", "RUNNING");

      assertEquals(1, admin.post(JOB + "/upgrade", body(VersionedCounts.BAD)).path("id").asLong());
      JsonNode back = await("/upgrade/status", "ROLLED_BACK").path("upgrade");
      assertTrue(back.path("reason").asText().contains("this version is bad"), back::toString);
      await("/state", "RUNNING");

      upgradeWhileTheLeaderDies(cluster);
      unused = admin.post(JOB + "/stop", command().put("mode", "drain"));
      await("/state", "FINISHED");
    }
    assertExact();
  }

  private void upgradeWhileTheLeaderDies(GatedCluster cluster) throws Exception {
    for (String agent : cluster.processes().agents()) {
      cluster.gates().close(agent, Failpoint.BEFORE_ACK);
    }
    ObjectNode good = body("2");
    assertEquals(2, admin.post(JOB + "/upgrade", good).path("id").asLong());
    await("/upgrade/status", "CUTTING");
    cluster.processes().kill(cluster.leader());
    cluster.gates().openAll();

    JsonNode job = await("/upgrade/status", "DONE");
    assertEquals(2, admin.post(JOB + "/upgrade", good).path("id").asLong(), "a repeated request");
    assertEquals(good.path("jarSha256"), job.at("/upgrade/newJarSha256"));
    assertEquals(4, job.path("attempt").asLong(), "each switch of versions took one attempt");
    JsonNode cut = admin.get(JOB + "/checkpoints/" + job.at("/upgrade/cut").asLong());
    assertEquals("UPGRADE", cut.path("kind").asText());
    assertEquals("audit", cut.at("/tasks/1/operator").asText(), "it has the old version's graph");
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
  private ObjectNode body(String version) throws Exception {
    Path marker = Files.createDirectory(directory.resolve("version-" + version));
    Files.writeString(marker.resolve("version"), version);
    List<Path> places = List.of(JobJar.of(VersionedCounts.class, directory), marker);
    Path jar = JobJar.pack(directory.resolve(version + ".jar"), places);
    ObjectNode body = command().put("entryClass", VersionedCounts.class.getName());
    body.set("jarSha256", admin.postFile("jars", jar).path("sha256"));
    arguments(version).forEach(body.putObject("arguments")::put);
    JobArguments given = JobArguments.of(arguments(version));
    body.set("graph", GraphJson.of(JobDefinition.of(new VersionedCounts(), given).plan()));
    body.putObject("restore").putArray("dropState").add("audit");
    return body;
  }

  private static ObjectNode command() {
    return JsonNodeFactory.instance.objectNode().put("requestId", UUID.randomUUID().toString());
  }

  private JsonNode await(String pointer, String value) {
    JsonNode[] job = {null};
    Await.until(
        FlightDelaysRun.BOUND,
        () -> {
          job[0] = admin.get(JOB);
          return job[0].at(pointer).asText().equals(value);
        },
        () -> pointer + " is " + value + " in " + job[0]);
    return job[0];
  }
}
