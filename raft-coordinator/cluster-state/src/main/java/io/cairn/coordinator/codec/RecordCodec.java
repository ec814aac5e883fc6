package io.cairn.coordinator.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.cairn.coordinator.state.value.Field;
import java.io.IOException;

/**
 * Converts Java records to and from protobuf messages. Messages to agents use the same encoding as
 * the Raft log. This class has no side effects, and any thread may call it.
 */
public final class RecordCodec {
  private static final int EXPECTED_BYTES = 256;

  private RecordCodec() {}

  /** Encodes a record as a protobuf message. */
  public static byte[] encode(Object record) {
    WireBuffer out = new WireBuffer(EXPECTED_BYTES);
    Object stored = StandIn.stored(record);
    RecordFormat.of(stored.getClass()).write(out, stored);
    return out.toArray();
  }

  /**
   * Converts a record into an instance of a class that protobuf has generated, so that it can be
   * sent to agents.
   */
  public static <M extends MessageLite> M encode(Object record, Parser<M> as) {
    try {
      return as.parseFrom(encode(record));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException(
          record.getClass() + " does not match the requested message type", e);
    }
  }

  /**
   * Converts an agent's message into a record.
   *
   * @throws IllegalArgumentException when a value is out of bounds
   */
  public static <R> R decode(Class<R> type, MessageLite message) {
    return decode(type, message.toByteArray());
  }

  /**
   * Decodes a record from the bytes of its message.
   *
   * @throws IllegalArgumentException if the bytes are not a valid message, or a value is out of
   *     range
   */
  static <R> R decode(Class<R> type, byte[] message) {
    try {
      Object stored =
          RecordFormat.of(StandIn.storedType(type)).read(CodedInputStream.newInstance(message));
      StandIn other = StandIn.of(type);
      return type.cast(other == null ? stored : other.from().apply(stored));
    } catch (IOException e) {
      throw new IllegalArgumentException("not a message: " + e.getMessage(), e);
    }
  }

  /**
   * Returns the version number of a stored message. Every version of a format keeps that number in
   * field 1.
   */
  static int version(byte[] message) {
    return decode(Version.class, message).version();
  }

  private record Version(@Field(1) int version) {}
}
