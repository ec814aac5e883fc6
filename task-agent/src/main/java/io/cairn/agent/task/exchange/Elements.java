package io.cairn.agent.task.exchange;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelLimits;
import io.cairn.api.bare.BarrierKind;
import java.io.IOException;

/**
 * Defines the format of channel buffers, version 1. A buffer is a sequence of elements, and no
 * element spans two buffers.
 *
 * <p>Each element begins with a variable-length integer n, which has 7 bits per byte with the low
 * bits first. If n is positive, a serialized record of n - 1 bytes follows. If n is 0, a value of 8
 * bytes (big-endian) and a type of 1 byte follow:
 *
 * <pre>
 * type  element           value
 * 0     barrier           the checkpoint id
 * 1     final barrier     the id of the job's last checkpoint
 * 2     watermark         milliseconds since 1970, or one of the {@code WatermarkValues}
 * 3     piece header      the number of bytes of the record that remain, including this piece
 * 4     idle marker       when the sender last found nothing to read, in milliseconds since 1970
 * 5     suspending      the id of a checkpoint after which the job stops
 *       barrier
 * 6     finish marker   the id of the checkpoint for which the sender has done all its work
 * </pre>
 *
 * <p>Only bare operators send types 5 and 6, and they send no watermarks or idle markers.
 *
 * <p>Idle markers are sent only once the cluster's format level (the version of its data formats)
 * is at least 7. A watermark that is not followed by an idle marker makes the sender active again.
 *
 * <p>A record that is too large for one buffer is sent in pieces, one per buffer. Each piece has a
 * piece header and is then encoded like a record. Only watermarks and idle markers may appear
 * between the pieces of a record.
 */
public final class Elements {
  static final int BARRIER_BYTES = 1 + Long.BYTES + 1;

  /** The type byte of a watermark. The element is as long as a barrier. */
  static final byte TIME = 2;

  /** The type byte of a piece header. The element is as long as a barrier. */
  static final byte PIECE = 3;

  /** The type byte of an idle marker. The element is as long as a barrier. */
  static final byte IDLE = 4;

  /** The type byte of a barrier of the kind {@link BarrierKind#SUSPEND}. */
  private static final byte SUSPENDING = 5;

  /**
   * The type byte of a finish marker; see {@link io.cairn.agent.task.bare.BareMachine}. It is as
   * long as a barrier.
   */
  public static final byte FINISHED = 6;

  /**
   * The size of a piece. A channel has credit for four buffers, so at most 1 MiB of pieces is in
   * flight.
   */
  static final int PIECE_BYTES = 256 << 10;

  /**
   * The maximum size of a record. The receiver holds two copies of the record in memory while
   * deserializing it.
   */
  static final int MAX_BYTES_IN_PIECES = 64 << 20;

  /** The maximum size of the variable-length integer at the start of an element. */
  public static final int MAX_LENGTH_BYTES = 4;

  /** The largest serialized record that fits into one buffer. */
  static final int MAX_RECORD_BYTES = ChannelLimits.MAX_BUFFER_BYTES - MAX_LENGTH_BYTES;

  private Elements() {}

  /** Writes a record with its length into an array that has room, and returns the next offset. */
  public static int putRecord(byte[] record, int from, int size, byte[] target, int offset) {
    int at = offset;
    int rest = size + 1;
    while (rest > 0x7f) {
      target[at++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    target[at++] = (byte) rest;
    System.arraycopy(record, from, target, at, size);
    return at + size;
  }

  /** Returns the type byte of a bare operator's barrier. */
  public static byte typeOf(BarrierKind kind) {
    return switch (kind) {
      case CONTINUE -> 0;
      case END_OF_INPUT -> 1;
      case SUSPEND -> SUSPENDING;
    };
  }

  /** Returns the kind of the barrier with this type byte. */
  public static BarrierKind kindOf(byte type) throws IOException {
    for (BarrierKind kind : BarrierKind.values()) {
      if (typeOf(kind) == type) {
        return kind;
      }
    }
    throw new IOException("an element has the unknown type " + type);
  }

  /**
   * Returns whether the buffer holds a barrier and no records. A watermark or an idle marker may
   * precede the barrier.
   */
  public static boolean isBarrier(ChannelBuffer buffer) {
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
