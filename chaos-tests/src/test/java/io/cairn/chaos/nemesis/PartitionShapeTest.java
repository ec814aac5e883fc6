package io.cairn.chaos.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.chaos.faults.net.FaultNetwork.Pair;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Whom the shapes of partitions, drawn many times, cut off and whom they leave. */
class PartitionShapeTest {
  private static final int DRAWS = 200;
  private static final List<String> AGENTS = List.of("a1", "a2", "a3");
  private static final Cluster THREE = new FakeCluster(List.of("c1", "c2", "c3"), AGENTS, "c2");
  private static final Cluster FIVE =
      new FakeCluster(List.of("c1", "c2", "c3", "c4", "c5"), AGENTS, "c4");

  private interface Claim {
    void check(Cluster cluster, Cut cut);
  }

  private static void ofAll(PartitionShape shape, Claim claim) throws InjectionFailed {
    Random random = new Random(7);
    for (int i = 0; i < DRAWS; i++) {
      for (Cluster cluster : List.of(THREE, FIVE)) {
        claim.check(cluster, shape.drawn(cluster, random));
      }
    }
  }

  private static boolean both(Cut cut, String one, String other) {
    return !cut.pairs().contains(new Pair(one, other))
        && !cut.pairs().contains(new Pair(other, one));
  }

  private static long reached(Cluster cluster, Cut cut, String from) {
    return cluster.coordinators().stream().filter(to -> both(cut, from, to)).count();
  }

  @Test
  void faultsOfCoordinatorsLeaveAgentsToEachOtherAndToAMajority() throws InjectionFailed {
    for (PartitionShape shape : PartitionShape.values()) {
      ofAll(
          shape,
          (cluster, cut) -> {
            if (shape.blastRadius() != BlastRadius.COORDINATORS) {
              return;
            }
            assertEquals(List.of(), cut.lost());
            for (String agent : AGENTS) {
              assertTrue(AGENTS.stream().allMatch(other -> both(cut, agent, other)));
              assertTrue(2 * reached(cluster, cut, agent) > cluster.coordinators().size());
            }
          });
    }
  }

  @Test
  void whoIsToServeReachesAMajorityAndTheCutIsHeard() throws InjectionFailed {
    for (PartitionShape shape : PartitionShape.values()) {
      ofAll(
          shape,
          (cluster, cut) -> {
            for (String each : cut.serving()) {
              assertTrue(
                  2 * reached(cluster, cut, each) > cluster.coordinators().size(),
                  cut.description());
            }
            assertTrue(cut.pairs().containsAll(cut.busy()));
            assertEquals(shape == PartitionShape.CUT_AGENTS, cut.busy().isEmpty());
          });
    }
  }

  @Test
  void theLeaderIsInTheSmallerHalfWithSomeAgents() throws InjectionFailed {
    ofAll(
        PartitionShape.HALVES,
        (cluster, cut) -> {
          assertTrue(cut.cutOff().contains(cluster.leader()));
          assertTrue(2 * cut.cutOff().size() < cluster.coordinators().size());
          assertEquals(1, cut.lost().size());
          assertTrue(both(cut, cut.lost().get(0), cluster.leader()));
          cut.serving().forEach(each -> assertFalse(both(cut, cut.lost().get(0), each)));
        });
  }

  @Test
  void inTheRingOfFiveEachHasAMajorityInThatOfThreeNobody() throws InjectionFailed {
    ofAll(
        PartitionShape.MAJORITY_RING,
        (cluster, cut) -> {
          boolean five = cluster.coordinators().size() == 5;
          for (String each : cluster.coordinators()) {
            assertEquals(five ? 3 : 1, reached(cluster, cut, each));
          }
          assertEquals(five, cut.cutOff().isEmpty());
        });
  }

  @Test
  void oneWayIsNowThisWayAndNowTheOther() throws InjectionFailed {
    int[] mute = {0};
    ofAll(
        PartitionShape.ONE_WAY,
        (cluster, cut) -> {
          long output = cut.pairs().stream().filter(p -> p.from().equals(cluster.leader())).count();
          assertTrue(output == 0 || output == cut.pairs().size());
          mute[0] += output > 0 ? 1 : 0;
        });
    assertTrue(mute[0] > 0 && mute[0] < 2 * DRAWS, mute[0] + " times mute");
  }

  @Test
  void aMinorityThatIsKilledLeavesABareQuorumAndTheLeader() throws InjectionFailed {
    for (Cluster cluster : List.of(THREE, FIVE)) {
      List<String> chosen = Victims.MINORITY.choose(cluster, new Random(7));
      assertEquals(cluster.coordinators().size() / 2, chosen.size());
      assertFalse(chosen.contains(cluster.leader()));
      assertTrue(Victims.MINORITY.keepsClusterAvailable(cluster, chosen));
    }
    List<String> two = Victims.TWO_COORDINATORS.choose(FIVE, new Random(7));
    assertTrue(Victims.TWO_COORDINATORS.keepsClusterAvailable(FIVE, two));
    assertFalse(Victims.TWO_COORDINATORS.keepsClusterAvailable(THREE, two));
  }

  @Test
  void aSceneWithoutANetworkIsNotHit() {
    Nemesis isolate = Nemeses.all().named("isolate-leader");
    InjectionFailed missed =
        assertThrows(InjectionFailed.class, () -> isolate.inject(THREE, new Random(7)));
    assertEquals("the cluster has no proxy for network faults", missed.getMessage());
  }
}
