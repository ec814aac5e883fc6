package io.cairn.agent.runtime;

import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.WaitingBytes;
import io.cairn.agent.task.exchange.ChainOutputs;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for the memory of one operator chain's output buffers while they wait for flow-control
 * credit. All chains of an agent share one memory budget for such buffers. If user code emits more
 * at once than the budget allows, the chain blocks while it is still processing the current record.
 * That also delays the chain's checkpoints.
 *
 * <p>Some tasks get feedback, which is a message from a downstream task. Such a task never blocks
 * here, because the downstream task may be waiting until its feedback has been read. It fails if
 * its waiting output exceeds a much higher limit.
 */
final class ChainRoom implements ChainOutputs.Room {
  /** The number of bytes that each chain may use even when the shared budget is exhausted. */
  private static final int OWN = 64 * 1024;

  /** The limit for a task that must not block: a quarter of the heap, from 128 MiB to 1 GiB. */
  private static final long MOST_WITHOUT_BLOCKING =
      Math.max(128L << 20, Math.min(1L << 30, Runtime.getRuntime().maxMemory() / 4));

  private final WaitingBytes all;
  private final ChainInbox inbox;
  private @Nullable Thread chain;
  private @Nullable ChainOutputs outputs;
  private boolean mayBlock = true;
  private long own;

  ChainRoom(WaitingBytes all, ChainInbox inbox) {
    this.all = all;
    this.inbox = inbox;
  }

  /** Sets the outputs whose buffers are counted. The chain's thread must call this method. */
  void of(ChainOutputs those, boolean receivesFeedback) {
    outputs = those;
    chain = Thread.currentThread();
    mayBlock = !receivesFeedback;
  }

  @Override
  public void take(int bytes) throws ChannelException, InterruptedException {
    own += bytes;
    all.add(bytes);
    if (!mayBlock && own > MOST_WITHOUT_BLOCKING) {
      throw new IllegalStateException(
          "more than %d MiB of messages wait for receivers that do not read"
              .formatted(MOST_WITHOUT_BLOCKING >> 20));
    }
    // Any other thread has waited for credit before it began its message.
    boolean waits = mayBlock && Thread.currentThread().equals(chain);
    while (waits && outputs != null && own > OWN && all.isFull()) {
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
