package io.cairn.cli.state;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class ProgressTest {
  private static final long SECOND = 1_000_000_000;

  private static void assertEndsWith(String end, String line) {
    assertTrue(line.endsWith(end), line);
  }

  @Test
  void theFirstBytesGiveNoTimeLeft() {
    assertEndsWith("16 B of 118.3 KiB", Progress.line("copying", 16, 121_139, SECOND / 3));
  }

  @Test
  void aFifthOfTheBytesOrSeveralMegabytesGiveTheTimeLeft() {
    assertEndsWith(", 3 s left", Progress.line("copying", 1_000, 4_000, SECOND));
    assertEndsWith(", 1 min 40 s left", Progress.line("copying", 1L << 25, 101L << 25, SECOND));
  }
}
