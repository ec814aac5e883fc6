package io.cairn.kafka;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which partitions there are. Asks every ten seconds, and waits for no answer but the first. Of the
 * task's thread.
 */
final class TopicWatch implements Closeable {
  private static final Logger log = LoggerFactory.getLogger(TopicWatch.class);
  private static final long FIRST_ANSWER_SECONDS = 60;
  private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Then somebody is to hear of it, by a failure of the task. */
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final TopicInput<?> input;
  private final Admin admin;
  private final Set<TopicPartition> known = new HashSet<>();
  private CompletableFuture<Map<String, TopicDescription>> question;
  private long askedNanos;
  private long heardNanos;

  TopicWatch(TopicInput<?> input) throws IOException {
    this.input = input;
    this.admin = Admin.create(input.kafka().settings(Map.of()));
    this.question = ask();
    this.heardNanos = askedNanos;
  }

  private CompletableFuture<Map<String, TopicDescription>> ask() {
    askedNanos = System.nanoTime();
    CompletionStage<Map<String, TopicDescription>> answer =
        input.named().isEmpty()
            ? admin.listTopics().names().toCompletionStage().thenCompose(this::matching)
            : describe(input.named());
    return answer.toCompletableFuture();
  }

  private CompletionStage<Map<String, TopicDescription>> matching(Set<String> names) {
    return describe(
        names.stream()
            .filter(name -> !name.equals(Marks.TOPIC))
            .filter(name -> input.topics().matcher(name).matches())
            .toList());
  }

  private CompletionStage<Map<String, TopicDescription>> describe(List<String> topics) {
    return admin.describeTopics(topics).allTopicNames().toCompletionStage();
  }

  /**
   * All partitions that there are.
   *
   * @throws IOException if nobody says so, or a topic that is named is not there
   */
  Set<TopicPartition> first() throws IOException, InterruptedException {
    try {
      return take(question.get(FIRST_ANSWER_SECONDS, TimeUnit.SECONDS));
    } catch (ExecutionException e) {
      throw refused(e.getCause());
    } catch (TimeoutException e) {
      throw new IOException(input.kafka() + " does not answer", e);
    }
  }

  private IOException refused(@Nullable Throwable cause) {
    boolean missing = cause instanceof UnknownTopicOrPartitionException;
    return new IOException(
        missing
            ? "%s lacks a topic that the job reads: %s".formatted(input.kafka(), input.named())
            : "%s does not say which topics it has: %s".formatted(input.kafka(), cause),
        cause);
  }

  /**
   * Partitions that have come since.
   *
   * @throws IOException if nobody has answered for ten minutes
   */
  Set<TopicPartition> added() throws IOException {
    long now = System.nanoTime();
    if (now - askedNanos < EVERY_NANOS || !question.isDone()) {
      return Set.of();
    }
    CompletableFuture<Map<String, TopicDescription>> answered = question;
    question = ask();
    if (!answered.isCompletedExceptionally()) {
      return take(answered.getNow(Map.of()));
    }
    Throwable why = answered.handle((unused, thrown) -> thrown).getNow(null);
    log.debug("{} does not say which topics it has", input.kafka(), why);
    if (now - heardNanos > PATIENCE_NANOS) {
      throw refused(why instanceof CompletionException ? why.getCause() : why);
    }
    return Set.of();
  }

  private Set<TopicPartition> take(Map<String, TopicDescription> topics) {
    heardNanos = System.nanoTime();
    Set<TopicPartition> found = new HashSet<>();
    topics.forEach(
        (name, topic) ->
            topic.partitions().forEach(p -> found.add(new TopicPartition(name, p.partition()))));
    found.removeAll(known);
    known.addAll(found);
    return found;
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
