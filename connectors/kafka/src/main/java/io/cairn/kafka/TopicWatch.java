package io.cairn.kafka;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Asks Kafka regularly which of a source's topics exist, and what their ids and partitions are.
 * Each answer is called a listing. A topic that is being read is always requested by name, because
 * Kafka's list of all topics omits those that the user may not access. In that list, a forbidden
 * topic would look the same as a deleted one.
 *
 * <p>The task's thread uses this class while it opens the source. After that, only the source's
 * background thread (the fetcher) does.
 */
final class TopicWatch {
  /**
   * The time between listings if the source names its topics. It is short, because a new partition
   * cannot hold the watermark back until it has been found.
   */
  private static final long NAMED_EVERY_NANOS = TimeUnit.SECONDS.toNanos(2);

  /**
   * The time between listings if the source selects its topics by a pattern. It is longer, because
   * listing all topics of a cluster costs more.
   */
  private static final long PATTERN_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long FIRST_ANSWER_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final int TIMEOUT_MILLIS = 15_000;

  private final TopicInput<?> input;
  private final Admin admin;
  private final SourceFailures failures;
  private @Nullable CompletableFuture<Listing> request;
  private long dueNanos = System.nanoTime();
  private volatile long answeredNanos = System.nanoTime();
  private volatile @Nullable Throwable error;

  /**
   * A topic that exists.
   *
   * @param id the topic's id, or an empty string if the broker is too old to have topic ids
   */
  record Topic(String id, int partitions) {}

  /**
   * One answer from Kafka. A requested topic that is in neither collection does not exist.
   *
   * @param denied the topics that the job's user may not describe
   */
  record Listing(long askedNanos, Map<String, Topic> topics, Set<String> denied) {}

  TopicWatch(TopicInput<?> input, Admin admin, SourceFailures failures) {
    this.input = input;
    this.admin = admin;
    this.failures = failures;
  }

  /**
   * Requests the first listing and waits for it.
   *
   * @param known the topics in which the source has positions
   * @throws IOException if Kafka refuses, or does not answer within a minute
   */
  Listing first(Set<String> known) throws IOException, InterruptedException {
    while (System.nanoTime() - answeredNanos < FIRST_ANSWER_NANOS) {
      Optional<Listing> answer = next(() -> known, true, TIMEOUT_MILLIS);
      if (answer.isPresent()) {
        return answer.get();
      }
    }
    throw failures.unreachable(error);
  }

  /**
   * Requests a listing if one is due, and returns the answer if it has arrived.
   *
   * @param urgent whether to request a listing even if none is due, and to wait up to {@code
   *     waitMillis} for the answer
   * @throws IOException if Kafka refuses for a permanent reason
   */
  Optional<Listing> next(Supplier<Set<String>> known, boolean urgent, long waitMillis)
      throws IOException, InterruptedException {
    CompletableFuture<Listing> open = request;
    if (open == null) {
      if (!urgent && System.nanoTime() - dueNanos < 0) {
        return Optional.empty();
      }
      open = ask(known.get());
      request = open;
    }
    if (!urgent && !open.isDone()) {
      return Optional.empty();
    }
    try {
      Listing listing = open.get(waitMillis, TimeUnit.MILLISECONDS);
      request = null;
      error = null;
      answeredNanos = System.nanoTime();
      dueNanos =
          answeredNanos + (input.named().isEmpty() ? PATTERN_EVERY_NANOS : NAMED_EVERY_NANOS);
      return Optional.of(listing);
    } catch (TimeoutException stillOpen) {
      return Optional.empty();
    } catch (ExecutionException e) {
      request = null;
      if (!(e.getCause() instanceof RetriableException)) {
        throw failures.of(e.getCause() == null ? e : e.getCause());
      }
      error = e.getCause();
      LockSupport.parkNanos(RETRY_NANOS);
      return Optional.empty();
    }
  }

  private CompletableFuture<Listing> ask(Set<String> known) {
    long now = System.nanoTime();
    if (!input.named().isEmpty()) {
      return describe(new HashSet<>(input.named()), now);
    }
    return admin
        .listTopics(new ListTopicsOptions().timeoutMs(TIMEOUT_MILLIS))
        .names()
        .toCompletionStage()
        .toCompletableFuture()
        .thenCompose(
            listed -> {
              Set<String> names = new HashSet<>(known);
              listed.stream().filter(input::reads).forEach(names::add);
              return describe(names, now);
            });
  }

  private CompletableFuture<Listing> describe(Set<String> names, long askedNanos) {
    Map<String, KafkaFuture<TopicDescription>> answers =
        admin
            .describeTopics(names, new DescribeTopicsOptions().timeoutMs(TIMEOUT_MILLIS))
            .topicNameValues();
    Map<String, CompletableFuture<TopicDescription>> all = new HashMap<>();
    answers.forEach((name, one) -> all.put(name, one.toCompletionStage().toCompletableFuture()));
    return CompletableFuture.allOf(List.copyOf(all.values()).toArray(CompletableFuture<?>[]::new))
        .handle((done, failure) -> listing(all, askedNanos));
  }

  private static Listing listing(
      Map<String, CompletableFuture<TopicDescription>> answers, long askedNanos) {
    Map<String, Topic> topics = new HashMap<>();
    Set<String> denied = new HashSet<>();
    answers.forEach(
        (name, answer) -> {
          try {
            TopicDescription topic = answer.join();
            Uuid id = topic.topicId();
            boolean hasId = id != null && !id.equals(Uuid.ZERO_UUID);
            topics.put(name, new Topic(hasId ? id.toString() : "", topic.partitions().size()));
          } catch (CompletionException e) {
            if (e.getCause() instanceof TopicAuthorizationException) {
              denied.add(name);
            } else if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
              throw e;
            }
          }
        });
    return new Listing(askedNanos, topics, denied);
  }

  /** Returns when the last answer arrived. Any thread may call this method. */
  long answeredNanos() {
    return answeredNanos;
  }

  /**
   * Returns why the last request failed, or null if it did not. Any thread may call this method.
   */
  @Nullable Throwable error() {
    return error;
  }
}
