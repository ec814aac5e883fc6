package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.encoding.bytes.ByteReader;
import java.io.DataInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Takes the elements out of buffers; see {@link Elements}. */
final class ElementReader {
  private byte[] bytes = new byte[0];
  private final ByteReader input = new ByteReader(bytes, 0, 0);
  private int position;
  private int limit;
  private int recordEnd;

  /** What stands next in the buffer. */
  enum Kind {
    RECORD,
    BARRIER,
    TIME,
    /** The time as of which the sender is idle. */
    IDLE,
    /** The next element is a part of a record. */
    PIECE
  }

  void start(ChannelBuffer buffer) {
    start(buffer, 0);
  }

  /** Goes on where a reader of this buffer had its {@link #position}. */
  void start(ChannelBuffer buffer, int at) {
    bytes = buffer.bytes();
    position = at;
    limit = buffer.length();
  }

  /** Where the next element begins. */
  int position() {
    return position;
  }

  boolean hasNext() {
    return position < limit;
  }

  /**
   * Begins the next element. A record is then read from {@link #input}, then {@link #endRecord}.
   */
  Kind next() throws IOException {
    int header = readLength();
    if (header == 0) {
      recordEnd = position + Elements.BARRIER_BYTES - 1;
      byte kind = recordEnd <= limit ? bytes[recordEnd - 1] : 0;
      if (kind != Elements.TIME && kind != Elements.PIECE && kind != Elements.IDLE) {
        return Kind.BARRIER;
      }
      input.reset(bytes, position, recordEnd); // to be passed over like a record
      if (kind == Elements.IDLE) {
        return Kind.IDLE;
      }
      return kind == Elements.TIME ? Kind.TIME : Kind.PIECE;
    }
    recordEnd = position + header - 1;
    if (recordEnd > limit) {
      throw new IOException("a record ends beyond its buffer");
    }
    input.reset(bytes, position, recordEnd);
    return Kind.RECORD;
  }

  /** As {@link #next}, where only records are expected. */
  void nextRecord() throws IOException {
    if (next() != Kind.RECORD) {
      throw new IOException("something else among records");
    }
  }

  /** Passes over the current record. */
  void skipRecord() {
    position = recordEnd;
  }

  DataInput input() {
    return input;
  }

  /** The length of the current record. */
  int recordBytes() {
    return recordEnd - position;
  }

  /** The record has been read; checks that all of it was. */
  void endRecord() throws IOException {
    if (input.remaining() != 0) {
      throw new IOException(
          "the serializer left %d of %d bytes of a record: it must read what it wrote"
              .formatted(input.remaining(), recordEnd - position));
    }
    position = recordEnd;
  }

  Barrier barrier() throws IOException {
    int end = position + Elements.BARRIER_BYTES - 1;
    if (end > limit) {
      throw new IOException("a barrier ends beyond its buffer");
    }
    long checkpointId = ByteBuffer.wrap(bytes).getLong(position);
    boolean last = bytes[end - 1] != 0;
    position = end;
    return new Barrier(checkpointId, last);
  }

  /** The number of a {@link Kind#TIME} or {@link Kind#IDLE}; see {@link WatermarkValues}. */
  long time() {
    return number();
  }

  /**
   * Reads the {@link Kind#IDLE} that follows a watermark, if there is one: the two belong together,
   * as the sender has not been active in between.
   *
   * @return the time as of which the sender is idle, or {@link WatermarkValues#ACTIVE}
   */
  long idlenessAfterTime() throws IOException {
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
   * Reads a piece of a record, after {@link Kind#PIECE}.
   *
   * @param before what has come of the record; null: nothing
   */
  PiecedRecord piece(@Nullable PiecedRecord before) throws IOException {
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
        throw new IOException("a length ends beyond its buffer");
      }
      byte octet = bytes[position++];
      value |= (octet & 0x7f) << (7 * i);
      if (octet >= 0) {
        return value;
      }
    }
    throw new IOException("a length of more than " + Elements.MAX_LENGTH_BYTES + " bytes");
  }
}
