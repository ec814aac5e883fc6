package io.cairn.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.launch.Launch;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterSummaryTest {
  @Test
  void theEndOfAProcessIsToldWithTheCommandThatStartsItAgain() throws Exception {
    ClusterPlan plan = ClusterPlan.small("card", ClusterPlan.Store.FILE, false);
    try (LocalCluster cluster = LocalCluster.create(plan, line -> {})) {
      ClusterSummary card = new ClusterSummary(cluster, Map.of(), false);
      String config = cluster.directory() + "/config/";
      assertEquals(
          "a1 has ended; to start it again, in another terminal:\n  bin/cairn agent --config "
              + config
              + "a1.yaml",
          card.ended("a1"));
      assertEquals(
          "c2 has ended; to start it again, in another terminal:\n  bin/cairn coordinator --config "
              + config
              + "c2.yaml",
          card.ended("c2"));
      assertEquals(
          "hdfs has ended; it cannot be restarted: stop this cluster with Ctrl-C,"
              + " and start another",
          card.ended("hdfs"));
    }
  }

  @Test
  void aShellReadsAPathAsOneWord() throws Exception {
    String path = "/ada's files/$HOME/*.yaml";
    assertEquals(
        path,
        Launch.of("sh", "-c", "printf %s " + ClusterSummary.forShell(path))
            .run(Duration.ofMinutes(1))
            .requireSuccess()
            .strip());
  }
}
