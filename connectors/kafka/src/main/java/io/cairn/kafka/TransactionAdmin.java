package io.cairn.kafka;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Makes the admin requests that inspect and end transactions (KIP-664), over the connection of a
 * {@link SinkAdmin}. This class is not thread-safe.
 */
final class TransactionAdmin {
  /** Bounds the size of an answer, which lists every recent producer of each partition. */
  private static final int PARTITIONS_PER_REQUEST = 500;

  private final SinkAdmin connection;
  private final Admin admin;

  /** A transaction that has messages in a partition, and no marker after them. */
  record Open(TopicPartition partition, ProducerState producer) {
    @Override
    public String toString() {
      return partition + " at offset " + producer.currentTransactionStartOffset().orElse(-1);
    }
  }

  TransactionAdmin(SinkAdmin connection) {
    this.connection = connection;
    this.admin = connection.client();
  }

  /**
   * Returns whether the end of each transaction raises the producer's epoch by one. That is so from
   * version 2 of the transaction protocol (KIP-890), which came with Kafka 4.0.
   */
  boolean epochsIdentifyTransactions() throws IOException, InterruptedException {
    try {
      FinalizedVersionRange version =
          connection
              .answer(admin.describeFeatures().featureMetadata())
              .finalizedFeatures()
              .get("transaction.version");
      return version != null && version.maxVersionLevel() >= 2;
    } catch (UnsupportedVersionException e) {
      return false;
    }
  }

  /** Returns what the transaction coordinator knows of an id, if this user may see that. */
  Optional<TransactionDescription> describe(String id) throws IOException, InterruptedException {
    try {
      return Optional.of(
          connection.answer(admin.describeTransactions(List.of(id)).description(id)));
    } catch (TransactionalIdNotFoundException
        | AuthorizationException
        | UnsupportedVersionException e) {
      return Optional.empty();
    }
  }

  /** Returns the transactional id of a producer, if this user may see it. */
  Optional<String> idOf(long producer) throws IOException, InterruptedException {
    var only = new ListTransactionsOptions().filterProducerIds(Set.of(producer));
    return connection.answer(admin.listTransactions(only).all()).stream()
        .map(TransactionListing::transactionalId)
        .findFirst();
  }

  /** Returns the names of all topics that this user may see, except for Kafka's internal ones. */
  Set<String> topicNames() throws IOException, InterruptedException {
    return connection.answer(admin.listTopics().names());
  }

  /** Describes topics with this user's permissions. Missing and hidden topics are left out. */
  List<TopicDescription> topics(Collection<String> names) throws IOException, InterruptedException {
    var withPermissions = new DescribeTopicsOptions().includeAuthorizedOperations(true);
    List<TopicDescription> found = new ArrayList<>();
    for (KafkaFuture<TopicDescription> topic :
        admin.describeTopics(names, withPermissions).topicNameValues().values()) {
      try {
        found.add(connection.answer(topic));
      } catch (UnknownTopicOrPartitionException
          | AuthorizationException
          | InvalidTopicException e) {
        // The sink cannot write to this topic either, and reports that when it tries.
      }
    }
    return found;
  }

  /** Returns the open transactions of all producers. This needs {@code Read} on the topics. */
  List<Open> openIn(List<TopicPartition> partitions) throws IOException, InterruptedException {
    List<Open> open = new ArrayList<>();
    for (int from = 0; from < partitions.size(); from += PARTITIONS_PER_REQUEST) {
      int to = Math.min(partitions.size(), from + PARTITIONS_PER_REQUEST);
      connection
          .answer(admin.describeProducers(partitions.subList(from, to)).all())
          .forEach(
              (partition, state) ->
                  state.activeProducers().stream()
                      .filter(producer -> producer.currentTransactionStartOffset().isPresent())
                      .forEach(producer -> open.add(new Open(partition, producer))));
    }
    return open;
  }

  /**
   * Appends a commit or abort marker. This needs {@code Alter} on the cluster. The marker carries
   * the epoch of the open transaction, so the broker refuses it if the producer has meanwhile
   * written a later transaction to the partition.
   *
   * @throws ReflectiveOperationException if this version of Kafka's client cannot commit
   */
  void end(Open open, boolean commit)
      throws IOException, InterruptedException, ReflectiveOperationException {
    ProducerState producer = open.producer();
    var transaction =
        new AbortTransactionSpec(
            open.partition(),
            producer.producerId(),
            (short) producer.producerEpoch(),
            producer.coordinatorEpoch().orElse(0));
    connection.answer(
        commit
            ? CommitMarker.write(admin, transaction)
            : admin.abortTransaction(transaction).all());
  }
}
