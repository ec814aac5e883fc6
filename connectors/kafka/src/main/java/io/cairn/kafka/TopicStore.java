package io.cairn.kafka;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Preflight;
import io.cairn.api.TaskContext;
import io.cairn.api.outbox.OutboxStore;
import io.cairn.api.outbox.RefusedRecord;
import io.cairn.api.outbox.RefusedRecordsException;
import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Writes an outbox to Kafka topics. An outbox holds a sink's output until its checkpoint is
 * complete, and then delivers that output in numbered batches. The outbox's mark is the number of
 * the last batch that was written, and is stored in Kafka. One transaction writes the messages of a
 * batch, its dead letters and the new mark.
 *
 * <p>The transactional id contains the outbox's name. So a producer that takes the outbox over
 * aborts any transaction that an older producer has left open.
 */
final class TopicStore implements OutboxStore<Message>, Preflight {
  /**
   * The time limit of a search for refused messages. Any that it misses are found by the next
   * search.
   */
  private static final Duration SEARCH = Duration.ofSeconds(10);

  /**
   * The maximum factor by which timeouts are extended when a quota throttles the producer. The
   * usual transaction timeout of 15 s then becomes 120 s. That is enough to write 256 KiB at 3
   * KB/s, and the outbox stores its output in blocks of that size.
   */
  private static final int MOST_PATIENCE = 8;

  /** An id has 32,767 epochs, and each transaction takes several milliseconds. */
  private static final Duration JUST_BEGUN = Duration.ofSeconds(30);

  private final TopicOutput<?> output;
  private final Kafka kafka;
  private final Consumer<TaskContext> opening;
  private final Marks marks;
  private final MarksTopic marksTopic;
  private final DeadLetterTopic deadLetters;
  private volatile @Nullable MessageSender sender;

  /** The outbox that this task has begun, and when. */
  private volatile String begun = "";

  private volatile long begunNanos;

  /** The mark of the outbox that was taken over last. */
  private OptionalLong mark = OptionalLong.empty();

  /**
   * The outbox whose last transaction was aborted because of refused messages. Its producer is
   * still usable.
   */
  private @Nullable String aborted;

  /** The batch whose transaction failed last. */
  private long failedBatch = -1;

  /** The factor for the next producer's timeouts. */
  private int patience = 1;

  /**
   * Whether the last producer failed while it was splitting producer batches that the broker had
   * rejected as too large.
   */
  private boolean failedWhileSplitting;

  /**
   * Creates the store without connecting to Kafka.
   *
   * @param opening is called when the task opens
   */
  TopicStore(TopicOutput<?> output, Consumer<TaskContext> opening) {
    this.output = output;
    this.kafka = output.kafka();
    this.opening = opening;
    this.marks = new Marks(kafka);
    this.marksTopic = new MarksTopic(kafka, output.place());
    this.deadLetters = new DeadLetterTopic(kafka, output.place(), output.deadLetterTopic());
  }

  @Override
  public void preflight(TaskContext context) throws Exception {
    TopicPreflight.ofSink(kafka, output.place());
  }

  @Override
  public void open(TaskContext context) {
    opening.accept(context);
  }

  @Override
  public String describe() {
    return kafka.toString();
  }

  @Override
  public BadRecordPolicy badRecordPolicy() {
    return output.badRecordPolicy().orElse(BadRecordPolicy.fail());
  }

  @Override
  public boolean hasChosenPolicy() {
    return output.badRecordPolicy().isPresent();
  }

  @Override
  public String textOf(Message message) {
    return Staging.deadLetterText(message);
  }

  /**
   * Returns true, because an administrator can switch the policy to dead letters at any time with
   * {@code cairn job bad-records}.
   */
  @Override
  public boolean takesDeadLetters() {
    return true;
  }

  @Override
  public OptionalLong takeOver(String outbox) throws Exception {
    boolean stillOurs = outbox.equals(aborted) && sender != null;
    aborted = null;
    if (stillOurs) { // If another writer had taken over since, it would have fenced this producer.
      return mark;
    }
    close();
    deadLetters.forget();
    try (SinkAdmin admin = new SinkAdmin(kafka)) {
      // This request comes first because, if Kafka cannot be used, the admin client's errors are
      // clearer than the producer's.
      var unused = admin.describe(Marks.TOPIC);
      new HangingTransactions(kafka, admin)
          .endBeforeTakeOver(outbox, List.of(output.place(), output.deadLetterTopic()));
      Producer<byte[], byte[]> next = Producers.transactional(kafka, outbox, patience);
      sender =
          new MessageSender(
              kafka, output.place(), next, true, new BatchGuard(!failedWhileSplitting));
      next.initTransactions();
      // The marks topic is prepared after initTransactions. In a cluster that is starting, that
      // call waits until enough brokers are up for the topic's replicas.
      marksTopic.prepare(admin);
      Long found = isUnused(admin, outbox) ? null : marks.read(admin, Set.of(outbox)).get(outbox);
      mark = found == null ? OptionalLong.empty() : OptionalLong.of(found);
      return mark;
    } catch (KafkaException e) {
      throw SinkErrors.classify(kafka, outbox, e);
    }
  }

  @Override
  public void begun(String outbox) {
    begunNanos = System.nanoTime();
    begun = outbox;
  }

  /**
   * Returns whether no producer before the present one has had this outbox, so that it has no mark.
   * Only a read of the whole topic could show that otherwise. Kafka gives a transactional id the
   * epoch 0 at its first use. It does so again after the id has expired or has used up its epochs,
   * but neither can have happened to an outbox that has only just begun.
   */
  private boolean isUnused(SinkAdmin admin, String outbox)
      throws IOException, InterruptedException {
    return outbox.equals(begun)
        && new TransactionAdmin(admin)
            .describe(kafka.transactionalId(outbox))
            .filter(id -> id.producerEpoch() == 0)
            .isPresent()
        && System.nanoTime() - begunNanos < JUST_BEGUN.toNanos();
  }

  @Override
  public boolean has(Map<String, Long> batches) throws Exception {
    try (SinkAdmin admin = new SinkAdmin(kafka)) {
      Map<String, Long> found = marks.read(admin, batches.keySet());
      return batches.entrySet().stream()
          .allMatch(batch -> found.getOrDefault(batch.getKey(), 0L) >= batch.getValue());
    } catch (KafkaException e) {
      throw SinkErrors.classify(kafka, "", e);
    }
  }

  @Override
  public void write(String outbox, long batch, Iterable<Message> messages) throws Exception {
    write(outbox, batch, messages, List.of());
  }

  @Override
  public void write(
      String outbox, long batch, Iterable<Message> messages, List<RefusedRecord<Message>> letters)
      throws Exception {
    MessageSender open = sender;
    if (open == null) {
      throw new IOException("the connection to " + kafka + " is closed");
    }
    aborted = null;
    SortedMap<Integer, MessageFault> faults;
    try {
      if (!letters.isEmpty()) {
        deadLetters.prepare();
      }
      faults = commit(open, outbox, batch, messages, letters);
    } catch (KafkaException e) {
      throw failed(open, outbox, batch, e);
    }
    if (!faults.isEmpty()) {
      aborted = outbox;
      List<Refusal> refusals = new ArrayList<>();
      faults.forEach((i, fault) -> refusals.add(new Refusal(i, fault.reason(), fault.detail())));
      throw new RefusedRecordsException(refusals);
    }
    mark = OptionalLong.of(batch);
    patience = 1;
    failedWhileSplitting = false;
  }

  /** Commits the transaction and returns an empty map, or aborts it and returns the refusals. */
  private SortedMap<Integer, MessageFault> commit(
      MessageSender open,
      String outbox,
      long batch,
      Iterable<Message> messages,
      List<RefusedRecord<Message>> letters)
      throws IOException, InterruptedException {
    Exception refusal;
    do {
      open.begin();
      SortedMap<Integer, MessageFault> faults = send(open, messages);
      if (!faults.isEmpty()) {
        abandon(open);
        return faults;
      }
      for (RefusedRecord<Message> letter : letters) {
        var unused = open.send(deadLetters.messageOf(letter));
      }
      open.sendMark(outbox, batch);
      if (open.commit()) {
        return faults;
      }
      refusal = open.refusal();
    } while (!letters.isEmpty() && deadLetters.fit(open, letters));
    List<Message> all = new ArrayList<>();
    messages.forEach(all::add);
    SortedMap<Integer, MessageFault> faults = new RefusalSearch(open, all).within(SEARCH);
    if (faults.isEmpty() && all.isEmpty()) {
      throw new KafkaException(refusal); // Kafka has refused the mark itself.
    }
    // Kafka refused the transaction, but the search has found no message that Kafka refuses now.
    // Either a timestamp has meanwhile come into the accepted range, or the topic's settings have
    // changed.
    if (faults.isEmpty()) {
      throw new IOException(
          "%s has refused a transaction (%s), but accepts each of its messages on a retry"
              .formatted(kafka, refusal == null ? "" : refusal.getClass().getSimpleName()));
    }
    return faults;
  }

  /**
   * Aborts a transaction for which no commit was requested, and ignores errors. The transaction may
   * have timed out while {@link #send} was checking which topics are missing. Throwing would
   * discard the results of those checks, and the next try would time out in the same way.
   */
  private void abandon(MessageSender open) {
    try {
      open.abort();
    } catch (KafkaException e) {
      close(); // The next producer aborts the transaction.
    }
  }

  /**
   * Sends messages up to the first one that has no valid destination. The remaining messages are
   * only checked. Returns the faults of all messages without a valid destination, by index.
   */
  private static SortedMap<Integer, MessageFault> send(
      MessageSender open, Iterable<Message> messages) throws IOException, InterruptedException {
    SortedMap<Integer, MessageFault> faults = new TreeMap<>();
    int index = 0;
    for (Message message : messages) {
      MessageFault fault = open.faultOf(message);
      if (fault != null) {
        faults.put(index, fault);
      } else if (faults.isEmpty()) {
        var unused = open.send(message); // The commit reports any failure.
      }
      index++;
    }
    return faults;
  }

  /**
   * Prepares the next try after a failure, and returns the exception to throw. After a failure, the
   * outbox normally retries with a smaller batch. If the same batch has failed again, the outbox
   * was unable to make it smaller. If the producer is also being throttled, this method doubles the
   * timeouts.
   */
  private Exception failed(MessageSender open, String outbox, long batch, KafkaException error) {
    boolean throttled = Producers.metric(open.producer(), "produce-throttle-time-max") > 0;
    failedWhileSplitting |= Producers.metric(open.producer(), "batch-split-total") > 0;
    if (throttled && batch == failedBatch) {
      patience = Math.min(MOST_PATIENCE, 2 * patience);
    }
    failedBatch = batch;
    Exception classified = SinkErrors.classify(kafka, outbox, error);
    return throttled && classified.getClass() == IOException.class
        ? new IOException(
            kafka + " throttles the sink by a quota, and a transaction took too long", classified)
        : classified;
  }

  @Override
  public void close() {
    MessageSender open = sender;
    sender = null;
    if (open != null) {
      open.close();
    }
  }
}
