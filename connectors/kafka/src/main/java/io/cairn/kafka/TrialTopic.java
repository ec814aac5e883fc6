package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Creates, reads and deletes the temporary output topic for one run of a trial. A trial tests a job
 * by running it several times and comparing the outputs. {@link TopicOutput} delegates the methods
 * of {@link io.cairn.api.ReadableOutput} to this class.
 */
record TrialTopic(Kafka kafka, String name) {
  /**
   * The time limit for reading. It is four times the transaction timeout, so a transaction that a
   * crashed writer has left open ends in time.
   */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  void makeLike(String model) throws Exception {
    try (Admin admin = Admin.create(kafka.settings(Map.of()))) {
      Optional<Integer> partitions = Optional.of(partitions(admin, model).size());
      admin.createTopics(List.of(new NewTopic(name, partitions, Optional.empty()))).all().get();
    }
  }

  private static List<TopicPartition> partitions(Admin admin, String topic) throws Exception {
    return admin.describeTopics(List.of(topic)).allTopicNames().get().values().stream()
        .flatMap(described -> described.partitions().stream())
        .map(one -> new TopicPartition(topic, one.partition()))
        .toList();
  }

  /** Returns the key and value of each committed message. It waits for open transactions to end. */
  List<String> committed() throws Exception {
    List<String> messages = new ArrayList<>();
    try (Admin admin = Admin.create(kafka.settings(Map.of()));
        Consumer<byte[], byte[]> consumer = Marks.committedReader(kafka)) {
      Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
      partitions(admin, name).forEach(partition -> asked.put(partition, OffsetSpec.latest()));
      var ends = admin.listOffsets(asked).all().get().entrySet();
      consumer.assign(asked.keySet());
      long deadline = System.nanoTime() + PATIENCE.toNanos();
      while (ends.stream()
          .anyMatch(end -> consumer.position(end.getKey()) < end.getValue().offset())) {
        consumer
            .poll(Duration.ofMillis(20))
            .forEach(one -> messages.add(text(one.key()) + ": " + text(one.value())));
        if (System.nanoTime() > deadline) {
          throw new IOException(
              "topic " + name + " could not be read within a minute; try less input");
        }
      }
    }
    return messages;
  }

  /**
   * Decodes bytes as UTF-8. Bytes that are not valid UTF-8 are shown as hexadecimal, so that
   * different bytes do not look equal.
   */
  private static String text(byte @Nullable [] bytes) {
    if (bytes == null) {
      return "";
    }
    String text = new String(bytes, UTF_8);
    return Arrays.equals(text.getBytes(UTF_8), bytes) ? text : HexFormat.of().formatHex(bytes);
  }

  void remove() throws Exception {
    try (Admin admin = Admin.create(kafka.settings(Map.of()))) {
      admin.deleteTopics(List.of(name)).all().get();
      String deadLetters = DeadLetterTopic.defaultFor(name);
      if (admin.listTopics().names().get().contains(deadLetters)) {
        admin.deleteTopics(List.of(deadLetters)).all().get();
      }
    }
  }
}
