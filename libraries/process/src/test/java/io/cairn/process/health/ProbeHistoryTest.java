package io.cairn.process.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProbeHistoryTest {
  private long millis;
  private final ProbeHistory history = new ProbeHistory(() -> millis * 1_000_000);

  @BeforeEach
  void passTheFirstProbe() {
    probe(8, "");
  }

  private Reading after(int seconds) {
    for (int i = 0; i < seconds; i++) {
      millis += 1_000;
      Reading unused = history.reading();
    }
    return history.reading();
  }

  private void probe(int seconds, String failure) {
    history.begun();
    Reading unused = after(seconds);
    history.ended(failure);
  }

  @Test
  void aSlowFirstProbeIsForgiven() {
    assertEquals(Reading.HEALTHY, after(1));
  }

  @Test
  void aProbeThatHangsCountsFromItsStart() {
    history.begun();
    assertEquals(Reading.HEALTHY, after(2));
    assertEquals(Reading.failing(12_000, ProbeHistory.NO_ANSWER), after(10));
  }

  @Test
  void slowProbesAddUpAlthoughTheyPass() {
    probe(5, "");
    probe(5, "");
    assertEquals(Reading.failing(10_000, ProbeHistory.NO_ANSWER), history.reading());
  }

  private Reading warmUp(int seconds, String failure) {
    history.begun();
    history.warmsUp();
    assertTrue(after(seconds).isFailing());
    history.ended(failure);
    return history.reading();
  }

  @Test
  void aWarmUpCountsWhileItHangsAndIsForgottenWhenItPasses() {
    assertEquals(Reading.HEALTHY, warmUp(24, ""));
    probe(5, "");
    assertEquals(Reading.failing(5_000, ProbeHistory.NO_ANSWER), history.reading());
  }

  @Test
  void aWarmUpThatTakesTooLongCounts() {
    assertEquals(Reading.failing(25_000, ProbeHistory.NO_ANSWER), warmUp(25, ""));
  }

  @Test
  void aWarmUpThatFailsCounts() {
    assertEquals(Reading.failing(8_000, "refused"), warmUp(8, "refused"));
  }

  @Test
  void aWarmUpDoesNotEraseAnEarlierTrouble() {
    probe(0, "refused");
    probe(0, "");
    assertEquals(8_000, warmUp(8, "").troubleMillis());
  }

  @Test
  void aPauseOfTheProcessIsNoTrouble() {
    history.begun();
    millis += 60_000;
    history.ended("");
    assertEquals(Reading.HEALTHY, history.reading());
  }

  @Test
  void otherWorkExcusesAWaitButNotForEver() {
    history.begun();
    for (int second = 0; second < 25; second++) {
      history.busy();
      assertFalse(after(1).isFailing());
    }
    for (int second = 0; second < 3; second++) {
      history.busy();
      millis += 1_000;
    }
    assertTrue(history.reading().isFailing());
  }

  @Test
  void onlySeveralPassesInARowEndATrouble() {
    probe(0, "refused");
    for (int i = 0; i < ProbeHistory.PASSES; i++) {
      assertEquals("refused", after(1).why());
      probe(0, "");
    }
    assertEquals(new Reading(0, 0, 9_000, ""), history.reading());
  }
}
