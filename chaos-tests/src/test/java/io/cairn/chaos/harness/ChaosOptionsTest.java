package io.cairn.chaos.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.chaos.cluster.Prerequisites;
import io.cairn.chaos.cluster.StoreKind;
import io.cairn.chaos.nemesis.BlastRadius;
import io.cairn.chaos.nemesis.Need;
import io.cairn.chaos.nemesis.Nemeses;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The command line of {@code bin/chaos}. */
class ChaosOptionsTest {
  @Test
  void theCommandThatRepeatsARunSaysTheSame() {
    ChaosOptions options =
        parse(
            "--nemesis kill-leader@acks,kill-agent+pause-leader --minutes 1.5 --seed 7"
                + " --backend containers"
                + " --coordinators 5");
    String again = options.command().substring("bin/chaos ".length());

    ChaosOptions repeated = parse(again + " --keep " + options.keep());

    assertEquals(options, repeated);
  }

  @Test
  void aLossOfTheClusterNeedsWorkloadsThatCanBeRestored() {
    ChaosOptions options = parse("--store s3 --loss-every 5 --workload bank,slow");
    String again = options.command().substring("bin/chaos ".length());

    assertEquals(options, parse(again + " --keep " + options.keep()));
    assertWrong("--loss-every 5", "--loss-every needs a number above 0, and only the workloads");
    assertWrong("--store s3 --backend containers", "containers have no S3");
  }

  @Test
  void everyFaultOfTheFullSuiteExists() {
    ChaosOptions full = parse("--suite full");
    assertEquals(StoreKind.HDFS, full.store());
    assertEquals(full.nemeses().size(), full.rounds());
    full.nemeses().forEach(each -> assertEquals(each, Nemeses.all().named(each).name()));
    for (String name : Nemeses.all().names()) {
      boolean leftOut = full.leftOut().stream().anyMatch(each -> each.contains(name));
      assertNotEquals(leftOut, full.nemeses().contains(name), name);
    }
  }

  @Test
  void theSuiteOfServersHasAllTheirFaultsAndTheirWorkload() {
    ChaosOptions servers = parse("--suite servers");
    assertEquals(10, Prerequisites.faultsOf(Need.SERVERS).size());
    assertTrue(servers.nemeses().containsAll(Prerequisites.faultsOf(Need.SERVERS)));
    assertEquals(List.of("kafka-windows"), servers.workloads());
    assertEquals(List.of("kafka-windows"), parse("--nemesis kafka-down").workloads());
    assertEquals(Set.of(Need.SERVERS), parse("--workload kafka-windows").clusterPlan().needs());
    assertWrong("--nemesis kafka-down --workload bank", "faults of Kafka and PostgreSQL need the");
  }

  @Test
  void faultsTogetherMayHarmWhatEitherMay() {
    assertEquals(BlastRadius.AGENTS, Nemeses.all().named("kill-leader+kill-agent").blastRadius());
    assertEquals(
        BlastRadius.STORE, Nemeses.all().named("kill-datanode+pause-leader").blastRadius());
  }

  @Test
  void aSceneHasWhatItsFaultsNeedAndNothingElse() {
    assertEquals(Set.of(), parse("--suite short").clusterPlan().needs());
    assertEquals(
        Set.of(Need.NETWORK), parse("--nemesis kill-leader+delay@acks").clusterPlan().needs());
    assertEquals(Set.of(Need.CLOCKS), parse("--nemesis clock-jump").clusterPlan().needs());
    assertEquals(
        Set.of(Need.DISKS), parse("--nemesis disk-full,vote-bit-flip").clusterPlan().needs());
    Set<Need> possible = EnumSet.allOf(Need.class);
    possible.removeIf(need -> new Prerequisites(false, true).reason(need).isPresent());
    possible.remove(Need.SERVERS);
    possible.remove(Need.HDFS_PAIR);
    assertEquals(Set.of(Need.HDFS_PAIR), parse("--suite hdfs").clusterPlan().needs());
    assertFalse(parse("--suite hdfs").nemeses().contains("open-file-deletion"));
    assertTrue(parse("--suite hdfs --interval 20").nemeses().contains("open-file-deletion"));
    assertEquals(possible, parse("--suite full").clusterPlan().needs());
    assertEquals(
        Set.of(Need.NETWORK), parse("--suite full --backend containers").clusterPlan().needs());
    assertEquals(5, parse("--coordinators 5").clusterPlan().coordinators());
  }

  @Test
  void faultsOfAgentsLinksMayHarmMoreThanThoseOfCoordinators() {
    for (String name : List.of("isolate-leader", "one-way", "reset", "delay", "clock-strobe")) {
      assertEquals(BlastRadius.COORDINATORS, Nemeses.all().named(name).blastRadius());
    }
    for (String name : List.of("vote-truncation", "disk-full", "disk-error", "power-cut")) {
      assertEquals(BlastRadius.COORDINATORS, Nemeses.all().named(name).blastRadius());
    }
    for (String name : List.of("local-state-bit-flip", "agent-disk-full", "agent-disk-error")) {
      assertEquals(BlastRadius.AGENTS, Nemeses.all().named(name).blastRadius());
    }
    for (String name : List.of("halves", "isolate-agent", "cut-agents")) {
      assertEquals(BlastRadius.AGENTS, Nemeses.all().named(name).blastRadius());
    }
  }

  @Test
  void whatIsWrongIsNamed() {
    assertWrong("--nemesis kill-everyone", "no nemesis 'kill-everyone'; there are [kill-leader");
    assertWrong("--nemesis kill-leader@noon", "no moment 'noon'; there are [time, acks");
    assertWrong("--workload chess", "no workload 'chess'; there are [flight-delays");
    assertWrong("--seed many", "--seed needs a number, not 'many'");
    assertWrong("--seed", "--seed needs a value");
    assertWrong("--sede 5", "'--sede' is no option");
    assertWrong("--coordinators 4", "--coordinators must be 3 or 5, not 4");
    assertWrong("--store tape", "--store is file, hdfs or s3, not 'tape'");
    assertWrong("--backend cloud", "--backend is processes or containers, not 'cloud'");
  }

  private static void assertWrong(String line, String words) {
    IllegalArgumentException e = assertThrows(IllegalArgumentException.class, () -> parse(line));
    assertTrue(String.valueOf(e.getMessage()).contains(words), e::getMessage);
  }

  private static ChaosOptions parse(String line) {
    return ChaosOptions.parse(Arrays.asList(line.split(" ", -1)));
  }
}
