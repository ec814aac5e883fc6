package io.cairn.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PatienceTest {
  private static final long BEGIN = -5_000_000_000L; // System.nanoTime() may be negative
  private final Patience patience = new Patience(Duration.ofMillis(300), Patience.LONGEST);

  private static long at(double seconds) {
    return BEGIN + (long) (seconds * 1e9);
  }

  private long millis(double seconds) {
    return TimeUnit.NANOSECONDS.toMillis(patience.nanos(at(seconds)));
  }

  private void late(double seconds, long millis) {
    patience.waited(TimeUnit.MILLISECONDS.toNanos(millis), at(seconds));
  }

  @Test
  void itIsShortWhereAllIsCalm() {
    for (double second = 0; second < 100; second += 0.03) {
      late(second, 31);
    }
    assertEquals(300, millis(100));
  }

  @Test
  void oneStandstillIsNoMeasure() {
    late(1, 4_000);
    late(1.2, 4_000);
    late(20, 4_000);
    assertEquals(300, millis(21));
    assertEquals(4_000, TimeUnit.NANOSECONDS.toMillis(patience.latestNanos(at(21))));
  }

  @Test
  void whatIsLateAgainAndAgainLengthensItAMinute() {
    late(1, 500);
    late(11, 900);
    late(21, 700);
    assertEquals(3 * 500, millis(22));
    late(31, 5_000);
    late(41, 5_000);
    late(51, 5_000);
    assertEquals(10_000, millis(52), "not longer than the longest");
    assertEquals(300, millis(130));
  }

  @Test
  void eachLeaderThatWasLostForNothingDoublesItAndEachCalmMinuteHalvesIt() {
    patience.wasTooShort(at(0));
    patience.wasTooShort(at(1));
    assertEquals(1_200, millis(2));
    assertEquals(600, millis(62));
    assertEquals(300, millis(122));
    for (int i = 0; i < 1_000; i++) {
      patience.wasTooShort(at(200));
    }
    assertEquals(10_000, millis(200));
  }

  @Test
  void withEqualBoundsItIsWhatWasSet() {
    Patience set = new Patience(Duration.ofMillis(700), Duration.ofMillis(700));
    for (int i = 0; i < 60; i++) {
      set.waited(at(3) - BEGIN, at(i));
      set.wasTooShort(at(i));
    }
    assertEquals(Duration.ofMillis(700).toNanos(), set.nanos(at(60)));
  }

  @Test
  void aDelayThatMustBeAllowedForHasAnEffectAtOnceThatFadesByTheMinute() {
    patience.allowFor(TimeUnit.MILLISECONDS.toNanos(100), at(0));
    assertEquals(300, millis(0));
    patience.allowFor(TimeUnit.MILLISECONDS.toNanos(700), at(1));
    assertEquals(2_400, millis(1));
    assertEquals(1_200, millis(62));
    patience.allowFor(Long.MAX_VALUE, at(63));
    assertEquals(10_000, millis(63));
  }

  @Test
  void itStaysBetweenItsBoundsWhateverHappens() {
    long seed = new Random().nextLong();
    Random random = new Random(seed);
    double now = 0;
    for (int i = 0; i < 20_000; i++) {
      now += random.nextDouble() * (random.nextInt(100) == 0 ? 400 : 1);
      if (random.nextInt(50) == 0) {
        patience.wasTooShort(at(now));
      } else {
        patience.waited((long) (Math.abs(random.nextGaussian()) * 1e9), at(now));
      }
      long millis = millis(now);
      assertTrue(millis >= 300 && millis <= 10_000, millis + " ms, seed " + seed);
    }
  }
}
