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
 * Describes a sink that writes to a Kafka topic. Get one from {@link Kafka#sink}, adjust it with
 * the methods below, and give it to the job. This class is immutable: each method returns a changed
 * copy.
 *
 * <p>By default each message is written exactly once. It is written in a short transaction after
 * its checkpoint is complete. Consumers need {@code isolation.level=read_committed} to see each
 * message only once.
 *
 * <p>A record is bad if it cannot be serialized or if Kafka refuses it. Kafka may refuse a record
 * because of its size, its timestamp, a missing key or a partition that does not exist. A bad
 * record goes to the job's {@linkplain io.cairn.api.JobBuilder#deadLetters dead-letter sink}. If
 * the job has none, the task fails. Use {@link #onBadRecord} or {@link #deadLettersTo} to handle
 * bad records differently.
 *
 * @param place the topic to which messages are written, unless a message names another topic
 * @param writing supplies each instance with a function that turns a record into a message
 * @param exactlyOnce whether messages wait until their checkpoint is complete
 * @param badRecordPolicy the policy that the job has chosen for bad records, if any
 * @param deadLetterTopic the topic that receives bad records if the chosen policy is to write dead
 *     letters
 * @param <T> the record type
 */
public record TopicOutput<T>(
    Kafka kafka,
    String place,
    Supplier<? extends Writing<T>> writing,
    boolean exactlyOnce,
    Optional<BadRecordPolicy> badRecordPolicy,
    String deadLetterTopic)
    implements Supplier<Sink<T>>, ReadableOutput, KeyedOutput<T> {

  /** Creates a description with the default handling of bad records. */
  public TopicOutput(
      Kafka kafka, String place, Supplier<? extends Writing<T>> writing, boolean exactlyOnce) {
    this(kafka, place, writing, exactlyOnce, Optional.empty(), DeadLetterTopic.defaultFor(place));
  }

  /**
   * Turns a record into a message. Each instance of the sink has its own.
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

  /**
   * Sets each message's key to the function's result, as UTF-8 text. Messages with the same key
   * stay in order.
   */
  public TopicOutput<T> key(Function<? super T, ?> key) {
    return keyBytes(record -> String.valueOf(key.apply(record)).getBytes(UTF_8));
  }

  /** Sets each message's key to the given bytes. Messages with the same key stay in order. */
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
   * Changes the topic, partition, timestamp or headers of each message before it is written. Do not
   * set the key here. Use {@link #key}, because that method also keeps records with the same key in
   * order on their way to the sink.
   *
   * @param change a function that several threads may call at once
   */
  public TopicOutput<T> changing(Change<? super T> change) {
    return changed(keyFunction(), change);
  }

  private TopicOutput<T> changed(
      Optional<Function<? super T, byte[]>> key, Change<? super T> change) {
    Changed<T> changed = new Changed<>(writing, change, key);
    return new TopicOutput<>(kafka, place, changed, exactlyOnce, badRecordPolicy, deadLetterTopic);
  }

  /**
   * Applies a change to the messages of another {@link Writing}, and remembers the key function.
   */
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

  @SuppressWarnings("unchecked") // The supplier creates a Writing<T>.
  private Optional<Function<? super T, byte[]>> keyFunction() {
    return writing instanceof Changed<?> changed ? ((Changed<T>) changed).key() : Optional.empty();
  }

  /**
   * Returns a hash of the message key if there is one, so that records with equal keys go to the
   * same sink instance.
   */
  @Override
  public Optional<KeyBy<T, ?>> outputKey() {
    return keyFunction()
        .map(key -> new KeyBy<T, Integer>(record -> hashOf(key, record), Serializers.integers()));
  }

  private static <T> int hashOf(Function<? super T, byte[]> key, T record) {
    try {
      return Arrays.hashCode(key.apply(record));
    } catch (RuntimeException e) { // The sink will meet the same error and apply its policy.
      return 0;
    }
  }

  /**
   * Changes the message that would be written for a record.
   *
   * @param <T> the record type
   */
  @FunctionalInterface
  public interface Change<T> {
    Message of(T record, Message message);
  }

  /**
   * Writes each message at once instead of waiting for its checkpoint. After a failure, the
   * messages since the last checkpoint are written again.
   */
  public TopicOutput<T> atLeastOnce() {
    return new TopicOutput<>(kafka, place, writing, false, badRecordPolicy, deadLetterTopic);
  }

  /**
   * Chooses what happens to a bad record. With {@link BadRecordPolicy#deadLetter}, the whole
   * message goes to a topic in the same Kafka cluster instead of the job's dead-letter sink. That
   * topic has the name of the sink's topic followed by {@code -dead-letters}, unless {@link
   * #deadLettersTo} names another.
   */
  public TopicOutput<T> onBadRecord(BadRecordPolicy policy) {
    return new TopicOutput<>(
        kafka, place, writing, exactlyOnce, Optional.of(policy), deadLetterTopic);
  }

  /**
   * Writes bad records to this topic in the same Kafka cluster, unless {@link #onBadRecord} has
   * chosen to skip them. The topic is created if it is missing.
   */
  public TopicOutput<T> deadLettersTo(String topic) {
    if (!Destinations.isLegal(topic) || topic.equals(place)) {
      throw new JobDefinitionException(
          "dead letters cannot go to '%s'; name a legal topic that holds nothing else"
              .formatted(topic));
    }
    BadRecordPolicy before = badRecordPolicy.orElse(BadRecordPolicy.fail());
    BadRecordPolicy policy =
        before.action() == BadRecordPolicy.Action.FAIL
            ? BadRecordPolicy.deadLetter().upTo(before.limit())
            : before;
    return new TopicOutput<>(kafka, place, writing, exactlyOnce, Optional.of(policy), topic);
  }

  /** Creates the sink for one instance. */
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
}
