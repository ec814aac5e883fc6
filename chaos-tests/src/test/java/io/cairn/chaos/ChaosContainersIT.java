package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.chaos.cluster.Prerequisites;
import io.cairn.chaos.harness.ChaosResult;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same harness with the shipped image in containers. */
@Tag("containers-full")
class ChaosContainersIT {
  @TempDir Path keep;

  @Test
  void nothingIsViolatedInContainersEither() throws Exception {
    Optional<String> missing = Prerequisites.containers();
    assumeTrue(missing.isEmpty(), "skipped: " + missing.orElse(""));
    ChaosResult result =
        JudgedRun.clean(
            keep,
            "--backend",
            "containers",
            "--store",
            "hdfs",
            "--nemesis",
            "kill-leader@acks,isolate-leader@acks,kill-agent@acks,kill-datanode,kill-namenode",
            "--workload",
            "bank,registers");
    assertTrue(result.options().inContainers());
  }
}
