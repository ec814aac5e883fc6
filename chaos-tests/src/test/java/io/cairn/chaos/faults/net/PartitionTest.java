package io.cairn.chaos.faults.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.chaos.faults.net.FaultNetwork.Pair;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PartitionTest {
  private static final List<String> THREE = List.of("c1", "c2", "c3");
  private static final List<String> FIVE = List.of("c1", "c2", "c3", "c4", "c5");

  private static Set<String> hears(String who, List<String> all, Set<Pair> cut) {
    Set<String> received = new HashSet<>();
    for (String from : all) {
      if (from.equals(who) || !cut.contains(new Pair(from, who))) {
        received.add(from);
      }
    }
    return received;
  }

  @Test
  void theIsolatedAndTheOthersAreTwoWorlds() {
    Set<Pair> cut = Partition.isolate("c2", THREE);
    assertEquals(Set.of("c2"), hears("c2", THREE, cut));
    assertEquals(Set.of("c1", "c3"), hears("c1", THREE, cut));
    assertEquals(4, cut.size());
  }

  @Test
  void halvesOfFiveLeaveAMajority() {
    Set<Pair> cut = Partition.halves(FIVE);
    assertEquals(Set.of("c1", "c2"), hears("c1", FIVE, cut));
    assertEquals(Set.of("c3", "c4", "c5"), hears("c5", FIVE, cut));
  }

  @Test
  void theBridgeHearsAllAndTheHalvesOnlyIt() {
    Set<Pair> cut = Partition.bridge("c3", FIVE);
    assertEquals(Set.copyOf(FIVE), hears("c3", FIVE, cut));
    assertEquals(Set.of("c1", "c2", "c3"), hears("c1", FIVE, cut));
    assertEquals(Set.of("c3", "c4", "c5"), hears("c4", FIVE, cut));
  }

  @Test
  void inTheRingEachHearsAMajorityAndNoTwoTheSame() {
    for (List<String> all : List.of(THREE, FIVE)) {
      Set<Pair> cut = Partition.majorityRing(all);
      Set<Set<String>> majorities = new HashSet<>();
      for (String who : all) {
        Set<String> received = hears(who, all, cut);
        assertEquals(all.size() / 2 + 1, received.size());
        majorities.add(received);
      }
      assertEquals(all.size(), majorities.size());
    }
  }

  @Test
  void inARingOfBothDirectionsEachHasAMajorityOfItsOwnBesideIt() {
    Set<Pair> cut = Partition.ring(FIVE);
    assertEquals(Set.of("c5", "c1", "c2"), hears("c1", FIVE, cut));
    assertEquals(Set.of("c2", "c3", "c4"), hears("c3", FIVE, cut));
    assertEquals(10, cut.size());
    cut.forEach(pair -> assertTrue(cut.contains(new Pair(pair.to(), pair.from()))));
    assertEquals(Set.of(), Partition.ring(THREE));
  }

  @Test
  void aSideReachesItselfAndNobodyElse() {
    Set<Pair> cut = Partition.apart(List.of("c4", "c1"), FIVE);
    assertEquals(Set.of("c1", "c4"), hears("c1", FIVE, cut));
    assertEquals(Set.of("c2", "c3", "c5"), hears("c5", FIVE, cut));
  }

  @Test
  void theMuteIsNotHeardAndTheDeafDoesNotHear() {
    assertEquals(Set.copyOf(THREE), hears("c1", THREE, Partition.mute("c1", THREE)));
    assertEquals(Set.of("c2", "c3"), hears("c2", THREE, Partition.mute("c1", THREE)));
    assertEquals(Set.of("c1"), hears("c1", THREE, Partition.deaf("c1", THREE)));
    assertEquals(Set.copyOf(THREE), hears("c2", THREE, Partition.deaf("c1", THREE)));
  }
}
