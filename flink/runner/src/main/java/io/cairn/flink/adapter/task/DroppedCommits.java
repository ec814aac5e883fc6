package io.cairn.flink.adapter.task;

import java.io.IOException;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.flink.api.connector.sink2.Committer;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.execution.SuppressRestartsException;
import org.apache.flink.streaming.api.operators.StreamOperator;
import org.apache.flink.streaming.runtime.operators.sink.committables.CommitRequestImpl;
import org.apache.flink.util.function.FunctionWithException;

/**
 * Fails a job whose committer gives up a transaction. Flink only counts such a transaction, and
 * goes on without its output. The usual cause is that Kafka has aborted it after its timeout.
 *
 * <p>A restore commits some transactions a second time, and some stores refuse that. So there only
 * Kafka's refusal counts, and only if the sink never uses a transactional id again.
 */
@SuppressWarnings("try") // Flink's interface declares what close throws.
final class DroppedCommits<T> implements Committer<T> {

  /** The setting with which a user starts a job although a restored transaction is lost. */
  static final String ALLOW = "cairn.allow-lost-transactions";

  private static final String OPERATOR =
      "org.apache.flink.streaming.runtime.operators.sink.CommitterOperator";

  private final Committer<T> committer;
  private final boolean trustsRestored;
  private final BooleanSupplier restoring;

  /** The requests of the restore that are to be tried again. */
  private final Set<CommitRequest<T>> restored = Collections.newSetFromMap(new IdentityHashMap<>());

  private DroppedCommits(Committer<T> committer, boolean allowed, BooleanSupplier restoring) {
    this.committer = committer;
    this.trustsRestored = allowed || !hasUniqueIds(committer);
    this.restoring = restoring;
  }

  /** Puts this class around the committer of an operator that has one, before it is restored. */
  @SuppressWarnings("unchecked") // The field has this type.
  static void watch(StreamOperator<?> operator, Configuration job, BooleanSupplier restoring)
      throws ReflectiveOperationException {
    if (operator.getClass().getName().equals(OPERATOR)) {
      Field field = operator.getClass().getDeclaredField("committerSupplier");
      field.setAccessible(true);
      var supplier =
          (FunctionWithException<Object, Committer<Object>, IOException>) field.get(operator);
      boolean allowed = Boolean.parseBoolean(job.getString(ALLOW, "false"));
      FunctionWithException<Object, Committer<Object>, IOException> watched =
          context -> new DroppedCommits<>(supplier.apply(context), allowed, restoring);
      field.set(operator, watched);
    }
  }

  private static boolean hasUniqueIds(Committer<?> committer) {
    if (!committer.getClass().getName().matches("org\\.apache\\.flink\\..*\\.KafkaCommitter")) {
      return false;
    }
    try {
      Field reuses = committer.getClass().getDeclaredField("reusesTransactionalIds");
      reuses.setAccessible(true);
      return !reuses.getBoolean(committer);
    } catch (ReflectiveOperationException olderConnector) {
      return true;
    }
  }

  @Override
  public void commit(Collection<CommitRequest<T>> requests)
      throws IOException, InterruptedException {
    List<CommitRequest<T>> all = List.copyOf(requests);
    if (restoring.getAsBoolean()) {
      restored.addAll(all);
    }
    committer.commit(requests);
    for (CommitRequest<T> request : all) {
      String state = stateOf(request);
      boolean trusted = trustsRestored && restored.contains(request);
      if (state.equals("FAILED") && !trusted) {
        throw new SuppressRestartsException(
            new IOException(
                ("the sink's store has refused to commit a transaction, probably because it has"
                        + " expired; to write its output again, restore a checkpoint from before"
                        + " it with 'cairn job restore --older'; to go on without that"
                        + " output, set %s=true")
                    .formatted(ALLOW)));
      }
      if (!state.equals("RETRY")) {
        restored.remove(request);
      }
    }
  }

  private static String stateOf(CommitRequest<?> request) throws IOException {
    try {
      Field state = CommitRequestImpl.class.getDeclaredField("state");
      state.setAccessible(true);
      return String.valueOf(state.get(request));
    } catch (ReflectiveOperationException e) {
      throw new IOException("this version of Flink has another kind of commit request", e);
    }
  }

  @Override
  public void close() throws Exception {
    committer.close();
  }
}
