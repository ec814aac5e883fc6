package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.InputProgress;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializers;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.api.TaskList;
import io.cairn.api.TaskMetrics;
import io.cairn.api.files.BrokenLine;
import io.cairn.api.files.BrokenLines;
import io.cairn.formats.RegistryException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the partitions of one instance. Of the task's thread. */
final class TopicSource<T> implements Source<T> {
  private static final Logger log = LoggerFactory.getLogger(TopicSource.class);

  /** Bounds one poll to a fraction of a millisecond's work or so: a barrier waits for it. */
  private static final int RECORDS_PER_POLL = 256;

  private static final int RECORDS_PER_FETCH = 4_096;
  private static final int RECEIVE_BYTES = 1 << 20;

  /**
   * An answer that is on its way is waited for: the client reads only while it is called, so pauses
   * between calls would make large answers slow. A barrier may have to wait as long.
   */
  private static final Duration NEARLY_HERE = Duration.ofMillis(2);

  private static final Duration NOTHING_NOW = Duration.ofMillis(2);
  private static final int MOST_CHARACTERS = 10_000;

  private final TopicInput<T> input;
  private final TopicInput.Reading<T> form;
  private @Nullable Opened opened;

  /** What was fetched and is not emitted. */
  private ConsumerRecords<byte[], byte[]> fetched = ConsumerRecords.empty();

  private Iterator<TopicPartition> rest = Collections.emptyIterator();
  private Iterator<ConsumerRecord<byte[], byte[]>> messages = Collections.emptyIterator();
  private Partitions.@Nullable Reading current;
  private long read;

  private record Opened(
      Consumer<byte[], byte[]> consumer,
      TopicWatch topics,
      Partitions partitions,
      TaskList<PartitionOffset> offsets,
      TaskMetrics.Gauge lag,
      TaskMetrics.Counter broken) {}

  TopicSource(TopicInput<T> input) {
    this.input = input;
    this.form = input.form().get();
  }

  @Override
  public void open(TaskContext context) throws Exception {
    TaskList<PartitionOffset> offsets =
        context.taskList(
            "kafka-offsets", Serializers.records(PartitionOffset.class), TaskList.Sharing.TO_ALL);
    Consumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(
            input.kafka().settings(own(context)),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer());
    Opened open =
        new Opened(
            consumer,
            new TopicWatch(input),
            new Partitions(input, context, consumer),
            offsets,
            context.metrics().gauge("kafka_lag_messages"),
            context.metrics().counter("kafka_broken_messages"));
    opened = open;
    open.partitions().begin(offsets.get(), open.topics().first());
  }

  private Map<String, Object> own(TaskContext context) {
    Map<String, Object> own = new HashMap<>();
    own.put(
        ConsumerConfig.CLIENT_ID_CONFIG,
        "cairn-%d-%s-%d".formatted(context.jobId(), context.operatorId(), context.instance()));
    own.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, RECORDS_PER_FETCH);
    own.put(ConsumerConfig.RECEIVE_BUFFER_CONFIG, RECEIVE_BYTES);
    own.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
    own.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
    own.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    if (!input.group().isEmpty()) {
      own.put(ConsumerConfig.GROUP_ID_CONFIG, input.group());
    }
    return own;
  }

  private Opened opened() {
    Opened open = opened;
    if (open == null) {
      throw new IllegalStateException("open was not called");
    }
    return open;
  }

  @Override
  public Poll poll(Output<T> out) throws Exception {
    Opened open = opened();
    if (!findMessages(open)) {
      return open.partitions().areEnded() ? Poll.end() : Poll.idle(NOTHING_NOW);
    }
    for (int i = 0; i < RECORDS_PER_POLL && (i == 0 || out.takesMore()); i++) {
      if (!messages.hasNext()) {
        return Poll.more();
      }
      emit(messages.next(), out);
    }
    return Poll.more();
  }

  /** Whether there is a message to emit now. */
  private boolean findMessages(Opened open) throws IOException {
    while (!messages.hasNext()) {
      if (!rest.hasNext()) {
        if (!fetch(open)) {
          return false;
        }
        continue;
      }
      TopicPartition next = rest.next();
      messages = fetched.records(next).iterator();
      Partitions.Reading reading = open.partitions().of(next);
      reading.part().begin();
      current = reading;
    }
    return true;
  }

  private boolean fetch(Opened open) throws IOException {
    open.partitions().emitted();
    var added = open.topics().added();
    if (!added.isEmpty()) {
      open.partitions().add(added);
    }
    if (open.partitions().areNone()) { // there are more instances than partitions
      return false;
    }
    try {
      fetched = open.consumer().poll(NEARLY_HERE);
    } catch (OffsetOutOfRangeException e) {
      throw new IOException(
          "Kafka has deleted messages before they were read: offset %2$s is missing in %1$s"
              .formatted(
                  e.offsetOutOfRangePartitions().keySet(), e.offsetOutOfRangePartitions().values()),
          e);
    }
    open.partitions().fetched(fetched.nextOffsets());
    rest = fetched.partitions().iterator();
    open.partitions().noteIdle(fetched.partitions());
    return rest.hasNext();
  }

  private void emit(ConsumerRecord<byte[], byte[]> message, Output<T> out) throws Exception {
    Partitions.Reading reading = current;
    if (reading == null || reading.isAfterEnd(message.offset())) {
      return;
    }
    T record = read(message, out);
    if (record != null) {
      out.emit(record);
    }
    // Only once the record is out: a failure between must not lose it.
    reading.readTo(message.offset() + 1);
    read++;
  }

  private @Nullable T read(ConsumerRecord<byte[], byte[]> message, Output<T> out) throws Exception {
    try {
      return form.read(known(message));
    } catch (InterruptedException | RegistryException e) {
      throw e; // the message may be in order
    } catch (Exception e) { // each form has its own way to refuse
      broken(message, e, out);
      return null;
    }
  }

  private static Message known(ConsumerRecord<byte[], byte[]> from) {
    List<Map.Entry<String, byte[]>> headers = List.of();
    Header[] given = from.headers().toArray();
    if (given.length > 0) {
      headers = new ArrayList<>();
      for (Header header : given) {
        byte[] value = header.value();
        headers.add(Map.entry(header.key(), value == null ? new byte[0] : value));
      }
    }
    return new Message(
        from.topic(),
        from.partition(),
        from.offset(),
        from.timestamp(),
        from.key(),
        from.value(),
        headers);
  }

  private void broken(ConsumerRecord<byte[], byte[]> message, Exception why, Output<T> out)
      throws Exception {
    String place = message.topic() + "/" + message.partition();
    String reason = why.getMessage() == null ? why.toString() : why.getMessage();
    if (input.broken() == BrokenLines.FAIL) {
      throw new IOException(
          "%s: the message at offset %d cannot be read: %s"
              .formatted(place, message.offset(), reason),
          why);
    }
    opened().broken().increment();
    if (input.side().isPresent()) {
      byte[] value = message.value() == null ? new byte[0] : message.value();
      String text = new String(value, 0, Math.min(value.length, MOST_CHARACTERS), UTF_8);
      out.emit(input.side().get(), new BrokenLine(place, message.offset(), text, reason));
    } else {
      log.debug("{}: the message at offset {} is left out: {}", place, message.offset(), reason);
    }
  }

  @Override
  public byte[] snapshot() {
    opened().offsets().set(opened().partitions().offsets());
    return new byte[0];
  }

  @Override
  public Optional<Runnable> afterCheckpoint() {
    if (input.group().isEmpty()) {
      return Optional.empty();
    }
    Map<TopicPartition, OffsetAndMetadata> offsets = opened().partitions().forGroup();
    return Optional.of(
        () ->
            opened()
                .consumer()
                .commitAsync(
                    offsets,
                    (done, failed) -> {
                      if (failed != null) {
                        log.debug("group {} is not told its offsets", input.group(), failed);
                      }
                    }));
  }

  @Override
  public Optional<InputProgress> inputProgress() {
    long left = opened().partitions().left();
    opened().lag().set((double) left);
    return Optional.of(new InputProgress(read, left));
  }

  @Override
  public void close() {
    Opened open = opened;
    if (open != null) {
      open.topics().close();
      open.consumer().close(CloseOptions.timeout(Duration.ZERO));
    }
  }
}
