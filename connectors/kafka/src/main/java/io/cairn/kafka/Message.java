package io.cairn.kafka;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A Kafka message. A source can turn whole messages into records with {@link TopicInput#reading},
 * and a sink can change its messages with {@link TopicOutput#changing}.
 *
 * @param topic the name of the topic
 * @param partition the partition, or {@link #ANY} to let the producer choose one by the key
 * @param offset the offset in the partition. It is ignored when the message is written.
 * @param millis the timestamp in milliseconds since 1970, or {@link #NOW}
 * @param key the key, or null if there is none
 * @param value the value, or null for a tombstone, which deletes the key in a compacted topic
 * @param headers the headers in their order. A name may occur more than once.
 */
@SuppressWarnings("ArrayRecordComponent") // Messages are never compared.
public record Message(
    String topic,
    int partition,
    long offset,
    long millis,
    byte @Nullable [] key,
    byte @Nullable [] value,
    List<Map.Entry<String, byte[]>> headers) {
  /** As a partition, this value lets the producer choose one. */
  public static final int ANY = -1;

  /** As a timestamp, this value stands for the time at which the message is written. */
  public static final long NOW = -1;

  /** Returns a message without headers, whose partition and timestamp are left to the producer. */
  public static Message to(String topic, byte @Nullable [] key, byte @Nullable [] value) {
    return new Message(topic, ANY, 0, NOW, key, value, List.of());
  }

  /** Returns the key as UTF-8 text, or an empty string if there is no key. */
  public String keyText() {
    return key == null ? "" : new String(key, StandardCharsets.UTF_8);
  }
}
