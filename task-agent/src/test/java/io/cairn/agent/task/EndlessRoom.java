package io.cairn.agent.task;

import io.cairn.agent.task.exchange.ChainOutputs;

/** What waits may take all there is; counts it. */
public final class EndlessRoom implements ChainOutputs.Room {
  public long bytes;

  @Override
  public void take(int more) {
    bytes += more;
  }

  @Override
  public void give(int fewer) {
    bytes -= fewer;
  }
}
