package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.outbox.RefusedRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * Creates a sink's own topic for dead letters, and builds the messages for that topic. A dead
 * letter is built so that Kafka cannot refuse it for the same reason as the original message. It
 * always has a key, it has the current time as its timestamp, and it names no partition. It is also
 * truncated to a size that the topic accepts. This class is not thread-safe.
 */
final class DeadLetterTopic {
  private static final String SUFFIX = "-dead-letters";
  private static final int MOST_NAME_CHARS = 249;

  /**
   * The initial size limit for a dead letter. Brokers and producers accept 1 MiB by default, and
   * the difference leaves room for Kafka's framing.
   */
  private static final int MOST_BYTES = 900 << 10;

  /**
   * The smallest useful size limit. Every dead letter needs about this many bytes for its header
   * names and for the text that says where the bad record occurred.
   */
  private static final int LEAST_BYTES = 256;

  /** Kafka frames a header with two lengths of up to 5 bytes each. */
  private static final int HEADER_FRAME_BYTES = 10;

  /** Turns retention off, because dead letters must wait until somebody looks at them. */
  private static final Map<String, String> KEPT = Map.of(TopicConfig.RETENTION_MS_CONFIG, "-1");

  private final Kafka kafka;
  private final String output;
  private final String topic;
  private int mostBytes = MOST_BYTES;
  private boolean exists;

  DeadLetterTopic(Kafka kafka, String output, String topic) {
    this.kafka = kafka;
    this.output = output;
    this.topic = topic;
  }

  /** Returns the name of the dead-letter topic for an output topic, if the job names no other. */
  static String defaultFor(String output) {
    String start = Destinations.isLegal(output) ? output : "cairn";
    return start.substring(0, Math.min(start.length(), MOST_NAME_CHARS - SUFFIX.length())) + SUFFIX;
  }

  /**
   * Creates the topic if it is missing. After the first success, this method does nothing until
   * {@link #forget} is called.
   */
  void prepare() throws IOException, InterruptedException {
    if (!exists) {
      try (SinkAdmin admin = new SinkAdmin(kafka)) {
        if (admin.describe(topic).isEmpty()) {
          admin.create(topic, output, Map.of(), KEPT);
        }
      }
      exists = true;
    }
  }

  /** Forgets what is known about the topic, because it may have been deleted or changed. */
  void forget() {
    exists = false;
    mostBytes = MOST_BYTES;
  }

  /**
   * Lowers the size limit for dead letters after Kafka has refused some.
   *
   * @throws IllegalStateException if the topic is too small for any dead letter
   */
  private void shrink(List<RefusedRecord<Message>> letters, Exception refusal) {
    long largest =
        letters.stream().mapToLong(one -> MessageFault.sizeOf(messageOf(one))).max().orElse(0);
    mostBytes = (int) (Math.min(mostBytes, largest) * 3 / 4);
    if (!MessageFault.isTooLarge(refusal)) {
      throw new KafkaException(refusal);
    }
    if (mostBytes < LEAST_BYTES) {
      mostBytes = MOST_BYTES;
      throw new IllegalStateException(
          "topic %s of %s is too small for any dead letter; raise its max.message.bytes"
              .formatted(topic, kafka));
    }
  }

  Message messageOf(RefusedRecord<Message> letter) {
    Message original = letter.record();
    boolean standIn = Staging.faultOf(original) != null;
    byte[] position = letter.position().getBytes(UTF_8);
    List<Map.Entry<String, byte[]>> headers = new ArrayList<>();
    headers.add(Map.entry("cairn.position", position));
    headers.add(Map.entry("cairn.error", cut(letter.error().getBytes(UTF_8), mostBytes / 4)));
    byte[] from = (standIn ? output : original.topic()).getBytes(UTF_8);
    headers.add(Map.entry("cairn.topic", cut(from, MOST_NAME_CHARS)));
    if (original.partition() != Message.ANY) {
      headers.add(number("cairn.partition", original.partition()));
    }
    if (original.millis() != Message.NOW) {
      headers.add(number("cairn.timestamp", original.millis()));
    }
    List<Map.Entry<String, byte[]>> whole = new ArrayList<>(headers);
    addKey(whole, original.key(), Integer.MAX_VALUE);
    if (!standIn) {
      whole.addAll(original.headers());
    }
    Message uncut = message(position, original.value(), whole);
    if (framedSize(uncut) <= mostBytes) {
      return uncut;
    }
    addKey(headers, original.key(), mostBytes / 8);
    headers.add(number("cairn.truncated", MessageFault.sizeOf(original)));
    long room = mostBytes - framedSize(message(position, null, headers));
    byte[] value = original.value();
    return message(position, value == null ? null : cut(value, Math.max(0, room)), headers);
  }

  private Message message(
      byte[] key, byte @Nullable [] value, List<Map.Entry<String, byte[]>> headers) {
    // A message without a value would be a tombstone, which a compacted topic deletes.
    byte[] kept = value == null ? new byte[0] : value;
    return new Message(topic, Message.ANY, 0, Message.NOW, key, kept, headers);
  }

  private static void addKey(
      List<Map.Entry<String, byte[]>> headers, byte @Nullable [] key, int mostBytes) {
    if (key != null) {
      headers.add(Map.entry("cairn.key", cut(key, mostBytes)));
    }
  }

  private static long framedSize(Message message) {
    return MessageFault.sizeOf(message) + (long) HEADER_FRAME_BYTES * message.headers().size();
  }

  private static Map.Entry<String, byte[]> number(String name, long value) {
    return Map.entry(name, Long.toString(value).getBytes(UTF_8));
  }

  private static byte[] cut(byte[] bytes, long most) {
    return bytes.length <= most ? bytes : Arrays.copyOf(bytes, (int) most);
  }

  /**
   * Sends dead letters without any other messages. If Kafka refuses them, they are shortened and
   * sent again until Kafka accepts them. Returns whether they had to be shortened. With a
   * transactional sender this only finds the size that fits, because each transaction is aborted.
   */
  boolean fit(MessageSender sender, List<RefusedRecord<Message>> letters) {
    for (boolean shrunk = false; ; shrunk = true) {
      sender.begin();
      for (RefusedRecord<Message> letter : letters) {
        var unused = sender.send(messageOf(letter));
      }
      sender.abort();
      Exception refusal = sender.refusal();
      if (refusal == null) {
        return shrunk;
      }
      shrink(letters, refusal);
    }
  }
}
