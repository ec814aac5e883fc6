package io.cairn.examples.flights;

import io.cairn.api.InputProgress;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.SideOutput;
import io.cairn.api.SplitSource;
import io.cairn.api.TaskContext;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A source that does not end before the demo allows it; see {@link DemoSignals}. It reads most of
 * its input at a given rate, and the last fifth much more slowly, so that records keep flowing even
 * if the demo takes very long. Once the input may end, it reads at full speed.
 */
final class DirectedSource<T> implements SplitSource<T> {
  /** The slow part is one of this many parts of the input. */
  private static final int PARTS = 5;

  /** With this factor, the last fifth lasts ten times as long as all the input before it. */
  private static final int SLOWDOWN = 40;

  /** One poll emits the records that are due within this time, but at least one. */
  private static final long PORTION_NANOS = 20_000_000;

  /** The longest time between two looks at the signals. */
  private static final long LOOK_NANOS = 100_000_000;

  private final SplitSource<T> source;
  private final double ratePerSecond;
  private final DemoSignals signals;
  private final LongSupplier nanoClock;
  private long dueNanos;
  private boolean mayEnd;

  /**
   * Wraps a source that has no rate limit of its own, and that heeds {@link Output#takesMore}.
   *
   * @param ratePerSecond the number of records that this task reads in a second, above 0
   */
  DirectedSource(
      SplitSource<T> source, double ratePerSecond, DemoSignals signals, LongSupplier nanoClock) {
    this.source = source;
    this.ratePerSecond = ratePerSecond;
    this.signals = signals;
    this.nanoClock = nanoClock;
    this.dueNanos = nanoClock.getAsLong();
  }

  @Override
  public Poll poll(Output<T> out) throws Exception {
    mayEnd = mayEnd || signals.mayInputEnd();
    if (mayEnd) {
      return source.poll(out);
    }
    long now = nanoClock.getAsLong();
    if (dueNanos - now > 0) {
      return Poll.idleNanos(Math.min(LOOK_NANOS, dueNanos - now));
    }
    double nanosPerRecord = 1e9 / ratePerSecond * (isInLastPart() ? SLOWDOWN : 1);
    Portion<T> portion = new Portion<>(out, Math.max(1, (long) (PORTION_NANOS / nanosPerRecord)));
    Poll next = source.poll(portion);
    dueNanos = now + (long) (portion.emitted * nanosPerRecord);
    return next.state() == Poll.State.END ? Poll.idleNanos(LOOK_NANOS) : next;
  }

  private boolean isInLastPart() throws Exception {
    return source
        .inputProgress()
        .filter(at -> at.left() * PARTS < at.read() + at.left())
        .isPresent();
  }

  @Override
  public void open(TaskContext context) throws Exception {
    source.open(context);
  }

  @Override
  public List<byte[]> splits() throws Exception {
    return source.splits();
  }

  @Override
  public Optional<InputProgress> inputProgress() throws Exception {
    return source.inputProgress();
  }

  @Override
  public Optional<String> inputTrouble() {
    return source.inputTrouble();
  }

  @Override
  public void close() throws Exception {
    source.close();
  }

  /** An output that asks for a limited number of records. */
  private static final class Portion<T> implements Output<T> {
    private final Output<T> out;
    private final long limit;
    private long emitted;

    Portion(Output<T> out, long limit) {
      this.out = out;
      this.limit = limit;
    }

    @Override
    public void emit(T record) throws Exception {
      out.emit(record);
      emitted++;
    }

    @Override
    public <S> void emit(SideOutput<S> side, S record) throws Exception {
      out.emit(side, record);
    }

    @Override
    public boolean takesMore() {
      return emitted < limit && out.takesMore();
    }
  }
}
