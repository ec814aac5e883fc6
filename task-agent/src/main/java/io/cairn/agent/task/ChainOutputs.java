package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelLimits;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.protocol.FormatLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * All channels out of a chain. What is emitted is collected into buffers, and these wait while
 * there is no credit: {@code emit} does not. The machine reads no further until they are gone.
 */
public final class ChainOutputs {
  private static final long FLUSH_AFTER_NANOS = ChannelLimits.FLUSH_AFTER.toNanos();

  /** For what is collected and not sent, of all channels of a chain together. */
  private static final int COLLECTED_BYTES = 4 << 20;

  private static final int SMALLEST_BUFFER = 1_024;

  /** How often channels without records are told the time of the stream. */
  private static final long TIME_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** With more than 1,000 channels less often: 5,000 buffers a second are what a chain sends. */
  private static final long TIME_NANOS_OF_A_CHANNEL = TIME_EVERY_NANOS / 1_000;

  private final Room room;
  private final int bufferBytes;
  private final int formatLevel;
  private final List<OutputPort> ports = new ArrayList<>();
  private List<OutputPort> noted = new ArrayList<>();
  private List<OutputPort> flushed = new ArrayList<>();
  private boolean dated;
  private long flushAtNanos;
  private int waiting;
  private int pausing;
  private long now;

  /** Of the stream; see {@link WatermarkValues}. */
  private long time = WatermarkValues.UNKNOWN;

  private long idleAsOf = WatermarkValues.ACTIVE;

  /** Whether some channels may not have been told it, and when they are. */
  private boolean timeIsNews;

  private long tellTimeAtNanos;

  /** What the buffers that wait may take. */
  public interface Room {

    /**
     * So many bytes more wait. Where there are too many, the call waits until some were sent, by
     * {@link ChainOutputs#credited}: it is made in the middle of a record.
     */
    void take(int bytes) throws ChannelException, InterruptedException;

    /** So many bytes have gone. */
    void give(int bytes);
  }

  /**
   * Begins without channels.
   *
   * @param channels how many there will be: the more, the smaller their buffers
   */
  public ChainOutputs(Room room, int channels) {
    this(room, channels, FormatLevel.NEWEST);
  }

  /**
   * The same in a cluster of a format level.
   *
   * @param formatLevel older receivers know no records in pieces
   */
  public ChainOutputs(Room room, int channels, int formatLevel) {
    this.room = room;
    this.formatLevel = formatLevel;
    this.bufferBytes =
        Math.max(
            SMALLEST_BUFFER,
            Math.min(ChannelLimits.BUFFER_BYTES, COLLECTED_BYTES / Math.max(1, channels)));
  }

  /** Adds a channel; its port is the next number, from 0. */
  public OutputPort open(OutputChannel channel) {
    OutputPort port = new OutputPort(channel, this);
    ports.add(port);
    return port;
  }

  /**
   * The channel with this number has credit again, or has failed.
   *
   * @param atNanos by the clock of the machine
   */
  public void credited(int port, long atNanos) throws ChannelException {
    now = atNanos;
    ports.get(port).credited();
  }

  /** As the machine knows it. */
  long now() {
    return now;
  }

  void now(long atNanos) {
    now = atNanos;
  }

  /**
   * The watermark has come so far, behind all that was emitted until now.
   *
   * @param idle as of when the chain is idle; see {@link WatermarkValues}
   */
  void time(long reached, long idle, long atNanos) {
    boolean advances = WatermarkValues.isKnown(reached) && reached > time;
    if (!advances && idle == idleAsOf) {
      return;
    }
    time = advances ? reached : time;
    idleAsOf = idle;
    if (!timeIsNews || reached == WatermarkValues.END) {
      timeIsNews = true;
      long every = Math.max(TIME_EVERY_NANOS, ports.size() * TIME_NANOS_OF_A_CHANNEL);
      tellTimeAtNanos = reached == WatermarkValues.END ? atNanos : atNanos + every;
    }
  }

  /** The watermark as channels carry it. */
  long time() {
    return idleAsOf == WatermarkValues.UNTIL_FURTHER_NOTICE ? WatermarkValues.SILENT : time;
  }

  /**
   * The time as of which the chain is idle, as channels carry it, or {@link
   * WatermarkValues#ACTIVE}.
   */
  long idleAsOf() {
    return idleAsOf == WatermarkValues.UNTIL_FURTHER_NOTICE ? WatermarkValues.ACTIVE : idleAsOf;
  }

  /** Whether buffers wait for credit, or would at once. */
  public boolean isBlocked() {
    return waiting > 0 || pausing > 0;
  }

  /** A port has sent all, and is to send no more until it has credit again. */
  void pauses() {
    pausing++;
  }

  void resumes() {
    pausing--;
  }

  /** Refuses a record that is too large for a buffer, where it cannot be sent in pieces. */
  void checkInPieces(int bytes) {
    if (formatLevel < FormatLevel.TIMED_ROWS) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a record has %,d bytes, more than %,d: run this release on each process, and it may"
                  + " have %,d",
              bytes,
              Elements.MAX_RECORD_BYTES,
              Elements.MAX_BYTES_IN_PIECES));
    }
    if (bytes > Elements.MAX_BYTES_IN_PIECES) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a record has %,d bytes, more than %,d: emit its parts one by one",
              bytes,
              Elements.MAX_BYTES_IN_PIECES));
    }
  }

  int bufferBytes() {
    return bufferBytes;
  }

  /** A buffer waits. */
  void waits(int bytes) throws ChannelException, InterruptedException {
    waiting++;
    room.take(bytes);
  }

  /** A buffer that waited was sent. */
  void sent(int bytes) {
    waiting--;
    room.give(bytes);
  }

  /** Something is collected there. */
  void note(OutputPort port) {
    noted.add(port);
  }

  /** In how long what is collected is to be sent; {@link Long#MAX_VALUE}: there is nothing. */
  long flushInNanos(long now) {
    long told = timeIsNews ? Math.max(0, tellTimeAtNanos - now) : Long.MAX_VALUE;
    return noted.isEmpty() ? told : Math.min(told, Math.max(0, flushAtNanos - now));
  }

  void flushIfDue(long now) throws ChannelException {
    if (timeIsNews && now - tellTimeAtNanos >= 0) {
      timeIsNews = false;
      ports.forEach(OutputPort::noteTime);
      flush();
    }
    if (noted.isEmpty()) {
      return;
    }
    if (!dated) {
      dated = true;
      flushAtNanos = now + FLUSH_AFTER_NANOS;
    } else if (now - flushAtNanos >= 0) {
      flush();
    }
  }

  /** Sends all that is collected, as far as there is credit. */
  void flush() throws ChannelException {
    dated = false;
    List<OutputPort> now = noted;
    noted = flushed;
    for (OutputPort port : now) {
      port.flush();
    }
    now.clear();
    flushed = now;
  }
}
