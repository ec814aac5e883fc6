package io.cairn.demo.flink;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.connector.source.Boundedness;
import org.apache.flink.api.connector.source.ReaderOutput;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.api.connector.source.SourceReader;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.api.connector.source.lib.NumberSequenceSource;
import org.apache.flink.api.connector.source.lib.NumberSequenceSource.NumberSequenceSplit;
import org.apache.flink.api.connector.source.lib.util.IteratorSourceReaderBase;
import org.apache.flink.core.io.InputStatus;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.util.NumberSequenceIterator;

/**
 * Emits the ids of the orders, about 1,000 a second, but only as far as the demo's {@link Signals}
 * allow. Flink's connector {@code datagen} cannot pause, so on a slow machine its input would end
 * before the leader is killed. The splits and their state are those of Flink's number sequence.
 */
final class OrderSource
    implements Source<RowData, NumberSequenceSplit, Collection<NumberSequenceSplit>> {
  private static final long serialVersionUID = 1L;

  private static final long NANOS_PER_ORDER = 1_000_000L * DemoJob.PARALLELISM;

  /** After a pause, a task makes up for at most this much lost time. */
  private static final long CATCH_UP_NANOS = 100_000_000;

  private static final long PAUSE_MILLIS = 10;

  private final NumberSequenceSource numbers;
  private final long ordersPerTask;
  private final String signals;

  /** Creates the source. The number of orders must be a multiple of the parallelism. */
  OrderSource(long orders, String signals) {
    this.numbers = new NumberSequenceSource(0, orders - 1);
    this.ordersPerTask = orders / DemoJob.PARALLELISM;
    this.signals = signals;
  }

  @Override
  public Boundedness getBoundedness() {
    return Boundedness.BOUNDED;
  }

  @Override
  public SourceReader<RowData, NumberSequenceSplit> createReader(SourceReaderContext context) {
    return new Reader(context, ordersPerTask, new Signals(Path.of(signals)));
  }

  @Override
  public SplitEnumerator<NumberSequenceSplit, Collection<NumberSequenceSplit>> createEnumerator(
      SplitEnumeratorContext<NumberSequenceSplit> context) {
    return numbers.createEnumerator(context);
  }

  @Override
  public SplitEnumerator<NumberSequenceSplit, Collection<NumberSequenceSplit>> restoreEnumerator(
      SplitEnumeratorContext<NumberSequenceSplit> context, Collection<NumberSequenceSplit> state) {
    return numbers.restoreEnumerator(context, state);
  }

  @Override
  public SimpleVersionedSerializer<NumberSequenceSplit> getSplitSerializer() {
    return numbers.getSplitSerializer();
  }

  @Override
  public SimpleVersionedSerializer<Collection<NumberSequenceSplit>>
      getEnumeratorCheckpointSerializer() {
    return numbers.getEnumeratorCheckpointSerializer();
  }

  /** Only the task's thread uses a reader. */
  @SuppressWarnings("try") // Flink declares that close() throws any exception.
  private static final class Reader
      extends IteratorSourceReaderBase<Long, RowData, NumberSequenceIterator, NumberSequenceSplit> {
    private final long ordersPerTask;
    private final Signals signals;
    private long last;
    private long limit;
    private long dueNanos = System.nanoTime();
    private boolean paused;

    Reader(SourceReaderContext context, long ordersPerTask, Signals signals) {
      super(context);
      this.ordersPerTask = ordersPerTask;
      this.signals = signals;
    }

    /** Interleaves the ids of the tasks, so that their event times advance together. */
    @Override
    protected RowData convert(Long number) {
      last = number % ordersPerTask * DemoJob.PARALLELISM + number / ordersPerTask + 1;
      return GenericRowData.of(last);
    }

    @Override
    public InputStatus pollNext(ReaderOutput<RowData> output) {
      long now = System.nanoTime();
      paused = dueNanos - now > 0 || isAtLimit();
      if (paused) {
        return InputStatus.NOTHING_AVAILABLE;
      }
      dueNanos = now - Math.min(now - dueNanos, CATCH_UP_NANOS) + NANOS_PER_ORDER;
      return super.pollNext(output);
    }

    private boolean isAtLimit() {
      try {
        limit = last < limit ? limit : signals.limit();
        return last >= limit;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public CompletableFuture<Void> isAvailable() {
      return paused
          ? CompletableFuture.runAsync(
              () -> {},
              CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run))
          : super.isAvailable();
    }

    @Override
    public List<NumberSequenceSplit> snapshotState(long checkpointId) {
      try {
        signals.waitIfHeld(checkpointId);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // The task is being cancelled.
      }
      return super.snapshotState(checkpointId);
    }
  }
}
