package io.cairn.kafka;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what happens when a source's position no longer matches Kafka's log. By default the task
 * fails. If the job has called {@link TopicInput#failOnDataLoss} with false, the loss is logged and
 * counted, and reading continues. Only the thread that owns the consumer may use this class.
 */
final class DataLosses {
  private static final Logger log = LoggerFactory.getLogger(DataLosses.class);

  /**
   * The timeout of a request for offsets. No partition is fetched while such a request is waiting.
   */
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final boolean fails;
  private final SourceClients clients;
  private final SourceFailures failures;
  private final FetchQueue handover;

  DataLosses(boolean fails, SourceClients clients, SourceFailures failures, FetchQueue handover) {
    this.fails = fails;
    this.clients = clients;
    this.failures = failures;
    this.handover = handover;
  }

  /**
   * Handles a position whose topic has been deleted and created again, so that the topic has a new
   * id.
   *
   * @return the position at which to continue, or nothing if the new topic lacks the partition
   */
  Optional<ReadPosition> recreated(ReadPosition at, TopicWatch.Topic now) throws IOException {
    if (fails) {
      throw failures.refuseRecreated(at, now.id());
    }
    Optional<ReadPosition> next =
        at.partition().partition() < now.partitions()
            ? Optional.of(moved(at, first(at.partition())).inTopic(now.id()))
            : Optional.empty();
    report(failures.recreated(at, now.id()) + "; the new topic is read from its beginning");
    return next;
  }

  /** Handles a position that the broker has rejected, and returns the one at which to continue. */
  ReadPosition outOfRange(ReadPosition at, OffsetOutOfRangeException refusal) throws IOException {
    long first = first(at.partition());
    long end = end(at.partition());
    OffsetAndMetadata divergent =
        refusal instanceof LogTruncationException truncation
            ? truncation.divergentOffsets().get(at.partition())
            : null;
    String loss;
    long next = clients.resetsToLatest() ? end : first;
    if (at.offset() < first) {
      loss = failures.deleted(at, first);
    } else if (divergent != null) {
      loss = failures.truncated(at, divergent.offset());
      next = Math.max(first, divergent.offset());
    } else {
      loss = failures.unknownOffset(at, end);
    }
    if (fails && !clients.resetsOffsets()) {
      throw failures.refuseLoss(loss, next);
    }
    ReadPosition moved = moved(at, next);
    report(loss + "; reading goes on at offset " + next);
    return moved;
  }

  /**
   * Handles the deletion of a topic that the source has selected by a name pattern. It is normal
   * for such topics to be deleted. So the task can fail only if the input is bounded and the
   * partition has not been read to its end offset.
   *
   * @param readable the offset up to which the partition is known to have had messages
   */
  void gone(ReadPosition at, long readable) throws IOException {
    boolean bounded = at.end() != PartitionOffset.NEVER;
    String gone =
        "%s has been deleted from %s; the job has read it up to offset %d"
            .formatted(at.partition(), failures.kafka(), at.offset());
    long end = bounded ? at.end() : readable;
    if (end <= at.offset()) {
      log.warn("{}", gone);
    } else if (bounded && fails) {
      throw failures.refuseLoss(gone, end);
    } else {
      report(gone + " of " + end);
    }
  }

  /**
   * Moves a position to another offset. If the log now ends before the end offset of a bounded
   * input, that end offset is lowered too.
   */
  private ReadPosition moved(ReadPosition at, long offset) {
    ReadPosition moved = at.at(offset, Optional.empty());
    return at.end() == PartitionOffset.NEVER
        ? moved
        : moved.endingAt(Math.min(at.end(), end(at.partition())));
  }

  private void report(String loss) {
    log.warn("{}", loss);
    handover.add(new FetchQueue.DataLoss());
  }

  private long first(TopicPartition partition) {
    return offset(clients.consumer().beginningOffsets(List.of(partition), TIMEOUT), partition);
  }

  private long end(TopicPartition partition) {
    return offset(clients.consumer().endOffsets(List.of(partition), TIMEOUT), partition);
  }

  private static long offset(Map<TopicPartition, Long> answer, TopicPartition partition) {
    return Objects.requireNonNull(answer.get(partition));
  }
}
