package io.cairn.agent.runtime;

import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.WaitingBytes;
import io.cairn.agent.task.ChainOutputs;
import org.jspecify.annotations.Nullable;

/**
 * A chain's part of the room for what waits for credit. Where user code emits more in one go than
 * the agent has room for, it waits in the middle of a record, and its checkpoints with it.
 */
final class ChainRoom implements ChainOutputs.Room {
  /** Each chain has so much for itself, however much the others take. */
  private static final int OWN = 64 * 1024;

  private final WaitingBytes all;
  private final ChainInbox inbox;
  private @Nullable ChainOutputs outputs;
  private long own;

  ChainRoom(WaitingBytes all, ChainInbox inbox) {
    this.all = all;
    this.inbox = inbox;
  }

  /** Those whose buffers wait. */
  void of(ChainOutputs those) {
    outputs = those;
  }

  @Override
  public void take(int bytes) throws ChannelException, InterruptedException {
    own += bytes;
    all.add(bytes);
    while (outputs != null && own > OWN && all.isFull()) {
      inbox.awaitCredit(outputs);
    }
  }

  @Override
  public void give(int bytes) {
    own -= bytes;
    all.add(-bytes);
  }

  /** The chain is over: nothing of it waits any more. */
  void close() {
    all.add((int) -own);
    own = 0;
  }
}
