package io.cairn.agent.task;

/**
 * How far the time of the stream has come in a chain, for people.
 *
 * @param millis since 1970; {@link Long#MIN_VALUE}: it has not begun; the next number: nobody waits
 *     for the chain; {@link Long#MAX_VALUE}: it has ended
 * @param port of the channel whose sender has promised the least; -1: the chain begins with a
 *     source
 * @param part of that source's input that has; empty: it has none, or just one
 * @param idle whether all input of the chain is idle
 * @param maxAheadMillis how far ahead of the clock the job lets a timestamp be; {@link
 *     Long#MAX_VALUE}: any distance, or the chain begins with a sink and does not know
 */
public record ChainWatermark(
    long millis, int port, String part, boolean idle, long maxAheadMillis) {
  /** Of a chain that is not idle, and knows no limit for timestamps. */
  public ChainWatermark(long millis, int port, String part) {
    this(millis, port, part, false, Long.MAX_VALUE);
  }

  /** Whether it is a time that a clock can show. */
  public boolean isTime() {
    return WatermarkValues.isKnown(millis) && millis != WatermarkValues.END;
  }
}
