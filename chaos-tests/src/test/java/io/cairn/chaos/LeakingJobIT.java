package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job leaks native memory, and the kernel kills each agent at the limit of its cgroup. */
@Tag("full")
class LeakingJobIT {
  private static final long LIMIT_BYTES = 900L << 20;

  @TempDir Path directory;
  private final Set<Path> groups = new LinkedHashSet<>();

  /** Returns this process's memory cgroup of version 1. The agents get groups inside it. */
  private static Path ownGroup() throws IOException {
    String own =
        Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
            .filter(line -> line.contains(":memory:"))
            .map(line -> line.split(":", 3)[2])
            .findFirst()
            .orElse("/none");
    return Path.of("/sys/fs/cgroup/memory" + own);
  }

  private final class Limited extends Pods {
    @Override
    public List<String> command(String id, Path cluster, List<String> command) throws IOException {
      if (!id.startsWith("a")) {
        return command;
      }
      Path group =
          Files.createDirectories(
              ownGroup().resolve("cairn-" + ProcessHandle.current().pid() + "-" + id));
      groups.add(group);
      Files.writeString(group.resolve("memory.limit_in_bytes"), Long.toString(LIMIT_BYTES));
      Files.writeString(group.resolve("memory.swappiness"), "0");
      List<String> joined =
          new ArrayList<>(
              List.of("sh", "-c", "echo $$ >\"$0/cgroup.procs\" && exec \"$@\"", group.toString()));
      joined.addAll(command);
      return joined;
    }
  }

  @AfterEach
  void removeGroups() {
    for (Path group : groups) {
      Await.until(JobHandle.BOUND, () -> group.toFile().delete(), () -> group + " is removed");
    }
  }

  @Test
  void theJobIsHeldAfterThreeLostAgentsAndItsNeighbourIsNeverBlamed() throws Exception {
    assumeTrue(Files.isWritable(ownGroup()), "skipped: this needs root and cgroups of version 1");
    ClusterPlan plan = NumbersCluster.plan("leak").withAgentOption("-XX:MaxDirectMemorySize=8g");
    try (NumbersCluster run = new NumbersCluster(plan, new Limited(), directory)) {
      LocalCluster cluster = run.processes();
      run.startJob();
      NumbersOutput output = new NumbersOutput(Files.createDirectory(directory.resolve("leaking")));
      Path leak = directory.resolve("leak");
      JobHandle leaking = submit(run, output, leak);
      output.awaitMore(JobHandle.BOUND);
      assertEquals(Set.of("a1", "a2"), run.job().agentsOf("count"));

      Files.createFile(leak);
      Set<String> told = new LinkedHashSet<>();
      List<String> lost = new ArrayList<>();
      Await.until(
          Duration.ofMinutes(5),
          () -> {
            List<String> dead = cluster.dead();
            lost.addAll(dead);
            dead.forEach(cluster::restart);
            told.addAll(Pods.alarms(cluster));
            return leaking.info().state().equals("HELD") && cluster.dead().isEmpty();
          },
          () -> "the job is held; lost were " + lost + ", and told was " + told);
      told.addAll(
          Pods.awaitAlarm(
              cluster,
              "job-held leaking: is HELD: it keeps killing its agents; 3 agents ran out of"
                  + " memory.*; correct its code.*"));
      told.addAll(
          Pods.awaitAlarm(
              cluster,
              "agent-killed a.: ran out of memory, and is back; it used .* of 900 MiB, and"
                  + " the kernel killed it.*; raise the memory under agent.resources.*"));
      assertEquals(3, lost.size(), lost::toString);
      for (String alarm : told) {
        assertFalse(
            alarm.matches("job-(held|failed|keeps-failing) numbers.*|.*agent.replicas.*"), alarm);
      }
      assertTrue(
          cluster.child(lost.get(0)).log().stream()
              .anyMatch(line -> line.contains("previous process ran out of memory")));
      run.job().awaitRunning();
      run.assertExact();

      Files.delete(leak);
      run.cairn("job", "restart", "leaking", "--yes");
      output.awaitMore(JobHandle.BOUND);
      leaking.stopWithSavepoint("last");
      int unused = output.assertExact();
    }
  }

  private static JobHandle submit(NumbersCluster run, NumbersOutput output, Path leak)
      throws IOException {
    output.arrive(100);
    Map<String, String> arguments =
        Map.of(
            "output", output.directory().resolve("numbers").toUri().toString(),
            "schedule", output.directory().resolve("schedule").toUri().toString(),
            "leak", leak.toUri().toString());
    return JobHandle.submit(
        run.processes(),
        new JobSubmission(
            run.jar(),
            LeakingJob.class.getName(),
            "leaking",
            arguments,
            JobSubmission.Policy.every(300)));
  }
}
