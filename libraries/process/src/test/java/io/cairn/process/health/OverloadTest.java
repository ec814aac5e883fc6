package io.cairn.process.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class OverloadTest {
  private static final Reading TROUBLE = Reading.failing(30_000, ProbeHistory.NO_ANSWER);

  private static Overload after(Double... slowdowns) {
    Overload overload = new Overload(List.of(slowdowns).iterator()::next);
    for (int i = 0; i < slowdowns.length; i++) {
      overload.look(List.of(Reading.HEALTHY, TROUBLE));
    }
    return overload;
  }

  @Test
  void anOrdinaryLoadExcusesNothing() {
    assertEquals(TROUBLE, after(1.0, 4.0, 3.0).discounted(TROUBLE));
  }

  @Test
  void aStarvedProcessGetsMoreTimeButIsNoHealthyPeer() {
    Overload overload = after(12.0, 12.0);
    assertEquals(new Reading(30_000, 10_000, 0, TROUBLE.why()), overload.discounted(TROUBLE));
    assertEquals(30_000, overload.stretched(10_000));
  }

  @Test
  void theExtraTimeIsBounded() {
    assertEquals(60_000, after(1_000.0).stretched(10_000));
  }

  @Test
  void onePauseOfTheProcessIsNoOverload() {
    assertEquals(10_000, after(1_000.0, 1.0, 1.0, 1.0, 1.0, 1.0, 1.0, 1.0).stretched(10_000));
  }

  @Test
  void aHealthyProcessMeasuresNothingAndForgetsItsLoad() {
    Overload overload = after(20.0);
    overload.look(List.of(Reading.HEALTHY));
    assertEquals(10_000, overload.stretched(10_000));
  }
}
