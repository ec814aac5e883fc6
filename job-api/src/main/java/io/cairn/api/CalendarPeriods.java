package io.cairn.api;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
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

  private final ZoneId zone;
  private final int mostDays;
  private final ToLongFunction<LocalDate> numberOfDate;
  private final LongFunction<LocalDate> firstDateOfNumber;

  /**
   * The cache needs no lock, because periods are immutable and a cache miss only means that the
   * period is computed again.
   */
  private final @Nullable Period[] cache = new Period[CACHE_SLOTS];

  /** One day, week or month. */
  record Period(long number, PaneBounds bounds) {}

  private CalendarPeriods(
      ZoneId zone,
      int mostDays,
      ToLongFunction<LocalDate> numberOfDate,
      LongFunction<LocalDate> firstDateOfNumber) {
    this.zone = Objects.requireNonNull(zone, "calendar windows need a time zone");
    this.mostDays = mostDays;
    this.numberOfDate = numberOfDate;
    this.firstDateOfNumber = firstDateOfNumber;
  }

  static CalendarPeriods days(ZoneId zone) {
    return new CalendarPeriods(zone, 1, LocalDate::toEpochDay, LocalDate::ofEpochDay);
  }

  static CalendarPeriods weeks(ZoneId zone, DayOfWeek firstDay) {
    long origin = LocalDate.EPOCH.with(firstDay).toEpochDay();
    return new CalendarPeriods(
        zone,
        7,
        date -> Math.floorDiv(date.toEpochDay() - origin, 7),
        week -> LocalDate.ofEpochDay(origin + 7 * week));
  }

  static CalendarPeriods months(ZoneId zone) {
    return new CalendarPeriods(
        zone,
        31,
        date -> 12L * (date.getYear() - 1970) + date.getMonthValue() - 1,
        LocalDate.EPOCH::plusMonths);
  }

  /** Returns an upper limit for the length of a period. */
  long longestMillis() {
    return LARGEST_CLOCK_CHANGE.plusDays(mostDays).toMillis();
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
    Instant instant = Instant.ofEpochMilli(timestamp);
    long number = numberOfDate.applyAsLong(LocalDate.ofInstant(instant, zone));
    // If daylight saving sets the clock back across midnight, the old date occurs again after the
    // new day has begun. Such a time belongs to the new day.
    while (startSecond(number + 1) <= instant.getEpochSecond()) {
      number++;
    }
    return new Period(
        number, new PaneBounds(startSecond(number) * 1000, startSecond(number + 1) * 1000));
  }

  private long startSecond(long number) {
    return firstDateOfNumber.apply(number).atStartOfDay(zone).toEpochSecond();
  }
}
