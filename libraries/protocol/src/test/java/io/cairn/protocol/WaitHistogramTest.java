package io.cairn.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.protocol.v1.WaitCounts;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WaitHistogramTest {
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void quantilesAreWithinABucketAfterTheWireAndAMerge(long seed) {
    Random random = new Random(seed);
    double[] waits = random.doubles(2_000).map(one -> 2 + Math.exp(one * 12)).toArray();
    WaitHistogram all = new WaitHistogram();
    for (int from = 0; from < waits.length; from += 100) {
      WaitHistogram part = new WaitHistogram();
      Arrays.stream(waits, from, from + 100).forEach(wait -> part.add(wait, 3));
      all.add(WaitHistogram.of(part.toMessage()));
    }
    Arrays.sort(waits);

    assertEquals(6_000, all.records());
    assertEquals(1, all.quantileMillis(0.5) / waits[999], 0.1);
    assertEquals(1, all.quantileMillis(0.99) / waits[1_979], 0.1);
    assertEquals(1, all.sumMillis() / (3 * Arrays.stream(waits).sum()), 0.001);
    assertEquals(3_000, (double) all.recordsUpTo(waits[999]), 90);
    assertEquals(6_000, all.recordsUpTo(Double.POSITIVE_INFINITY));
  }

  @Test
  void aMessageWithAnUnknownBucketOrANegativeCountIsRefused() {
    for (WaitCounts.Builder wrong :
        List.of(
            WaitCounts.newBuilder().setFirstBucket(-1).addCounts(1),
            WaitCounts.newBuilder().setFirstBucket(Integer.MAX_VALUE).addCounts(1),
            WaitCounts.newBuilder().addCounts(-1))) {
      assertThrows(IllegalArgumentException.class, () -> WaitHistogram.of(wrong.build()));
    }
  }
}
