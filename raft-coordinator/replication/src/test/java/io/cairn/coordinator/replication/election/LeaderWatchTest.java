package io.cairn.coordinator.replication.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.replication.election.LeaderWatch.ProbeResult;
import io.cairn.process.Patience;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaderWatchTest {
  private final Patience patience = new Patience(Duration.ofMillis(300), Patience.LONGEST);
  private final LeaderWatch watch = new LeaderWatch(patience, millis(100), 0);

  private static long millis(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private long lookIn(long now, int rank) {
    return TimeUnit.NANOSECONDS.toMillis(watch.untilDueNanos(millis(now), rank));
  }

  @Test
  void thePauseBetweenHeartbeatsIsNoDelay() {
    LeaderWatch quiet = new LeaderWatch(patience, 0, Duration.ofMillis(70), 0);
    long now = 0;
    for (int beat = 0; beat < 100; beat++) {
      now += millis(170);
      var unused = quiet.heard(1, now);
    }
    assertEquals(millis(300), quiet.timeoutNanos(now));
    for (int beat = 0; beat < 100; beat++) {
      now += millis(270);
      var unused = quiet.heard(1, now);
    }
    assertEquals(millis(600), quiet.timeoutNanos(now));
  }

  @Test
  void aFollowerStandsWhenTheLeaderHasBeenSilentLongEnoughAndThenSoonAgain() {
    watch.heard(1, millis(1_000));
    assertEquals(290, lookIn(1_010, 0));
    assertEquals(390, lookIn(1_010, 1), "the second waits for the first");
    assertEquals(-1, lookIn(1_301, 0));
    assertEquals(millis(50), watch.againNanos(millis(1_301)));
  }

  @Test
  void whoHasJustVotedGivesTheNewLeaderAllTheTime() {
    watch.heard(1, millis(1_000));
    watch.restarted(millis(1_400));
    assertEquals(300, lookIn(1_400, 0));
  }

  @Test
  void aLeaderThatHungUpAndWhoseDoorIsShutIsDead() {
    watch.heard(3, millis(1_000));
    assertFalse(watch.probed(3, ProbeResult.REFUSES, millis(1_005)), "it has not hung up");
    watch.connectionLost(millis(1_010));
    assertFalse(watch.probed(3, ProbeResult.ACCEPTS, millis(1_011)), "it lives");
    assertFalse(watch.probed(3, ProbeResult.SILENT, millis(1_011)), "a cut cable");
    assertFalse(watch.knowsOfDeath());
    assertEquals(289, lookIn(1_011, 0));
    assertTrue(watch.probed(3, ProbeResult.REFUSES, millis(1_012)));
    assertTrue(watch.isDead(3) && watch.knowsOfDeath());
    assertFalse(watch.isDead(4), "its successor is not");
    assertEquals(0, lookIn(1_012, 0));
    assertEquals(31, lookIn(1_014, 1), "the second lets the first try");
    assertEquals(millis(20), watch.againNanos(millis(1_014)));
  }

  @Test
  void aLeaderThatHasSpokenSinceIsNotDeadWhateverTheDoorSays() {
    watch.heard(3, millis(1_000));
    watch.connectionLost(millis(1_010));
    watch.heard(3, millis(1_020));
    assertFalse(watch.probed(3, ProbeResult.REFUSES, millis(1_021)));
    watch.connectionLost(millis(1_090));
    watch.heard(4, millis(1_100));
    assertFalse(watch.probed(3, ProbeResult.REFUSES, millis(1_101)), "long replaced");
  }

  @Test
  void whoHasLostTheLeaderTooBelievesACandidate() {
    watch.heard(3, millis(1_000));
    watch.asked(millis(1_010));
    assertFalse(watch.isDead(3), "its connection is there");
    watch.connectionLost(millis(1_015));
    watch.asked(millis(1_020));
    assertTrue(watch.isDead(3));
  }

  @Test
  void aLeaderThatLosesAFollowerIsNotDeadItself() {
    watch.leads(3, millis(1_000));
    watch.connectionLost(millis(1_015));
    watch.asked(millis(1_020));
    assertFalse(watch.isDead(3));
  }

  @Test
  void aReplicaThatGrantedAPreVoteWaitsAndACandidateDoesNotYield() {
    watch.heard(3, millis(1_000));
    assertFalse(watch.insists(millis(1_300)));
    watch.stood(millis(1_300));
    assertTrue(watch.insists(millis(1_310)));
    assertFalse(watch.insists(millis(1_500)), "its time is up");
    watch.yielded(millis(1_500));
    assertEquals(150, lookIn(1_500, 0));
  }

  @Test
  void onlyALeaderThatWasSilentHasBeenGivenUp() {
    assertFalse(watch.heard(1, millis(5_000)), "the first that is heard");
    assertFalse(watch.heard(2, millis(5_100)), "one that handed leadership over");
    assertTrue(watch.heard(3, millis(5_500)));
    watch.connectionLost(millis(5_501));
    assertTrue(watch.probed(3, ProbeResult.REFUSES, millis(5_502)));
    assertFalse(watch.heard(4, millis(6_500)), "one that was dead");
    assertFalse(watch.heard(3, millis(9_000)), "a message that was long on its way");
    assertEquals(4, watch.term());
  }

  @Test
  void electionsInVainLengthenThePatience() {
    watch.heard(1, millis(1_000));
    watch.heard(3, millis(1_700)); // one vote was split
    assertEquals(millis(300), patience.nanos(millis(1_700)));
    watch.heard(6, millis(4_000));
    assertEquals(millis(600), patience.nanos(millis(4_000)));
  }
}
