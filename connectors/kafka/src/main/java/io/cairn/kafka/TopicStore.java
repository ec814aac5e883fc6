package io.cairn.kafka;

import io.cairn.api.outbox.OutboxStore;
import java.io.IOException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Writes an outbox to topics. Its name is the transactional id, so whoever takes it over ends what
 * an older producer has left open. Messages and mark are one transaction.
 */
final class TopicStore implements OutboxStore<Message> {
  private final Kafka kafka;
  private final Marks marks;
  private volatile @Nullable Producer<byte[], byte[]> producer;

  TopicStore(Kafka kafka) {
    this.kafka = kafka;
    this.marks = new Marks(kafka);
  }

  @Override
  public OptionalLong takeOver(String outbox) throws Exception {
    close();
    try {
      marks.prepare();
      Producer<byte[], byte[]> next = Producers.transactional(kafka, outbox);
      producer = next;
      next.initTransactions();
      Long mark = marks.read(Set.of(outbox)).get(outbox);
      return mark == null ? OptionalLong.empty() : OptionalLong.of(mark);
    } catch (KafkaException e) {
      throw Producers.told(kafka, e);
    }
  }

  @Override
  public boolean has(Map<String, Long> parts) throws Exception {
    try {
      Map<String, Long> found = marks.read(parts.keySet());
      return parts.entrySet().stream()
          .allMatch(part -> found.getOrDefault(part.getKey(), 0L) >= part.getValue());
    } catch (KafkaException e) {
      throw Producers.told(kafka, e);
    }
  }

  @Override
  public void write(String outbox, long part, Iterable<Message> messages) throws Exception {
    Producer<byte[], byte[]> open = producer;
    if (open == null) {
      throw new IOException("the connection to " + kafka + " is closed");
    }
    try {
      open.beginTransaction();
      for (Message message : messages) {
        var unused = open.send(Producers.record(message)); // the commit tells of failures
      }
      var unused = open.send(Marks.mark(outbox, part));
      open.commitTransaction();
    } catch (KafkaException e) {
      throw Producers.told(kafka, e);
    }
  }

  @Override
  public void close() {
    Producer<byte[], byte[]> open = producer;
    producer = null;
    if (open != null) {
      Producers.close(open);
    }
  }
}
