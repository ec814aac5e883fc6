package io.cairn.kafka;

import io.cairn.api.BadRecordPolicy;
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
 * Writes an outbox to topics. Its name is in the transactional id, so whoever takes it over ends
 * what an older producer has left open. Messages, dead letters and mark are one transaction.
 */
final class TopicStore implements OutboxStore<Message> {
  /** After this time the refused messages that are known are reported, and the rest next time. */
  private static final Duration SEARCH = Duration.ofSeconds(10);

  /** Eight times the 15 s of a transaction: a block of 256 KiB passes a quota of 3 KB/s. */
  private static final int MOST_PATIENCE = 8;

  private final TopicOutput<?> output;
  private final Kafka kafka;
  private final Consumer<TaskContext> opening;
  private final Marks marks;
  private final MarksTopic marksTopic;
  private final DeadLetterTopic deadLetters;
  private volatile @Nullable MessageSender sender;

  /** The mark of the outbox that was taken over last. */
  private OptionalLong mark = OptionalLong.empty();

  /** The outbox whose last transaction was aborted for refused messages, by a sound producer. */
  private @Nullable String aborted;

  /** The part whose transaction has failed last. */
  private long failedPart = -1;

  /** The factor for the next producer's timeouts. */
  private int patience = 1;

  /** Whether the last producer has failed while it was splitting batches. */
  private boolean splitInVain;

  /**
   * Describes the store; nothing is opened yet.
   *
   * @param opening is told when the task opens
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
  public void open(TaskContext context) {
    opening.accept(context);
  }

  @Override
  public String describe() {
    return kafka.toString();
  }

  @Override
  public BadRecordPolicy badRecordPolicy() {
    return output.badRecordPolicy();
  }

  /** A command can change the policy at any time, so every sink has a topic for them. */
  @Override
  public boolean takesDeadLetters() {
    return true;
  }

  @Override
  public OptionalLong takeOver(String outbox) throws Exception {
    boolean stillOurs = outbox.equals(aborted) && sender != null;
    aborted = null;
    if (stillOurs) { // had another taken over since, it would have fenced this producer
      return mark;
    }
    close();
    deadLetters.forget();
    try (SinkAdmin admin = new SinkAdmin(kafka)) {
      var unused = admin.describe(Marks.TOPIC); // its errors are clearer than the producer's
      Producer<byte[], byte[]> next = Producers.transactional(kafka, outbox, patience);
      sender = new MessageSender(kafka, output.place(), next, true, new BatchGuard(!splitInVain));
      next.initTransactions();
      // Only now: in a cluster that is starting, transactions wait until enough brokers are there.
      marksTopic.prepare(admin);
      Long found = marks.read(admin, Set.of(outbox)).get(outbox);
      mark = found == null ? OptionalLong.empty() : OptionalLong.of(found);
      return mark;
    } catch (KafkaException e) {
      throw SinkErrors.classify(kafka, outbox, e);
    }
  }

  @Override
  public boolean has(Map<String, Long> parts) throws Exception {
    try (SinkAdmin admin = new SinkAdmin(kafka)) {
      Map<String, Long> found = marks.read(admin, parts.keySet());
      return parts.entrySet().stream()
          .allMatch(part -> found.getOrDefault(part.getKey(), 0L) >= part.getValue());
    } catch (KafkaException e) {
      throw SinkErrors.classify(kafka, "", e);
    }
  }

  @Override
  public void write(String outbox, long part, Iterable<Message> messages) throws Exception {
    write(outbox, part, messages, List.of());
  }

  @Override
  public void write(
      String outbox, long part, Iterable<Message> messages, List<RefusedRecord<Message>> letters)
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
      faults = commit(open, outbox, part, messages, letters);
    } catch (KafkaException e) {
      throw failed(open, outbox, part, e);
    }
    if (!faults.isEmpty()) {
      aborted = outbox;
      List<Refusal> refusals = new ArrayList<>();
      faults.forEach((i, fault) -> refusals.add(new Refusal(i, fault.reason(), fault.detail())));
      throw new RefusedRecordsException(refusals);
    }
    mark = OptionalLong.of(part);
    patience = 1;
    splitInVain = false;
  }

  /** Commits the transaction and returns nothing, or aborts it and returns the refused messages. */
  private SortedMap<Integer, MessageFault> commit(
      MessageSender open,
      String outbox,
      long part,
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
      open.sendMark(outbox, part);
      if (open.commit()) {
        return faults;
      }
      refusal = open.refusal();
    } while (!letters.isEmpty() && deadLetters.fit(open, letters));
    List<Message> all = new ArrayList<>();
    messages.forEach(all::add);
    SortedMap<Integer, MessageFault> faults = new RefusalSearch(open, all).within(SEARCH);
    if (faults.isEmpty() && all.isEmpty()) {
      throw new KafkaException(refusal); // it was the mark
    }
    if (faults.isEmpty()) { // a timestamp has come into range, or the topic was changed
      throw new IOException(
          "%s has refused a transaction (%s), but takes each of its messages"
              .formatted(kafka, refusal == null ? "" : refusal.getClass().getSimpleName()));
    }
    return faults;
  }

  /**
   * Aborts a transaction for which no commit was asked. It may have timed out while missing topics
   * were looked for; an error would lose what was found, and the next attempt would end alike.
   */
  private void abandon(MessageSender open) {
    try {
      open.abort();
    } catch (KafkaException e) {
      close(); // the next producer aborts it
    }
  }

  /** Sends messages up to the first that has no destination, and returns all of that kind. */
  private static SortedMap<Integer, MessageFault> send(
      MessageSender open, Iterable<Message> messages) throws IOException, InterruptedException {
    SortedMap<Integer, MessageFault> faults = new TreeMap<>();
    int index = 0;
    for (Message message : messages) {
      MessageFault fault = open.faultOf(message);
      if (fault != null) {
        faults.put(index, fault);
      } else if (faults.isEmpty()) {
        var unused = open.send(message); // the commit tells of failures
      }
      index++;
    }
    return faults;
  }

  /** Prepares the next attempt. The same part fails twice when the outbox cannot halve it. */
  private Exception failed(MessageSender open, String outbox, long part, KafkaException error) {
    boolean throttled = Producers.metric(open.producer(), "produce-throttle-time-max") > 0;
    splitInVain |= Producers.metric(open.producer(), "batch-split-total") > 0;
    if (throttled && part == failedPart) {
      patience = Math.min(MOST_PATIENCE, 2 * patience);
    }
    failedPart = part;
    Exception told = SinkErrors.classify(kafka, outbox, error);
    return throttled && told.getClass() == IOException.class
        ? new IOException(
            kafka + " throttles the sink by a quota, and a transaction took too long", told)
        : told;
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
