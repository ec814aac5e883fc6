package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FileRateTest {
  private final FileRate rate = new FileRate();
  private long nowNanos;

  private List<String> warnings(int transactions, int filesEach, long intervalMillis) {
    List<String> warnings = new ArrayList<>();
    for (int i = 0; i < transactions; i++) {
      nowNanos += intervalMillis * 1_000_000;
      rate.count(filesEach, nowNanos).ifPresent(warnings::add);
    }
    return warnings;
  }

  @Test
  void anIntervalThatHasBecomeTooShortIsReportedOnceWithTheFilesOfADay() {
    assertEquals(List.of(), warnings(3 * (FileRate.TRANSACTIONS + 1), 2, 400));
    List<String> warnings = warnings(10_000, 2, 20);
    assertEquals(1, warnings.size());
    assertTrue(warnings.get(0).startsWith("would write 8640000 files a day"), warnings.get(0));
  }
}
