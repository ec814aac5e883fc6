package io.cairn.api;

/** What an operator does with the timestamps of the records that it reads. */
enum TimestampUse {
  /** Each result inherits the timestamp of the record or the timer that caused it. */
  PASSES_ON(false, true),

  /**
   * The operator needs the timestamps itself, as a window does, and gives its results timestamps.
   */
  READS(true, true),

  /** The operator needs the timestamps, but its results have no meaningful timestamp. */
  READS_AND_DROPS(true, false),

  /** The operator does not need timestamps, and its results have none. */
  DROPS(false, false);

  private final boolean reads;
  private final boolean passesOn;

  TimestampUse(boolean reads, boolean passesOn) {
    this.reads = reads;
    this.passesOn = passesOn;
  }

  boolean reads() {
    return reads;
  }

  boolean passesOn() {
    return passesOn;
  }
}
