package io.cairn.kafka;

import io.cairn.api.InputProgress;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Preflight;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.api.TaskMetrics;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The source behind {@link TopicInput}. It emits the messages of one instance's partitions. After
 * {@code open} it never waits for Kafka, because its {@link TopicFetcher} does that. Only the
 * task's thread may use this class.
 */
final class TopicSource<T> implements Source<T>, Preflight {
  /**
   * Limits one poll to about a millisecond of work, because a checkpoint barrier has to wait until
   * the poll ends.
   */
  private static final int RECORDS_PER_POLL = 256;

  /**
   * The longest delay that polling adds to a message. The fetcher goes on during the pause. Shorter
   * ones cost a busy job a twentieth of a core for wake-ups.
   */
  private static final Poll PAUSE = Poll.idle(Duration.ofMillis(2));

  private final TopicInput<T> input;
  private final TopicInput.Reading<T> form;

  /**
   * The topics that the job has begun to read. Their new partitions are read from the beginning.
   */
  private final Set<String> topics = new TreeSet<>();

  private @Nullable Opened<T> opened;

  /** The batch that is being emitted, its remaining partitions, and its current partition. */
  private @Nullable ConsumerRecords<byte[], byte[]> batch;

  private Iterator<TopicPartition> rest = Collections.emptyIterator();
  private Partitions.@Nullable Reading current;
  private List<ConsumerRecord<byte[], byte[]>> messages = List.of();
  private int index;
  private long read;

  private record Opened<T>(
      TopicFetcher fetcher,
      Partitions partitions,
      StoredPositions stored,
      MessageReader<T> reader,
      TaskMetrics.Gauge lag,
      TaskMetrics.Counter losses) {}

  TopicSource(TopicInput<T> input) {
    this.input = input;
    this.form = input.form().get();
  }

  @Override
  public void preflight(TaskContext context) throws Exception {
    TopicPreflight.ofSource(input, context.operatorId());
  }

  @Override
  public void open(TaskContext context) throws Exception {
    StoredPositions stored = new StoredPositions(context);
    StoredPositions.Restored restored = stored.restore(context);
    topics.addAll(restored.topics());
    MessageReader<T> reader = new MessageReader<>(input, form, context);
    TaskMetrics.Gauge lag = context.metrics().gauge("kafka_lag_messages");
    TaskMetrics.Counter losses = context.metrics().counter("kafka_data_losses");
    TopicFetcher fetcher = new TopicFetcher(input, context, restored);
    Partitions partitions = new Partitions(context, fetcher.ends());
    Opened<T> open = new Opened<>(fetcher, partitions, stored, reader, lag, losses);
    opened = open;
    fetcher.prepare();
    takeBatch(open); // There is no batch yet, so this only takes the first positions.
    fetcher.start();
  }

  private Opened<T> opened() {
    Opened<T> open = opened;
    if (open == null) {
      throw new IllegalStateException("open was not called");
    }
    return open;
  }

  @Override
  public Poll poll(Output<T> out) throws Exception {
    Opened<T> open = opened();
    // This flag is read before the fetcher's queue is emptied. So if the flag is true, all
    // partitions that Kafka has listed are already in that queue, and none is missed.
    boolean allAreKnown = open.fetcher().knowsAllPartitions(System.nanoTime());
    boolean emitted = findMessages(open) && emitSome(open.reader(), out);
    open.partitions().reportIdleness(System.nanoTime(), allAreKnown);
    if (emitted) {

      return Poll.more();
    }
    if (input.ends() && batch == null && open.partitions().areEnded()) {
      return Poll.end();
    }
    return PAUSE;
  }

  /**
   * Emits some messages of the current partition. Returns false if the first message has to wait
   * for a schema registry.
   */
  private boolean emitSome(MessageReader<T> reader, Output<T> out) throws Exception {
    Partitions.Reading reading = current;
    int first = index;
    int last = Math.min(messages.size(), first + RECORDS_PER_POLL);
    while (reading != null && index < last && (index == first || out.takesMore())) {
      ConsumerRecord<byte[], byte[]> message = messages.get(index);
      if (reading.isAfterEnd(message.offset())) {
        index = messages.size();
      } else if (reader.emit(message, out)) {
        // The position advances only after the record is emitted, so a failure cannot lose it.
        reading.passed(message);
        read++;
        index++;
      } else {
        break;
      }
    }
    return index > first;
  }

  /**
   * Moves to the next partition or batch if needed, and returns whether there is a message to emit.
   */
  private boolean findMessages(Opened<T> open) throws IOException {
    while (index == messages.size()) {
      ConsumerRecords<byte[], byte[]> fetched = batch;
      if (fetched != null && rest.hasNext()) {
        TopicPartition next = rest.next();
        messages = fetched.records(next);
        index = 0;
        current = open.partitions().of(next);
        current.split().begin();
        continue;
      }
      if (fetched != null) {
        open.partitions().emitted(fetched.nextOffsets());
        batch = null;
        messages = List.of();
        index = 0;
      }
      if (!takeBatch(open)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Takes items from the fetcher's queue and applies them, until it reaches a batch of messages.
   * Returns whether it found a batch.
   */
  private boolean takeBatch(Opened<T> open) throws IOException {
    FetchQueue handover = open.fetcher().handover();
    for (FetchQueue.Item item = handover.take(); item != null; item = handover.take()) {
      if (item instanceof FetchQueue.Batch fetched) {
        batch = fetched.messages();
        rest = fetched.messages().partitions().iterator();
        return true;
      } else if (item instanceof FetchQueue.Placed placed) {
        open.partitions().place(placed.position());
      } else if (item instanceof FetchQueue.Removed removed) {
        open.partitions().remove(removed.partition());
      } else if (item instanceof FetchQueue.Begun begun) {
        topics.addAll(begun.topics());
      } else if (item instanceof FetchQueue.DataLoss) {
        open.losses().increment();
      }
    }
    return false;
  }

  @Override
  public byte[] snapshot() {
    opened().stored().store(topics, opened().partitions().positions());
    return new byte[0];
  }

  @Override
  public Optional<Runnable> afterCheckpoint() {
    if (input.group().isEmpty()) {
      return Optional.empty();
    }
    Map<TopicPartition, OffsetAndMetadata> offsets = opened().partitions().forGroup();
    return Optional.of(() -> opened().fetcher().group().offer(offsets));
  }

  @Override
  public Optional<InputProgress> inputProgress() {
    long left = opened().partitions().left();
    opened().lag().set((double) left);
    return Optional.of(new InputProgress(read, left));
  }

  @Override
  public Optional<String> inputTrouble() {
    return opened().reader().trouble().or(opened().fetcher()::trouble);
  }

  @Override
  public void close() {
    Opened<T> open = opened;
    if (open != null) {
      open.fetcher().close();
    }
  }
}
