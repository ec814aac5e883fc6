package io.cairn.coordinator.progress;

/**
 * Something that keeps a running job's output from arriving, or from being complete.
 *
 * @param operator where it happens; empty if it concerns the whole job
 * @param critical whether output is kept from arriving now
 * @param what is wrong, in a few words that stay the same while it lasts
 * @param why the cause, or the last error
 * @param forMillis for how long it has been so; 0 if that is not known
 * @param cure what a person can do
 */
public record Trouble(
    Kind kind,
    String operator,
    boolean critical,
    String what,
    String why,
    long forMillis,
    String cure) {

  /** Each has an alarm of the same name. */
  public enum Kind {
    /** A sink's store does not take its output, or too slowly. */
    OUTPUT_WAITS,
    /** A source cannot read. */
    INPUT_UNREACHABLE,
    /** Records come or wait, and the watermark does not move. */
    WATERMARK_STALLED,
    /** The watermark is ahead of the clock. */
    WATERMARK_AHEAD,
    /** Records have timestamps far ahead of the clock. */
    FUTURE_TIMESTAMPS,
    /** Late records are dropped. */
    LATE_RECORDS,
    /** Bad records are skipped, or written as dead letters. */
    BAD_RECORDS;

    /** Whether a job with such a trouble cannot be said to keep up. */
    public boolean delaysOutput() {
      return this == OUTPUT_WAITS || this == INPUT_UNREACHABLE || this == WATERMARK_STALLED;
    }
  }

  /** Whether it is of this kind, at this operator. */
  boolean is(Kind other, String at) {
    return kind == other && operator.equals(at);
  }

  Trouble lasting(long millis) {
    return new Trouble(kind, operator, critical, what, why, millis, cure);
  }
}
