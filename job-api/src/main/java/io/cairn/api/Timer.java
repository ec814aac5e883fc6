package io.cairn.api;

import java.util.OptionalLong;

/**
 * A named timer. Each key has one timer per name. Setting it again replaces its earlier time.
 * Postponing it costs only one small write, so it suits timeouts such as "no record for 30
 * minutes". Timers are part of the keyed state. Only the task's thread may use them.
 *
 * <pre>{@code
 * public void open(KeyedContext context) {
 *   timeout = context.timer("timeout");
 * }
 *
 * public void process(String station, Report report, Output<String> out) {
 *   timeout.set(timeout.nowMillis() + Duration.ofMinutes(30).toMillis());
 * }
 *
 * public void onTimer(String station, String timer, long atMillis, Output<String> out)
 *     throws Exception {
 *   out.emit(station + " has stopped reporting");
 * }
 * }</pre>
 */
public interface Timer {

  /**
   * Sets the timer of the current key. {@link KeyedOperator#onTimer(Object, String, long, Output)}
   * is called once, at this time or soon after it.
   *
   * @param atMillis the time in milliseconds since 1970; a time in the past is due at once
   */
  void set(long atMillis);

  /** Cancels the timer of the current key, if it is set. */
  void clear();

  /** Returns when the timer of the current key is due, or nothing if it is not set or has fired. */
  OptionalLong atMillis();

  /**
   * Returns the processing time, or the watermark for a timer in event time, in milliseconds since
   * 1970.
   */
  long nowMillis();
}
