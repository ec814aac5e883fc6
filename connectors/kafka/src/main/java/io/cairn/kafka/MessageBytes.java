package io.cairn.kafka;

import io.cairn.api.Serializer;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the messages that a sink stages in its checkpoints. It writes the topic, the partition
 * (4 bytes), the timestamp (8 bytes), the key, the value, the number of headers (2 bytes), and the
 * headers. Each byte array is preceded by its length, which is -1 for null.
 */
final class MessageBytes implements Serializer<Message> {
  private static final int MOST_BYTES = 1 << 30;

  /**
   * The topic name that was read last. Consecutive messages for one topic share this string, so
   * that the producer's lookups compute its hash only once.
   */
  private String lastTopic = "";

  @Override
  public String schema() {
    return "kafka-message/1";
  }

  @Override
  public void write(Message message, DataOutput out) throws IOException {
    out.writeUTF(message.topic());
    out.writeInt(message.partition());
    out.writeLong(message.millis());
    writeBytes(message.key(), out);
    writeBytes(message.value(), out);
    out.writeShort(message.headers().size());
    for (Map.Entry<String, byte[]> header : message.headers()) {
      out.writeUTF(header.getKey());
      writeBytes(header.getValue(), out);
    }
  }

  private static void writeBytes(byte @Nullable [] bytes, DataOutput out) throws IOException {
    out.writeInt(bytes == null ? -1 : bytes.length);
    if (bytes != null) {
      out.write(bytes);
    }
  }

  @Override
  public Message read(DataInput in) throws IOException {
    String named = in.readUTF();
    String last = lastTopic;
    String topic = named.equals(last) ? last : named;
    lastTopic = topic;
    int partition = in.readInt();
    long millis = in.readLong();
    byte[] key = bytes(in);
    byte[] value = bytes(in);
    int count = in.readUnsignedShort();
    List<Map.Entry<String, byte[]>> headers = count == 0 ? List.of() : new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      String name = in.readUTF();
      byte[] content = bytes(in);
      headers.add(Map.entry(name, content == null ? new byte[0] : content));
    }
    return new Message(topic, partition, 0, millis, key, value, headers);
  }

  private static byte @Nullable [] bytes(DataInput in) throws IOException {
    int length = in.readInt();
    if (length < 0) {
      return null;
    }
    if (length > MOST_BYTES) {
      throw new IOException("a staged message has an invalid length of " + length + " bytes");
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }
}
