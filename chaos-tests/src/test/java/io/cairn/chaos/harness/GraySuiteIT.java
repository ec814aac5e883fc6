package io.cairn.chaos.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.agent.Directories;
import io.cairn.chaos.gray.GrayBackend;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code bin/chaos --suite gray}. */
class GraySuiteIT {
  @Test
  @Tag("slow")
  void outputGoesOnBesideASickLeaderAndASickAgent() throws Exception {
    run("--nemesis", "leader-cut-from-store,agent-disk-hangs");
  }

  @Test
  @Tag("full")
  void outputGoesOnDuringEverySicknessAndAPair() throws Exception {
    run();
  }

  @Test
  @Tag("full")
  void whatTroublesAllMembersMovesNothing() throws Exception {
    run("--nemesis", "slow-workload,store-outage,store-refuses-half,job-fails-everywhere");
  }

  private static void run(String... options) throws Exception {
    Optional<String> missing = GrayBackend.missing();
    assumeTrue(missing.isEmpty(), "skipped: " + missing.orElse(""));
    long seed = Long.getLong("cairn.seed", 1 + ThreadLocalRandom.current().nextInt(1_000_000));
    // The logs are written where CI looks for those of failed tests, and deleted after a success.
    Path keep = Path.of("target", "failed-tests", "GraySuiteIT-" + seed);
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(List.of("--seed", Long.toString(seed), "--keep", keep.toString()));

    int code = GrayRun.launch(ChaosOptions.parseGray(arguments));

    assertEquals(0, code, Files.readString(keep.resolve("run.log")));
    Directories.delete(keep);
  }
}
