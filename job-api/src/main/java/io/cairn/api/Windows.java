package io.cairn.api;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Describes how the records of a key are divided into windows of time. Pass it to {@link
 * KeyedStream#window} or {@link KeyedStream#join(KeyedStream, Windows)}. This class is immutable.
 *
 * <pre>{@code
 * Windows.tumbling(ofHours(1))                       // 10:00 to 11:00, 11:00 to 12:00, ...
 * Windows.sliding(ofDays(1), ofMinutes(1))           // the last 24 hours, once a minute
 * Windows.session(ofMinutes(30))                     // until a key is inactive for 30 minutes
 * Windows.calendarDays(ZoneId.of("Europe/Berlin"))   // from local midnight to local midnight
 * }</pre>
 *
 * <p>Windows are in event time, unless {@link #processingTime} is called. A window includes its
 * start and excludes its end. A window without records has no result.
 *
 * <p>An aggregation does not store the records. It divides time into slices, called <em>panes</em>,
 * and stores one accumulator for each pane. For sliding windows, the length of a pane is the
 * greatest common divisor of the window size and the step. For all other kinds of windows, a pane
 * is a whole window.
 *
 * <p>If a new version of a job changes its windows, those that are open finish under their old
 * definition. The first new windows may be shorter than the others.
 */
public final class Windows {
  static final String KIND = "kind of window";
  static final String SIZE = "window size";
  private static final String STEP = "step";
  private static final String GAP = "gap";
  private static final String TUMBLING = "tumbling";
  private static final String SLIDING = "sliding";
  private static final String SESSION = "session";

  private final long sizeMillis;

  /** The time from the start of a window to the start of the next, or 0 if that is not fixed. */
  private final long stepMillis;

  private final long paneMillis;
  private final @Nullable CalendarPeriods calendar;
  private final boolean processingTime;

  private Windows(
      long sizeMillis,
      long stepMillis,
      @Nullable CalendarPeriods calendar,
      boolean processingTime) {
    this.sizeMillis = sizeMillis;
    this.stepMillis = stepMillis;
    this.paneMillis = greatestCommonDivisor(sizeMillis, stepMillis);
    this.calendar = calendar;
    this.processingTime = processingTime;
  }

  private static long greatestCommonDivisor(long one, long other) {
    return other == 0 ? one : greatestCommonDivisor(other, one % other);
  }

  /**
   * Returns tumbling windows, which have a fixed size and follow each other without overlap. They
   * are aligned to 1970-01-01T00:00Z. For days in a time zone, use {@link #calendarDays}.
   */
  public static Windows tumbling(Duration size) {
    return sliding(size, size);
  }

  /**
   * Returns sliding windows, which have a fixed size and overlap, so that a record is in several of
   * them. They are aligned to 1970-01-01T00:00Z.
   *
   * <p>A record is added to one pane only, however many windows it is in. The cost of a result
   * grows only with the logarithm of the number of panes. So even a size of one day with a step of
   * one minute is affordable.
   *
   * @param step the time from the start of one window to the start of the next; at least a
   *     millisecond, and at most the size
   */
  public static Windows sliding(Duration size, Duration step) {
    if (step.toMillis() < 1 || size.compareTo(step) < 0) {
      throw new JobDefinitionException(
          "windows of %s with a step of %s: the step must be at least 1 ms and at most the size"
              .formatted(size, step));
    }
    return new Windows(size.toMillis(), step.toMillis(), null, false);
  }

  /**
   * Returns session windows. A session begins with a record, and ends when its key has had no
   * record for the length of the gap. A record that falls between two sessions may merge them.
   */
  public static Windows session(Duration gap) {
    if (gap.toMillis() < 1) {
      throw new JobDefinitionException(
          "sessions with a gap of " + gap + ": the gap must be at least 1 ms");
    }
    return new Windows(gap.toMillis(), 0, null, false);
  }

  /**
   * Returns one window for each calendar day in a time zone. {@link Window#startDate} gives the
   * date of such a window.
   *
   * <p>A day has 23 or 25 hours when daylight saving time begins or ends. If midnight does not
   * exist, the day begins at its first valid time. If midnight occurs twice, the day begins at the
   * first one.
   *
   * <p>The zone's rules come from the JVM that runs the task. An open window keeps its bounds when
   * its task moves to a JVM with different rules.
   */
  public static Windows calendarDays(ZoneId zone) {
    return of(CalendarPeriods.days(zone));
  }

  /**
   * Returns one window for each week from Monday to Sunday in a time zone. Its days are those of
   * {@link #calendarDays}.
   */
  public static Windows calendarWeeks(ZoneId zone) {
    return calendarWeeks(zone, DayOfWeek.MONDAY);
  }

  /** Does the same as {@link #calendarWeeks(ZoneId)} for weeks that begin on another day. */
  public static Windows calendarWeeks(ZoneId zone, DayOfWeek firstDay) {
    return of(CalendarPeriods.weeks(zone, firstDay));
  }

  /**
   * Returns one window for each calendar month in a time zone. Its days are those of {@link
   * #calendarDays}.
   */
  public static Windows calendarMonths(ZoneId zone) {
    return of(CalendarPeriods.months(zone));
  }

  private static Windows of(CalendarPeriods calendar) {
    return new Windows(calendar.longestMillis(), 0, calendar, false);
  }

  /** Returns the windows that have these {@link #parameters}. */
  static Windows of(Map<String, String> parameters) {
    UnaryOperator<String> value = name -> Objects.requireNonNull(parameters.get(name), name);
    boolean processingTime =
        !value.apply(ParameterHistory.TIME).equals(ParameterHistory.EVENT_TIME);
    Windows windows =
        switch (value.apply(KIND)) {
          case TUMBLING -> tumbling(duration(value.apply(SIZE)));
          case SLIDING -> sliding(duration(value.apply(SIZE)), duration(value.apply(STEP)));
          case SESSION -> session(duration(value.apply(GAP)));
          default -> of(CalendarPeriods.of(value));
        };
    return processingTime ? windows.processingTime() : windows;
  }

  private static Duration duration(String text) {
    return Duration.ofMillis(Millis.parse(text));
  }

  /** Returns a mutable map of what defines these windows, for a {@link ParameterHistory}. */
  Map<String, String> parameters() {
    String size = Millis.text(sizeMillis);
    Map<String, String> values;
    if (calendar != null) {
      values = new LinkedHashMap<>(calendar.parameters());
    } else if (areSessions()) {
      values = ParameterHistory.values(KIND, SESSION, GAP, size);
    } else if (stepMillis == sizeMillis) {
      values = ParameterHistory.values(KIND, TUMBLING, SIZE, size);
    } else {
      values = ParameterHistory.values(KIND, SLIDING, SIZE, size, STEP, Millis.text(stepMillis));
    }
    values.put(ParameterHistory.TIME, ParameterHistory.timeDomain(!processingTime));
    return values;
  }

  /** Returns a description such as {@code tumbling, 1 h, event time}. */
  @Override
  public String toString() {
    return String.join(", ", parameters().values());
  }

  /** Returns whether these windows could have made a stored pane. */
  boolean couldHave(PaneBounds pane) {
    return areSessions()
        ? pane.end() - pane.start() >= sizeMillis
        : paneOf(pane.start()).equals(pane);
  }

  /** Returns windows in the same time domain that stand in for those that made a stored pane. */
  Windows recognized(PaneBounds pane) {
    CalendarPeriods periods = CalendarPeriods.recognized(pane.end() - pane.start(), pane.start());
    return new Windows(periods.longestMillis(), 0, periods, processingTime);
  }

  boolean isRecognized() {
    return calendar != null && calendar.isRecognized();
  }

  /** Returns whether these are calendar windows, whose bounds are known without a stored pane. */
  boolean hasPeriods() {
    return calendar != null && !calendar.isRecognized();
  }

  long stepMillis() {
    return stepMillis;
  }

  /**
   * Returns the same windows in processing time. A record is then assigned to windows by the time
   * at which the task processes it. The stream needs no watermarks.
   */
  public Windows processingTime() {
    return new Windows(sizeMillis, stepMillis, calendar, true);
  }

  /**
   * Returns the size of a window. For session windows this is the gap, and for calendar windows it
   * is the greatest possible length.
   */
  long sizeMillis() {
    return sizeMillis;
  }

  boolean isProcessingTime() {
    return processingTime;
  }

  boolean areSessions() {
    return paneIsWindow() && calendar == null;
  }

  /** Returns the periods of calendar windows, or null for all other kinds. */
  @Nullable CalendarPeriods calendar() {
    return calendar;
  }

  /**
   * Returns true for session windows and calendar windows. Their panes vary in length, and each
   * pane is exactly one window.
   */
  boolean paneIsWindow() {
    return stepMillis == 0;
  }

  /** Returns the length of a pane of tumbling or sliding windows. */
  long paneMillis() {
    return paneMillis;
  }

  /** Returns the pane of a timestamp, without regard to the panes that a key already has. */
  PaneBounds paneOf(long timestamp) {
    if (calendar != null) {
      return calendar.periodOf(timestamp).bounds();
    }
    long start = paneIsWindow() ? timestamp : Math.floorDiv(timestamp, paneMillis) * paneMillis;
    return new PaneBounds(start, start + paneMillis);
  }

  /** Returns the end of the last window that contains a pane. */
  long lastEnd(long paneStart, long paneEnd) {
    return paneIsWindow()
        ? paneEnd
        : Math.floorDiv(paneStart, stepMillis) * stepMillis + sizeMillis;
  }

  /**
   * Returns the end of the first window that contains a pane and ends after the given time, or
   * {@link Long#MAX_VALUE} if there is none.
   */
  long nextEnd(long paneStart, long paneEnd, long after) {
    long last = lastEnd(paneStart, paneEnd);
    if (after >= last) {
      return Long.MAX_VALUE;
    }
    long least = Math.max(after, paneStart) + 1;
    return paneIsWindow() ? last : last - (last - least) / stepMillis * stepMillis;
  }

  /** Returns the start of the first tumbling or sliding window that ends after the given time. */
  long firstOpenStart(long after) {
    return Math.floorDiv(after - sizeMillis, stepMillis) * stepMillis + stepMillis;
  }

  /** Returns whether the window with the given end contains a pane. */
  boolean contains(long end, Pane<?> pane) {
    return paneIsWindow()
        ? pane.end() == end
        : pane.start() < end && pane.start() >= end - sizeMillis;
  }
}
