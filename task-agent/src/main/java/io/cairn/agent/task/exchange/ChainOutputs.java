package io.cairn.agent.task.exchange;

import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelLimits;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.agent.task.time.WatermarkValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Manages all output channels of an operator chain. Emitted records are collected into buffers, and
 * a full buffer waits here while its channel has no credit. So {@code emit} does not wait for
 * credit. Instead, {@link io.cairn.agent.task.ChainMachine} reads no more input until the waiting
 * buffers are sent. This is how backpressure reaches the upstream tasks.
 */
public final class ChainOutputs {
  private static final long FLUSH_AFTER_NANOS = ChannelLimits.FLUSH_AFTER.toNanos();

  /** The memory for partly filled buffers, which all channels of a chain share. */
  private static final int COLLECTED_BYTES = 4 << 20;

  private static final int SMALLEST_BUFFER = 1_024;

  /** How often a new watermark is sent on channels that carry no records. */
  private static final long WATERMARK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /**
   * The minimum interval between two watermarks is this time multiplied by the number of the
   * chain's channels. A chain with more than 1,000 channels thus sends watermarks less often, so
   * that they cost at most 5,000 buffers a second.
   */
  private static final long WATERMARK_NANOS_PER_CHANNEL = WATERMARK_EVERY_NANOS / 1_000;

  private final Room room;
  private final int bufferBytes;
  private final List<OutputPort> ports = new ArrayList<>();
  private List<OutputPort> noted = new ArrayList<>();
  private List<OutputPort> flushed = new ArrayList<>();
  private boolean flushScheduled;
  private long flushAtNanos;
  private int waiting;
  private int pausing;
  private long now;

  /** The chain's output watermark. See {@link WatermarkValues} for the special values. */
  private long time = WatermarkValues.UNKNOWN;

  private long idleAsOf = WatermarkValues.ACTIVE;

  /** Whether some channels may not have been sent the current watermark or idle status yet. */
  private boolean watermarkChanged;

  private long watermarkDueAtNanos;

  /** Limits the memory of the buffers that wait for credit. */
  public interface Room {

    /**
     * Reserves memory for a buffer that waits for credit. If too much is reserved, this call blocks
     * until {@link ChainOutputs#credited} has sent some buffers. Blocking is the only option,
     * because the call is made while user code is processing a record, and the chain cannot return
     * to its main loop at that point.
     */
    void take(int bytes) throws ChannelException, InterruptedException;

    /** Releases the memory of a buffer that has been sent. */
    void give(int bytes);
  }

  /**
   * Creates the outputs of a chain, without any channel yet.
   *
   * @param channels the number of channels that will be added; more channels get smaller buffers
   */
  public ChainOutputs(Room room, int channels) {
    this.room = room;
    this.bufferBytes =
        Math.max(
            SMALLEST_BUFFER,
            Math.min(ChannelLimits.BUFFER_BYTES, COLLECTED_BYTES / Math.max(1, channels)));
  }

  /**
   * Adds a channel, and returns the port that writes to it. Ports are numbered in the order in
   * which they are added, from 0.
   */
  public OutputPort open(OutputChannel channel) {
    OutputPort port = new OutputPort(channel, this);
    ports.add(port);
    return port;
  }

  /**
   * Sends waiting buffers after the channel with this port has received credit. This method is also
   * called when the channel has failed, and throws in that case.
   *
   * @param atNanos the current time of the chain's monotonic clock
   */
  public void credited(int port, long atNanos) throws ChannelException {
    now = atNanos;
    ports.get(port).credited();
  }

  /** Sends the waiting buffers of all channels that have credit by now. */
  public void useCredit(long atNanos) throws ChannelException {
    for (int port = 0; port < ports.size(); port++) {
      credited(port, atNanos);
    }
  }

  /** Returns whether a partly filled buffer waits for the next flush. */
  public boolean hasUnsent() {
    return !noted.isEmpty();
  }

  /** Returns the latest reading of the chain's monotonic clock, in nanoseconds. */
  public long now() {
    return now;
  }

  public void now(long atNanos) {
    now = atNanos;
  }

  /**
   * Sets the chain's output watermark and idle status. They are sent after all records that have
   * been emitted so far.
   *
   * @param idle the wall-clock time at which the chain's input was last known to be empty, or a
   *     special value of {@link WatermarkValues}
   */
  public void time(long reached, long idle, long atNanos) {
    boolean advances = WatermarkValues.isKnown(reached) && reached > time;
    if (!advances && idle == idleAsOf) {
      return;
    }
    time = advances ? reached : time;
    idleAsOf = idle;
    if (!watermarkChanged || reached == WatermarkValues.END) {
      watermarkChanged = true;
      long every = Math.max(WATERMARK_EVERY_NANOS, ports.size() * WATERMARK_NANOS_PER_CHANNEL);
      watermarkDueAtNanos = reached == WatermarkValues.END ? atNanos : atNanos + every;
    }
  }

  /** Returns the watermark in the form in which channels carry it. */
  long time() {
    return idleAsOf == WatermarkValues.UNTIL_FURTHER_NOTICE
        ? WatermarkValues.IDLE_WITHOUT_PROOF
        : time;
  }

  /**
   * Returns the value for an idle marker, which is the wall-clock time at which the chain's input
   * was last known to be empty. Returns {@link WatermarkValues#ACTIVE} if no idle marker is to be
   * sent.
   */
  long idleAsOf() {
    return idleAsOf == WatermarkValues.UNTIL_FURTHER_NOTICE ? WatermarkValues.ACTIVE : idleAsOf;
  }

  /**
   * Returns whether a buffer waits for credit, or a port has paused the chain for lack of credit.
   */
  public boolean isBlocked() {
    return waiting > 0 || pausing > 0;
  }

  /** Pauses the chain because the receiver of one of its ports has had to grant extra credit. */
  void pauses() {
    pausing++;
  }

  void resumes() {
    pausing--;
  }

  /**
   * Checks whether it is possible to send a record in pieces. This is needed for a record that is
   * too large for one buffer.
   *
   * @throws IllegalArgumentException if the record exceeds the maximum size
   */
  void checkInPieces(int bytes) {
    if (bytes > Elements.MAX_BYTES_IN_PIECES) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a record has %,d bytes, more than %,d: split it into smaller records",
              bytes,
              Elements.MAX_BYTES_IN_PIECES));
    }
  }

  int bufferBytes() {
    return bufferBytes;
  }

  /** Counts a buffer that has started to wait for credit. */
  void waits(int bytes) throws ChannelException, InterruptedException {
    waiting++;
    room.take(bytes);
  }

  /** Counts a waiting buffer as sent. */
  void sent(int bytes) {
    waiting--;
    room.give(bytes);
  }

  /** Registers a port that has unsent data, so that the next flush includes it. */
  void note(OutputPort port) {
    noted.add(port);
  }

  /**
   * Returns the number of nanoseconds until the next flush is due, or {@link Long#MAX_VALUE} if
   * there is nothing to send.
   */
  public long flushInNanos(long now) {
    long untilWatermark =
        watermarkChanged ? Math.max(0, watermarkDueAtNanos - now) : Long.MAX_VALUE;
    return noted.isEmpty()
        ? untilWatermark
        : Math.min(untilWatermark, Math.max(0, flushAtNanos - now));
  }

  public void flushIfDue(long now) throws ChannelException {
    if (watermarkChanged && now - watermarkDueAtNanos >= 0) {
      watermarkChanged = false;
      ports.forEach(OutputPort::flushWatermarkSoon);
      flush();
    }
    if (noted.isEmpty()) {
      return;
    }
    if (!flushScheduled) {
      flushScheduled = true;
      flushAtNanos = now + FLUSH_AFTER_NANOS;
    } else if (now - flushAtNanos >= 0) {
      flush();
    }
  }

  /** Sends the partly filled buffers of all channels that have credit. */
  public void flush() throws ChannelException {
    flushScheduled = false;
    List<OutputPort> now = noted;
    noted = flushed;
    for (OutputPort port : now) {
      port.flush();
    }
    now.clear();
    flushed = now;
  }

  /** Gives the number of a port to a new channel. The old channel must drop what it is given. */
  public OutputPort replace(OutputPort old, OutputChannel channel) throws ChannelException {
    old.flush();
    old.credited();
    OutputPort port = new OutputPort(channel, this);
    ports.set(ports.indexOf(old), port);
    return port;
  }
}
