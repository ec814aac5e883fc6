package io.cairn.kafka;

import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Writes at once; a checkpoint waits until all before it is written. Of the task's thread, but for
 * what Kafka's own says.
 */
final class DirectSink<T> implements Sink<T> {
  private final Kafka kafka;
  private final TopicOutput.Writing<T> writing;
  private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
  private @Nullable Producer<byte[], byte[]> producer;

  DirectSink(Kafka kafka, TopicOutput.Writing<T> writing) {
    this.kafka = kafka;
    this.writing = writing;
  }

  @Override
  public void open(TaskContext context) throws Exception {
    producer = Producers.open(kafka, Map.of());
  }

  private Producer<byte[], byte[]> opened() {
    Producer<byte[], byte[]> open = producer;
    if (open == null) {
      throw new IllegalStateException("open was not called");
    }
    return open;
  }

  @Override
  public void restore(List<byte[]> prepared) {}

  @Override
  public void write(T record) throws Exception {
    check();
    try {
      var unused = opened().send(Producers.record(writing.write(record)), (to, why) -> told(why));
    } catch (KafkaException e) {
      throw Producers.told(kafka, e);
    }
  }

  private void told(@Nullable Exception why) {
    if (why != null) {
      failure.compareAndSet(null, new KafkaException(why.getMessage(), why));
    }
  }

  private void check() throws Exception {
    RuntimeException why = failure.get();
    if (why != null) {
      throw Producers.told(kafka, why);
    }
  }

  @Override
  public Optional<byte[]> prepare(long checkpointId) throws Exception {
    opened().flush();
    check();
    return Optional.empty();
  }

  @Override
  public void commit(byte[] transaction) {}

  @Override
  public void close() {
    if (producer != null) {
      Producers.close(producer);
    }
  }
}
