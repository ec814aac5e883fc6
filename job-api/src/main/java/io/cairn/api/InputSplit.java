package io.cairn.api;

/**
 * A part of a source's input that has its own order, such as a partition or a file. Each split has
 * a watermark, and the source's watermark waits for the slowest split that is not idle.
 *
 * <p>A source gets its splits from {@link TaskContext#inputSplit}, and calls {@link #begin} before
 * it emits records from one. A source does not need this interface if it reads a single split, or
 * reads its splits one after the other. Only the task's thread may use a split.
 *
 * <p>A split becomes idle only when the source has verified that it has read the split to its
 * current end. Call {@link #idle} on each poll in which that is verified. While the source cannot
 * tell, for example because its server does not answer, call {@code pause(true)} instead.
 */
public interface InputSplit {

  /** Declares that the records emitted from now on come from this split. */
  void begin();

  /**
   * Reports that the source has just verified that it has emitted everything in this split. Call it
   * on each poll while that is true.
   *
   * <p>Returning {@link Poll#idle} from a poll has the same effect as calling this method on every
   * split. The exceptions are the splits on which the source has already called this method or
   * {@link #pause} during that poll.
   */
  void idle();

  /**
   * Does the same as {@link #idle()}, but for a source whose last check for new records was some
   * time ago. The watermark then advances only as far as it could have at the time of that check.
   * So an outdated check never makes a record late.
   *
   * @param proofAgeNanos how long ago the check was made. The source must have emitted everything
   *     that was written to the split before the check. If the check was a request to a server,
   *     measure from when the request was sent, and not from when the response was read.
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
   * be as old as the last one. Unlike the watermark of an idle split, the watermark of a paused
   * split does not advance with the wall clock. Call this method on each poll while the split is
   * paused. The call overrides {@link #idle} and {@link Poll#idle} for that poll.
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
