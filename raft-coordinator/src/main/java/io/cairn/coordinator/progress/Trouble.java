package io.cairn.coordinator.progress;

/**
 * A problem that delays the output of a running job or makes that output incomplete. The leader
 * raises an alarm for each such problem.
 *
 * @param operator the affected operator, or empty if the problem affects the whole job
 * @param critical whether output is failing to reach its destination right now
 * @param what a short description, which stays the same as long as the problem lasts
 * @param why the cause or the last error
 * @param forMillis how long the problem has lasted, or 0 if that is unknown
 * @param cure what the user can do about the problem
 */
public record Trouble(
    Kind kind,
    String operator,
    boolean critical,
    String what,
    String why,
    long forMillis,
    String cure) {

  /** The kinds of trouble. Each kind has an alarm of the same name. */
  public enum Kind {
    /** The external store of a sink accepts no output, or accepts it too slowly. */
    OUTPUT_WAITS,
    /** A source cannot read its input. */
    INPUT_UNREACHABLE,
    /** The watermark does not advance although records are arriving or waiting. */
    WATERMARK_STALLED,
    /** The watermark is ahead of the clock. */
    WATERMARK_AHEAD,
    /** Records have timestamps far ahead of the clock. */
    FUTURE_TIMESTAMPS,
    /** Late records are dropped. */
    LATE_RECORDS,
    /** Bad records are skipped, or written as dead letters. */
    BAD_RECORDS,
    /** More than 1 % of the records keep missing the commit goal. */
    COMMIT_GOAL;

    /** Returns whether this kind of trouble delays the job's output. */
    public boolean delaysOutput() {
      return this == OUTPUT_WAITS || this == INPUT_UNREACHABLE || this == WATERMARK_STALLED;
    }
  }

  /** Returns whether this trouble has the given kind and affects the given operator. */
  boolean is(Kind other, String at) {
    return kind == other && operator.equals(at);
  }

  Trouble lasting(long millis) {
    return new Trouble(kind, operator, critical, what, why, millis, cure);
  }
}
