package io.cairn.kafka;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.BadRecords;
import io.cairn.api.Serializer;
import io.cairn.api.Source;
import io.cairn.api.TypedInput;
import io.cairn.formats.MessageForm;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Describes a source that reads Kafka topics. Get one from {@link Kafka#source}, adjust it with the
 * methods below, and give it to the job. This class is immutable: each method returns a changed
 * copy.
 *
 * <p>Each partition is read by one instance, and is a split with its own watermark. New partitions
 * are found within five seconds. The offsets are stored in each checkpoint. Messages of
 * transactions are read only if they are committed, unless you set the property {@code
 * isolation.level}.
 *
 * <p>A bad message is one that cannot be parsed, names an unknown schema or has no timestamp. It
 * goes to the job's {@linkplain io.cairn.api.JobBuilder#deadLetters dead-letter sink}. If the job
 * has none, the task fails. Use {@link #onBadRecord} to handle bad messages differently.
 *
 * @param topics the pattern that the names of the topics match
 * @param named the topics that must exist, or an empty list if the source selects its topics by a
 *     pattern
 * @param form supplies each instance with a function that turns a message into a record
 * @param start where a job without a checkpoint begins to read
 * @param group the consumer group to which the offsets of complete checkpoints are committed, or an
 *     empty string for none
 * @param ends whether the input is bounded, so that only the messages that exist when the job
 *     starts are read
 * @param options what happens if messages are bad or missing
 * @param <T> the record type
 */
public record TopicInput<T>(
    Kafka kafka,
    Pattern topics,
    List<String> named,
    Supplier<? extends Reading<T>> form,
    Start start,
    String group,
    boolean ends,
    ReadingOptions options)
    implements Supplier<Source<T>>, TypedInput<T> {

  /**
   * Turns a whole message, with its key, timestamp and headers, into a record. Each instance of the
   * source has its own.
   *
   * @param <T> the record type
   */
  @FunctionalInterface
  public interface Reading<T> {
    /**
     * Returns the record for a message, or null to skip the message.
     *
     * @throws Exception if the message is bad. A failure report shows only the class of the
     *     exception, unless it is an {@link io.cairn.api.BadRecordException}.
     */
    @Nullable T read(Message message) throws Exception;
  }

  static <T> TopicInput<T> of(Kafka kafka, List<String> topics, Supplier<MessageForm<T>> form) {
    if (topics.isEmpty()) {
      throw new IllegalArgumentException("no topic is named");
    }
    Pattern names = Pattern.compile(String.join("|", topics.stream().map(Pattern::quote).toList()));
    return of(kafka, names, form).named(topics);
  }

  static <T> TopicInput<T> of(Kafka kafka, Pattern topics, Supplier<MessageForm<T>> form) {
    return new TopicInput<>(
        kafka,
        topics,
        List.of(),
        new ValueReading.Factory<>(form),
        Start.earliest(),
        "",
        false,
        ReadingOptions.USUAL);
  }

  private TopicInput<T> with(ReadingOptions changed) {
    return new TopicInput<>(kafka, topics, named, form, start, group, ends, changed);
  }

  private TopicInput<T> named(List<String> names) {
    return new TopicInput<>(kafka, topics, List.copyOf(names), form, start, group, ends, options);
  }

  /**
   * Returns a copy that makes its records from whole messages instead of their values alone. The
   * job must then name the record type, unless the supplier implements {@link TypedInput}.
   */
  public <R> TopicInput<R> reading(Supplier<? extends Reading<R>> reading) {
    return new TopicInput<>(kafka, topics, named, reading, start, group, ends, options);
  }

  /** Sets where a job without a checkpoint begins to read. The default is the oldest message. */
  public TopicInput<T> from(Start begin) {
    return new TopicInput<>(kafka, topics, named, form, begin, group, ends, options);
  }

  /**
   * Commits the offsets of complete checkpoints to this consumer group, so that Kafka's tools can
   * show the job's lag.
   */
  public TopicInput<T> group(String name) {
    return new TopicInput<>(kafka, topics, named, form, start, name, ends, options);
  }

  /** Makes the input bounded: it ends with the messages that exist when the job starts. */
  public TopicInput<T> untilNow() {
    return new TopicInput<>(kafka, topics, named, form, start, group, true, options);
  }

  /**
   * Chooses what happens to a bad message. Once a policy is chosen, a tombstone (a message without
   * a value) is a bad message too, unless you call {@link #ignoreTombstones}. The policy {@link
   * BadRecordPolicy#deadLetter} needs the job's dead-letter sink.
   */
  public TopicInput<T> onBadRecord(BadRecordPolicy policy) {
    return with(options.onBadRecord(policy));
  }

  /**
   * Skips tombstones, the messages without a value that a compacted topic contains. This is the
   * default as long as the job has chosen no policy for the bad messages of this source.
   */
  public TopicInput<T> ignoreTombstones() {
    return with(options.ignoreTombstones());
  }

  /**
   * Chooses whether the task fails when Kafka has lost data. By default, it fails. Data is lost if
   * retention has deleted unread messages, if a log was truncated, or if a topic was deleted and
   * created again. With {@code false}, the source logs a warning, counts the loss, and continues
   * with the first unread message that Kafka still has.
   */
  public TopicInput<T> failOnDataLoss(boolean fails) {
    return with(options.failOnDataLoss(fails));
  }

  /** Returns whether the source reads the topic with this name. */
  boolean reads(String topic) {
    return named.isEmpty()
        ? !topic.equals(Marks.TOPIC) && topics.matcher(topic).matches()
        : named.contains(topic);
  }

  boolean failsOnDataLoss() {
    return options.failsOnDataLoss();
  }

  /** Returns the policy that the job's code has chosen, or the default if it has chosen none. */
  BadRecordPolicy policy(boolean hasDeadLetterSink) {
    return options.badRecords().orElse(BadRecords.defaultPolicy(hasDeadLetterSink));
  }

  /**
   * Returns whether a tombstone is a bad message. By default tombstones are skipped instead, so
   * that a job without a policy for bad messages can read a compacted topic.
   */
  boolean refusesTombstones() {
    return !options.ignoresTombstones() && options.badRecords().isPresent();
  }

  /** Creates the source for one instance. */
  @Override
  public Source<T> get() {
    return new TopicSource<>(this);
  }

  /** Returns the serializer of the records, if {@link #form} declares their type. */
  @Override
  public Optional<Serializer<T>> recordSerializer() {
    return serializerOf(form);
  }

  /**
   * Returns the record serializer that a supplier of {@link MessageForm}s or {@link Reading}s
   * declares, if it declares one.
   */
  @SuppressWarnings("unchecked") // Such a supplier describes the type of its own records.
  static <T> Optional<Serializer<T>> serializerOf(Supplier<?> supplier) {
    return supplier instanceof TypedInput<?> typed
        ? ((TypedInput<T>) typed).recordSerializer()
        : Optional.empty();
  }
}
