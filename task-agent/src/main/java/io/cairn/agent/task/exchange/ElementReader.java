package io.cairn.agent.task.exchange;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.task.time.WatermarkValues;
import io.cairn.encoding.bytes.ByteReader;
import java.io.DataInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Parses the elements of a channel buffer: records, barriers, watermarks and idle markers. {@link
 * Elements} describes the format.
 */
public final class ElementReader {
  private byte[] bytes = new byte[0];
  private final ByteReader input = new ByteReader(bytes, 0, 0);
  private int position;
  private int limit;
  private int recordEnd;

  /** The type of an element. {@code TIME} is a watermark. */
  public enum Kind {
    RECORD,
    BARRIER,
    TIME,
    /** An idle marker, which holds the time at which the sender last found nothing to read. */
    IDLE,
    /** The header before one piece of a large record. */
    PIECE
  }

  public void start(ChannelBuffer buffer) {
    start(buffer, 0);
  }

  /** Starts to read a buffer at an offset that {@link #position} has returned earlier. */
  public void start(ChannelBuffer buffer, int at) {
    bytes = buffer.bytes();
    position = at;
    limit = buffer.length();
  }

  /** Returns the offset of the next element in the buffer. */
  public int position() {
    return position;
  }

  /** Returns the array of the buffer, in which the current record begins at {@link #position}. */
  public byte[] bytes() {
    return bytes;
  }

  /** Returns the type byte of the element that {@link #barrier} has just read. */
  public byte lastType() {
    return bytes[position - 1];
  }

  public boolean hasNext() {
    return position < limit;
  }

  /**
   * Starts to read the next element and returns its type. If the element is a record, the caller
   * then deserializes it from {@link #input} and calls {@link #endRecord}.
   */
  public Kind next() throws IOException {
    int header = readLength();
    if (header == 0) {
      recordEnd = position + Elements.BARRIER_BYTES - 1;
      byte kind = recordEnd <= limit ? bytes[recordEnd - 1] : 0;
      if (kind != Elements.TIME && kind != Elements.PIECE && kind != Elements.IDLE) {
        return Kind.BARRIER;
      }
      input.reset(bytes, position, recordEnd); // The caller can skip this element like a record.
      if (kind == Elements.IDLE) {
        return Kind.IDLE;
      }
      return kind == Elements.TIME ? Kind.TIME : Kind.PIECE;
    }
    recordEnd = position + header - 1;
    if (recordEnd > limit) {
      throw new IOException("a record extends past the end of its buffer");
    }
    input.reset(bytes, position, recordEnd);
    return Kind.RECORD;
  }

  /** Starts to read the next element, and throws if it is not a record. */
  public void nextRecord() throws IOException {
    if (next() != Kind.RECORD) {
      throw new IOException("expected a record, but found another kind of element");
    }
  }

  /** Skips the current record. */
  public void skipRecord() {
    position = recordEnd;
  }

  public DataInput input() {
    return input;
  }

  /** Returns the length of the current record in bytes. */
  public int recordBytes() {
    return recordEnd - position;
  }

  /** Finishes the current record, and throws if the serializer has not read all of its bytes. */
  public void endRecord() throws IOException {
    if (input.remaining() != 0) {
      throw new IOException(
          "the serializer left %d of %d bytes of a record unread: it must read what it wrote"
              .formatted(input.remaining(), recordEnd - position));
    }
    position = recordEnd;
  }

  public Barrier barrier() throws IOException {
    int end = position + Elements.BARRIER_BYTES - 1;
    if (end > limit) {
      throw new IOException("a barrier extends past the end of its buffer");
    }
    long checkpointId = ByteBuffer.wrap(bytes).getLong(position);
    if (checkpointId <= 0) {
      throw new IOException("a barrier has the invalid checkpoint id " + checkpointId);
    }
    boolean last = bytes[end - 1] != 0;
    position = end;
    return new Barrier(checkpointId, last);
  }

  /**
   * Reads the value of a {@link Kind#TIME} or {@link Kind#IDLE} element. See {@link
   * WatermarkValues} for the special values.
   */
  public long time() {
    return number();
  }

  /**
   * Reads the idle marker that directly follows a watermark, if there is one. The two must be
   * handled together, because the watermark alone would mark the sender as active.
   *
   * @return the time in the idle marker, or {@link WatermarkValues#ACTIVE} if no idle marker
   *     follows
   */
  public long idlenessAfterTime() throws IOException {
    int end = position + Elements.BARRIER_BYTES;
    boolean follows = end <= limit && bytes[position] == 0 && bytes[end - 1] == Elements.IDLE;
    return follows && next() == Kind.IDLE ? number() : WatermarkValues.ACTIVE;
  }

  private long number() {
    long number = ByteBuffer.wrap(bytes).getLong(position);
    position = recordEnd;
    return number;
  }

  /**
   * Reads one piece of a large record, after {@link #next} has returned {@link Kind#PIECE}.
   *
   * @param before the pieces that have arrived so far, or null if this is the first piece
   * @return the record with this piece added
   */
  public PiecedRecord piece(@Nullable PiecedRecord before) throws IOException {
    long left = number();
    PiecedRecord record = before == null ? PiecedRecord.of(left) : before;
    nextRecord();
    record.add(left, bytes, position, recordBytes());
    skipRecord();
    return record;
  }

  private int readLength() throws IOException {
    int value = 0;
    for (int i = 0; i < Elements.MAX_LENGTH_BYTES; i++) {
      if (position == limit) {
        throw new IOException("a length field extends past the end of its buffer");
      }
      byte next = bytes[position++];
      value |= (next & 0x7f) << (7 * i);
      if (next >= 0) {
        return value;
      }
    }
    throw new IOException("a length field has more than " + Elements.MAX_LENGTH_BYTES + " bytes");
  }
}
