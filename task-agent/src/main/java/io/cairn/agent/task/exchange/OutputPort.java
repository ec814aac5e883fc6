package io.cairn.agent.task.exchange;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelLimits;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.agent.task.time.WatermarkValues;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records, barriers and watermarks for one output channel of an operator chain into
 * buffers, in the format of {@link Elements}. Full buffers wait here while the channel has no
 * credit. The buffer size adapts to the receiver's speed, so that barriers do not queue behind much
 * data.
 */
public final class OutputPort {
  private static final int FIRST_SIZE = 512;

  /** The buffer size that is used until the receiver's speed has been measured. */
  private static final int FIRST_BUFFER_BYTES = 1_024;

  private static final byte[] NONE = new byte[0];

  private static final long UNDER_WAY_NANOS = ChannelLimits.UNDER_WAY.toNanos();

  /** A buffer may hold this fraction of the bytes that already wait for credit. */
  private static final int WAITING_DIVISOR = 4 * ChannelLimits.BUFFERS_PER_CHANNEL;

  private final OutputChannel channel;
  private final ChainOutputs outputs;

  /** The size at which a buffer is sent. See {@link ChannelLimits#UNDER_WAY}. */
  private int bufferBytes;

  /** The number of bytes that have been sent since {@link #sinceNanos}. */
  private long sentBytes;

  private long sinceNanos;
  private byte[] bytes = NONE;
  private int length;

  /** The last watermark that was written to this channel. */
  private long sentWatermark = WatermarkValues.UNKNOWN;

  private long sentIdleAsOf = WatermarkValues.ACTIVE;

  /** Whether this port is registered for the next flush of {@link ChainOutputs}. */
  private boolean noted;

  /** Whether a flush could not send the current buffer for lack of credit. */
  private boolean late;

  /**
   * Whether this port has paused the chain although no buffer is waiting for credit. See {@link
   * #credited}.
   */
  private boolean pausing;

  /**
   * The full buffers that wait for credit, oldest first, or null until the first one has to wait.
   */
  private @Nullable ArrayDeque<ChannelBuffer> waiting;

  private long waitingBytes;

  OutputPort(OutputChannel channel, ChainOutputs outputs) {
    this.channel = channel;
    this.outputs = outputs;
    this.bufferBytes = Math.min(outputs.bufferBytes(), FIRST_BUFFER_BYTES);
    this.sinceNanos = outputs.now();
  }

  public void record(byte[] record, int size) throws ChannelException, InterruptedException {
    record(record, 0, size);
  }

  public void record(byte[] record, int offset, int size)
      throws ChannelException, InterruptedException {
    if (size > Elements.MAX_RECORD_BYTES) {
      inPieces(record, offset, size);
      return;
    }
    int more = Elements.MAX_LENGTH_BYTES + size;
    if (length > 0 && length + more > fullBytes()) {
      seal();
    }
    makeRoom(more);
    append(record, offset, size);
    if (length >= fullBytes()) {
      seal();
    } else {
      note();
    }
  }

  /**
   * Returns the size at which the current buffer is full. A window or a mini-batch emits a burst
   * after a pause, when the measured rate is at its lowest. A barrier must wait for the whole burst
   * anyway, so small buffers would gain nothing, and would cost a switch of threads for every few
   * records.
   */
  private int fullBytes() {
    return (int)
        Math.max(bufferBytes, Math.min(outputs.bufferBytes(), waitingBytes / WAITING_DIVISOR));
  }

  private void append(byte[] record, int from, int size) {
    length = Elements.putRecord(record, from, size, bytes, length);
  }

  /** Writes a large record in pieces, each in a buffer of its own. */
  private void inPieces(byte[] record, int offset, int size)
      throws ChannelException, InterruptedException {
    outputs.checkInPieces(size);
    for (int from = 0; from < size; from += Elements.PIECE_BYTES) {
      if (length > 0) {
        seal();
      }
      int piece = Math.min(Elements.PIECE_BYTES, size - from);
      makeRoom(Elements.BARRIER_BYTES + Elements.MAX_LENGTH_BYTES + piece);
      mark(size - from, Elements.PIECE);
      append(record, offset + from, piece);
      seal();
    }
  }

  /**
   * Writes an element that is not a record, such as a barrier or a watermark. Such an element
   * consists of a value and a type byte.
   */
  private void mark(long number, byte kind) {
    bytes[length] = 0;
    ByteBuffer.wrap(bytes).putLong(length + 1, number);
    bytes[length + 1 + Long.BYTES] = kind;
    length += Elements.BARRIER_BYTES;
  }

  /** Writes a barrier after all records that have been emitted. This method never blocks. */
  public void barrier(Barrier barrier) {
    writeWatermark();
    makeRoom(Elements.BARRIER_BYTES);
    mark(barrier.checkpointId(), (byte) (barrier.last() ? 1 : 0));

    note();
  }

  /**
   * Writes a bare operator's barrier or finish marker after all its messages. This method never
   * blocks.
   */
  public void marker(long checkpointId, byte type) {
    makeRoom(Elements.BARRIER_BYTES);
    mark(checkpointId, type);
    note();
  }

  /**
   * Writes the chain's watermark and idle status after the collected records, if either has
   * changed. This is done only before a barrier and at the end of a buffer, so watermarks add few
   * bytes to the channel.
   */
  private void writeWatermark() {
    if (!hasNewWatermark()
        || length + 2 * Elements.BARRIER_BYTES > ChannelLimits.MAX_BUFFER_BYTES) {
      return;
    }
    long time = outputs.time();
    long idleAsOf = outputs.idleAsOf();
    if (time != sentWatermark || idleAsOf == WatermarkValues.ACTIVE) {
      makeRoom(Elements.BARRIER_BYTES);
      mark(time, Elements.TIME);
    }
    if (idleAsOf != WatermarkValues.ACTIVE) {
      makeRoom(Elements.BARRIER_BYTES);
      mark(idleAsOf, Elements.IDLE);
    }
    sentWatermark = time;
    sentIdleAsOf = idleAsOf;
  }

  private boolean hasNewWatermark() {
    return outputs.time() != sentWatermark || outputs.idleAsOf() != sentIdleAsOf;
  }

  /** Registers this port for a flush if it has a new watermark or idle status to send. */
  void flushWatermarkSoon() {
    if (hasNewWatermark()) {
      note();
    }
  }

  private void note() {
    if (!noted) {
      noted = true;
      outputs.note(this);
    }
  }

  /** Finishes the current buffer and sends it, or queues it if there is no credit. */
  private void seal() throws ChannelException, InterruptedException {
    writeWatermark();
    if (isFirst() && channel.isReady()) {
      channel.send(take());
      return;
    }
    ChannelBuffer full = take();
    if (waiting == null) {
      waiting = new ArrayDeque<>(2);
    }
    waiting.add(full);
    waitingBytes += full.length();
    outputs.waits(full.length());
  }

  private boolean isFirst() {
    return waiting == null || waiting.isEmpty();
  }

  /**
   * Sends the current buffer, even if it is not full. If the channel has no credit, the buffer
   * stays open for more records until {@link #credited} is called.
   */
  public void flush() throws ChannelException {
    noted = false;
    if (!late || (isFirst() && channel.isReady())) {
      writeWatermark(); // The condition keeps watermarks from piling up while the receiver does not
      // read.
    }
    late = length > 0 && !(isFirst() && channel.isReady());
    if (length > 0 && !late) {
      channel.send(take());
    }
  }

  /**
   * Adapts the buffer size to the recent rate of sent bytes. Under backpressure, that rate equals
   * the rate at which the receiver processes the bytes.
   */
  private void measure(int sent) {
    long elapsed = outputs.now() - sinceNanos;
    if (elapsed >= UNDER_WAY_NANOS / 2) {
      double inTime = (double) sentBytes / elapsed * UNDER_WAY_NANOS;
      int fit = (int) Math.min(Integer.MAX_VALUE, inTime / ChannelLimits.BUFFERS_PER_CHANNEL);
      bufferBytes =
          Math.min(outputs.bufferBytes(), Math.max(ChannelLimits.SMALLEST_BUFFER_BYTES, fit));
      sinceNanos = outputs.now();
      sentBytes = 0;
    }
    sentBytes += sent;
  }

  /**
   * Sends the waiting buffers after the channel has received credit.
   *
   * <p>A receiver that waits for a barrier grants extra credit until it has that barrier. Such
   * credit is only for what has been emitted already, so the port pauses the chain until the
   * receiver has caught up. Otherwise each checkpoint would add to the records that wait for a slow
   * receiver. A source whose trigger is late, because the leader has died, would even send
   * megabytes, and the next savepoint would have to wait for all of them.
   */
  public void credited() throws ChannelException {
    if (pausing) {
      pausing = false;
      outputs.resumes();
    }
    while (waiting != null && !waiting.isEmpty() && channel.isReady()) {
      ChannelBuffer next = waiting.remove();
      waitingBytes -= next.length();
      channel.send(next);
      outputs.sent(next.length());
    }

    if (late) {
      flush();
    }
    if (channel.isOverdrawn()) {
      pausing = true;
      outputs.pauses();
    }
  }

  private ChannelBuffer take() {
    // The receiver takes over the array. If less than half of it is used, a copy is sent instead,
    // and the array is reused.
    byte[] sent = length * 2 < bytes.length ? Arrays.copyOf(bytes, length) : bytes;
    if (sent == bytes) {
      bytes = NONE;
    }
    ChannelBuffer taken = new ChannelBuffer(sent, length);
    measure(length);
    length = 0;
    return taken;
  }

  private void makeRoom(int more) {
    if (bytes.length - length < more) {
      int grown = Math.min(fullBytes(), Math.max(FIRST_SIZE, bytes.length * 4));
      bytes = Arrays.copyOf(bytes, Math.max(grown, length + more));
    }
  }
}
