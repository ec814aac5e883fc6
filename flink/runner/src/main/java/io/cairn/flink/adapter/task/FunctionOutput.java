package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import io.cairn.flink.adapter.version.FlinkInterfaces;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.flink.runtime.execution.CancelTaskException;
import org.apache.flink.streaming.api.functions.source.legacy.SourceFunction;
import org.apache.flink.streaming.api.operators.Output;
import org.apache.flink.streaming.api.watermark.Watermark;
import org.apache.flink.streaming.runtime.streamrecord.LatencyMarker;
import org.apache.flink.streaming.runtime.streamrecord.RecordAttributes;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.streaming.runtime.watermarkstatus.WatermarkStatus;
import org.apache.flink.util.OutputTag;

/**
 * Passes what a {@code SourceFunction} emits to the chain, on the function's thread. Its callers
 * hold the checkpoint lock. The function waits here under backpressure, so nothing is queued.
 */
@SuppressWarnings("deprecation") // SourceFunction is deprecated, but jobs and SQL still use it
final class FunctionOutput implements FlinkInterfaces.SourceOutput<StreamRecord<Object>> {
  /** One of this many records is timed, because reading the clock costs as much as a record. */
  private static final int TIMED_EVERY = 16;

  private final Output<StreamRecord<Object>> chain;
  private final CheckpointLock lock;
  private final BareContext context;
  private final Activity activity;
  private final Thread taskThread = Thread.currentThread();
  private final AtomicLong busyNanos = new AtomicLong();
  private long records;
  private volatile boolean closed;

  FunctionOutput(
      Output<StreamRecord<Object>> chain, CheckpointLock lock, SubtaskEnvironment environment) {
    this.chain = chain;
    this.lock = lock;
    this.context = environment.wiring().context();
    this.activity = environment.activity();
  }

  /** Returns whether a record has been emitted. The caller holds the lock. */
  boolean hasEmitted() {
    return records > 0;
  }

  /** Estimates the time that the function's thread has spent in the chain. */
  long busyNanos() {
    return busyNanos.get();
  }

  /**
   * Returns a context that makes the function wait outside of the lock whenever it can. The task
   * then gets the lock at once, even under backpressure.
   */
  SourceFunction.SourceContext<Object> gated(SourceFunction.SourceContext<Object> flinks) {
    return new SourceFunction.SourceContext<>() {
      @Override
      public Object getCheckpointLock() {
        waitOutside();
        return flinks.getCheckpointLock();
      }

      @Override
      public void collect(Object element) {
        waitOutside();
        flinks.collect(element);
      }

      @Override
      public void collectWithTimestamp(Object element, long timestamp) {
        waitOutside();
        flinks.collectWithTimestamp(element, timestamp);
      }

      @Override
      public void emitWatermark(Watermark mark) {
        flinks.emitWatermark(mark);
      }

      @Override
      public void markAsTemporarilyIdle() {
        flinks.markAsTemporarilyIdle();
      }

      @Override
      public void close() {
        flinks.close();
      }
    };
  }

  private void waitOutside() {
    if (closed || Thread.currentThread().equals(taskThread) || lock.isHeld()) {
      return;
    }
    try {
      context.awaitCredit();
      lock.giveWay();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The function may be waiting for this interrupt.
    }
  }

  private void waitInside() {
    try {
      if (!closed && !Thread.currentThread().equals(taskThread)) {
        lock.awaitResumption();
        context.awaitCredit();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancelTaskException(e);
    }
    if (closed) {
      throw new CancelTaskException("the task has ended");
    }
  }

  @Override
  public void collect(StreamRecord<Object> record) {
    waitInside();
    context.countRecords(1, 0);
    if (records++ % TIMED_EVERY == 0) {
      long begun = System.nanoTime();
      chain.collect(record);
      busyNanos.addAndGet((System.nanoTime() - begun) * TIMED_EVERY);
    } else {
      chain.collect(record);
    }
    activity.emitted();
  }

  @Override
  public <X> void collect(OutputTag<X> tag, StreamRecord<X> record) {
    waitInside();
    chain.collect(tag, record);
  }

  @Override
  public void emitWatermark(Watermark watermark) {
    waitInside();
    chain.emitWatermark(watermark);
    activity.emitted();
  }

  @Override
  public void emitWatermarkStatus(WatermarkStatus status) {
    waitInside();
    chain.emitWatermarkStatus(status);
  }

  @Override
  public void emitLatencyMarker(LatencyMarker marker) {
    chain.emitLatencyMarker(marker);
  }

  @Override
  public void emitRecordAttributes(RecordAttributes attributes) {
    waitInside();
    chain.emitRecordAttributes(attributes);
  }

  /** Makes each further element throw, because the task has ended. */
  @Override
  public void close() {
    closed = true;
  }
}
