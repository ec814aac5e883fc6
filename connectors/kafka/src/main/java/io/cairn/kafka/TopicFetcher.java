package io.cairn.kafka;

import io.cairn.api.TaskContext;
import io.cairn.kafka.TopicWatch.Listing;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background thread of a Kafka source. It does all the waiting for Kafka, so that the task's
 * thread never blocks. It owns the consumer once {@link #start} is called, and passes the fetched
 * messages to the task through a {@link FetchQueue}.
 *
 * <p>If a topic is replaced by a new one with the same name, Kafka's consumer silently reads the
 * new topic at the old offsets. To detect this, the thread regularly requests a listing: the ids
 * and partitions of the source's topics. The consumer can switch to a new topic only after it has
 * updated its metadata. So after each metadata update, the fetched messages are held back until a
 * later listing has confirmed that the topic ids are unchanged.
 */
final class TopicFetcher {
  private static final Logger log = LoggerFactory.getLogger(TopicFetcher.class);

  /**
   * The longest wait in one round of the thread's loop. After this time, offset commits and other
   * requests get a turn.
   */
  private static final Duration ROUND = Duration.ofMillis(50);

  /**
   * How long {@link #close} waits, which is enough for the last commit and for closing the clients.
   */
  private static final Duration CLOSING = GroupOffsets.LAST_COMMIT.multipliedBy(2);

  private final SourceClients clients;
  private final Consumer<byte[], byte[]> consumer;
  private final SourceFailures failures;
  private final FetchQueue handover = new FetchQueue();
  private final EndOffsets ends;
  private final TopicWatch watch;
  private final Discovery discovery;
  private final Assignment assignment;
  private final GroupOffsets group;
  private final FetchHealth health;
  private final Set<String> begun = new HashSet<>();
  private final Thread thread;
  private volatile boolean closed;
  private volatile boolean listed;
  private List<TopicPartition> assigned = List.of();

  /** The request time of the last listing against which the topic ids were checked. */
  private long confirmedNanos = System.nanoTime();

  /**
   * The messages that the consumer's last poll returned. If that poll was rejected, {@code refusal}
   * holds the error instead. Both are held back until a listing has confirmed the topic ids.
   */
  private FetchQueue.@Nullable Batch batch;

  private @Nullable OffsetOutOfRangeException refusal;

  /** Only a listing that was requested after this time can confirm the held messages or error. */
  private long neededNanos;

  TopicFetcher(TopicInput<?> input, TaskContext context, StoredPositions.Restored restored)
      throws IOException {
    failures = new SourceFailures(input.kafka(), context.operatorId());
    try {
      clients = new SourceClients(input, context);
    } catch (KafkaException e) {
      throw failures.of(e);
    }
    consumer = clients.consumer();
    ends = new EndOffsets(clients.admin(), clients.readsCommitted());
    watch = new TopicWatch(input, clients.admin(), failures);
    discovery = new Discovery(input, context, restored, consumer);
    DataLosses losses = new DataLosses(input.failsOnDataLoss(), clients, failures, handover);
    assignment = new Assignment(!input.named().isEmpty(), failures, losses, ends, handover);
    group = new GroupOffsets(input.group(), consumer, System::nanoTime);
    health = new FetchHealth(failures, watch, ends);
    thread = new Thread(this::run, "kafka-" + context.operatorId() + "/" + context.instance());
    thread.setDaemon(true);
  }

  /**
   * Hands the start positions over to the task. This method waits for Kafka only if a topic has no
   * restored positions. So a job can restart and take checkpoints while Kafka is down.
   */
  void prepare() throws IOException, InterruptedException {
    discovery.restoredPositions().forEach(at -> assignment.add(at, true));
    if (discovery.hasNewTopics()) {
      try {
        Listing listing = watch.first(assignment.topics());
        discovery.start(listing, failures).forEach(at -> assignment.add(at, false));
        take(listing);
      } catch (KafkaException e) {
        throw failures.of(e);
      }
    }
  }

  void start() {
    thread.start();
  }

  private void run() {
    try {
      while (!closed) {
        round();
      }
    } catch (KafkaException e) {
      handover.fail(failures.of(e));
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      handover.fail(e);
    } finally {
      try {
        group.flush();
      } finally {
        clients.close();
      }
    }
  }

  private void round() throws IOException, InterruptedException {
    try {
      boolean urgent = !listed || ((batch != null || refusal != null) && !isConfirmed());
      Optional<Listing> listing = watch.next(assignment::topics, urgent, ROUND.toMillis());
      if (listing.isPresent()) {
        take(listing.get());
      }
      if (assignment.takeChange()) {
        reassign();
      }
      ends.refresh(assigned);
      if (batch == null && refusal == null) {
        fetch();
      }
      if (isConfirmed()) {
        passOn();
      }
    } catch (TopicAuthorizationException e) {
      assignment.refused(e.unauthorizedTopics());
    } catch (RetriableException e) {
      log.warn("{} does not answer; the source tries again: {}", failures.kafka(), e.toString());
      reassign();
      LockSupport.parkNanos(ROUND.toNanos());
    }
  }

  private boolean isConfirmed() {
    return confirmedNanos - neededNanos > 0;
  }

  private void take(Listing listing) throws IOException {
    assignment.check(listing);
    confirmedNanos = listing.askedNanos();
    List<ReadPosition> added = discovery.added(listing, assignment.partitions());
    if (!added.isEmpty()) {
      added.forEach(at -> assignment.add(at, true));
      assignment.check(listing);
    }
    if (begun.addAll(listing.topics().keySet())) {
      handover.add(new FetchQueue.Begun(Set.copyOf(listing.topics().keySet())));
    }
    begun.retainAll(listing.topics().keySet());
    listed = true;
  }

  /** Drops the messages that have not been handed over, and makes the consumer fetch them again. */
  private void reassign() {
    batch = null;
    refusal = null;
    assignment.positions().forEach(at -> ends.of(at.partition()).fetchedTo(at.offset()));
    List<ReadPosition> positions = assignment.fetchable();
    assigned = positions.stream().map(ReadPosition::partition).toList();
    consumer.assign(assigned);
    positions.forEach(at -> consumer.seek(at.partition(), at.forKafka()));
    health.watch(assigned);
  }

  private void fetch() {
    if (assigned.isEmpty()) {
      group.commitAndWait();
      LockSupport.parkNanos(ROUND.toNanos());
      return;
    }
    group.commit();
    try {
      ConsumerRecords<byte[], byte[]> messages = consumer.poll(ROUND);
      neededNanos = clients.metadataUpdatedNanos();
      if (!messages.nextOffsets().isEmpty()) {
        messages.nextOffsets().forEach((p, next) -> ends.of(p).fetchedTo(next.offset()));
        batch = FetchQueue.Batch.of(messages);
      }
    } catch (OffsetOutOfRangeException e) {
      // The topic may have been replaced, which only a new listing can show.
      neededNanos = System.nanoTime();
      refusal = e;
    }
  }

  private void passOn() throws IOException {
    OffsetOutOfRangeException refused = refusal;
    if (refused != null) {
      assignment.outOfRange(refused);
    }
    FetchQueue.Batch fetched = batch;
    if (fetched == null) {
      return;
    }
    health.delivering();
    if (handover.awaitRoom(ROUND.toMillis())) {
      batch = null;
      Map<TopicPartition, OffsetAndMetadata> next = fetched.messages().nextOffsets();
      assignment.handedOver(next);
      handover.add(fetched);
      List<TopicPartition> ended = next.keySet().stream().filter(assignment::isAtEnd).toList();
      if (!ended.isEmpty()) {
        assigned = assigned.stream().filter(partition -> !ended.contains(partition)).toList();
        consumer.assign(assigned);
        health.watch(assigned);
      }
    }
  }

  FetchQueue handover() {
    return handover;
  }

  EndOffsets ends() {
    return ends;
  }

  GroupOffsets group() {
    return group;
  }

  /** Returns whether Kafka has listed the partitions recently. Any thread may call this method. */
  boolean knowsAllPartitions(long nowNanos) {
    return listed && health.isListingFresh(nowNanos);
  }

  /** Returns why the source cannot read, if it cannot. Any thread may call this method. */
  Optional<String> trouble() {
    return assignment.trouble().or(health::trouble);
  }

  /** Ends the thread and closes the clients. The task's thread calls this method. */
  void close() {
    closed = true;
    if (thread.getState() == Thread.State.NEW) {
      clients.close();
      return;
    }
    consumer.wakeup();
    LockSupport.unpark(thread);
    // The thread of a cancelled task is interrupted, but it must still wait for the fetcher thread
    // to end. The clients have to be closed before the job's class loader is closed.
    boolean interrupted = Thread.interrupted();
    try {
      TimeUnit.NANOSECONDS.timedJoin(thread, CLOSING.toNanos());
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
