package io.cairn.coordinator.inspection;

import io.cairn.coordinator.state.value.JobId;
import java.util.OptionalInt;

/**
 * What a user wants to tap, and the bounds of that tap.
 *
 * @param instance the one task of the operator to tap, or empty for all
 * @param rate the most records per second, from all tasks together
 * @param forMillis the time after which the tap ends
 * @param limit the number of records after which the tap ends
 */
public record TapRequest(
    JobId job, String operator, OptionalInt instance, int rate, long forMillis, int limit) {
  /** The highest rate. It is more than a person can read, and at most 1.2 MB a second. */
  public static final int MAX_RATE = 100;

  /** The longest time of a tap, which is ten minutes. */
  public static final long MAX_MILLIS = 600_000;

  /** The most records of a tap, which is the highest rate for the longest time. */
  public static final int MAX_LIMIT = 60_000;

  /** Checks the bounds. */
  public TapRequest {
    check("rate", rate, MAX_RATE);
    check("forMillis", forMillis, MAX_MILLIS);
    check("limit", limit, MAX_LIMIT);
  }

  private static void check(String field, long value, long most) {
    if (value < 1 || value > most) {
      throw new IllegalArgumentException(
          field + ": should be from 1 to " + most + ", but is " + value);
    }
  }
}
