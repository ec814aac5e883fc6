package io.cairn.agent.tap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SamplingPaceTest {
  private static final int SECONDS = 60;

  @Test
  void aRepeatingInputIsSampledAtAllOfItsPlaces() {
    SamplingPace pace = new SamplingPace(0);
    pace.set(10, 1);
    Set<Long> places = new HashSet<>();
    long sampledAt = 0;
    for (long record = 0; record < SECONDS * 200; record++) {
      long now = TimeUnit.MILLISECONDS.toNanos(5 * record);
      if (pace.admits(now, now - sampledAt)) {
        sampledAt = now;
        places.add(record < 1_000 ? 0 : record % 10); // The first burst does not count.
      }
    }
    assertEquals(10, places.size());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 10, 100})
  void aBusyOutputKeepsToTheRateAndLeavesRoomForARareOne(int rate) {
    SamplingPace pace = new SamplingPace(0);
    pace.set(rate, 2);
    int busy = 0;
    int rare = 0;
    long busyAt = -TimeUnit.HOURS.toNanos(1);
    long rareAt = busyAt;
    for (long millis = 1; millis <= SECONDS * 1_000; millis++) {
      long now = TimeUnit.MILLISECONDS.toNanos(millis);
      if (pace.admits(now, now - busyAt)) {
        busy++;
        busyAt = now;
      }
      if (millis % 5_000 == 0 && pace.admits(now, now - rareAt)) {
        rare++;
        rareAt = now;
      }
    }
    assertEquals(SECONDS / 5, rare);
    int all = busy + rare;
    assertTrue(all >= SECONDS * rate && all <= (SECONDS + 1) * rate + 1, all + " samples");
  }
}
