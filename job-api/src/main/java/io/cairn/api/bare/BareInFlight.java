package io.cairn.api.bare;

import io.cairn.api.Internal;
import java.util.List;
import java.util.Map;

/**
 * The part of a {@link BareOperator} that takes part in unaligned checkpoints. The task finds the
 * barriers behind unread messages, and keeps batches of messages in its snapshot. The operator
 * decides what those batches hold, and processes them after a restore. The task's thread calls all
 * methods.
 */
@Internal
public interface BareInFlight {
  /**
   * The name of the state that a user drops to accept the loss of an operator's unfinished work.
   */
  String CONSENT = "cairn.unfinished";

  /** An unread message, whose bytes are valid only during the call that passes it. */
  @Internal
  record Message(int inputEdge, int sender, ByteRange bytes) {}

  /** Says whether restored messages remain. Until none does, the task reads only urgent edges. */
  @Internal
  enum Backlog {
    NONE,
    /** The operator cannot process them before it has got a message on an urgent edge. */
    WAITING,
    READY
  }

  /** Returns whether the job wants unaligned checkpoints. The answer never changes. */
  boolean isEnabled();

  /** Returns whether an edge is read even while the output is blocked. The answer never changes. */
  boolean isUrgent(int inputEdge);

  /** Returns whether a barrier may now pass the unread messages of an edge. */
  boolean allowsUnaligned(int inputEdge);

  /**
   * Returns the batch of each input edge that the next snapshot must hold. That includes the rest
   * of the backlog. The in-flight messages are still delivered afterwards.
   */
  Map<Integer, List<ByteRange>> snapshot(List<Message> unread) throws Exception;

  /**
   * Takes the restored batches, after the operator has been opened. If the parallelism has changed,
   * each task gets the batches of all old tasks.
   */
  void restore(List<List<byte[]>> batches) throws Exception;

  /** Returns whether restored messages remain. Once none does, the answer stays the same. */
  Backlog backlog();

  /** Processes the next message of a backlog that is ready. */
  void replay() throws Exception;
}
