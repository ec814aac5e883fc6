package io.cairn.api.bare;

import io.cairn.api.Internal;
import io.cairn.api.TaskContext;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * Gives a {@link BareOperator} access to its task. Only the task's thread may use it, unless a
 * method says otherwise.
 *
 * <p>A bare operator is a low-level operator that exchanges raw bytes and handles keys, timers and
 * watermarks itself. Cairn runs Flink's operators inside bare operators.
 */
@Internal
public interface BareContext {

  /**
   * Returns the task's identity, metrics and operator state. The operator declares that state in
   * {@code open}.
   */
  TaskContext task();

  /**
   * Returns whether the task has restored a checkpoint of the kind {@link
   * BarrierKind#END_OF_INPUT}. The sources then count as exhausted, and another barrier of that
   * kind follows. A barrier of the kind {@link BarrierKind#CONTINUE} may still precede it.
   */
  boolean isRestoredAfterEnd();

  /** Returns the task's keyed state. */
  RowStore rows();

  /** Returns a directory on the agent's disk, which is deleted when the task has ended. */
  Path scratchDirectory();

  /** Returns the current parallelism of the operator that sends on an input edge. */
  int senders(int inputEdge);

  /** Returns the channels of an output edge. */
  BareOutput output(int outputEdge);

  /**
   * Sends a message against the direction of an input edge, which must have been defined with
   * feedback. Messages to one receiver arrive in their order. Feedback carries no barriers and is
   * in no snapshot, so after a restart the operator must resend any feedback that is still needed.
   *
   * <p>Any thread may call this method. It copies the message, never blocks, and needs no help from
   * the task's thread. A message may have up to 64 MiB.
   *
   * @param receiver the index of the receiving task within its operator
   */
  void sendFeedback(int inputEdge, int receiver, byte[] message);

  /**
   * Returns whether an output channel waits for credit. The operator may still send, but should
   * return to its task soon, because the messages wait in memory. Any thread may call this method.
   */
  boolean isBlocked();

  /**
   * Adds to the task's counts of read and emitted records. The task's messages are counted
   * automatically. An operator must count the input that it reads from outside the job. Otherwise a
   * busy task that neither receives nor sends messages looks stalled. One thread at a time may call
   * this method.
   */
  void countRecords(long read, long emitted);

  /** Makes the task call {@link BareOperator#work} soon. Any thread may call this method. */
  void wake();

  /**
   * Waits until the output is not {@linkplain #isBlocked blocked}. This method is for other threads
   * than the task's, and needs no help from that one.
   */
  default void awaitCredit() throws InterruptedException {
    throw writtenForAnEarlierRelease();
  }

  /**
   * Sends the barrier during {@link BareOperator#beforeBarrier}. Later messages follow the barrier.
   */
  default void sendBarrier() throws Exception {
    throw writtenForAnEarlierRelease();
  }

  /**
   * Takes the task's snapshot during {@link BareOperator#beforeBarrier}, after it has sent the
   * barrier if that has not been done. An operator with threads of its own calls this method while
   * those are kept from the state.
   */
  default void takeSnapshot() throws Exception {
    throw writtenForAnEarlierRelease();
  }

  /** Tells a source whether a checkpoint whose barrier it has yet to emit is a user's savepoint. */
  default boolean isSavepoint(long checkpointId) {
    throw writtenForAnEarlierRelease();
  }

  /**
   * Lets a source give up a checkpoint whose barrier it has not accepted. The job keeps running.
   *
   * @param reason one line, which must not quote records
   */
  default void decline(long checkpointId, String reason) {
    throw writtenForAnEarlierRelease();
  }

  /** Leaves bytes that the job's client can fetch for some time after the job has ended. */
  default void leaveResult(byte[] result) {
    throw writtenForAnEarlierRelease();
  }

  /**
   * Registers an action that runs when this process will run no further task with the job's
   * classes. Of several actions with one name, only the first counts. Any thread may call this
   * method.
   */
  default void onRelease(String name, Runnable action) {
    throw writtenForAnEarlierRelease();
  }

  /**
   * Returns the snapshots of all tasks in the restored checkpoint, if other code may have written
   * it and the job {@linkplain BareTraits#assignsState assigns its state itself}. Operators that
   * the user has dropped are missing. The result may be used only in {@link BareOperator#open}.
   */
  default Optional<StoredJob> restoredJob() {
    throw writtenForAnEarlierRelease();
  }

  /** Returns the states that the user has asked to drop, each as {@code operator/state}. */
  default Set<String> droppedStates() {
    throw writtenForAnEarlierRelease();
  }

  /** Returns the job's own checkpoint that the task has restored, or 0 if there is none. */
  default long restoredCheckpoint() {
    throw writtenForAnEarlierRelease();
  }

  /** Returns what Cairn measures of the task and its job. */
  default BareMeasurements measurements() {
    throw writtenForAnEarlierRelease();
  }

  /** Returns a gate for those sinks of the task that have no fencing, before they are opened. */
  default SinkGate guardSinks(SinkGate.Sinks sinks) {
    throw writtenForAnEarlierRelease();
  }

  /** Cairn implements every method. The defaults let a context written for 0.4.0 compile. */
  private static UnsupportedOperationException writtenForAnEarlierRelease() {
    return new UnsupportedOperationException("this context was written for Cairn 0.4.0");
  }

  /**
   * Returns whether unfinished work in the state that this version drops may be lost. That is so
   * unless a rollback has dropped the state without the user's consent.
   */
  default boolean mayLoseWork() {
    return true;
  }

  /**
   * Returns whether the job returns to a cut from which a later version has gone on. That version
   * may have appended to the files that were open in the cut.
   */
  default boolean isCutContinued() {
    return false;
  }
}
