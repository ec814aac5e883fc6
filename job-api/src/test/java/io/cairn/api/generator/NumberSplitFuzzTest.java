package io.cairn.api.generator;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.ArrayList;
import java.util.List;

/** How far a generator has come is read from a checkpoint, or refused with one clear error. */
final class NumberSplitFuzzTest {

  @FuzzTest(maxDuration = "2m")
  void aSplitOfTheNumbersIsReadOrRefused(byte[] bytes) {
    try {
      NumberSplit read = NumberSplit.decode(bytes);
      assertArrayEquals(bytes, read.encode());
      List<NumberSplit> divided = new ArrayList<>(NumberSplit.divided(List.of(read)));
      assertTrue(divided.stream().allMatch(split -> split.next() >= read.next()));
    } catch (IllegalArgumentException refused) {
      assertTrue(String.valueOf(refused.getMessage()).startsWith("not a split of a generator"));
    }
  }
}
