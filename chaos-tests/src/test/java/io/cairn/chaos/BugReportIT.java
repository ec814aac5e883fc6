package io.cairn.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterAccess;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.security.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.example.Wallet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plants secrets and a record's value in a cluster, and searches its bug reports for them. */
@Tag("slow")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class BugReportIT {
  /** Each planted text has this word. */
  private static final String PLANTED = "planted";

  private static final String VALUE = PLANTED + "-value";

  @TempDir Path directory;
  private final List<String> secrets = new ArrayList<>(List.of(PLANTED));
  private final List<String> options = new ArrayList<>(List.of("--request-timeout=60"));

  private static final class WithSecrets extends Unhurried {
    @Override
    public String settings() {
      return "hadoop: {fs.s3a.secret.key: planted-key} # It was planted-comment before.\n";
    }

    @Override
    public Map<String, String> environment(String id) {
      return Map.of("AWS_SECRET_ACCESS_KEY", "planted-variable");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReportHasEveryPartButNoSecretAndNoRecord(boolean secured) throws Exception {
    ClusterPlan plan =
        ClusterPlan.small("bug-report", ClusterPlan.Store.FILE, false)
            .withCoordinators(List.of("c1", "c2"))
            .withAgents(List.of("a1"), 8, List.of());
    try (LocalCluster cluster =
        LocalCluster.create(secured ? plan.withAccess() : plan, new WithSecrets(), line -> {})) {
      cluster.start();
      if (secured) {
        logIn(cluster.access().orElseThrow());
      }
      JobHandle job = submitFailingJob(cluster);
      String leader = cluster.admin().cluster().leaderId();
      String follower = leader.equals("c1") ? "c2" : "c1";
      job.await(
          "an alarm that quotes the record",
          () -> Files.readString(cluster.log(leader)).contains(VALUE));
      assertTrue(Files.readString(cluster.log("a1")).contains("booking 4712," + VALUE));

      Map<String, String> whole = report(cluster, "whole.zip");
      assertEquals("", whole.get("missing.txt"));
      for (String member : List.of("coordinators/c1/", "coordinators/c2/", "agents/a1/")) {
        assertHasProcess(whole, member);
      }
      assertHas(whole, "health.json", "NumberFormatException: …");
      assertHas(whole, "agents/a1/log.txt", "Wallet.cents(Wallet.java:");
      assertFalse(whole.get("agents/a1/log.txt").contains("INFO Wallet"));
      assertFalse(whole.get("releases.txt").contains("unknown"), whole.get("releases.txt"));

      cluster.kill(leader);
      Map<String, String> partial = report(cluster, "partial.zip");
      assertHasProcess(partial, "coordinators/" + follower + "/");
      assertHas(partial, "missing.txt", "coordinators/" + leader + "/: ");
      assertHas(partial, "missing.txt", "agents/: only a leader");
    }
  }

  private void logIn(ClusterAccess access) throws IOException {
    String token = access.token(Role.OPERATOR);
    Path file = Files.writeString(directory.resolve("token"), token);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    options.add("--token-file=" + file);
    secrets.add(token);
    for (String name : List.of("agent.secret", "coordinator.secret")) {
      secrets.add(Files.readString(access.agentSecret().resolveSibling(name)).strip());
    }
  }

  private JobHandle submitFailingJob(LocalCluster cluster) throws Exception {
    Path input = Files.createDirectories(directory.resolve("in"));
    Files.writeString(input.resolve("1.csv"), "planted-account,100\n4712," + VALUE + "\n");
    return JobHandle.submit(
            cluster,
            new JobSubmission(
                JobJar.withLibraries(directory.resolve("job.jar"), Wallet.class),
                Wallet.class.getName(),
                "wallet",
                Map.of(
                    "input",
                    input.toUri().toString(),
                    "output",
                    directory.resolve("out").toUri().toString(),
                    "prefix",
                    "planted-argument"),
                JobSubmission.Policy.every(1_000).with("maxRestarts", 1_000)))
        .givingUpAfter(1_000);
  }

  /** Collects a report, checks what holds for any report, and returns its files by their names. */
  private Map<String, String> report(LocalCluster cluster, String name) throws IOException {
    Path file = directory.resolve(name);
    List<String> words = new ArrayList<>(List.of("bug-report", file.toString()));
    words.addAll(options);
    CliResult result = CliResult.at(cluster.adminAddresses(), words);
    assertEquals(0, result.exit(), result::toString);
    Map<String, String> files = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        files.put(
            entry.getName().replace("cairn-report/", ""), new String(zip.readAllBytes(), UTF_8));
      }
    }
    files.forEach(
        (part, text) ->
            assertEquals(
                List.of(),
                text.lines().filter(line -> secrets.stream().anyMatch(line::contains)).toList(),
                part));
    assertHas(files, "jobs/1-wallet/job.json", "NumberFormatException: …");
    assertHas(files, "timeline.json", "wallet");
    assertHas(files, "releases.txt", "agent a1: ");
    return files;
  }

  private static void assertHasProcess(Map<String, String> files, String member) {
    assertHas(files, member + "configuration.txt", "hadoop.fs.s3a.secret.key: ***");
    assertHas(files, member + "metrics.txt", "cairn_");
    assertHas(files, member + "threads.txt", "java.lang.Thread.run");
    assertHas(files, member + "log.txt", "Z INFO ");
  }

  private static void assertHas(Map<String, String> files, String name, String text) {
    String found = files.getOrDefault(name, "");
    assertTrue(
        found.contains(text),
        () -> name + " lacks " + text + ": " + files.get("missing.txt") + found);
  }
}
