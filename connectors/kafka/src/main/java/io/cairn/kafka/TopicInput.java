package io.cairn.kafka;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.SideOutput;
import io.cairn.api.Source;
import io.cairn.api.files.BrokenLine;
import io.cairn.api.files.BrokenLines;
import io.cairn.formats.MessageForm;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Topics that a job reads, and how. Immutable: each method returns one with one thing changed.
 *
 * <p>Each partition is read by one instance, and is a split with a watermark of its own. New
 * partitions are found within five seconds. Offsets are part of each checkpoint. Of transactions
 * only those are read that are committed, if {@code isolation.level} is not set otherwise.
 *
 * @param topics matches the names of topics
 * @param named those that must exist, if they are named one by one
 * @param form makes a record of each message
 * @param start for a job that starts from nothing
 * @param group under which offsets are told to Kafka when their checkpoint is complete, for the
 *     tools that people watch; empty: under none
 * @param ends whether the input ends with what is there when the job starts
 * @param broken what becomes of a message that cannot be read
 * @param side gets those that are left out, if anybody does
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
    BrokenLines broken,
    Optional<SideOutput<BrokenLine>> side)
    implements Supplier<Source<T>> {

  /**
   * Makes a record of a message, with its key, time and headers. Of one instance.
   *
   * @param <T> the record type
   */
  @FunctionalInterface
  public interface Reading<T> {
    /**
     * Returns null to leave it out.
     *
     * @throws Exception if it is a bad message. Failures show only the class of the exception,
     *     unless it is an {@link io.cairn.api.BadRecordException}.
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
        () -> new ValueReading<>(form.get().nonBlocking()),
        Start.earliest(),
        "",
        false,
        BrokenLines.FAIL,
        Optional.empty());
  }

  private ReadingOptions<T> options() {
    return ReadingOptions.of(form);
  }

  private <R> TopicInput<R> with(ReadingOptions<R> options) {
    return new TopicInput<>(kafka, topics, named, options, start, group, ends, broken, side);
  }

  private TopicInput<T> named(List<String> names) {
    return new TopicInput<>(
        kafka, topics, List.copyOf(names), form, start, group, ends, broken, side);
  }

  /** Makes records of whole messages, and not of their values alone. */
  public <R> TopicInput<R> reading(Supplier<? extends Reading<R>> reading) {
    return with(options().reading(reading));
  }

  /** Where a job that starts from nothing begins; if nothing is said, with the oldest message. */
  public TopicInput<T> from(Start begin) {
    return new TopicInput<>(kafka, topics, named, form, begin, group, ends, broken, side);
  }

  /** Tells Kafka under this name how far the job is: for tools that show it. */
  public TopicInput<T> group(String name) {
    return new TopicInput<>(kafka, topics, named, form, start, name, ends, broken, side);
  }

  /** Ends with what is there when the job starts. */
  public TopicInput<T> untilNow() {
    return new TopicInput<>(kafka, topics, named, form, start, group, true, broken, side);
  }

  /**
   * What becomes of a bad message; if nothing is said, the task fails. Any number of them may be
   * skipped; {@link #onBadRecord} sets a limit.
   */
  public TopicInput<T> onBrokenMessage(BrokenLines policy) {
    ReadingOptions<T> options = options().onBadRecord(Optional.empty());
    return new TopicInput<>(kafka, topics, named, options, start, group, ends, policy, side);
  }

  /**
   * Bad messages go this way as dead letters: any number of them, unless {@link #onBadRecord} says
   * otherwise. Topic and partition stand in the place of the file, the offset in that of the byte.
   */
  public TopicInput<T> brokenMessagesTo(SideOutput<BrokenLine> output) {
    return new TopicInput<>(
        kafka, topics, named, form, start, group, ends, BrokenLines.SKIP, Optional.of(output));
  }

  /**
   * What becomes of a bad message: one that cannot be parsed, has no value, names an unknown schema
   * or has no timestamp. Dead letters need {@link #brokenMessagesTo}.
   */
  public TopicInput<T> onBadRecord(BadRecordPolicy policy) {
    return with(options().onBadRecord(Optional.of(policy)));
  }

  /**
   * Leaves out messages without a value, as a compacted topic has them. Without this they are bad
   * messages, if the job has chosen what becomes of those.
   */
  public TopicInput<T> ignoreTombstones() {
    return with(options().ignoreTombstones());
  }

  /**
   * Whether the task fails if retention has deleted unread messages, a log was truncated, or a
   * topic was deleted and created again; by default it does. Otherwise the source logs a warning,
   * counts the loss, and goes on with the first message that it has not read and that Kafka still
   * has.
   */
  public TopicInput<T> failOnDataLoss(boolean fails) {
    return with(options().failOnDataLoss(fails));
  }

  /** Whether the source reads a topic of this name. */
  boolean reads(String topic) {
    return named.isEmpty()
        ? !topic.equals(Marks.TOPIC) && topics.matcher(topic).matches()
        : named.contains(topic);
  }

  boolean failsOnDataLoss() {
    return options().failsOnDataLoss();
  }

  /** The policy that the job's code has chosen. */
  BadRecordPolicy policy() {
    BadRecordPolicy unlimited =
        (side.isPresent() ? BadRecordPolicy.deadLetter() : BadRecordPolicy.skip())
            .upTo(Long.MAX_VALUE);
    return options()
        .badRecords()
        .orElse(broken == BrokenLines.FAIL ? BadRecordPolicy.fail() : unlimited);
  }

  /** A job that has chosen nothing must be able to read a compacted topic. */
  boolean refusesTombstones() {
    return !options().ignoresTombstones()
        && (options().badRecords().isPresent() || broken == BrokenLines.SKIP);
  }

  /** A source of its own for one instance. */
  @Override
  public Source<T> get() {
    if (policy().action() == BadRecordPolicy.Action.DEAD_LETTER && side.isEmpty()) {
      throw new IllegalArgumentException(
          "dead letters of a Kafka source need a side output: name it with brokenMessagesTo(…)");
    }
    return new TopicSource<>(this);
  }
}
