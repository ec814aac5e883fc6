package io.cairn.agent.task;

/** What waits may take all there is; counts it. */
final class EndlessRoom implements ChainOutputs.Room {
  long bytes;

  @Override
  public void take(int more) {
    bytes += more;
  }

  @Override
  public void give(int fewer) {
    bytes -= fewer;
  }
}
