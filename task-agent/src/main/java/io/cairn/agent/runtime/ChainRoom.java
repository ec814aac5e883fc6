package io.cairn.agent.runtime;

import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.WaitingBytes;
import io.cairn.agent.task.ChainOutputs;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for the memory of one operator chain's output buffers while they wait for flow-control
 * credit. All chains of an agent share one memory budget for such buffers. If user code emits more
 * at once than the budget allows, the chain blocks while it is still processing the current record.
 * That also delays the chain's checkpoints.
 */
final class ChainRoom implements ChainOutputs.Room {
  /** The number of bytes that each chain may use even when the shared budget is exhausted. */
  private static final int OWN = 64 * 1024;

  private final WaitingBytes all;
  private final ChainInbox inbox;
  private @Nullable ChainOutputs outputs;
  private long own;

  ChainRoom(WaitingBytes all, ChainInbox inbox) {
    this.all = all;
    this.inbox = inbox;
  }

  /** Sets the outputs whose buffers are counted. */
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

  /** Returns all of the chain's bytes to the shared budget, because the chain has ended. */
  void close() {
    all.add((int) -own);
    own = 0;
  }
}
