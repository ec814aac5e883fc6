package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelLimits;

/**
 * What is in a channel's buffers, version 1: elements one after the other, none over two buffers.
 * An element is a variable-length number (7 bits per byte, low ones first); 0 is followed by a
 * barrier (checkpoint id, 8 bytes big-endian; 1 if it is the job's last, else 0) or by a {@link
 * WatermarkValues} (8 bytes; 2), n by a record of n - 1 bytes. From format level 7 on, 0 may also
 * be followed by the time as of which the sender is idle (8 bytes, milliseconds since 1970; 4); a
 * watermark that no such element follows makes the sender active again.
 *
 * <p>A record that is too large for a buffer comes in pieces, one in each: 0, how many bytes of it
 * are left with this piece (8; 3), and the piece as if it were a record. Nothing else of the
 * channel but times comes in between.
 */
final class Elements {
  static final int BARRIER_BYTES = 1 + Long.BYTES + 1;

  /** The last byte of a time, which is as long as a barrier. */
  static final byte TIME = 2;

  /** The last byte of what is before a piece, which is as long as a barrier. */
  static final byte PIECE = 3;

  /** The last byte of the time as of which the sender is idle, which is as long as a barrier. */
  static final byte IDLE = 4;

  /** Bytes of a piece: four buffers of a channel hold a megabyte. */
  static final int PIECE_BYTES = 256 << 10;

  /** The largest record: its receiver has it in memory twice while it is read. */
  static final int MAX_BYTES_IN_PIECES = 64 << 20;

  /** Bytes of the longest length. */
  static final int MAX_LENGTH_BYTES = 4;

  /** The largest serialized record that fits into one buffer. */
  static final int MAX_RECORD_BYTES = ChannelLimits.MAX_BUFFER_BYTES - MAX_LENGTH_BYTES;

  private Elements() {}

  /** Whether a barrier is all that is in the buffer, but for a watermark and idleness. */
  static boolean isBarrier(ChannelBuffer buffer) {
    int at = buffer.length() - BARRIER_BYTES;
    byte[] bytes = buffer.bytes();
    if (at < 0 || at > 2 * BARRIER_BYTES || at % BARRIER_BYTES != 0) {
      return false;
    }
    for (int mark = 0; mark <= at; mark += BARRIER_BYTES) {
      if (bytes[mark] != 0) {
        return false;
      }
    }
    return bytes[at + BARRIER_BYTES - 1] < TIME;
  }
}
