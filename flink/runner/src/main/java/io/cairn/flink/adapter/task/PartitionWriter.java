package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.flink.api.common.typeutils.base.VoidSerializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.SimpleCounter;
import org.apache.flink.runtime.checkpoint.CheckpointException;
import org.apache.flink.runtime.event.AbstractEvent;
import org.apache.flink.runtime.io.network.api.StopMode;
import org.apache.flink.runtime.io.network.api.writer.ResultPartitionWriter;
import org.apache.flink.runtime.io.network.partition.BufferAvailabilityListener;
import org.apache.flink.runtime.io.network.partition.ResultPartitionID;
import org.apache.flink.runtime.io.network.partition.ResultSubpartitionIndexSet;
import org.apache.flink.runtime.io.network.partition.ResultSubpartitionView;
import org.apache.flink.runtime.metrics.groups.TaskIOMetricGroup;
import org.apache.flink.streaming.api.watermark.Watermark;
import org.apache.flink.streaming.runtime.streamrecord.StreamElementSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the stream elements of one output edge to Cairn's channels. Flink's record writer has
 * already chosen the receiver, and has serialized the element into a buffer that it reuses. Only
 * the thread that runs the chain may use this class, but any thread may flush.
 */
final class PartitionWriter implements ResultPartitionWriter {
  /**
   * The size of the length prefix that Flink writes before each element. The prefix is not sent,
   * because Cairn's messages carry their own length.
   */
  private static final int LENGTH_BYTES = Integer.BYTES;

  private final ResultPartitionID id = new ResultPartitionID();
  private final BareOutput output;
  private final int firstReceiver;
  private final int receivers;
  private final int receiverKeyGroups;
  private Counter bytesOut = new SimpleCounter();
  private long sentBytes;
  private boolean ended;
  private @Nullable Consumer<ByteBuffer> watcher;

  PartitionWriter(BareOutput output, Peers receivers, int receiverKeyGroups) {
    this.output = output;
    this.firstReceiver = receivers.first();
    this.receivers = receivers.count();
    this.receiverKeyGroups = receiverKeyGroups;
  }

  /**
   * Sets the watcher of the elements, or removes it. Any thread may call this method. The field is
   * plain, so that it costs nothing to read; the task's thread soon notices a change.
   */
  void watch(@Nullable Consumer<ByteBuffer> next) {
    watcher = next;
  }

  private void show(ByteBuffer record) {
    Consumer<ByteBuffer> watching = watcher;
    if (watching != null && !ended) {
      watching.accept(
          record.slice(record.position() + LENGTH_BYTES, record.remaining() - LENGTH_BYTES));
    }
  }

  @Override
  public void emitRecord(ByteBuffer record, int subpartition) {
    show(record);
    send(record, subpartition);
  }

  @SuppressWarnings("ByteBufferBackingArray") // the record writer wraps an array
  private void send(ByteBuffer record, int subpartition) {
    if (ended) {
      return;
    }
    int length = record.remaining() - LENGTH_BYTES;
    int offset = record.arrayOffset() + record.position() + LENGTH_BYTES;
    output.sendTo(firstReceiver + subpartition, record.array(), offset, length);
    bytesOut.inc(length);
    sentBytes += length;
  }

  /** Returns the total size of the elements that have been sent. */
  long sentBytes() {
    return sentBytes;
  }

  @Override
  public void broadcastRecord(ByteBuffer record) {
    show(record);
    for (int subpartition = 0; subpartition < receivers; subpartition++) {
      send(record, subpartition);
    }
  }

  @Override
  public void broadcastEvent(AbstractEvent event, boolean isPriorityEvent) {
    throw new UnsupportedOperationException(
        "Cairn does not carry the event %s between operators; run this job on Flink"
            .formatted(event.getClass().getSimpleName()));
  }

  /**
   * Ends event time for the receivers, on behalf of operators that had finished before a restore.
   */
  void emitMaxWatermark() throws IOException {
    DataOutputSerializer bytes = new DataOutputSerializer(Byte.BYTES + Long.BYTES);
    new StreamElementSerializer<>(VoidSerializer.INSTANCE)
        .serialize(Watermark.MAX_WATERMARK, bytes);
    sendToAll(bytes.getCopyOfBuffer());
  }

  @Override
  public void notifyEndOfData(StopMode mode) {
    sendToAll(EndMessage.END_OF_DATA);
  }

  /** Ends the channels. What the operators emit afterwards is dropped, as it is in Flink. */
  @Override
  public void finish() {
    sendToAll(EndMessage.END_OF_PARTITION);
    ended = true;
  }

  private void sendToAll(byte... bytes) {
    if (ended) {
      return;
    }
    for (int subpartition = 0; subpartition < receivers; subpartition++) {
      output.sendTo(firstReceiver + subpartition, bytes, 0, bytes.length);
    }
    output.flush();
  }

  @Override
  public void flushAll() {
    if (!ended) {
      output.flush();
    }
  }

  @Override
  public void flush(int subpartition) {
    flushAll();
  }

  /** Drops all further elements, because the task is stopping and its channels may be closed. */
  @Override
  public void close() {
    ended = true;
  }

  @Override
  public void setMetricGroup(TaskIOMetricGroup metrics) {
    bytesOut = metrics.getNumBytesOutCounter();
  }

  @Override
  public int getNumberOfSubpartitions() {
    return receivers;
  }

  @Override
  public int getNumTargetKeyGroups() {
    return receiverKeyGroups;
  }

  @Override
  public ResultPartitionID getPartitionId() {
    return id;
  }

  @Override
  public boolean isFinished() {
    return ended;
  }

  @Override
  public boolean isReleased() {
    return ended;
  }

  /**
   * Returns a completed future. Cairn's task applies the backpressure, so Flink's classes may
   * always write.
   */
  @Override
  public CompletableFuture<?> getAvailableFuture() {
    return AVAILABLE;
  }

  // The remaining methods serve Flink's network stack and its unaligned checkpoints.

  @Override
  public CompletableFuture<Void> getAllDataProcessedFuture() {
    throw new UnsupportedOperationException("Cairn's receivers do not acknowledge the end of data");
  }

  @Override
  public ResultSubpartitionView createSubpartitionView(
      ResultSubpartitionIndexSet indexSet, BufferAvailabilityListener listener) {
    throw new UnsupportedOperationException("Cairn's channels cannot be read by Flink's network");
  }

  @Override
  public void setup() {}

  @Override
  public void setMaxOverdraftBuffersPerGate(int buffers) {}

  @Override
  public void alignedBarrierTimeout(long checkpointId) {}

  @Override
  public void abortCheckpoint(long checkpointId, CheckpointException cause) {}

  @Override
  public void fail(@Nullable Throwable cause) {
    close();
  }

  @Override
  public void release(Throwable cause) {
    close();
  }
}
