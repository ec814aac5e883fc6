package io.cairn.agent.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.protocol.v1.CoordinatorMessage;
import io.cairn.protocol.v1.HeartbeatReply;
import io.cairn.protocol.v1.JobView;
import org.junit.jupiter.api.Test;

class LeaderSilenceTest {

  private static final long TICK = 25;

  private final LeaderSilence silence = new LeaderSilence(TICK);
  private long now = 1_000_000;

  @Test
  void silenceIsWhatPassesWhileThisAgentListens() {
    silence.tick(now);
    silence.received(now);
    assertEquals(700, listen(700));
    silence.received(now);
    assertEquals(0, silence.tick(now));
  }

  @Test
  void aStandstillOfThisAgentIsNoSilenceOfTheLeader() {
    silence.tick(now);
    silence.received(now);
    listen(100);
    now += 5_000;
    assertEquals(100 + 2 * TICK, silence.tick(now));
    assertEquals(100 + 2 * TICK + 600, listen(600), "a dead leader is found out all the same");
  }

  @Test
  void aLeaderMayMissTwoHeartbeatsAndBeSilentForAMoment() {
    assertFalse(silence.isTooLong(600, 100));
    assertTrue(silence.isTooLong(601, 100));
    assertFalse(silence.isTooLong(1_500, 500));
    assertTrue(silence.isTooLong(1_501, 500));
  }

  @Test
  void aLeaderThatOftenAnswersLateGetsMoreTime() {
    silence.sessionBegan(now);
    for (int times = 0; times < 3; times++) {
      listen(5_000);
      silence.received(now);
    }

    assertFalse(silence.isTooLong(listen(1_500), 100));
  }

  @Test
  void theTimeWithoutALeaderDoesNotLengthenTheTimeoutOfTheNextSession() {
    silence.sessionBegan(now);
    for (int times = 0; times < 3; times++) {
      listen(5_000);
      silence.sessionBegan(now);
    }

    assertTrue(silence.isTooLong(listen(1_500), 100));
  }

  private long listen(long millis) {
    long lasts = 0;
    for (long passed = 0; passed < millis; passed += TICK) {
      now += TICK;
      lasts = silence.tick(now);
    }
    return lasts;
  }

  @Test
  void aBusyLeaderIsWaitedForAsLongAsItAsks() {
    silence.notePatience(CoordinatorMessage.newBuilder().setPatienceMillis(9_000).build());
    silence.notePatience(
        CoordinatorMessage.newBuilder().setView(JobView.getDefaultInstance()).build());
    assertFalse(silence.isTooLong(9_000, 500));
    assertTrue(silence.isTooLong(9_001, 500));
    silence.notePatience(
        CoordinatorMessage.newBuilder()
            .setHeartbeatReply(HeartbeatReply.getDefaultInstance())
            .build());
    assertTrue(silence.isTooLong(1_501, 500));
  }
}
