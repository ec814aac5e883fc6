package io.cairn.kafka;

import java.lang.reflect.Method;
import java.util.Set;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.KafkaAdminClient;
import org.apache.kafka.clients.admin.internals.AbortTransactionHandler;
import org.apache.kafka.clients.admin.internals.AdminApiFuture;
import org.apache.kafka.clients.admin.internals.AdminApiHandler;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Asks a partition's leader to append a commit marker. Kafka's admin client offers this request
 * only for abort markers, so this class sends the same request with the opposite result.
 *
 * <p>This is the only class that uses internals of Kafka's client. It is loaded only when {@link
 * HangingTransactions} has found a lost commit marker. If a job brings another version of the
 * client, this class may fail to link, and nothing else is affected.
 */
final class CommitMarker extends AbortTransactionHandler {
  private CommitMarker(AbortTransactionSpec transaction) {
    super(transaction, new LogContext());
  }

  /** Sends the request. The spec names the partition, and the producer's id and epoch. */
  static KafkaFuture<Void> write(Admin admin, AbortTransactionSpec transaction)
      throws ReflectiveOperationException {
    AdminApiFuture.SimpleAdminApiFuture<TopicPartition, Void> answers =
        AdminApiFuture.forKeys(Set.of(transaction.topicPartition()));
    Method send =
        KafkaAdminClient.class.getDeclaredMethod(
            "invokeDriver", AdminApiHandler.class, AdminApiFuture.class, Integer.class);
    send.setAccessible(true);
    send.invoke(admin, new CommitMarker(transaction), answers, null);
    return answers.get(transaction.topicPartition());
  }

  @Override
  public WriteTxnMarkersRequest.Builder buildBatchedRequest(
      int broker, Set<TopicPartition> partitions) {
    WriteTxnMarkersRequest.Builder request = super.buildBatchedRequest(broker, partitions);
    request.data.markers().forEach(marker -> marker.setTransactionResult(true));
    return request;
  }
}
