package io.cairn.testing;

import static io.cairn.api.Aggregates.all;
import static io.cairn.api.Aggregates.count;
import static io.cairn.api.Aggregates.max;
import static io.cairn.api.Aggregates.sumDecimal;
import static io.cairn.api.Windows.calendarDays;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.KeyedStream;
import io.cairn.api.SideOutput;
import io.cairn.api.Stream;
import io.cairn.api.WindowedStream;
import io.cairn.api.Windows;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** In Berlin, 2026-03-29 has 23 hours and 2026-10-25 has 25. */
class CalendarWindowsTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final SideOutput<Sale> LATE = new SideOutput<>("late", Sale.class);

  record Sale(String shop, Instant at, BigDecimal eur) {}

  record Total(String shop, LocalDate day, long sales, BigDecimal sum, BigDecimal largest) {}

  private static Instant at(String time) {
    return OffsetDateTime.parse(time).toInstant();
  }

  private static Sale sale(String time, String eur) {
    return new Sale("a", at(time), new BigDecimal(eur));
  }

  private static Total total(String day, long sales, String sum, String largest) {
    return new Total(
        "a", LocalDate.parse(day), sales, new BigDecimal(sum), new BigDecimal(largest));
  }

  /** The watermark lags by a year, so that only the test advances it. */
  private static Stream<Sale> timed(Stream<Sale> sales) {
    return sales.withWatermarks(Sale::at, ofDays(365));
  }

  private static KeyedStream<String, Sale> byShop(Stream<Sale> sales) {
    return sales.keyBy(Sale::shop, String.class);
  }

  private static Function<Stream<Sale>, Stream<Total>> totals(
      Windows windows, UnaryOperator<WindowedStream<String, Sale>> options) {
    return sales ->
        options
            .apply(byShop(timed(sales)).window(windows))
            .aggregate(
                "daily",
                all(count(), sumDecimal(Sale::eur), max(Sale::eur, BigDecimal.class)),
                (shop, day, all) ->
                    new Total(shop, day.startDate(BERLIN), all.first(), all.second(), all.third()),
                Total.class);
  }

  private static StreamRun<Sale, Total> run(Function<Stream<Sale>, Stream<Total>> job)
      throws Exception {
    StreamRun<Sale, Total> run = StreamRun.of(Sale.class, job, LATE);
    run.clockReaches(at("2027-01-01T00:00Z"));
    return run;
  }

  @Test
  void aDayEndsAtLocalMidnightWhenSummerTimeBeginsAndEnds() throws Exception {
    try (var run = run(totals(calendarDays(BERLIN), windows -> windows.lateTo(LATE)))) {
      run.process(
          sale("2026-03-29T00:00+01:00", "0.10"),
          sale("2026-03-30T00:00+02:00", "5"),
          sale("2026-03-29T23:59:59.999+02:00", "0.20"),
          sale("2026-10-25T00:00+02:00", "7"),
          sale("2026-10-25T23:30+01:00", "1"));
      run.timeReaches(at("2026-03-29T23:59:59.999+02:00"));
      assertEquals(List.of(), run.emitted());
      run.timeReaches(at("2026-03-30T00:00+02:00"));
      assertEquals(List.of(total("2026-03-29", 2, "0.30", "0.20")), run.emitted());
      run.rescale(2);
      run.timeReaches(at("2026-10-25T23:59+01:00"));
      assertEquals(2, run.emitted().size());
      run.timeReaches(at("2026-10-26T00:00+01:00"));
      assertEquals(total("2026-10-25", 2, "8", "7"), run.emitted().get(2));
    }
  }

  @Test
  void aDayHasEarlyResultsAndAllowedLateness() throws Exception {
    try (var run =
        run(
            totals(
                calendarDays(BERLIN),
                windows -> windows.early(ofSeconds(1)).allowedLateness(ofHours(1)).lateTo(LATE)))) {
      run.process(sale("2026-03-29T12:00+02:00", "1"));
      run.clockReaches(at("2027-01-01T00:00:02Z"));
      run.timeReaches(at("2026-03-30T00:59+02:00"));
      run.process(sale("2026-03-29T13:00+02:00", "2"));
      run.timeReaches(at("2026-03-30T01:00+02:00"));
      Sale tooLate = sale("2026-03-29T14:00+02:00", "4");
      run.process(tooLate);
      Total first = total("2026-03-29", 1, "1", "1");
      assertEquals(List.of(first, first, total("2026-03-29", 2, "3", "2")), run.emitted());
      assertEquals(List.of(tooLate), run.emitted(LATE));
    }
  }

  @Test
  void aMonthInProcessingTimeCanBeReduced() throws Exception {
    try (var run =
        StreamRun.of(
            Long.class,
            numbers ->
                numbers
                    .keyBy(number -> "all", String.class)
                    .window(Windows.calendarMonths(BERLIN).processingTime())
                    .reduce("monthly", Long::sum))) {
      run.clockReaches(at("2026-03-01T00:00+01:00"));
      run.process(1L);
      run.clockReaches(at("2026-03-31T23:59+02:00"));
      run.process(2L);
      assertEquals(List.of(), run.emitted());
      run.clockReaches(at("2026-04-01T00:00+02:00"));
      run.process(4L);
      run.endOfInput();
      assertEquals(List.of(3L, 4L), run.emitted());
    }
  }

  /** Provides a zone whose rules change, as they do with another time zone database. */
  private static final class ChangingZone extends ZoneRulesProvider {
    private static final String ID = "Test/Changing";
    private static volatile ZoneOffset offset = ZoneOffset.UTC;

    static {
      registerProvider(new ChangingZone());
    }

    @SuppressWarnings("InvalidZoneId") // This class provides the zone.
    static ZoneId at(ZoneOffset now) {
      offset = now;
      return ZoneId.of(ID);
    }

    @Override
    protected Set<String> provideZoneIds() {
      return Set.of(ID);
    }

    @Override
    protected ZoneRules provideRules(String id, boolean forCaching) {
      return forCaching ? null : offset.getRules();
    }

    @Override
    protected NavigableMap<String, ZoneRules> provideVersions(String id) {
      return new TreeMap<>(Map.of("1", offset.getRules()));
    }
  }

  @Test
  void otherRulesForTheZoneNeitherMergeNorSplitOpenDays() throws Exception {
    Function<ZoneOffset, Function<Stream<Sale>, Stream<Total>>> job =
        offset -> totals(calendarDays(ChangingZone.at(offset)), windows -> windows.lateTo(LATE));
    try (var run = run(job.apply(ZoneOffset.ofHours(1)))) {
      run.process(sale("2026-01-10T12:00Z", "1"), sale("2026-01-11T12:00Z", "2"));
      run.upgrade(job.apply(ZoneOffset.UTC));
      run.process(
          sale("2026-01-10T23:30Z", "4"), // The stored 11th contains this time.
          sale("2026-01-11T23:30Z", "8"), // The stored 11th grows to take this record.
          sale("2026-01-12T00:30Z", "16"));
      run.timeReaches(at("2026-01-11T23:59Z"));
      assertEquals(List.of(total("2026-01-10", 1, "1", "1")), run.emitted());
      run.endOfInput();
      assertEquals(
          List.of(total("2026-01-11", 3, "14", "8"), total("2026-01-12", 1, "16", "16")),
          run.emitted().subList(1, run.emitted().size()));
    }
  }

  private static Function<Stream<Sale>, Stream<String>> refundsOfTheSameDay(ZoneId zone) {
    return records -> {
      Stream<Sale> all = timed(records);
      return byShop(all.filter(sale -> sale.eur().signum() > 0))
          .join(byShop(all.filter(sale -> sale.eur().signum() < 0)), calendarDays(zone))
          .map("refunds", (sale, refund) -> sale.eur() + " " + refund.eur(), String.class);
    };
  }

  @Test
  void aWindowJoinPairsTheRecordsOfOneLocalDay() throws Exception {
    try (var run = StreamRun.of(Sale.class, refundsOfTheSameDay(BERLIN))) {
      run.clockReaches(at("2027-01-01T00:00Z"));
      run.process(sale("2026-10-25T00:00+02:00", "1"), sale("2026-10-24T23:59+02:00", "-1"));
      run.timeReaches(at("2026-10-25T23:30+01:00"));
      run.process(
          sale("2026-10-25T23:59+01:00", "-2"),
          sale("2026-10-26T00:00+01:00", "-3"),
          sale("2026-10-26T09:00+01:00", "2"));
      assertEquals(List.of(), run.emitted());
      run.timeReaches(at("2026-10-26T00:00+01:00"));
      assertEquals(List.of("1 -2"), run.emitted());
      run.endOfInput();
      assertEquals(List.of("1 -2", "2 -3"), run.emitted());
    }
  }

  @Test
  void aWindowJoinLosesNoPairUnderOtherRulesForTheZone() throws Exception {
    try (var run =
        StreamRun.of(Sale.class, refundsOfTheSameDay(ChangingZone.at(ZoneOffset.ofHours(1))))) {
      run.clockReaches(at("2027-01-01T00:00Z"));
      run.process(sale("2026-01-10T12:00Z", "1"), sale("2026-01-10T13:00Z", "-1"));
      run.upgrade(refundsOfTheSameDay(ChangingZone.at(ZoneOffset.UTC)));
      run.timeReaches(at("2026-01-10T23:15Z"));
      run.process(sale("2026-01-10T23:30Z", "2"));
      run.timeReaches(at("2026-01-11T00:00Z"));
      assertEquals(List.of("1 -1", "2 -1"), run.emitted());
    }
  }
}
