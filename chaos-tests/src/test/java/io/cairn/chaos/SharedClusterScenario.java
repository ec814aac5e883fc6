package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.JobInfo;
import io.cairn.localcluster.Agents;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.Leaders;
import io.cairn.localcluster.LocalCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/**
 * Tests that need only a job of their own, and so run on the cluster of {@link SharedClusterIT}.
 * Each job needs a name that no other scenario uses. A test may close gates and kill processes,
 * because this class repairs the cluster afterwards.
 */
abstract class SharedClusterScenario {
  final GatedCluster gated = SharedClusterIT.cluster();
  final LocalCluster cluster = gated.processes();

  @AfterEach
  void repairTheCluster() throws Exception {
    gated.gates().openAll();
    cluster.dead().forEach(cluster::restart);
    gated.awaitWhole();
    Leaders.awaitEqualStates(JobHandle.BOUND, cluster.admin());
    Agents.awaitRegistered(JobHandle.BOUND, cluster.admin(), cluster.agents().size());
    for (JobInfo job : Await.answer(JobHandle.BOUND, cluster.admin()::jobs, "the list of jobs")) {
      if (!job.hasEnded()) {
        JobHandle.of(cluster, job.id()).cancel();
      }
    }
  }

  /** Runs a command that must end with this exit code, and returns all that it has printed. */
  String cairn(int exitCode, Object... words) {
    List<String> arguments = new ArrayList<>(Stream.of(words).map(Object::toString).toList());
    arguments.add("--request-timeout=60");
    CliResult result = CliResult.at(cluster, arguments);
    System.out.println("$ cairn " + result.command() + "\n" + result.output());
    assertEquals(exitCode, result.exit(), result::output);
    return result.output();
  }

  /** Works like {@link #cairn}, but splits a line into words at its spaces. */
  String cairnLine(int exitCode, String line) {
    return cairn(exitCode, (Object[]) line.split(" ", -1));
  }

  static void assertSays(String output, String... parts) {
    for (String part : parts) {
      assertTrue(output.contains(part), () -> part + " is not in: " + output);
    }
  }
}
