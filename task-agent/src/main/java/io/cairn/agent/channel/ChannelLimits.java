package io.cairn.agent.channel;

import java.time.Duration;

/**
 * The size limits and timeouts of the data plane, the network over which tasks exchange records.
 */
public final class ChannelLimits {
  /** The usual size of a full buffer. A partly filled buffer is sent after {@link #FLUSH_AFTER}. */
  public static final int BUFFER_BYTES = 32 * 1024;

  /**
   * The maximum size of a buffer. A record that exceeds the usual size gets a buffer of its own.
   */
  public static final int MAX_BUFFER_BYTES = 1024 * 1024;

  /**
   * The credits of a channel: the number of buffers that may be in flight, which means sent but not
   * yet processed. Four buffers of 32 KiB keep a link of 1 Gbit/s busy at a round-trip time of 1
   * ms. With 1,000 input channels, an agent holds at most 125 MiB.
   */
  public static final int BUFFERS_PER_CHANNEL = 4;

  /**
   * The time in which a receiver should be able to process all data in flight on one channel. To
   * meet this target, the sender uses smaller buffers for a slow receiver. That limits how long a
   * barrier waits behind records.
   */
  public static final Duration UNDER_WAY = Duration.ofMillis(200);

  /**
   * The smallest size to which buffers are reduced. It applies to receivers that process only a few
   * records a second.
   */
  public static final int SMALLEST_BUFFER_BYTES = 128;

  /** How long a record waits for more records to fill its buffer before the buffer is sent. */
  public static final Duration FLUSH_AFTER = Duration.ofMillis(5);

  /** An upper bound for the size of a frame's type, channel number and other fixed fields. */
  static final int FRAME_HEADER_BYTES = 64;

  static final int MAX_FRAME_BYTES = MAX_BUFFER_BYTES + FRAME_HEADER_BYTES;

  /** The maximum size of a text in a frame, in bytes of UTF-8. */
  static final int MAX_TEXT_BYTES = 512;

  /**
   * The maximum number of channels on one connection. One job cannot need more between two agents.
   */
  static final int MAX_CHANNELS_PER_CONNECTION = 1 << 20;

  /** An agent sends a ping when it has sent nothing on a connection for this long. */
  static final Duration PING_AFTER = Duration.ofSeconds(2);

  /**
   * A connection counts as broken when nothing has arrived for this long, which is five ping
   * intervals.
   */
  static final Duration DEAD_AFTER = Duration.ofSeconds(10);

  /** The pause between two tries to open a channel whose receiver is not deployed yet. */
  static final Duration RETRY_AFTER = Duration.ofMillis(50);

  /**
   * The longest total time for which starting tasks wait for other agents that respond, but are
   * still downloading the job's code and state. It is enough for 1 TiB at 100 Mbit/s.
   */
  public static final Duration LONGEST_PREPARATION = Duration.ofHours(24);

  /** The timeout for establishing a TCP connection. */
  static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

  /** The pause between two probes of the link to another agent. */
  static final Duration TRY_LINK_AFTER = Duration.ofSeconds(2);

  private ChannelLimits() {}
}
