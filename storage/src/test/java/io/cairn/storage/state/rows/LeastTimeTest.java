package io.cairn.storage.state.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LeastTimeTest {

  @Test
  void itIsTheLeastOfAllAfterEachChange() {
    Random random = new Random(7);
    for (int count : new int[] {1, 2, 3, 5, 8, 100}) {
      LeastTime least = new LeastTime(count);
      long[] times = new long[count];
      Arrays.fill(times, Long.MAX_VALUE);
      for (int i = 0; i < 2_000; i++) {
        int place = random.nextInt(count);
        times[place] = random.nextInt(4) == 0 ? Long.MAX_VALUE : random.nextInt(50) - 25;
        least.set(place, times[place]);
        long expected = Arrays.stream(times).min().orElseThrow();
        assertEquals(expected, least.least(), () -> Arrays.toString(times));
        assertEquals(expected, times[least.place()]);
      }
    }
  }
}
