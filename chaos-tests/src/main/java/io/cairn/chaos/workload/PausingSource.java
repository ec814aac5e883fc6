package io.cairn.chaos.workload;

import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.SplitSource;
import io.cairn.api.TaskContext;
import java.time.Duration;
import java.util.List;

/**
 * Wraps a source so that it alternately reads and pauses for equal periods. All instances pause at
 * the same time.
 */
final class PausingSource<T> implements SplitSource<T> {
  private final SplitSource<T> source;
  private final long nanos;

  PausingSource(SplitSource<T> source, Duration pause) {
    this.source = source;
    this.nanos = pause.toNanos();
  }

  @Override
  public void open(TaskContext context) throws Exception {
    source.open(context);
  }

  @Override
  public Poll poll(Output<T> out) throws Exception {
    long rest = nanos == 0 ? 0 : Math.floorMod(System.nanoTime(), 2 * nanos) - nanos;
    return rest > 0 ? Poll.idleNanos(rest) : source.poll(out);
  }

  @Override
  public List<byte[]> splits() throws Exception {
    return source.splits();
  }

  @Override
  public void close() throws Exception {
    source.close();
  }
}
