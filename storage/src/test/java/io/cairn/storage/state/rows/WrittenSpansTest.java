package io.cairn.storage.state.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class WrittenSpansTest {
  private static final long PLENTY = 1 << 20;

  private record Row(long span, int hash) {}

  @Test
  void onlyOfNewSpansItIsKnownWhatIsNotThere() {
    WrittenSpans written = new WrittenSpans(new AtomicLong(PLENTY), 7);
    written.add(8, 0);
    written.add(8, 42);

    assertTrue(written.mayHave(7, 5), "an earlier attempt may have written it");
    assertTrue(written.mayHave(8, 0));
    assertTrue(written.mayHave(8, 42));
    assertFalse(written.mayHave(8, 5));
    assertFalse(written.mayHave(9, 42));
  }

  @Test
  void whereMemoryEndsTheOldestSpanIsGivenUp() {
    WrittenSpans written = new WrittenSpans(new AtomicLong(2_048), 0);
    written.add(1, 11);
    written.add(2, 12);
    written.add(3, 13);

    assertTrue(written.mayHave(1, 5));
    assertFalse(written.mayHave(2, 5));
    assertFalse(written.mayHave(3, 5));
  }

  @Test
  void noRowIsDeniedWhateverTheBudgetAndAllMemoryGoesBack() {
    for (long seed = 1; seed <= 50; seed++) {
      Random random = new Random(seed);
      long bytes = random.nextInt(1 << random.nextInt(8, 18));
      AtomicLong budget = new AtomicLong(bytes);
      WrittenSpans written = new WrittenSpans(budget, -3);
      List<Row> rows = new ArrayList<>();
      for (int step = 0; step < 5_000; step++) {
        Row row = new Row(step / 1_000 + random.nextInt(-4, 2), random.nextInt(-2_000, 2_000));
        written.add(row.span(), row.hash());
        rows.add(row);
        if (random.nextInt(2_000) == 0) {
          written.giveUp(row.span());
        }
        Row asked = rows.get(random.nextInt(rows.size()));
        assertTrue(written.mayHave(asked.span(), asked.hash()), "seed " + seed);
        assertTrue(budget.get() >= 0, "seed " + seed);
      }
      written.giveUp(Long.MAX_VALUE);
      assertEquals(bytes, budget.get(), "seed " + seed);
    }
  }
}
