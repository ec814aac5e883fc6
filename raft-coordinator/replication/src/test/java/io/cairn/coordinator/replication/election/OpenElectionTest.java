package io.cairn.coordinator.replication.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import io.cairn.process.Patience;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How a replica behaves between its vote and the first message of the new leader. */
class OpenElectionTest {
  private final Patience patience = new Patience(Duration.ofMillis(300), Patience.LONGEST);
  private final LeaderWatch watch = new LeaderWatch(patience, millis(100), 0);
  private final List<Object> passedOn = new ArrayList<>();
  private long now;
  private final ElectionTimes times = new ElectionTimes(watch, () -> 0, () -> now);

  private static long millis(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private static RequestVoteResponse response(boolean granted) {
    return RequestVoteResponse.newBuilder().setTerm(1).setGranted(granted).build();
  }

  private VoteAnswer ask(boolean preVote) {
    return new VoteAnswer(
        preVote, (result, failure) -> passedOn.add(result), watch, times, () -> now);
  }

  @BeforeEach
  void theLeaderHasTimedOut() {
    watch.heard(1, millis(600));
    now = millis(1_000);
  }

  @Test
  void aVoterNeitherStartsNorSupportsAnotherElectionUntilItsWaitIsOver() {
    watch.votedFor("a", 2, now);
    assertEquals(millis(4_800), watch.timeoutNanos(millis(5_799)));
    assertTrue(watch.untilDueNanos(millis(5_799), 0) > 0);
    assertTrue(watch.wouldDisrupt("b", millis(5_799)));
    assertFalse(watch.wouldDisrupt("a", millis(5_799)), "its own candidate has given up");

    assertEquals(millis(300), watch.timeoutNanos(millis(5_800)));
    assertTrue(watch.untilDueNanos(millis(5_800), 0) <= 0);
    assertFalse(watch.wouldDisrupt("b", millis(5_800)));
  }

  @Test
  void aQuickElectionLeavesTheTimeoutAsItWas() {
    watch.votedFor("a", 2, now);
    assertEquals(millis(300), watch.untilDueNanos(now, 0), "the timer must not sleep longer");
    watch.heard(2, millis(1_020));
    assertEquals(millis(300), watch.timeoutNanos(millis(1_020)));
    assertFalse(watch.wouldDisrupt("b", millis(1_020)));
  }

  @Test
  void aSlowElectionAfterATimeoutLengthensTheTimeout() {
    watch.votedForItself(now);
    watch.leads(2, millis(2_500));
    assertEquals(millis(4_800), watch.timeoutNanos(millis(2_500)));
  }

  @Test
  void aWinnerThatIsSlowToBecomeReadyKeepsALongTimeoutWhenItsWaitIsOver() {
    watch.votedForItself(now);
    VoteAnswer answer = ask(false);
    now = millis(1_400);
    answer.complete(response(true), null);
    assertEquals(millis(1_200), watch.timeoutNanos(millis(5_800)));
    watch.electionAdvanced(millis(2_500));
    assertEquals(millis(4_800), watch.timeoutNanos(millis(5_800)));
    assertTrue(watch.leads(2, millis(2_600)), "its predecessor had timed out");
  }

  @Test
  void aSlowElectionAfterADeathLeavesTheTimeoutAsItWas() {
    watch.connectionLost(now);
    watch.asked(now);
    watch.votedFor("a", 2, now);
    watch.heard(2, millis(2_500));
    assertEquals(millis(300), watch.timeoutNanos(millis(2_500)));
  }

  @Test
  void aVoteForALeaderThatWasAlreadyHeardOpensNoElection() {
    watch.heard(2, now);
    watch.votedFor("a", 2, now);
    assertEquals(0, watch.awaitsResultNanos(now));
  }

  @Test
  void aFixedTimeoutAlsoLimitsTheWaitForTheResult() {
    Duration fixed = Duration.ofMillis(500);
    LeaderWatch configured = new LeaderWatch(new Patience(fixed, fixed), 0, 0);
    configured.votedForItself(now);
    assertEquals(fixed.toNanos(), configured.awaitsResultNanos(now));
  }

  @Test
  void aClosedConnectionShortensTheWait() {
    watch.votedFor("a", 2, now);
    watch.connectionLost(millis(1_010));
    assertEquals(millis(20), watch.awaitsResultNanos(millis(1_010)));
  }

  @Test
  void aDeniedVoteShortensTheWaitAndAGrantedOneDoesNot() {
    watch.votedForItself(now);
    VoteAnswer first = ask(false);
    VoteAnswer second = ask(false);
    now = millis(1_010);
    first.complete(response(true), null);
    assertEquals(millis(4_790), watch.awaitsResultNanos(now));
    second.complete(response(false), null);
    assertEquals(millis(20), watch.awaitsResultNanos(now));
    assertEquals(List.of(response(true), response(false)), passedOn);
  }

  @Test
  void aFailedRequestShortensOnlyTheElectionThatSentIt() {
    VoteAnswer earlier = ask(false);
    now = millis(2_000);
    watch.votedForItself(now);
    VoteAnswer current = ask(false);
    now = millis(2_010);
    earlier.complete(null, new IOException("closed"));
    assertEquals(millis(4_790), watch.awaitsResultNanos(now));
    current.complete(null, new IOException("closed"));
    assertEquals(millis(20), watch.awaitsResultNanos(now));
  }

  @Test
  void aPreVoteCountsOnlyIfTheLeaderIsStillMissingAndNoElectionIsOpen() {
    ask(true).complete(response(true), null);

    VoteAnswer beforeHeartbeat = ask(true);
    now = millis(1_010);
    watch.heard(1, now);
    beforeHeartbeat.complete(response(true), null);

    now = millis(2_000);
    VoteAnswer beforeVote = ask(true);
    watch.votedFor("a", 2, now);
    beforeVote.complete(response(true), null);

    assertEquals(List.of(response(true), response(false), response(false)), passedOn);
  }
}
