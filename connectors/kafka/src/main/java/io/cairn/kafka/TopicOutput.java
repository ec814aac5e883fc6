package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.ReadableOutput;
import io.cairn.api.Sink;
import io.cairn.api.outbox.Outbox;
import io.cairn.formats.MessageForm;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Messages that a job writes, and how. Immutable: each method returns one with one thing changed.
 *
 * <p>Each is written once: when its checkpoint is complete, in short transactions. Readers with
 * {@code isolation.level=read_committed} see it then, and see it once.
 *
 * @param place the topic, unless a message names another
 * @param writing makes messages of records, one of these for each instance
 * @param exactlyOnce whether they wait for their checkpoint
 * @param <T> the record type
 */
public record TopicOutput<T>(
    Kafka kafka, String place, Supplier<? extends Writing<T>> writing, boolean exactlyOnce)
    implements Supplier<Sink<T>>, ReadableOutput {

  /**
   * Makes a message of a record. Of one instance.
   *
   * @param <T> the record type
   */
  @FunctionalInterface
  public interface Writing<T> {
    Message write(T record) throws IOException;
  }

  static <T> TopicOutput<T> of(Kafka kafka, String topic, Supplier<MessageForm<T>> form) {
    return new TopicOutput<>(
        kafka,
        topic,
        () -> {
          MessageForm<T> values = form.get();
          return record -> Message.to(topic, null, values.write(record));
        },
        true);
  }

  /** Gives messages a key, as text in UTF-8; those of one key stay in their order. */
  public TopicOutput<T> key(Function<? super T, ?> key) {
    return keyOctets(record -> String.valueOf(key.apply(record)).getBytes(UTF_8));
  }

  /** Gives messages a key. */
  public TopicOutput<T> keyOctets(Function<? super T, byte[]> key) {
    return changing(
        (record, m) ->
            new Message(
                m.topic(),
                m.partition(),
                m.offset(),
                m.millis(),
                key.apply(record),
                m.value(),
                m.headers()));
  }

  /**
   * Changes a message before it is written: topic, partition, time, headers.
   *
   * @param change called by several threads
   */
  public TopicOutput<T> changing(Change<? super T> change) {
    Supplier<? extends Writing<T>> before = writing;
    return new TopicOutput<>(
        kafka,
        place,
        () -> {
          Writing<T> message = before.get();
          return record -> change.of(record, message.write(record));
        },
        exactlyOnce);
  }

  /**
   * Makes another message of the one that would be written for a record.
   *
   * @param <T> the record type
   */
  @FunctionalInterface
  public interface Change<T> {
    Message of(T record, Message message);
  }

  /**
   * Writes at once, and does not wait for a checkpoint. After a failure messages come again that
   * were written before it.
   */
  public TopicOutput<T> atLeastOnce() {
    return new TopicOutput<>(kafka, place, writing, false);
  }

  /** A sink of its own for one instance. */
  @Override
  public Sink<T> get() {
    Writing<T> own = writing.get();
    return exactlyOnce
        ? new Outbox<>(own::write, new MessageOctets(), new TopicStore(kafka))
        : new DirectSink<>(kafka, own);
  }

  @Override
  public void makeLike(String model) throws Exception {
    new TrialTopic(kafka, place).makeLike(model);
  }

  @Override
  public List<String> committed() throws Exception {
    return new TrialTopic(kafka, place).committed();
  }

  @Override
  public void remove() throws Exception {
    new TrialTopic(kafka, place).remove();
  }
}
