package io.cairn.api;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Divides time into the days, weeks or months of a time zone, for calendar {@link Windows}. Each
 * period has a number that depends only on its date, and not on the zone's rules.
 *
 * <p>This class is thread-safe. It caches periods, so that the zone's rules are not looked up for
 * each record.
 */
final class CalendarPeriods {
  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

  /** The largest daylight saving shift of any time zone, which is that of Antarctica/Troll. */
  private static final Duration LARGEST_CLOCK_CHANGE = Duration.ofHours(2);

  /**
   * The cache has one slot for each hour. This size is enough for records that are up to ten days
   * out of order.
   */
  private static final int CACHE_SLOTS = 256;

  private static final String ZONE = "time zone";
  private static final String FIRST_DAY = "first day of the week";
  private static final String DAYS = "calendar days";
  private static final String WEEKS = "calendar weeks";
  private static final String MONTHS = "calendar months";
  private static final String RECOGNIZED = "stored panes";
  private static final String OFFSET = "offset";

  private final Map<String, String> parameters;
  private final long longestMillis;

  /** Gives the number of the period of a timestamp, or of the period before it. */
  private final LongUnaryOperator numberNear;

  private final LongUnaryOperator startOf;

  /**
   * The cache needs no lock, because periods are immutable and a cache miss only means that the
   * period is computed again.
   */
  private final @Nullable Period[] cache = new Period[CACHE_SLOTS];

  /** One day, week or month. */
  record Period(long number, PaneBounds bounds) {}

  private CalendarPeriods(
      Map<String, String> parameters,
      long longestMillis,
      LongUnaryOperator numberNear,
      LongUnaryOperator startOf) {
    this.parameters = parameters;
    this.longestMillis = longestMillis;
    this.numberNear = numberNear;
    this.startOf = startOf;
  }

  private static CalendarPeriods of(
      Map<String, String> parameters,
      ZoneId zone,
      int mostDays,
      ToLongFunction<LocalDate> numberOfDate,
      LongFunction<LocalDate> firstDateOfNumber) {
    parameters.put(ZONE, Objects.requireNonNull(zone, "calendar windows need a time zone").getId());
    return new CalendarPeriods(
        parameters,
        LARGEST_CLOCK_CHANGE.plusDays(mostDays).toMillis(),
        time -> numberOfDate.applyAsLong(LocalDate.ofInstant(Instant.ofEpochMilli(time), zone)),
        number -> firstDateOfNumber.apply(number).atStartOfDay(zone).toEpochSecond() * 1000);
  }

  static CalendarPeriods days(ZoneId zone) {
    return of(kind(DAYS), zone, 1, LocalDate::toEpochDay, LocalDate::ofEpochDay);
  }

  static CalendarPeriods weeks(ZoneId zone, DayOfWeek firstDay) {
    long origin = LocalDate.EPOCH.with(firstDay).toEpochDay();
    return of(
        ParameterHistory.values(Windows.KIND, WEEKS, FIRST_DAY, firstDay.name()),
        zone,
        7,
        date -> Math.floorDiv(date.toEpochDay() - origin, 7),
        week -> LocalDate.ofEpochDay(origin + 7 * week));
  }

  static CalendarPeriods months(ZoneId zone) {
    return of(
        kind(MONTHS),
        zone,
        31,
        date -> 12L * (date.getYear() - 1970) + date.getMonthValue() - 1,
        LocalDate.EPOCH::plusMonths);
  }

  /**
   * Returns periods of equal length that stand in for windows whose definition was not recorded.
   * Stored panes keep their own bounds, as they do if the rules of a zone differ.
   */
  static CalendarPeriods recognized(long lengthMillis, long startMillis) {
    long offset = Math.floorMod(startMillis, lengthMillis);
    Map<String, String> parameters = kind(RECOGNIZED);
    parameters.put(Windows.SIZE, Millis.text(lengthMillis));
    parameters.put(OFFSET, Millis.text(offset));
    return new CalendarPeriods(
        parameters,
        lengthMillis,
        time -> Math.floorDiv(time - offset, lengthMillis),
        number -> number * lengthMillis + offset);
  }

  private static Map<String, String> kind(String name) {
    return ParameterHistory.values(Windows.KIND, name);
  }

  /** Returns the periods that have these {@link #parameters}. */
  static CalendarPeriods of(UnaryOperator<String> parameters) {
    return switch (parameters.apply(Windows.KIND)) {
      case DAYS -> days(ZoneId.of(parameters.apply(ZONE)));
      case WEEKS ->
          weeks(ZoneId.of(parameters.apply(ZONE)), DayOfWeek.valueOf(parameters.apply(FIRST_DAY)));
      case MONTHS -> months(ZoneId.of(parameters.apply(ZONE)));
      case RECOGNIZED ->
          recognized(
              Millis.parse(parameters.apply(Windows.SIZE)), Millis.parse(parameters.apply(OFFSET)));
      default ->
          throw new IllegalArgumentException(
              "the state has windows of the unknown kind '%s': use a newer release"
                  .formatted(parameters.apply(Windows.KIND)));
    };
  }

  /** Returns what defines these periods, for a {@link ParameterHistory}. */
  Map<String, String> parameters() {
    return parameters;
  }

  boolean isRecognized() {
    return RECOGNIZED.equals(parameters.get(Windows.KIND));
  }

  /** Returns an upper limit for the length of a period. */
  long longestMillis() {
    return longestMillis;
  }

  /** Returns the period that contains a timestamp. */
  Period periodOf(long timestamp) {
    int slot = Math.floorMod(timestamp / HOUR_MILLIS, CACHE_SLOTS);
    Period period = cache[slot];
    if (period == null || !period.bounds().contains(timestamp)) {
      period = lookUp(timestamp);
      cache[slot] = period;
    }
    return period;
  }

  /**
   * Returns the number of the period that ends at about the given time. The time need not be exact,
   * because it may have been computed on a machine with another version of the time zone database.
   */
  long numberEndingNear(long end) {
    return periodOf(end - 12 * HOUR_MILLIS).number();
  }

  private Period lookUp(long timestamp) {
    long number = numberNear.applyAsLong(timestamp);
    // If daylight saving sets the clock back across midnight, the old date occurs again after the
    // new day has begun. Such a time belongs to the new day.
    while (startOf.applyAsLong(number + 1) <= timestamp) {
      number++;
    }
    return new Period(number, boundsOf(number));
  }

  PaneBounds boundsOf(long number) {
    return new PaneBounds(startOf.applyAsLong(number), startOf.applyAsLong(number + 1));
  }
}
