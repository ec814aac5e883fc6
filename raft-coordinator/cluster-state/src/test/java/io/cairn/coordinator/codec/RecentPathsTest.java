package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecentPathsTest {
  /** Snapshots of the replicated state list the paths in this order. */
  @Test
  void morePathsThanAreRememberedKeepTheirTextsAndTheOrderOfThose() {
    Random random = new Random(1);
    List<String> texts =
        Stream.generate(
                () ->
                    "segments/%d-%d-%s"
                        .formatted(
                            random.nextLong(1L << random.nextInt(40)),
                            random.nextInt(12),
                            Integer.toString(random.nextInt(1 << random.nextInt(20)), 36)))
            .limit(20_000)
            .toList();
    assertEquals(
        texts.stream().sorted().toList(),
        texts.stream().map(RecentPaths::of).sorted().map(SegmentPath::value).toList());
  }

  @Test
  void anInvalidPathIsRefusedEachTime() {
    for (int i = 0; i < 2; i++) {
      assertThrows(IllegalArgumentException.class, () -> RecentPaths.of("segments/../1-1-a"));
    }
  }
}
