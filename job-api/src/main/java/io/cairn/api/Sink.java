package io.cairn.api;

import java.util.List;
import java.util.Optional;

/**
 * Writes records to an external system exactly once, with a two-phase commit.
 *
 * <p>At each checkpoint barrier the sink <em>prepares</em> a transaction. That is, it makes the
 * records written since the previous barrier durable, but not yet visible. The sink returns a few
 * bytes that describe the transaction, and the checkpoint stores them. When that checkpoint is
 * complete, the sink <em>commits</em> the transaction, which makes its records visible. The
 * completion of a later checkpoint of the same attempt has the same effect. An <em>attempt</em> is
 * one run of the task, from a start or restart until it stops.
 *
 * <p>One thread calls all methods, in this order:
 *
 * <pre>{@code
 * open, restore, (write | prepare | commit)*, close
 * }</pre>
 *
 * @param <T> the record type
 */
public interface Sink<T> {

  void open(TaskContext context) throws Exception;

  /**
   * Recovers the transactions of earlier attempts. It is called once after {@code open}, also at
   * the first start.
   *
   * <p>The sink must commit the given transactions, any of which may have been committed already.
   * It must roll back all other transactions that <em>older</em> attempts of this task left
   * prepared. After a rescale, it must do the same for each former task that this task {@linkplain
   * TaskContext#standsFor has replaced}.
   *
   * <p>The sink must not touch the transactions of other jobs. A job in another cluster may have
   * the same job id, so compare the {@link TaskContext#clusterId} too.
   *
   * @param prepared the transactions that the restored checkpoint holds, oldest first; empty at the
   *     first start
   */
  void restore(List<byte[]> prepared) throws Exception;

  void write(T record) throws Exception;

  /**
   * Ends the current transaction. When this method returns, the transaction must survive a crash of
   * the process or the machine, and must not be visible to readers.
   *
   * @param checkpointId the id of the checkpoint whose barrier has arrived; it grows from call to
   *     call
   * @return the description that {@link #commit} needs, or nothing if there is nothing to commit
   */
  Optional<byte[]> prepare(long checkpointId) throws Exception;

  /**
   * Makes a prepared transaction visible. It may be called again for a transaction that is visible
   * already.
   */
  void commit(byte[] transaction) throws Exception;

  /**
   * Returns whether records become visible before {@link #commit}. Such a sink delivers at least
   * once, and its output cannot be held back while a new version of the job is on probation. The
   * check before an upgrade names these sinks. It calls this method without calling {@code open}.
   *
   * <p>Cairn does not let two attempts of such a sink write side by side. It may therefore call
   * {@link #close} on another thread if the task is stuck elsewhere, and skips that call if a newer
   * attempt may have written already.
   */
  default boolean writesAtOnce() {
    return false;
  }

  /**
   * Returns whether an old attempt of this sink can do no harm once a new one runs. Otherwise Cairn
   * keeps the two apart, and may then call {@link #close} on another thread, or not at all.
   */
  @Internal
  default boolean isFenced() {
    return !writesAtOnce();
  }

  /**
   * Releases the sink's resources. It may drop records that are not prepared, and it must not
   * commit.
   */
  default void close() throws Exception {}

  /**
   * Asks the sink not to abort the transactions that {@code restore} does not name. It is called
   * before {@code open} if the job has returned to an old checkpoint while a later one was not
   * committed. The job needs that one if the rollback fails or is undone. A sink whose open
   * transactions block new ones cannot comply.
   */
  default void keepLaterTransactions() {}
}
