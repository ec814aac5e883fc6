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
 * Asks Kafka which topics there are, with their ids and partitions. Topics that are being read are
 * asked for by name, because Kafka's list leaves out a forbidden topic just like a deleted one.
 *
 * <p>The task's thread uses it in {@code open}, and then only the fetcher thread.
 */
final class TopicWatch {
  /** A new partition holds the watermark only once it is found, so this is well below the grace. */
  private static final long NAMED_EVERY_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Listing all topics of a cluster costs more. */
  private static final long PATTERN_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long FIRST_ANSWER_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final int TIMEOUT_MILLIS = 15_000;

  private final TopicInput<?> input;
  private final Admin admin;
  private final SourceFailures failures;
  private @Nullable CompletableFuture<Listing> question;
  private long dueNanos = System.nanoTime();
  private volatile long heardNanos = System.nanoTime();
  private volatile @Nullable Throwable error;

  /**
   * A topic that Kafka has.
   *
   * @param id empty if the broker is too old to give topics ids
   */
  record Topic(String id, int partitions) {}

  /**
   * One answer. A topic that was asked for and is in neither collection does not exist.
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
   * Waits for an answer.
   *
   * @param known the topics of which the source has positions
   * @throws IOException if there is none within a minute, or Kafka refuses
   */
  Listing first(Set<String> known) throws IOException, InterruptedException {
    while (System.nanoTime() - heardNanos < FIRST_ANSWER_NANOS) {
      Optional<Listing> answer = next(() -> known, true, TIMEOUT_MILLIS);
      if (answer.isPresent()) {
        return answer.get();
      }
    }
    throw failures.unreachable(error);
  }

  /**
   * Asks if it is time, and returns the answer if it has come.
   *
   * @param urgent whether to ask at once, and to wait for the answer up to {@code waitMillis}
   * @throws IOException if Kafka refuses for a reason that will not pass
   */
  Optional<Listing> next(Supplier<Set<String>> known, boolean urgent, long waitMillis)
      throws IOException, InterruptedException {
    CompletableFuture<Listing> open = question;
    if (open == null) {
      if (!urgent && System.nanoTime() - dueNanos < 0) {
        return Optional.empty();
      }
      open = ask(known.get());
      question = open;
    }
    if (!urgent && !open.isDone()) {
      return Optional.empty();
    }
    try {
      Listing listing = open.get(waitMillis, TimeUnit.MILLISECONDS);
      question = null;
      error = null;
      heardNanos = System.nanoTime();
      dueNanos = heardNanos + (input.named().isEmpty() ? PATTERN_EVERY_NANOS : NAMED_EVERY_NANOS);
      return Optional.of(listing);
    } catch (TimeoutException stillOpen) {
      return Optional.empty();
    } catch (ExecutionException e) {
      question = null;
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

  /** When the last answer came. Any thread may call it. */
  long heardNanos() {
    return heardNanos;
  }

  /** Why the last question got no answer, if it got none. Any thread may call it. */
  @Nullable Throwable error() {
    return error;
  }
}
