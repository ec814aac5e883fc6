package io.cairn.api;

import static io.cairn.api.Windows.calendarDays;
import static io.cairn.api.Windows.calendarMonths;
import static io.cairn.api.Windows.calendarWeeks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import org.junit.jupiter.api.Test;

class CalendarPeriodsTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  private static long millis(String time) {
    return OffsetDateTime.parse(time).toInstant().toEpochMilli();
  }

  private static void assertWindow(Windows windows, String time, String start, String end) {
    assertEquals(new PaneBounds(millis(start), millis(end)), windows.paneOf(millis(time)));
  }

  @Test
  void aDayWithoutMidnightBeginsAtItsFirstValidTime() {
    assertWindow(
        calendarDays(ZoneId.of("America/Sao_Paulo")),
        "2017-10-15T12:00-02:00",
        "2017-10-15T01:00-02:00",
        "2017-10-16T00:00-02:00");
  }

  @Test
  void aDayWithTwoMidnightsBeginsAtTheFirst() {
    assertWindow(
        calendarDays(ZoneId.of("America/Havana")),
        "2019-11-03T00:30-05:00",
        "2019-11-03T00:00-04:00",
        "2019-11-04T00:00-05:00");
  }

  @Test
  void aDayThatHasBegunContinuesWhenTheClockReturnsToTheOldDate() {
    assertWindow(
        calendarDays(ZoneId.of("America/St_Johns")),
        "2006-10-28T23:30-03:30",
        "2006-10-29T00:00-02:30",
        "2006-10-30T00:00-03:30");
  }

  @Test
  void aSkippedDayHasNoWindow() {
    Windows days = calendarDays(ZoneId.of("Pacific/Apia"));
    String jump = "2011-12-31T00:00+14:00";
    assertWindow(days, "2011-12-29T23:59-10:00", "2011-12-29T00:00-10:00", jump);
    assertWindow(days, jump, jump, "2012-01-01T00:00+14:00");
  }

  @Test
  void aWeekBeginsOnMondayOrOnTheGivenDay() {
    String sunday = "2026-03-29T12:00+02:00";
    assertWindow(calendarWeeks(BERLIN), sunday, "2026-03-23T00:00+01:00", "2026-03-30T00:00+02:00");
    assertWindow(
        calendarWeeks(BERLIN, DayOfWeek.SUNDAY),
        sunday,
        "2026-03-29T00:00+01:00",
        "2026-04-05T00:00+02:00");
  }

  @Test
  void monthsAreRightInLeapYearsAndBefore1970() {
    Windows months = calendarMonths(BERLIN);
    assertWindow(months, "2024-02-29T22:59Z", "2024-01-31T23:00Z", "2024-02-29T23:00Z");
    assertWindow(months, "1968-12-15T00:00Z", "1968-11-30T23:00Z", "1968-12-31T23:00Z");
  }

  @Test
  void daysHaveNoGapsAndNoOverlapsAtAnyClockChangeOfAnyZone() {
    for (String id : ZoneId.getAvailableZoneIds()) {
      CalendarPeriods days = CalendarPeriods.days(ZoneId.of(id));
      for (ZoneOffsetTransition change : ZoneId.of(id).getRules().getTransitions()) {
        long time = change.getInstant().toEpochMilli();
        PaneBounds day = days.periodOf(time).bounds();
        assertTrue(day.contains(time), () -> id + " " + change);
        assertEquals(day.start(), days.periodOf(day.start() - 1).bounds().end(), id);
        assertEquals(day.end(), days.periodOf(day.end()).bounds().start(), id);
      }
    }
  }

  @Test
  void aPeriodIsNotLookedUpAgainForEachRecord() {
    CalendarPeriods days = CalendarPeriods.days(BERLIN);
    long noon = Instant.parse("2026-05-05T12:00:00Z").toEpochMilli();
    CalendarPeriods.Period first = days.periodOf(noon);
    assertEquals(first.number() - 1, days.periodOf(noon - 86_400_000).number());
    assertSame(first, days.periodOf(noon + 1_000));
  }
}
