package io.cairn.agent.runtime;

import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.task.ChainMachine;
import java.util.function.LongSupplier;

/**
 * The shipped inbox of a chain, and the turns that its thread takes; but nobody waits. In the
 * product's package, because both are not public.
 */
public final class SimulatedInbox implements AttemptControl {
  private final ChainInbox inbox =
      new ChainInbox(
          reason -> {
            throw new IllegalStateException(reason);
          });
  private ChainTurns turns;

  /** The machine runs, by these clocks. */
  public void run(ChainMachine machine, LongSupplier nanos, LongSupplier wallMillis) {
    turns = new ChainTurns(machine, inbox, nanos, wallMillis);
  }

  /** Takes a turn; false if the thread would wait then. */
  public boolean turn() throws Exception {
    return turns.next();
  }

  /** Whether the thread would not wait any longer for what is here. */
  public boolean isWorthATurn() {
    return inbox.isWorthIt(new ChainInbox.Wait(turns.barriersWanted(), true));
  }

  /** When the next turn is due though nothing has come. */
  public long untilNanos() {
    return turns.untilNanos();
  }

  /** A channel whose buffers come here. */
  public InputChannel open(ChannelKey key, int port) {
    return new InputChannel(key, port, inbox);
  }

  /** There is credit for the output channel with this number. */
  public void credited(int port) {
    inbox.credited(port);
  }

  @Override
  public void tell(Orders orders) {
    inbox.tell(orders);
  }
}
