package io.cairn.api;

/**
 * An independently ordered split of a source's input, such as a partition or a file. The watermark
 * waits for the slowest split that is not idle. A source gets its splits from {@link
 * TaskContext#inputSplit}, and calls {@link #begin} before it emits records from one. A source does
 * not need this interface if it reads a single split, or reads its splits one after the other. Only
 * the task's thread may use a split.
 *
 * <p>A split becomes idle only when the source has proof that it has read the split to its current
 * end. On each poll, call {@link #idle} while there is such proof. Call {@code pause(true)} while
 * the source cannot tell, for example because its server does not answer.
 */
public interface InputSplit {

  /** Declares that the records emitted from now on come from this split. */
  void begin();

  /**
   * Reports that the source has just verified that it has emitted everything in this split. Call it
   * on each poll while that is true. A poll that returns {@link Poll#idle} makes this report for
   * all splits, except those on which it has called this method or {@link #pause}.
   */
  void idle();

  /**
   * Does the same as {@link #idle()} for a source that verified the end of the split some time ago.
   * The watermark then advances only as far as it could have at that earlier time, so outdated
   * proof never makes a record late.
   *
   * @param proofAgeNanos the age of the proof: the source has emitted everything that was written
   *     to the split before then. Measure the age from when the request was sent, and not from when
   *     the response was read.
   */
  default void idle(long proofAgeNanos) {
    idle();
  }

  /**
   * Advances the watermark of this split directly. Use it if the source knows that no older record
   * will come.
   *
   * @param millis the new watermark, in milliseconds since 1970
   */
  void reached(long millis);

  /** Reports that this split has ended and will never have another record. */
  void end();

  /**
   * Reports that the source has nothing to emit from this split now, but that the next record may
   * be as old as the last one. The split's watermark then does not follow the clock. Call it on
   * each poll while that is true. It overrides {@link #idle} and {@link Poll#idle} for that poll.
   *
   * @param holds whether the source's watermark waits for this split. If false, only the other
   *     splits count.
   */
  default void pause(boolean holds) {
    idle();
  }

  /** Returns a split that ignores all calls, for a source without watermarks. */
  static InputSplit untimed() {
    return new InputSplit() {
      @Override
      public void begin() {}

      @Override
      public void idle() {}

      @Override
      public void reached(long millis) {}

      @Override
      public void end() {}
    };
  }
}
