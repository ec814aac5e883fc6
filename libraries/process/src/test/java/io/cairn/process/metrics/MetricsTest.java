package io.cairn.process.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MetricsTest {
  @Test
  void aLabelIsVisibleWhateverItIsCalled() {
    try (Metrics metrics = Metrics.ofThisProcess()) {
      metrics
          .registry()
          .counter("cairn.test", "job", "a\n\u001b[2J\u202eb", "other", "c")
          .increment();
      String line = "cairn_test_total{job=\"a\\\\n\\\\x1b[2J\\\\u202eb\",other=\"c\"} 1.0\n";
      assertTrue(metrics.page().contains(line), metrics.page());
    }
  }

  @Test
  @Tag("slow")
  void aProcessTellsItsClockAndWhenItsCertificateEnds() {
    try (Metrics metrics = Metrics.ofThisProcess()) {
      double before = System.currentTimeMillis() / 1e3;
      double clock = value(metrics.page(), "cairn_clock_seconds");
      assertTrue(clock >= before && clock <= System.currentTimeMillis() / 1e3, () -> "" + clock);
      assertEquals(
          Double.POSITIVE_INFINITY, value(metrics.page(), "cairn_certificate_end_seconds"));
      metrics.certificateEnds(() -> Instant.ofEpochSecond(1_800_000_000));
      assertEquals(1.8e9, value(metrics.page(), "cairn_certificate_end_seconds"));
    }
  }

  private static double value(String page, String name) {
    String line = page.lines().filter(any -> any.startsWith(name + " ")).findFirst().orElseThrow();
    String value = line.substring(name.length() + 1);
    return value.equals("+Inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(value);
  }
}
