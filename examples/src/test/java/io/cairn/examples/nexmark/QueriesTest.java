package io.cairn.examples.nexmark;

import static io.cairn.api.Serializers.records;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Stream;
import io.cairn.testing.StreamRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Exact, whatever happens to the tasks: they fail, are rescaled and get a new version. */
@Tag("slow")
class QueriesTest {
  private static final int EVENTS = 4_000;
  private static final int PER_SECOND = 100;
  private static final Duration LATENESS = Duration.ofSeconds(1);
  private static final List<Bid> BIDS = bids();

  /** Out of order by up to half a second. */
  private static List<Bid> bids() {
    Events events = new Events(PER_SECOND);
    List<Bid> bids =
        new ArrayList<>(
            LongStream.range(0, EVENTS)
                .mapToObj(events::event)
                .map(Event::bid)
                .flatMap(Optional::stream)
                .toList());
    for (int from = 0; from + PER_SECOND / 2 < bids.size(); from += PER_SECOND / 2) {
      Collections.shuffle(bids.subList(from, from + PER_SECOND / 2), new Random(from));
    }
    return bids;
  }

  private static <R> List<R> run(BiFunction<Queries, Stream<Bid>, Stream<R>> query)
      throws Exception {
    try (var run = StreamRun.of(records(Bid.class), bids -> of(query, bids, 2))) {
      run.process(part(0));
      run.checkpoint();
      run.process(part(1));
      run.fail();
      run.rescale(3);
      run.process(part(2));
      run.clockReaches(Instant.ofEpochSecond(15));
      run.upgrade(bids -> of(query, bids, 1));
      run.process(part(3));
      run.fail();
      run.endOfInput();
      return run.emitted();
    }
  }

  private static <R> Stream<R> of(
      BiFunction<Queries, Stream<Bid>, Stream<R>> query, Stream<Bid> bids, int parallelism) {
    return query.apply(new Queries(parallelism), bids.withWatermarksMillis(Bid::at, LATENESS));
  }

  private static Bid[] part(int number) {
    int size = BIDS.size() / 4;
    return BIDS.subList(number * size, number == 3 ? BIDS.size() : (number + 1) * size)
        .toArray(Bid[]::new);
  }

  private static void assertSame(List<?> expected, List<?> found) {
    assertEquals(
        expected.stream().map(Object::toString).sorted().toList(),
        found.stream().map(Object::toString).sorted().toList());
  }

  @Test
  void bidsAsTheyAreInEurosAndForSomeAuctions() throws Exception {
    assertSame(BIDS, run(Queries::q0));
    assertSame(PlainQueries.q1(BIDS), run(Queries::q1));
    assertSame(PlainQueries.q2(BIDS), run(Queries::q2));
  }

  @Test
  void theHottestAuctions() throws Exception {
    assertSame(PlainQueries.q5(BIDS), run(Queries::q5));
  }

  @Test
  void theHighestBids() throws Exception {
    assertSame(PlainQueries.q7(BIDS), run(Queries::q7));
  }

  @Test
  void whoBidsUntilHeIsSilent() throws Exception {
    List<Queries.Activity> sessions = run(Queries::q11);
    assertTrue(sessions.size() > 10);
    assertSame(PlainQueries.q11(BIDS), sessions);
  }

  @Test
  void byTheClockTheTotalsAreRight() throws Exception {
    Map<Long, Long> totals = new TreeMap<>();
    run(Queries::q12).forEach(each -> totals.merge(each.bidder(), each.bids(), Long::sum));
    assertEquals(PlainQueries.totals(BIDS), totals);
  }
}
