package io.cairn.kafka;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.BadRecords;
import io.cairn.api.Preflight;
import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import io.cairn.api.outbox.DeadLetterWriter;
import io.cairn.api.outbox.RefusedRecord;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * The at-least-once sink. It sends each message at once, and a checkpoint waits until Kafka has
 * acknowledged all earlier messages. The sink keeps each message until it is acknowledged, because
 * the good messages in a batch fail together with a bad one and must be sent again. Only the task's
 * thread may use this class.
 */
final class DirectSink<T> implements Sink<T>, Preflight {
  /**
   * The limit on the size of the pending messages, which is twice the size of the producer's
   * buffer. The limit is reached only if a slow partition leaves an old message unacknowledged. The
   * task then waits for that message.
   */
  private static final long MOST_PENDING_BYTES = 32 << 20;

  /** The approximate memory that the objects of a pending message take in addition to its bytes. */
  private static final int OVERHEAD_BYTES = 200;

  private record Opened(TaskContext context, MessageSender sender, BadRecords badRecords) {}

  private final TopicOutput<T> output;
  private final Staging<T> staging;
  private final DeadLetterTopic deadLetters;

  /** The messages from the oldest unacknowledged one to the newest. */
  private final Deque<Message> pending = new ArrayDeque<>();

  /**
   * Kafka's answers to the pending messages. The last message has no answer if it was not sent
   * because an earlier message had already failed.
   */
  private final Deque<Future<?>> answers = new ArrayDeque<>();

  /**
   * A unique name for the dead letters that this sink object writes to the job's dead-letter sink.
   * Each restart of the task uses a new name.
   */
  private final String series = "direct." + UUID.randomUUID();

  /** The writer for the job's dead-letter sink, if bad records go there. */
  private Optional<DeadLetterWriter> jobSink = Optional.empty();

  private @Nullable Opened opened;
  private long pendingBytes;

  /**
   * The number of records so far. {@code lastBad} is the sequence number of the last bad record,
   * and {@code run} counts the consecutive bad records that end with it.
   */
  private long records;

  private long lastBad;
  private long run;

  DirectSink(TopicOutput<T> output, Staging<T> staging) {
    this.output = output;
    this.staging = staging;
    this.deadLetters =
        new DeadLetterTopic(output.kafka(), output.place(), output.deadLetterTopic());
  }

  @Override
  public boolean writesAtOnce() {
    return true;
  }

  @Override
  public void preflight(TaskContext context) throws Exception {
    TopicPreflight.ofSink(output.kafka(), output.place());
  }

  @Override
  public void open(TaskContext context) throws Exception {
    staging.open(context);
    jobSink = DeadLetterWriter.of(context, output.badRecordPolicy(), true);
    BadRecordPolicy policy =
        output.badRecordPolicy().orElse(BadRecords.defaultPolicy(jobSink.isPresent()));
    BadRecords badRecords = new BadRecords(context, policy, true);
    try {
      var producer = Producers.plain(output.kafka());
      var sender =
          new MessageSender(output.kafka(), output.place(), producer, false, new BatchGuard(true));
      opened = new Opened(context, sender, badRecords);
    } catch (KafkaException e) {
      throw SinkErrors.classify(output.kafka(), "", e);
    }
  }

  private Opened opened() {
    Opened open = opened;
    if (open == null) {
      throw new IllegalStateException("open was not called");
    }
    return open;
  }

  @Override
  public void restore(List<byte[]> prepared) {}

  @Override
  public void write(T record) throws Exception {
    Message message = staging.messageOf(record);
    MessageSender sender = opened().sender();
    try {
      MessageFault fault = sender.faultOf(message);
      if (fault != null) {
        settle(); // Earlier messages are settled first, so that bad records are counted in order.
        bad(++records, message, fault);
        return;
      }
      records++;
      pending.add(message);
      pendingBytes += weight(message);
      Future<?> answer = sender.send(message);
      if (answer != null) {
        answers.add(answer);
      }
      // The sender learns of an error before the message's future completes. Checking isDone before
      // failed() therefore never mistakes a failed message for a written one.
      while (!answers.isEmpty() && answers.element().isDone() && !sender.failed()) {
        answers.remove();
        pendingBytes -= weight(pending.remove());
      }
      if (sender.failed() || pendingBytes > MOST_PENDING_BYTES) {
        settle();
      }
    } catch (KafkaException e) {
      throw SinkErrors.classify(output.kafka(), "", e);
    }
  }

  private static long weight(Message message) {
    return MessageFault.sizeOf(message) + OVERHEAD_BYTES;
  }

  /** Waits until each pending message is either written or handled as a bad record. */
  private void settle() throws Exception {
    MessageSender sender = opened().sender();
    if (!sender.commit()) {
      List<Message> sent = List.copyOf(pending);
      List<Boolean> taken = new ArrayList<>();
      for (Future<?> answer : answers) {
        taken.add(succeeded(answer));
      }
      List<Integer> again =
          RefusalSearch.toSendAgain(
              sent,
              IntStream.range(0, sent.size()).boxed().toList(),
              index -> index < taken.size() && taken.get(index));
      var search = new RefusalSearch(sender, again.stream().map(sent::get).toList());
      for (Map.Entry<Integer, MessageFault> refused : search.all().entrySet()) {
        int index = again.get(refused.getKey());
        bad(records - sent.size() + index + 1, sent.get(index), refused.getValue());
      }
    }
    pending.clear();
    answers.clear();
    pendingBytes = 0;
    sender.begin();
  }

  private static boolean succeeded(Future<?> answer) throws InterruptedException {
    try {
      answer.get();
      return true;
    } catch (ExecutionException e) {
      return false;
    }
  }

  private void bad(long number, Message message, MessageFault fault) throws Exception {
    Opened open = opened();
    String position = Staging.position(open.context(), number);
    run = number == lastBad + 1 ? run + 1 : 1;
    lastBad = number;
    open.badRecords().check(position, fault.reason(), run);
    if (jobSink.isPresent()) {
      var refused = new RefusedRecord<>(Staging.deadLetterText(message), position, fault.detail());
      String problem = "bad record at " + position + ": " + fault.reason();
      jobSink.get().write(series, number, List.of(refused), problem);
    } else if (open.badRecords().action() == BadRecordPolicy.Action.DEAD_LETTER) {
      deadLetters.prepare();
      deadLetters.fit(
          open.sender(), List.of(new RefusedRecord<>(message, position, fault.detail())));
    }
    open.badRecords().count(1);
  }

  @Override
  public Optional<byte[]> prepare(long checkpointId) throws Exception {
    try {
      settle();
    } catch (KafkaException e) {
      throw SinkErrors.classify(output.kafka(), "", e);
    }
    return Optional.empty();
  }

  @Override
  public void commit(byte[] transaction) {}

  @Override
  public void close() throws IOException {
    if (opened != null) {
      opened.sender().close();
    }
    if (jobSink.isPresent()) {
      jobSink.get().close();
    }
  }
}
