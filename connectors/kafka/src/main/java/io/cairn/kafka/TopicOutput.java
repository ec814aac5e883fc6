package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.KeyBy;
import io.cairn.api.KeyedOutput;
import io.cairn.api.ReadableOutput;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.outbox.Outbox;
import io.cairn.formats.MessageForm;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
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
 * @param badRecordPolicy what happens to a record that cannot be serialized or that Kafka refuses
 * @param deadLetterTopic where such a record goes if the policy is to write dead letters
 * @param <T> the record type
 */
public record TopicOutput<T>(
    Kafka kafka,
    String place,
    Supplier<? extends Writing<T>> writing,
    boolean exactlyOnce,
    BadRecordPolicy badRecordPolicy,
    String deadLetterTopic)
    implements Supplier<Sink<T>>, ReadableOutput, KeyedOutput<T> {

  /** An output whose task fails at a bad record. */
  public TopicOutput(
      Kafka kafka, String place, Supplier<? extends Writing<T>> writing, boolean exactlyOnce) {
    this(
        kafka,
        place,
        writing,
        exactlyOnce,
        BadRecordPolicy.fail(),
        DeadLetterTopic.defaultFor(place));
  }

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
    return keyBytes(record -> String.valueOf(key.apply(record)).getBytes(UTF_8));
  }

  /** Gives messages a key. */
  public TopicOutput<T> keyBytes(Function<? super T, byte[]> key) {
    return changed(
        Optional.of(key),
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
   * Changes a message before it is written: topic, partition, time, headers. Set the key with
   * {@link #key}, which also keeps the records of a key in order on their way to the sink.
   *
   * @param change called by several threads
   */
  public TopicOutput<T> changing(Change<? super T> change) {
    return changed(keyFunction(), change);
  }

  private TopicOutput<T> changed(
      Optional<Function<? super T, byte[]>> key, Change<? super T> change) {
    Changed<T> changed = new Changed<>(writing, change, key);
    return new TopicOutput<>(kafka, place, changed, exactlyOnce, badRecordPolicy, deadLetterTopic);
  }

  /** Applies a change to the messages of another writing, and remembers their key function. */
  private record Changed<T>(
      Supplier<? extends Writing<T>> before,
      Change<? super T> change,
      Optional<Function<? super T, byte[]>> key)
      implements Supplier<Writing<T>> {

    @Override
    public Writing<T> get() {
      Writing<T> message = before.get();
      return record -> change.of(record, message.write(record));
    }
  }

  @SuppressWarnings("unchecked") // it supplies a Writing<T>
  private Optional<Function<? super T, byte[]>> keyFunction() {
    return writing instanceof Changed<?> changed ? ((Changed<T>) changed).key() : Optional.empty();
  }

  /** A hash of the message's key, if messages have one; equal keys then take the same path. */
  @Override
  public Optional<KeyBy<T, ?>> outputKey() {
    return keyFunction()
        .map(key -> new KeyBy<T, Integer>(record -> hashOf(key, record), Serializers.integers()));
  }

  private static <T> int hashOf(Function<? super T, byte[]> key, T record) {
    try {
      return Arrays.hashCode(key.apply(record));
    } catch (RuntimeException e) { // the sink meets the same error, and applies its policy
      return 0;
    }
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
    return new TopicOutput<>(kafka, place, writing, false, badRecordPolicy, deadLetterTopic);
  }

  /**
   * Chooses what happens to a record that cannot be serialized, or that Kafka refuses because of
   * what is in it: its size, its timestamp, a missing key, or a partition that does not exist. By
   * default the task fails. Dead letters go to the sink's topic with {@code -dead-letters} added to
   * its name, unless {@link #deadLettersTo} names another.
   */
  public TopicOutput<T> onBadRecord(BadRecordPolicy policy) {
    return new TopicOutput<>(kafka, place, writing, exactlyOnce, policy, deadLetterTopic);
  }

  /**
   * Names the topic for dead letters, which is created if it is missing. An output that would fail
   * at a bad record writes a dead letter instead.
   */
  public TopicOutput<T> deadLettersTo(String topic) {
    if (!Destinations.isLegal(topic) || topic.equals(place)) {
      throw new JobDefinitionException(
          "dead letters cannot go to '%s'; name a legal topic that holds nothing else"
              .formatted(topic));
    }
    BadRecordPolicy policy =
        badRecordPolicy.action() == BadRecordPolicy.Action.FAIL
            ? BadRecordPolicy.deadLetter().upTo(badRecordPolicy.limit())
            : badRecordPolicy;
    return new TopicOutput<>(kafka, place, writing, exactlyOnce, policy, topic);
  }

  /** A sink of its own for one instance. */
  @Override
  public Sink<T> get() {
    Staging<T> staging = new Staging<>(writing.get(), badRecordPolicy);
    return exactlyOnce
        ? new Outbox<>(staging::messageOf, new MessageBytes(), new TopicStore(this, staging::open))
        : new DirectSink<>(this, staging);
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

  /**
   * The former name of {@link #keyBytes}.
   *
   * @deprecated use {@link #keyBytes}
   */
  @Deprecated(since = "0.4.0")
  public TopicOutput<T> keyOctets(Function<? super T, byte[]> key) {
    return keyBytes(key);
  }
}
