package io.cairn.examples.nexmark;

import static io.cairn.api.Serializers.records;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Stream;
import io.cairn.testing.StreamRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exact, whatever happens to the tasks: they fail, are rescaled and get a new version. */
@Tag("slow")
class JoinQueriesTest {
  private static final int EVENTS = 6_000;
  private static final int PER_SECOND = 100;
  private static final Duration LATENESS = Duration.ofSeconds(1);
  private static final List<Event> ALL = events();
  private static final PlainJoinQueries PLAIN = new PlainJoinQueries(ALL);

  /** For a query whose results are many more than its bids. */
  private static final List<Event> SOME = ALL.subList(0, 800);

  /** Out of order by up to half a second. */
  private static List<Event> events() {
    Events events = new Events(PER_SECOND);
    List<Event> all = new ArrayList<>(LongStream.range(0, EVENTS).mapToObj(events::event).toList());
    for (int from = 0; from + PER_SECOND / 2 < all.size(); from += PER_SECOND / 2) {
      Collections.shuffle(all.subList(from, from + PER_SECOND / 2), new Random(from));
    }
    return all;
  }

  private static <R> List<R> run(
      List<Event> all, BiFunction<Integer, Stream<Event>, Stream<R>> query) throws Exception {
    try (var run = StreamRun.of(records(Event.class), events -> of(query, events, 2))) {
      run.process(part(all, 0));
      run.checkpoint();
      run.process(part(all, 1));
      run.fail();
      run.rescale(3);
      run.process(part(all, 2));
      run.upgrade(events -> of(query, events, 1));
      run.process(part(all, 3));
      run.fail();
      run.endOfInput();
      return run.emitted();
    }
  }

  private static <R> Stream<R> of(
      BiFunction<Integer, Stream<Event>, Stream<R>> query, Stream<Event> events, int parallelism) {
    return query.apply(parallelism, events.withWatermarksMillis(Event::at, LATENESS));
  }

  private static <R> List<R> joined(Function<JoinQueries, Stream<R>> query) throws Exception {
    return joined(ALL, query);
  }

  private static <R> List<R> joined(List<Event> all, Function<JoinQueries, Stream<R>> query)
      throws Exception {
    return run(all, (parallelism, events) -> query.apply(new JoinQueries(parallelism, events)));
  }

  private static <R> List<R> told(Function<StatisticQueries, Stream<R>> query) throws Exception {
    return run(
        ALL,
        (parallelism, events) ->
            query.apply(new StatisticQueries(parallelism, new Queries(parallelism).bids(events))));
  }

  private static Event[] part(List<Event> all, int number) {
    int size = all.size() / 4;
    return all.subList(number * size, number == 3 ? all.size() : (number + 1) * size)
        .toArray(Event[]::new);
  }

  /** The last one of each key. */
  private static <K, R> Collection<R> last(List<R> all, Function<R, K> key) {
    Map<K, R> last = new LinkedHashMap<>();
    all.forEach(each -> last.put(key.apply(each), each));
    return last.values();
  }

  private static void assertSame(Collection<?> expected, Collection<?> found) {
    assertTrue(expected.size() > 2, "too few to tell: " + expected);
    assertEquals(
        expected.stream().map(Object::toString).sorted().toList(),
        found.stream().map(Object::toString).sorted().toList());
  }

  @Test
  void whatIsSoldNearby() throws Exception {
    assertSame(PLAIN.q3(), joined(JoinQueries::q3));
  }

  @Test
  void averagePrices() throws Exception {
    assertSame(PLAIN.q4(), last(joined(JoinQueries::q4), JoinQueries.Average::of));
    assertSame(PLAIN.q6(), last(joined(JoinQueries::q6), JoinQueries.Average::of));
  }

  @Test
  void whoSellsAsSoonAsHeComes() throws Exception {
    assertSame(PLAIN.q8(), joined(JoinQueries::q8));
  }

  @Test
  void winningBids() throws Exception {
    assertSame(PLAIN.q9(), joined(JoinQueries::q9));
  }

  @Test
  void bidsWithTheirAuctions() throws Exception {
    assertSame(PLAIN.q20(), joined(JoinQueries::q20));
    assertSame(new PlainJoinQueries(SOME).q23(), joined(SOME, JoinQueries::q23));
  }

  @Test
  void reportsByDayAndChannel() throws Exception {
    assertEquals(PLAIN.q15(), List.copyOf(last(told(StatisticQueries::q15), Report::of)));
    assertSame(PLAIN.q16(), last(told(StatisticQueries::q16), Report::of));
  }

  @Test
  void pricesByAuction() throws Exception {
    assertSame(
        PLAIN.q17(),
        last(told(StatisticQueries::q17), each -> List.of(each.auction(), each.day())));
    assertSame(PLAIN.q19(), last(told(StatisticQueries::q19), StatisticQueries.Top::auction));
  }

  @Test
  void bidsWithWhatATableSays(@TempDir Path directory) throws Exception {
    Path table = Files.writeString(directory.resolve("table.csv"), "key,value\n1000,a\n1007,b\n");
    List<Queries.Valued> expected = new ArrayList<>();
    for (Event event : ALL) {
      event
          .bid()
          .filter(bid -> bid.auction() == 1_000 || bid.auction() == 1_007)
          .ifPresent(
              b ->
                  expected.add(
                      new Queries.Valued(
                          b.auction(),
                          b.bidder(),
                          b.price(),
                          b.at(),
                          b.auction() == 1_000 ? "a" : "b")));
    }
    assertSame(
        expected,
        run(
            ALL,
            (parallelism, events) -> {
              Queries queries = new Queries(parallelism);
              return queries.q13(queries.bids(events), table);
            }));
  }

  @Test
  void lastBids() throws Exception {
    assertSame(
        PLAIN.q18(), last(told(StatisticQueries::q18), b -> List.of(b.auction(), b.bidder())));
  }
}
