package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.BadRecordException;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.BadRecords;
import io.cairn.api.DeadLetter;
import io.cairn.api.Output;
import io.cairn.api.TaskContext;
import io.cairn.api.TaskMetrics;
import io.cairn.formats.RegistryException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns each Kafka message into a record and emits it. If that fails, the policy for bad records is
 * applied. Only the task's thread may use this class.
 *
 * <p>A parser's error text may quote the input, so that text appears only in dead letters. Task
 * failures and logs show only the exception's class name. The text of a {@link BadRecordException}
 * is safe, and is shown everywhere.
 */
final class MessageReader<T> {
  private static final Logger log = LoggerFactory.getLogger(MessageReader.class);

  /**
   * How many bytes of a key or value are decoded for a dead letter. A character takes at most three
   * bytes in UTF-8, so this many are enough to fill the dead letter's text.
   */
  private static final int MAX_TEXT_BYTES = 3 * DeadLetter.MAX_CHARACTERS;

  /** Limits the walk along the causes of an exception, which may form a cycle. */
  private static final int MAX_CAUSES = 10;

  /**
   * After waiting this long for a schema, the source reports that it cannot read. A healthy schema
   * registry answers sooner.
   */
  private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final TopicInput.Reading<T> form;
  private final String operator;
  private final boolean refusesTombstones;
  private final BadRecords badRecords;
  private final TaskMetrics.Counter broken;
  private final TaskMetrics.Counter leftOut;
  private @Nullable RegistryException awaited;
  private long awaitedSinceNanos;

  MessageReader(TopicInput<T> input, TopicInput.Reading<T> form, TaskContext context) {
    this.form = form;
    this.refusesTombstones = form instanceof ValueReading && input.refusesTombstones();
    this.operator = context.operatorId();
    BadRecordPolicy chosen = input.policy(context.hasDeadLetterSink());
    boolean hasDestination = context.hasDeadLetterSink();
    if (chosen.action() == BadRecordPolicy.Action.DEAD_LETTER && !hasDestination) {
      throw new IllegalArgumentException(
          "source '%s' has no destination for its dead letters; add job.deadLetters(…)"
              .formatted(operator));
    }
    this.badRecords = new BadRecords(context, chosen, hasDestination);
    this.broken = context.metrics().counter("kafka_broken_messages");
    this.leftOut = context.metrics().counter("kafka_ignored_messages");
  }

  /**
   * Processes one message. Returns false if the message has to wait for a schema registry, in which
   * case the caller must offer it again.
   */
  boolean emit(ConsumerRecord<byte[], byte[]> message, Output<T> out) throws Exception {
    T record;
    try {
      record = form.read(known(message));
    } catch (Exception e) { // Each message format throws its own type of exception.
      return unread(message, e, out);
    }
    awaited = null;
    if (record == null) {
      if (refusesTombstones) {
        bad(message, new BadRecordException("it has no value (a tombstone)"), out);
      } else {
        leftOut.increment();
      }
      return true;
    }
    try {
      out.emit(record);
    } catch (BadRecordException e) {
      bad(message, e, out);
      return true;
    }
    badRecords.good();
    return true;
  }

  private boolean unread(ConsumerRecord<byte[], byte[]> message, Exception why, Output<T> out)
      throws Exception {
    // A registry failure or an interrupt does not mean that the message is bad, so no policy may
    // skip the message.
    for (Throwable cause : causes(why)) {
      if (cause instanceof RegistryException registry) {
        if (!registry.isTransient()) {
          throw registry;
        }
        if (awaited == null) {
          awaitedSinceNanos = System.nanoTime();
        }
        awaited = registry;
        return false;
      }
      if (cause instanceof InterruptedException || cause instanceof InterruptedIOException) {
        throw why;
      }
    }
    awaited = null;
    bad(message, why, out);
    return true;
  }

  private void bad(ConsumerRecord<byte[], byte[]> message, Exception why, Output<T> out)
      throws Exception {
    String place = message.topic() + "/" + message.partition();
    String reason =
        "the message at offset " + message.offset() + " cannot be read: " + withoutValues(why);
    badRecords.bad(place, reason);
    broken.increment();
    if (badRecords.action() == BadRecordPolicy.Action.DEAD_LETTER) {
      byte[] value = message.value() == null ? new byte[0] : message.value();
      String text = textOf(value);
      String whole = why.getMessage() == null ? why.toString() : why.getMessage();

      String position =
          "topic %s, partition %d, offset %d"
              .formatted(message.topic(), message.partition(), message.offset());
      out.emit(
          DeadLetter.OUTPUT,
          new DeadLetter(DeadLetter.Kind.BROKEN, operator, position, text, whole));
    } else {
      log.debug("{}: {}; it is skipped", place, reason);
    }
  }

  /** Decodes as much of a key or value as a dead letter can hold. */
  static String textOf(byte[] bytes) {
    String text = new String(bytes, 0, Math.min(bytes.length, MAX_TEXT_BYTES), UTF_8);
    return DeadLetter.of(DeadLetter.Kind.BROKEN, "", text, "").text();
  }

  private static String withoutValues(Exception why) {
    List<Throwable> causes = causes(why);
    List<Throwable> all = new ArrayList<>(causes);
    all.addAll(List.of(why.getSuppressed()));
    return all.stream()
        .filter(BadRecordException.class::isInstance)
        .findFirst()
        .map(Throwable::getMessage)
        .orElse("its parser threw " + causes.get(causes.size() - 1).getClass().getSimpleName());
  }

  private static List<Throwable> causes(Exception thrown) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable one = thrown; one != null && causes.size() < MAX_CAUSES; one = one.getCause()) {
      causes.add(one);
    }
    return causes;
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

  /** Returns the schema registry's error if a message has been waiting too long for its schema. */
  Optional<String> trouble() {
    return Optional.ofNullable(awaited)
        .filter(unused -> System.nanoTime() - awaitedSinceNanos > SLOW_NANOS)
        .map(Throwable::getMessage);
  }
}
