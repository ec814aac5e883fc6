package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.runtime.io.AvailabilityProvider;
import org.apache.flink.runtime.io.network.api.StopMode;
import org.apache.flink.streaming.api.operators.SourceOperator;
import org.apache.flink.streaming.api.watermark.Watermark;
import org.apache.flink.streaming.runtime.io.DataInputStatus;
import org.apache.flink.streaming.runtime.io.FinishedDataOutput;
import org.apache.flink.streaming.runtime.io.PushingAsyncDataInput.DataOutput;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.streaming.runtime.tasks.OperatorChain;
import org.apache.flink.streaming.runtime.tasks.SourceOperatorStreamTask.AsyncDataOutputToOutput;

/** Polls a {@code SourceReader} on the task's thread. */
final class ReaderInput implements ChainInput {
  private final SourceOperator<Object, ?> source;
  private final OperatorChain<Object, ?> chain;
  private final BareContext context;
  private final Mailbox mailbox;
  private final DataOutput<Object> output;
  private CompletableFuture<?> available = AvailabilityProvider.AVAILABLE;
  private int pollsLeft;
  private boolean emitted;
  private boolean ended;

  ReaderInput(
      SourceOperator<Object, ?> source,
      OperatorChain<Object, ?> chain,
      BareContext context,
      Mailbox mailbox) {
    this.source = source;
    this.chain = chain;
    this.context = context;
    this.mailbox = mailbox;
    this.output =
        new AsyncDataOutputToOutput<>(
            chain.getMainOperatorOutput(), source.getSourceMetricGroup(), null) {
          @Override
          public void emitRecord(StreamRecord<Object> record) {
            emitted = true;
            context.countRecords(1, 0);
            super.emitRecord(record);
          }
        };
  }

  /** Tells Flink's operator, after each poll, whether it may poll again. */
  boolean mayPollAgain() {
    return --pollsLeft > 0 && !context.isBlocked() && !mailbox.isPending();
  }

  @Override
  public boolean read(int budget) throws Exception {
    if (ended || !available.isDone()) {
      return false;
    }
    pollsLeft = budget;
    DataInputStatus status = source.emitNext(output);

    ended = status == DataInputStatus.END_OF_DATA;
    if (status == DataInputStatus.NOTHING_AVAILABLE) {
      // Some readers fetch more only after they have been asked for this future.
      available = source.getAvailableFuture();
      if (!available.isDone()) {
        var unused = available.whenComplete((result, failure) -> context.wake());
        return false;
      }
    }
    return !ended;
  }

  @Override
  public void drain() throws Exception {
    if (!ended) {
      var unused = source.stop(StopMode.DRAIN);
      DataInputStatus status = source.emitNext(output);
      if (status != DataInputStatus.END_OF_DATA) {
        throw new IllegalStateException("a drained source has answered " + status);
      }
      ended = true;
    }
  }

  @Override
  public boolean hasEnded() {
    return ended;
  }

  @Override
  public boolean hasEmitted() {
    return emitted;
  }

  @Override
  public void endInput() throws Exception {
    chain.endInput(1);
  }

  @Override
  public void emitMaxWatermark() throws Exception {
    output.emitWatermark(Watermark.MAX_WATERMARK);
  }

  /**
   * Polls the source a last time. This poll tells the coordinator that other readers can stop
   * aligning their watermarks with this reader.
   */
  @Override
  public void afterFinish() throws Exception {
    source.emitNext(new FinishedDataOutput<>());
  }
}
