package io.cairn.agent.channel;

import java.time.Duration;

/** The bounds of the data plane. */
public final class ChannelLimits {
  /** A buffer is sent when it has this many bytes, or after {@link #FLUSH_AFTER}. */
  public static final int BUFFER_BYTES = 32 * 1024;

  /** A larger record has a buffer of its own. The largest there may be. */
  public static final int MAX_BUFFER_BYTES = 1024 * 1024;

  /**
   * Credits of a channel: buffers under way or not yet processed. 4 x 32 KiB per channel keep 1
   * Gbit/s busy over a round trip of 1 ms; 1,000 channels into one agent hold at most 125 MiB.
   */
  public static final int BUFFERS_PER_CHANNEL = 4;

  /**
   * What is under way over a channel is at most what its receiver takes in about this time: the
   * buffers to a slow one are smaller. A barrier comes as late as what is before it.
   */
  public static final Duration UNDER_WAY = Duration.ofMillis(200);

  /** The smallest buffers, for receivers that take a few records a second. */
  public static final int SMALLEST_BUFFER_BYTES = 128;

  /** How long a record waits at most for others to share its buffer. */
  public static final Duration FLUSH_AFTER = Duration.ofMillis(5);

  /** Type, channel number and the longest fixed part of a frame, without its length. */
  static final int FRAME_HEADER_BYTES = 64;

  static final int MAX_FRAME_BYTES = MAX_BUFFER_BYTES + FRAME_HEADER_BYTES;

  /** Longest text in a frame, as UTF-8. */
  static final int MAX_TEXT_BYTES = 512;

  /** Channels of one connection: the most that two agents can share within one job. */
  static final int MAX_CHANNELS_PER_CONNECTION = 1 << 20;

  /** A silent connection sends a ping this often. */
  static final Duration PING_AFTER = Duration.ofSeconds(2);

  /** A connection that nothing comes from is broken: five pings missed. */
  static final Duration DEAD_AFTER = Duration.ofSeconds(10);

  /** Between two tries to open a channel whose receiver is not deployed yet. */
  static final Duration RETRY_AFTER = Duration.ofMillis(50);

  /**
   * How long an attempt waits in all for agents that live and still fetch its code and state: 1 TiB
   * over a line of 100 Mbit/s.
   */
  public static final Duration LONGEST_PREPARATION = Duration.ofHours(24);

  /** For the TCP connection. */
  static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

  /** Between two looks whether an agent that was not reached can be reached again. */
  static final Duration TRY_LINK_AFTER = Duration.ofSeconds(2);

  private ChannelLimits() {}
}
