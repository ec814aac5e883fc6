package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelLimits;
import io.cairn.agent.channel.OutputChannel;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Collects the elements for one channel into buffers; see {@link Elements}. Full buffers without
 * credit wait here.
 */
public final class OutputPort {
  private static final int FIRST_SIZE = 512;

  /** Until the speed of the receiver is known. */
  private static final int FIRST_BUFFER_BYTES = 1_024;

  private static final byte[] NONE = new byte[0];

  private static final long UNDER_WAY_NANOS = ChannelLimits.UNDER_WAY.toNanos();

  private final OutputChannel channel;
  private final ChainOutputs outputs;

  /** At which size a buffer is sent: see {@link ChannelLimits#UNDER_WAY}. */
  private int bufferBytes;

  /** What was sent since that time. */
  private long sentBytes;

  private long sinceNanos;
  private byte[] bytes = NONE;
  private int length;

  /** The last {@link WatermarkValues} that was said. */
  private long saidTime = WatermarkValues.UNKNOWN;

  private long saidIdleAsOf = WatermarkValues.ACTIVE;

  /** Whether {@link ChainOutputs} will flush this. */
  private boolean noted;

  /** Whether what is collected should have been sent, and there was no credit. */
  private boolean late;

  /** Whether a barrier is in what was not sent. */
  private boolean holdsBarrier;

  /** Whether the chain reads no further, though nothing waits: see {@link #credited}. */
  private boolean pausing;

  /** The first is the oldest; null while there has been none. */
  private @Nullable ArrayDeque<ChannelBuffer> waiting;

  OutputPort(OutputChannel channel, ChainOutputs outputs) {
    this.channel = channel;
    this.outputs = outputs;
    this.bufferBytes = Math.min(outputs.bufferBytes(), FIRST_BUFFER_BYTES);
    this.sinceNanos = outputs.now();
  }

  void record(byte[] record, int size) throws ChannelException, InterruptedException {
    if (size > Elements.MAX_RECORD_BYTES) {
      inPieces(record, size);
      return;
    }
    int more = Elements.MAX_LENGTH_BYTES + size;
    if (length > 0 && length + more > bufferBytes) {
      seal();
    }
    makeRoom(more);
    append(record, 0, size);
    if (length >= bufferBytes) {
      seal();
    } else {
      note();
    }
  }

  private void append(byte[] record, int from, int size) {
    int rest = size + 1;
    while (rest > 0x7f) {
      bytes[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[length++] = (byte) rest;
    System.arraycopy(record, from, bytes, length, size);
    length += size;
  }

  /** Each piece has a buffer of its own. */
  private void inPieces(byte[] record, int size) throws ChannelException, InterruptedException {
    outputs.checkInPieces(size);
    for (int from = 0; from < size; from += Elements.PIECE_BYTES) {
      if (length > 0) {
        seal();
      }
      int piece = Math.min(Elements.PIECE_BYTES, size - from);
      makeRoom(Elements.BARRIER_BYTES + Elements.MAX_LENGTH_BYTES + piece);
      mark(size - from, Elements.PIECE);
      append(record, from, piece);
      seal();
    }
  }

  /** An element that is no record. */
  private void mark(long number, byte kind) {
    bytes[length] = 0;
    ByteBuffer.wrap(bytes).putLong(length + 1, number);
    bytes[length + 1 + Long.BYTES] = kind;
    length += Elements.BARRIER_BYTES;
  }

  /** Goes behind all that was emitted, and never waits. */
  void barrier(Barrier barrier) {
    sayTime();
    makeRoom(Elements.BARRIER_BYTES);
    mark(barrier.checkpointId(), (byte) (barrier.last() ? 1 : 0));
    holdsBarrier = true;
    note();
  }

  /**
   * Says what time it is in the stream, if that is news: behind all that is collected. So it costs
   * some bytes for each buffer.
   */
  private void sayTime() {
    if (!hasTimeToSay() || length + 2 * Elements.BARRIER_BYTES > ChannelLimits.MAX_BUFFER_BYTES) {
      return;
    }
    long time = outputs.time();
    long idleAsOf = outputs.idleAsOf();
    if (time != saidTime || idleAsOf == WatermarkValues.ACTIVE) {
      makeRoom(Elements.BARRIER_BYTES);
      mark(time, Elements.TIME);
    }
    if (idleAsOf != WatermarkValues.ACTIVE) {
      makeRoom(Elements.BARRIER_BYTES);
      mark(idleAsOf, Elements.IDLE);
    }
    saidTime = time;
    saidIdleAsOf = idleAsOf;
  }

  private boolean hasTimeToSay() {
    return outputs.time() != saidTime || outputs.idleAsOf() != saidIdleAsOf;
  }

  /** The time is to be said though no record is. */
  void noteTime() {
    if (hasTimeToSay()) {
      note();
    }
  }

  private void note() {
    if (!noted) {
      noted = true;
      outputs.note(this);
    }
  }

  /** The buffer is full: it is sent, or waits. */
  private void seal() throws ChannelException, InterruptedException {
    sayTime();
    if (isFirst() && channel.isReady()) {
      channel.send(take());
      return;
    }
    ChannelBuffer full = take();
    if (waiting == null) {
      waiting = new ArrayDeque<>(2);
    }
    waiting.add(full);
    outputs.waits(full.length());
  }

  private boolean isFirst() {
    return waiting == null || waiting.isEmpty();
  }

  /**
   * Sends what was collected, full or not. Without credit it stays, and takes more, until {@link
   * #credited} is called.
   */
  void flush() throws ChannelException {
    noted = false;
    if (!late || (isFirst() && channel.isReady())) {
      sayTime(); // not again and again while the receiver does not read
    }
    late = length > 0 && !(isFirst() && channel.isReady());
    if (length > 0 && !late) {
      channel.send(take());
      holdsBarrier = false;
    }
  }

  /** Where there is no credit, what is sent is what the receiver takes. */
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
   * There is credit again. If it was given for the sake of a barrier, it is not for the records
   * that would come next: before each checkpoint more of them would be under way to a slow
   * receiver.
   */
  void credited() throws ChannelException {
    if (pausing) {
      pausing = false;
      outputs.resumes();
    }
    while (waiting != null && !waiting.isEmpty() && channel.isReady()) {
      ChannelBuffer next = waiting.remove();
      channel.send(next);
      outputs.sent(next.length());
    }
    boolean barrier = holdsBarrier;
    if (late) {
      flush();
    }
    if (barrier && length == 0 && isFirst()) {
      holdsBarrier = false;
      if (channel.runsLow()) {
        pausing = true;
        outputs.pauses();
      }
    }
  }

  private ChannelBuffer take() {
    // The array goes with the buffer; a nearly empty one is not worth keeping alive.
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
      int grown = Math.min(bufferBytes, Math.max(FIRST_SIZE, bytes.length * 4));
      bytes = Arrays.copyOf(bytes, Math.max(grown, length + more));
    }
  }
}
