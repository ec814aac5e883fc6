package io.cairn.api.bare;

import io.cairn.api.Internal;

/**
 * The channels from one task to all tasks of a receiving operator. The sender addresses each
 * message, which may have up to 64 MiB. The bytes are copied before a method returns.
 *
 * <p>Any thread may send. The task's own thread does not wait for credit, because it can return to
 * the task instead. Another thread waits while the output is blocked.
 */
@Internal
public interface BareOutput {

  /** Returns the current parallelism of the receiving operator. */
  int receivers();

  /** Sends a message to the receiving task with this index. */
  void sendTo(int receiver, byte[] bytes, int offset, int length);

  /** Sends a message to the task that owns a key group. */
  void sendToKeyGroup(int keyGroup, byte[] bytes, int offset, int length);

  /** Sends a message to every receiving task. */
  void sendToAll(byte[] bytes, int offset, int length);

  /**
   * Sends a message to {@link BareOperator#receiveReply}. The edge must have been defined with
   * feedback. Replies keep their order, but overtake barriers and other messages, and are in no
   * snapshot. They arrive even if the receiver's thread is blocked. Any thread may call this
   * method, and it never blocks.
   */
  void reply(int receiver, byte[] message);

  /**
   * Sends the buffered messages as soon as credit allows, without waiting for more. On another
   * thread than the task's, it does nothing while a message is being written.
   */
  void flush();
}
