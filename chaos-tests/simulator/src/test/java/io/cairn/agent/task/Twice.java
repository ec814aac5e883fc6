package io.cairn.agent.task;

import io.cairn.agent.task.exchange.Barrier;
import io.cairn.agent.task.exchange.OutputPort;

/** Bugs to plant: what is called once is done twice. */
public final class Twice {
  private Twice() {}

  /** For {@code Receiver.record}. */
  public static void record(Receiver<Object> to, Object record) throws Exception {
    to.record(record);
    to.record(record);
  }

  /** For {@code OutputPort.barrier}. */
  public static void barrier(OutputPort port, Barrier barrier) {
    port.barrier(barrier);
    port.barrier(barrier);
  }
}
