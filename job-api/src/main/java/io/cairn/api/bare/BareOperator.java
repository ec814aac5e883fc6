package io.cairn.api.bare;

import io.cairn.api.Internal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The code of one task of a bare operator. A bare operator is a low-level operator that exchanges
 * raw bytes and handles keys, timers and watermarks itself. Cairn runs Flink's operators inside
 * bare operators.
 *
 * <p>The task has a thread of its own, and that thread calls all methods except {@link
 * #receiveReply}, {@link #answer}, {@link #status} and {@link #callWaitNanos}. A bare operator
 * without input edges is a source: checkpoints begin there.
 *
 * <p>The edges of an operator are numbered from 0 in the order of their definition. Input edges and
 * output edges are numbered separately. A barrier overtakes no message, unless {@link #inFlight}
 * allows that.
 */
@Internal
public interface BareOperator {

  /** Opens the operator. It may declare and read its state, but it cannot send messages yet. */
  void open(BareContext context) throws Exception;

  /** Notifies the operator that its channels are connected. From now on it may send messages. */
  default void running() throws Exception {}

  /**
   * Returns whether all code for which this task answers has been restored and opened, if that
   * happens after {@link #running}. A rescale is final only when this is true for all tasks. The
   * task asks after each step, until the answer is true.
   */
  default boolean isOpen() {
    return true;
  }

  /**
   * Handles a message from an input edge. The bytes are valid only during this call.
   *
   * @param sender the index of the sending task within its operator
   */
  default void receive(int inputEdge, int sender, byte[] bytes, int offset, int length)
      throws Exception {}

  /**
   * Handles a message that a receiver has sent back with {@link BareContext#sendFeedback}. Feedback
   * is delivered even while the task's output is blocked or its {@link #room} is 0.
   *
   * @param sender the index of the sending task within its operator
   */
  default void receiveFeedback(int outputEdge, int sender, byte[] message) throws Exception {}

  /**
   * Handles a {@linkplain BareOutput#reply reply}. This method is called on a network thread or on
   * the replying thread, so that it can wake a task that waits for the reply. It must not block.
   * Calls do not overlap. They begin before {@link #running} and end before {@link #close}.
   *
   * @param sender the index of the replying task within its operator
   */
  default void receiveReply(int inputEdge, int sender, byte[] message) throws Exception {}

  /**
   * Does work that no message has caused, such as reading input or firing timers. The task calls
   * this method after each batch of messages and after {@link BareContext#wake}, but not while its
   * output is blocked.
   *
   * @param budget the number of records after which the method should return
   * @return whether the task should call this method again at once
   */
  default boolean work(int budget) throws Exception {
    return false;
  }

  /** Is called in place of {@link #work} while the task's output is blocked. */
  default void backpressured() throws Exception {}

  /**
   * Returns how many more messages the operator accepts now. At 0, the task reads neither messages
   * nor barriers, but still calls {@link #work}.
   */
  default int room() {
    return Integer.MAX_VALUE;
  }

  /**
   * Returns whether a source can emit a checkpoint's barrier now. If the source can, {@link
   * #beforeBarrier} follows at once. Otherwise the task asks again after each feedback and each
   * {@link BareContext#wake}, even while its output is blocked. If the checkpoint is given up
   * meanwhile, the task calls {@link #aborted} and then asks about the next checkpoint. The
   * operator may send messages.
   */
  default boolean acceptsBarrier(long checkpointId, BarrierKind kind) throws Exception {
    return true;
  }

  /**
   * Notifies a source that the job should read no more input. This happens in two cases. If a user
   * drains the job, a barrier of the kind {@link BarrierKind#END_OF_INPUT} follows. If the job was
   * stopping with a savepoint and has restarted from that savepoint, the job ends without another
   * barrier.
   */
  default void draining() throws Exception {}

  /**
   * Returns whether the input of a source has ended. When this is true for all sources of the job,
   * a checkpoint of the kind {@link BarrierKind#END_OF_INPUT} follows.
   */
  default boolean isExhausted() {
    return false;
  }

  /**
   * Prepares the task's snapshot. Unless the operator calls {@link BareContext#sendBarrier} and
   * {@link BareContext#takeSnapshot} itself, the task does both when this call returns.
   */
  default void beforeBarrier(long checkpointId, BarrierKind kind) throws Exception {}

  /**
   * Notifies the operator that a checkpoint is COMPLETED. The ids only grow, but some may be
   * skipped. There is no notice for the restored checkpoint. The operator may send messages, even
   * after the job's final barrier.
   */
  default void completed(long checkpointId) throws Exception {}

  /**
   * Notifies the operator that a checkpoint has ended and will never be passed to {@link
   * #completed}. The notice is only for checkpoints whose barrier the operator has seen. A
   * savepoint of a job that keeps running is reported here too, because such a savepoint commits no
   * output. The operator must not rely on this notice.
   */
  default void aborted(long checkpointId) throws Exception {}

  /**
   * Returns whether the operator has done all that the newest completed or restored checkpoint
   * requires, such as committing output. The job ends only when this is true for all tasks, and
   * when every task has read all messages that the finished tasks have sent. Until then, the task
   * keeps delivering messages and calling {@link #work}.
   *
   * <p>The task calls this method after {@link #completed}, unless the barrier was of the kind
   * {@link BarrierKind#CONTINUE}. The task also calls this method before it has seen a barrier, if
   * a restored job is {@linkplain #draining draining}.
   */
  default boolean isFinished() {
    return true;
  }

  /**
   * Returns the operator's watermark, or {@link Long#MIN_VALUE} if it has none. The value is only
   * shown to people; it has no effect on other tasks.
   */
  default long watermarkMillis() {
    return Long.MIN_VALUE;
  }

  /**
   * Returns the operator's lag, and what holds its watermark back. Any thread may call this method
   * at any time, so it must not block.
   */
  default BareStatus status() {
    return BareStatus.NONE;
  }

  /**
   * Returns a number that changes whenever something happens that needs a checkpoint, such as a
   * record. The operator must then be in a call, or call {@link BareContext#wake}. A job skips
   * checkpoints while none of its numbers changes. A negative number prevents that.
   */
  default long activity() {
    return -1;
  }

  /** Returns the operator's sources and sinks. Any thread may call this method. */
  default List<BareEndpoint> endpoints() {
    return List.of();
  }

  /**
   * Returns the share of its limit of open asynchronous calls that the operator uses now, from 0 to
   * 1. That share of the time in which the task waits for input counts as busy.
   */
  default double callShare() {
    return 0;
  }

  /**
   * Returns the total time for which the operator has waited for asynchronous calls inside its own
   * methods, including a wait in progress. That time counts as busy, but never as a stall. Any
   * thread may call this method at any time, so it must not block.
   */
  default long callWaitNanos() {
    return 0;
  }

  /**
   * Returns the thread of its own on which the operator processes records, if it has one, so that a
   * profile samples it. Any thread may call this method.
   */
  default Optional<Thread> ownThread() {
    return Optional.empty();
  }

  /**
   * Returns the outputs that can be tapped, or nothing while the operator does not know them yet.
   * Any thread may call this method at any time, so it must not block.
   */
  default Optional<List<BareTap>> taps() {
    return Optional.of(List.of());
  }

  /**
   * Answers a request of the job's client. Only the job's first task is asked. Any thread may call
   * this method at any time, so it must not block.
   */
  default CompletableFuture<byte[]> answer(byte[] request) {
    return CompletableFuture.failedFuture(
        new UnsupportedOperationException("the job does not answer requests"));
  }

  /**
   * Notifies an operator that {@linkplain BareTraits#outlivesOthers outlives the others} that one
   * of its receivers restarts. All feedback of the old task has been delivered, and what was sent
   * to that task may be lost. Messages go to the new task after this call.
   *
   * @param attempt the number of the attempt in which the new task starts
   */
  default void replaced(int outputEdge, int receiver, long attempt) throws Exception {
    throw new UnsupportedOperationException("the operator cannot outlive its receivers");
  }

  /**
   * Checks a new version of the job against the stored state. It is called in place of {@link
   * #open}, and only for the job's first operator.
   *
   * @return a line that says what was found, or nothing if the operator offers no check
   * @throws io.cairn.api.JobDefinitionException if the version cannot start from that state
   */
  default Optional<String> preflight(BareCheck check) throws Exception {
    return Optional.empty();
  }

  /** Describes the exception with which the task fails. It is called before {@link #close}. */
  default Optional<BareFailure> explain(Throwable thrown) {
    return Optional.empty();
  }

  /** Returns how the operator takes part in unaligned checkpoints. It is asked once, when open. */
  default Optional<BareInFlight> inFlight() {
    return Optional.empty();
  }

  /** Closes the operator. This method is called once, even if {@link #open} has failed. */
  default void close() throws Exception {}
}
