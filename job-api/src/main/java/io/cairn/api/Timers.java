package io.cairn.api;

/**
 * The timers of the current key, which may have any number of them. {@link KeyedContext#timers}
 * returns those in processing time, and {@link KeyedContext#eventTimers} those in event time. Only
 * the task's thread may use them.
 *
 * <p>Timers fire in the order of their times. They are part of the keyed state, so each checkpoint
 * holds those that have not fired. A timer that became due during a restart fires soon after it.
 *
 * <p>If each key has one deadline that keeps moving, a named {@link Timer} is simpler.
 */
public interface Timers {

  /**
   * Sets a timer for the current key. {@link KeyedOperator#onTimer(Object, long, Output)} is called
   * once, at this time or soon after it. Setting the same time again changes nothing.
   *
   * @param atMillis the time in milliseconds since 1970; a time in the past is due at once
   */
  void set(long atMillis);

  /**
   * Cancels a timer of the current key. It does nothing if that timer has fired or was never set.
   */
  void cancel(long atMillis);

  /**
   * Returns the processing time, or the watermark for timers in event time, in milliseconds since
   * 1970. In a test, the test controls this time.
   */
  default long nowMillis() {
    return System.currentTimeMillis();
  }
}
