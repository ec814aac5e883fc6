package io.cairn.agent.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** Whoever was told to wait for credit is woken when there is some. */
final class CreditsTest {
  private final Credits credits = new Credits();
  private int told;

  CreditsTest() {
    credits.onCredit(() -> told++);
    credits.grant(4);
  }

  private void take(int count) throws ChannelException {
    for (int i = 0; i < count; i++) {
      credits.take();
    }
  }

  @Test
  void aSenderThatPausesIsWokenThoughItAskedAgainWhetherThereIsAny() throws ChannelException {
    take(4);
    credits.grant(2);
    take(1);
    assertTrue(credits.isOverdrawn());
    assertTrue(credits.isReady(), "one is left");
    credits.grant(1);
    assertEquals(1, told);
    assertFalse(credits.isOverdrawn());
  }

  @Test
  void theCreditsOfAClosedChannelAreNoExtraCredit() throws ChannelException {
    take(3);
    credits.grant(3);
    assertFalse(credits.isOverdrawn());
  }

  @Test
  void whoDoesNotWaitIsNotDisturbed() throws ChannelException {
    take(2);
    assertTrue(credits.isReady());
    assertFalse(credits.isOverdrawn());
    credits.grant(2);
    assertEquals(0, told);
  }

  /** Any questions in any order: once all credit is back, nobody is left waiting. */
  @Test
  void noOrderOfQuestionsLeavesASenderAsleep() throws ChannelException {
    for (long seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      Credits each = new Credits();
      boolean[] waits = new boolean[1];
      each.onCredit(() -> waits[0] = false);
      each.grant(4);
      int out = 0;
      for (int step = 0; step < 100; step++) {
        switch (random.nextInt(4)) {
          case 0 -> waits[0] |= !each.isReady();
          case 1 -> waits[0] |= each.isOverdrawn();
          case 2 -> {
            if (each.isReady()) {
              each.take();
              out++;
            } else {
              waits[0] = true;
            }
          }
          default -> {
            int back = random.nextInt(out + 1);
            each.grant(back);
            out -= back;
          }
        }
      }
      each.grant(out);
      assertFalse(waits[0], "seed " + seed);
    }
  }
}
