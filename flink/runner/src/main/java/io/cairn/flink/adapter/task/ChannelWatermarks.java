package io.cairn.flink.adapter.task;

import java.util.Arrays;
import java.util.OptionalInt;

/**
 * Remembers the watermark of each channel of one input, to show people which channel holds the
 * input back. Flink's {@code StatusWatermarkValve} has the same values, but does not expose them.
 * The task's thread updates the values. Any thread may read them, and may see slightly stale ones.
 */
final class ChannelWatermarks {
  private final long[] millis;
  private final boolean[] idle;

  /** Whether any channel has sent a watermark other than the maximum one, which ends the input. */
  private volatile boolean hasEventTime;

  ChannelWatermarks(int channels) {
    millis = new long[channels];
    idle = new boolean[channels];
    Arrays.fill(millis, Long.MIN_VALUE);
  }

  void advance(int channel, long watermarkMillis) {
    millis[channel] = Math.max(millis[channel], watermarkMillis);
    if (!hasEventTime && watermarkMillis != Long.MAX_VALUE) {
      hasEventTime = true;
    }
  }

  void setIdle(int channel, boolean isIdle) {
    idle[channel] = isIdle;
  }

  boolean hasEventTime() {
    return hasEventTime;
  }

  /** Returns the channel with the lowest watermark, unless all channels are idle or have ended. */
  OptionalInt slowest() {
    int slowest = -1;
    long lowest = Long.MAX_VALUE;
    for (int channel = 0; channel < millis.length; channel++) {
      if (!idle[channel] && millis[channel] < lowest) {
        slowest = channel;
        lowest = millis[channel];
      }
    }
    return slowest < 0 ? OptionalInt.empty() : OptionalInt.of(slowest);
  }

  /** Returns the watermark of the {@link #slowest} channel, or the minimum if there is none. */
  long lowestMillis() {
    OptionalInt channel = slowest();
    return channel.isPresent() ? millis[channel.getAsInt()] : Long.MIN_VALUE;
  }

  ChannelWatermarks copy() {
    ChannelWatermarks copy = new ChannelWatermarks(millis.length);
    System.arraycopy(millis, 0, copy.millis, 0, millis.length);
    System.arraycopy(idle, 0, copy.idle, 0, idle.length);
    return copy;
  }
}
