package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;

/** How far a file source has come is read from a checkpoint, or refused with one clear error. */
final class FileSplitsFuzzTest {
  private static final byte NEWEST_VERSION = 5;

  @FuzzTest(maxDuration = "2m")
  void aSplitOfAFileIsReadOrRefused(byte[] bytes) {
    try {
      FileSplit read = FileSplit.decode(bytes);
      assertArrayEquals(bytes, read.encode());
      assertTrue(read.left() >= 0);
    } catch (IllegalArgumentException refused) {
      boolean newer = bytes.length > 0 && bytes[0] > NEWEST_VERSION;
      String expected = newer ? "the position of a file source" : "not a split of a file source";
      assertTrue(String.valueOf(refused.getMessage()).startsWith(expected), refused.getMessage());
    }
  }
}
