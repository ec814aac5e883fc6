package io.cairn.kafka;

import io.cairn.kafka.TopicWatch.Listing;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;

/**
 * The partitions of one source instance, as the instance's background fetcher thread sees them.
 * This class tracks how far each partition has been handed over to the task, and whether the
 * partition can be fetched now.
 *
 * <p>The fetcher regularly asks Kafka for a listing: the ids and partitions of the source's topics.
 * Each read position also records the id of its topic. A partition is fetched only while the
 * listing shows the topic with that same id. Otherwise the partition waits and keeps its position.
 *
 * <p>Only the thread that owns the consumer may use this class, except for {@link #trouble}.
 */
final class Assignment {
  /**
   * How long a topic may be missing or forbidden before the source acts on it. Stale broker
   * metadata or a change of permissions can hide a topic briefly.
   */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(30);

  /**
   * After a denial of access, a partition counts as permitted again once it has been fetched for
   * this long without another denial.
   */
  private static final long ALLOWED_NANOS = TimeUnit.SECONDS.toNanos(10);

  /**
   * If the source selects its topics by a pattern, the positions in a deleted topic are dropped
   * after this time, so that they do not pile up.
   */
  private static final long FORGET_NANOS = TimeUnit.DAYS.toNanos(1);

  private final boolean named;
  private final SourceFailures failures;
  private final DataLosses losses;
  private final EndOffsets ends;
  private final FetchQueue handover;
  private final Map<TopicPartition, Split> splits = new LinkedHashMap<>();
  private boolean changed;
  private volatile Optional<String> trouble = Optional.empty();

  private enum State {
    UNCONFIRMED,
    LISTED,
    DENIED,
    MISSING,
    DELETED
  }

  private static final class Split {
    ReadPosition at;
    State state = State.UNCONFIRMED;
    long sinceNanos = System.nanoTime();

    /**
     * Whether it is possible that the job has read this partition before. If so, the job once had
     * access to it, and a denial of access is treated as temporary.
     */
    boolean wasRead;

    /**
     * The time since which Kafka has refused every fetch. It is valid only if {@link #refused} is
     * set.
     */
    long refusedNanos;

    boolean refused;

    Split(ReadPosition at) {
      this.at = at;
    }
  }

  Assignment(
      boolean named,
      SourceFailures failures,
      DataLosses losses,
      EndOffsets ends,
      FetchQueue handover) {
    this.named = named;
    this.failures = failures;
    this.losses = losses;
    this.ends = ends;
    this.handover = handover;
  }

  /**
   * Adds a partition, which is fetched once a listing has confirmed it.
   *
   * @param jobHasRun false at the job's first start; true if the partition is restored from a
   *     checkpoint, or is discovered while the job runs
   */
  void add(ReadPosition at, boolean jobHasRun) {
    Split split = new Split(at);
    split.wasRead = jobHasRun;
    splits.put(at.partition(), split);
    place(split, at);
  }

  private void place(Split split, ReadPosition at) {
    split.at = at;
    ends.of(at.partition()).beginAt(at.offset());
    handover.add(new FetchQueue.Placed(at));
    changed = true;
  }

  private void remove(TopicPartition partition) {
    splits.remove(partition);
    ends.forget(partition);
    handover.add(new FetchQueue.Removed(partition));
    changed = true;
  }

  /**
   * Compares each position with the topics that Kafka lists.
   *
   * @throws IOException if a topic has been replaced, or if a named topic stays missing or
   *     forbidden
   */
  void check(Listing listing) throws IOException {
    Optional<String> found = Optional.empty();
    for (Split split : List.copyOf(splits.values())) {
      TopicPartition partition = split.at.partition();
      TopicWatch.Topic topic = listing.topics().get(partition.topic());
      if (split.at.isAtEnd() || (topic != null && !identify(split, topic))) {
        continue;
      }
      Optional<String> problem;
      if (topic != null && partition.partition() < topic.partitions()) {
        problem = listed(split);
      } else if (listing.denied().contains(partition.topic())) {
        enter(split, State.DENIED);
        split.refused = false;
        problem = waitFor(split, failures.denied(List.of(partition.topic())));
      } else {
        problem = missing(split, topic != null);
      }
      found = found.or(() -> problem);
    }
    trouble = found;
  }

  /**
   * Checks that a position refers to this topic and not to an earlier topic with the same name.
   * Returns false if the topic was recreated without this partition, in which case the position has
   * been removed.
   */
  private boolean identify(Split split, TopicWatch.Topic topic) throws IOException {
    ReadPosition at = split.at;
    if (topic.id().isEmpty() || topic.id().equals(at.topicId())) {
      return true;
    }
    if (at.topicId().isEmpty()) {
      if (at.partition().partition() < topic.partitions()) {
        place(split, at.inTopic(topic.id()));
      }
      return true;
    }
    Optional<ReadPosition> next = losses.recreated(at, topic);
    next.ifPresentOrElse(moved -> place(split, moved), () -> remove(at.partition()));
    return next.isPresent();
  }

  private Optional<String> listed(Split split) {
    if (split.state != State.LISTED) {
      ends.of(split.at.partition()).beginAt(split.at.offset());
      enter(split, State.LISTED);
    } else if (System.nanoTime() - split.sinceNanos > ALLOWED_NANOS) {
      split.wasRead = true;
      split.refused = false;
    }
    return split.refused
        ? Optional.of(failures.denied(List.of(split.at.partition().topic())))
        : Optional.empty();
  }

  private Optional<String> missing(Split split, boolean topicExists) throws IOException {
    TopicPartition partition = split.at.partition();
    if (split.state != State.DELETED) {
      enter(split, State.MISSING);
    }
    long nanos = System.nanoTime() - split.sinceNanos;
    if (named || topicExists) {
      String why =
          topicExists ? failures.missing(split.at) : failures.missing(List.of(partition.topic()));
      if (nanos > GRACE_NANOS) {
        throw new IOException(why);
      }
      return Optional.of(why);
    }
    if (split.state == State.MISSING && nanos > GRACE_NANOS) {
      losses.gone(split.at, ends.of(partition).readable());
      enter(split, State.DELETED);
      ends.of(partition).deleted();
    } else if (nanos > FORGET_NANOS) {
      remove(partition);
    }
    return Optional.empty();
  }

  /**
   * Keeps a partition waiting while access to its topic is denied. If the job has named the topic,
   * the task fails after the grace period, because the job needs that topic. If the source selects
   * its topics by a pattern, it continues with its other topics, because matching topics are
   * expected to come and go.
   */
  private Optional<String> waitFor(Split split, String why) throws IOException {
    if (named && System.nanoTime() - split.sinceNanos > GRACE_NANOS) {
      throw new IOException(why);
    }
    return Optional.of(why);
  }

  private void enter(Split split, State state) {
    if (split.state != state) {
      changed |= split.state == State.LISTED || state == State.LISTED;
      split.state = state;
      split.sinceNanos = System.nanoTime();
    }
  }

  /**
   * Records that Kafka has denied the consumer access to these topics. They are tried again after
   * the next listing.
   *
   * @throws IOException if the job has never had access, or has been denied it for some time
   */
  void refused(Set<String> topics) throws IOException {
    long now = System.nanoTime();
    for (Split split : splits.values()) {
      String topic = split.at.partition().topic();
      if (split.state == State.LISTED && topics.contains(topic)) {
        if (!split.wasRead || (split.refused && now - split.refusedNanos > GRACE_NANOS)) {
          throw new IOException(failures.denied(List.of(topic)));
        }
        if (!split.refused) {
          split.refused = true;
          split.refusedNanos = now;
        }
        enter(split, State.UNCONFIRMED);
      }
    }
    changed = true;
  }

  /**
   * Handles offsets that the broker has rejected as out of range. Call it only after a listing has
   * confirmed the topic ids.
   */
  void outOfRange(OffsetOutOfRangeException refusal) throws IOException {
    changed = true;
    for (var refused : refusal.offsetOutOfRangePartitions().entrySet()) {
      Split split = splits.get(refused.getKey());
      if (split != null && split.state == State.LISTED && split.at.offset() == refused.getValue()) {
        place(split, losses.outOfRange(split.at, refusal));
      }
    }
  }

  /**
   * Records that a batch has been handed over to the task. The given offsets are where the batch
   * ends.
   */
  void handedOver(Map<TopicPartition, OffsetAndMetadata> next) {
    next.forEach(
        (partition, offset) -> {
          Split split = splits.get(partition);
          if (split != null) {
            split.at = split.at.advancedTo(offset);
            split.wasRead = true;
            split.refused = false;
          }
        });
  }

  /** Returns whether the consumer must be assigned and positioned again, and clears that flag. */
  boolean takeChange() {
    boolean was = changed;
    changed = false;
    return was;
  }

  /** Returns the positions of the partitions that can be fetched now. */
  List<ReadPosition> fetchable() {
    return splits.values().stream()
        .filter(split -> split.state == State.LISTED && !split.at.isAtEnd())
        .map(split -> split.at)
        .toList();
  }

  List<ReadPosition> positions() {
    return splits.values().stream().map(split -> split.at).toList();
  }

  boolean isAtEnd(TopicPartition partition) {
    Split split = splits.get(partition);
    return split != null && split.at.isAtEnd();
  }

  Set<TopicPartition> partitions() {
    return splits.keySet();
  }

  Set<String> topics() {
    Set<String> topics = new HashSet<>();
    splits.keySet().forEach(partition -> topics.add(partition.topic()));
    return topics;
  }

  /** Returns why a partition had to wait at the last listing. Any thread may call this method. */
  Optional<String> trouble() {
    return trouble;
  }
}
