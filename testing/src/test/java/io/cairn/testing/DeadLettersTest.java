package io.cairn.testing;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.DeadLetter;
import io.cairn.api.Stream;
import io.cairn.api.Windows;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Broken, late and refused records all reach the job's one dead-letter sink, exactly once. */
class DeadLettersTest {
  record Sale(String shop, long cents, Instant at) {
    @Override
    public String toString() {
      return shop + " " + cents;
    }
  }

  /** A line is a shop, an amount and a second. A dash stands for null. */
  private static Sale parse(String line) {
    String[] cells = line.split(" ", -1);
    return new Sale(
        cells[0].equals("-") ? null : cells[0],
        Long.parseLong(cells[1]),
        cells[2].equals("-") ? null : Instant.ofEpochSecond(Long.parseLong(cells[2])));
  }

  private static Stream<Sale> totals(Stream<String> lines) {
    return lines
        .map(DeadLettersTest::parse, Sale.class)
        .withWatermarks(Sale::at, ZERO)
        .validate(sale -> sale.cents() > 0, "the amount is not positive")
        .keyBy(Sale::shop, String.class)
        .window(Windows.tumbling(ofSeconds(10)))
        .reduce("totals", 2, (a, b) -> new Sale(a.shop(), a.cents() + b.cents(), b.at()));
  }

  private static String describe(DeadLetter letter) {
    return "%s at %s: %s: %s"
        .formatted(letter.kind(), letter.operator(), letter.text(), letter.reason());
  }

  @Test
  void eachKindReachesTheSinkOnceThroughAFailure() throws Exception {
    try (var run = StreamRun.of(String.class, DeadLettersTest::totals, DeadLetter.OUTPUT)) {
      run.process("a 1 1", "a 2 -", "a -3 2", "a 4 3", "a 5 15");
      run.checkpoint();
      run.process("a 6 4", "- 7 16");
      run.fail();
      run.endOfInput();

      assertEquals("[a 5, a 5]", run.emitted().toString());
      assertEquals(
          List.of(
              "BROKEN at test-input: a 2: the record has no timestamp: the timestamp"
                  + " function gave null",
              "LATE at totals: a 6: the record came too late: the watermark had passed its"
                  + " timestamp 1970-01-01T00:00:04Z",
              "REFUSED at test-input: a -3: the amount is not positive",
              "REFUSED at totals: null 7: the key is null"),
          run.emitted(DeadLetter.OUTPUT).stream().map(DeadLettersTest::describe).sorted().toList());
    }
  }

  @Test
  void withoutASinkARefusedRecordFailsTheTaskWithBothWaysOut() throws Exception {
    for (String line : List.of("a -3 2", "- 7 16", "a 2 -")) {
      try (var run = StreamRun.of(String.class, DeadLettersTest::totals)) {
        String message =
            assertThrows(IllegalStateException.class, () -> run.process(line)).getMessage();

        assertTrue(message.contains("JobBuilder.deadLetters"), message);
        assertTrue(message.contains("cairn job bad-records"), message);
      }
    }
  }

  @Test
  void aTextIsCutOffAndLosesWhatADatabaseWouldRefuse() {
    String text = "\0" + "😀".repeat(DeadLetter.MAX_CHARACTERS);

    String stored = DeadLetter.of(DeadLetter.Kind.BROKEN, "", text, "why").text();

    assertEquals("\uFFFD" + "😀".repeat(DeadLetter.MAX_CHARACTERS - 1), stored);
  }
}
