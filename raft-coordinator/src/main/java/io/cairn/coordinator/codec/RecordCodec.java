package io.cairn.coordinator.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.cairn.coordinator.checkpoint.value.Field;
import java.io.IOException;

/**
 * Records as the bytes of their protobuf messages: the same as in the log where agents are told of
 * them. Pure, for any thread.
 */
public final class RecordCodec {
  private static final int EXPECTED_BYTES = 256;

  private RecordCodec() {}

  /** The record's message. */
  public static byte[] encode(Object record) {
    Octets out = new Octets(EXPECTED_BYTES);
    RecordFormat.of(record.getClass()).write(out, record);
    return out.toArray();
  }

  /** The record as the message that is sent to agents. */
  public static <M extends MessageLite> M encode(Object record, Parser<M> as) {
    try {
      return as.parseFrom(encode(record));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException(record.getClass() + " is written as another message", e);
    }
  }

  /**
   * The record that an agent's message says.
   *
   * @throws IllegalArgumentException when a value is out of bounds
   */
  public static <R> R decode(Class<R> type, MessageLite message) {
    return decode(type, message.toByteArray());
  }

  /**
   * The record in the bytes of its message.
   *
   * @throws IllegalArgumentException when they are none, or a value is out of bounds
   */
  static <R> R decode(Class<R> type, byte[] message) {
    try {
      return type.cast(RecordFormat.of(type).read(CodedInputStream.newInstance(message)));
    } catch (IOException e) {
      throw new IllegalArgumentException("not a message: " + e.getMessage(), e);
    }
  }

  /** Field 1 of a message, where every version of a format says which it is. */
  static int version(byte[] message) {
    return decode(Version.class, message).version();
  }

  private record Version(@Field(1) int version) {}
}
