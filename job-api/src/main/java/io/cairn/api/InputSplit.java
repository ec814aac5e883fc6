package io.cairn.api;

/**
 * A split of a source's input that has an order of its own, such as a partition or a file. The
 * watermark waits for the slowest split that is not idle. A source says which split it emits from;
 * one that reads a single split, or several in their order, need not. Of the task's thread only.
 *
 * <p>A split becomes idle only on proof that the source has read it to its end. On each poll, call
 * {@link #idle} for a split while there is such proof, and {@code pause(true)} while the source
 * cannot tell, for example because its server does not answer.
 */
public interface InputSplit {

  /** What is emitted from now on is of this split. */
  void begin();

  /**
   * The source has just seen that it has emitted everything that this split holds. Call it on each
   * poll while that is so. {@link Poll#idle} says the same of every split for which the poll called
   * neither this method nor {@link #pause}.
   */
  void idle();

  /**
   * The same as {@link #idle()} for proof that was obtained earlier. The watermark then advances
   * only as far as it could at that earlier time, so old proof never makes a record late.
   *
   * @param proofAgeNanos everything that was written to the split until this long ago has been
   *     emitted; count from when the question was sent, not from when the answer was read
   */
  default void idle(long proofAgeNanos) {
    idle();
  }

  /**
   * No record that happened before this time will come any more, in milliseconds since 1970: for a
   * source that knows more than its records tell.
   */
  void reached(long millis);

  /** Nothing more will ever come of it. */
  void end();

  /**
   * The source has nothing to emit from this split right now, but what comes next may be as old as
   * what came last, so the clock does not move the split's watermark. Call it on each poll while
   * that is so. It overrides {@link #idle} and {@link Poll#idle} for that poll.
   *
   * @param holds whether the watermark waits for this split; otherwise only the other splits count
   */
  default void pause(boolean holds) {
    idle();
  }

  /** Of a stream that has no time. */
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
