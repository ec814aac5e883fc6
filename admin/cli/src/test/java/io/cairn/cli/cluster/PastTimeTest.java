package io.cairn.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CliException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PastTimeTest {
  private static final ZonedDateTime NOW =
      ZonedDateTime.parse("2027-01-31T08:00+01:00[Europe/Berlin]");

  @ParameterizedTest
  @CsvSource({
    "90m, 31T05:30",
    "1d 2H, 30T05:00",
    "2:30, 31T01:30",
    "22:00:00, 30T21:00",
    "Yesterday, 29T23:00",
    "2027-01-30, 29T23:00",
    "2027-01-30 02:30, 30T01:30",
    "2027-01-30T02:30:00Z, 30T02:30",
    "2027-01-30T02:30-05:00, 30T07:30"
  })
  void timesAreReadAsPeopleTypeThem(String typed, String utc) {
    assertEquals(Instant.parse("2027-01-" + utc + ":00Z"), PastTime.parse("--since", typed, NOW));
  }

  @Test
  void whatIsPrintedIsReadBackAndItsMutationsAreReadOrRefused() {
    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      Instant time = NOW.toInstant().minusSeconds(random.nextInt(5_000_000));
      StringBuilder text = new StringBuilder(PastTime.shown(time.toEpochMilli(), NOW.getZone()));
      assertEquals(time, PastTime.parse("--since", text.toString(), NOW), "seed " + seed);
      text.setCharAt(random.nextInt(text.length()), "09:-+ dhZé".charAt(random.nextInt(10)));
      try {
        assertNotNull(
            PastTime.parse("--since", text.substring(random.nextInt(text.length() + 1)), NOW));
      } catch (CliException refused) {
        assertTrue(refused.getMessage().contains("is no time; write"), "seed " + seed);
      }
    }
  }
}
