package io.cairn.agent.channel;

import org.jspecify.annotations.Nullable;

/**
 * The receiving end of a channel, with credit-based flow control. Buffers are delivered by a
 * connection from another agent, or directly by a sender in this process. The sender needs one
 * credit for each buffer. The receiving task returns the credit when it has read the buffer.
 */
public final class InputChannel {

  /** Receives the events of a channel, on the thread that delivers buffers. It must not block. */
  public interface Listener {

    /** Is called when a sender has opened the channel. */
    void connected(InputChannel channel);

    /** Is called for each buffer, in order. Each buffer must later be {@link #release released}. */
    void available(InputChannel channel, ChannelBuffer buffer);

    /**
     * Is called when the channel has broken. Buffers may have been lost, so the receiving task must
     * fail.
     */
    void failed(InputChannel channel, String reason);
  }

  /** Returns credits to the sender. Any thread may call it. */
  @FunctionalInterface
  public interface CreditReturn {
    /** Allows the sender to send {@code count} more buffers. */
    void grant(int count);
  }

  /** The result of delivering a buffer. */
  public enum Offer {
    /** The buffer was passed to the listener. */
    ACCEPTED,
    /** The sender had no credit for the buffer, which violates the protocol. */
    NO_CREDIT,
    /** The buffer was dropped, because the receiving task has ended. */
    CLOSED
  }

  private static final int EXTRA = ChannelLimits.BUFFERS_PER_CHANNEL / 2;

  private final ChannelKey key;
  private final int port;
  private final Listener listener;
  private @Nullable CreditReturn credits;
  private int outstanding;

  /**
   * The number of extra credits that {@link #hurry} has granted. Each can be used only once, so it
   * is not returned to the sender when its buffer is released.
   */
  private int extra;

  private boolean closed;

  /** Creates a channel for a listener that has no other channel. */
  public InputChannel(ChannelKey key, Listener listener) {
    this(key, 0, listener);
  }

  /**
   * Creates one of several channels of a listener.
   *
   * @param port the number by which the listener identifies the channel
   */
  public InputChannel(ChannelKey key, int port, Listener listener) {
    this.key = key;
    this.port = port;
    this.listener = listener;
  }

  public ChannelKey key() {
    return key;
  }

  /** Returns the number by which the listener identifies this channel. */
  public int port() {
    return port;
  }

  /** Returns the number of buffers that have arrived and that the task has not processed yet. */
  public synchronized int waiting() {
    return outstanding;
  }

  /** Marks one buffer as processed, and returns its credit unless that was an extra credit. */
  public void release() {
    CreditReturn to;
    synchronized (this) {
      outstanding--;
      to = closed || extra > 0 ? null : credits;
      extra = Math.max(0, extra - 1);
    }
    if (to != null) {
      to.grant(1);
    }
  }

  /**
   * Grants extra credit if the sender has none left. An unaligned checkpoint needs this to receive
   * a barrier that waits at the sender behind other buffers. The method grants just enough credit
   * to wake the sender. The sender then emits nothing new until a credit is returned as usual.
   */
  public void hurry() {
    hurry(0);
  }

  /** Grants extra credit if the sender has at most this many credits left. */
  private void hurry(int unused) {
    CreditReturn to;
    synchronized (this) {
      if (closed
          || credits == null
          || outstanding + unused < ChannelLimits.BUFFERS_PER_CHANNEL + extra) {
        return;
      }
      extra += EXTRA;
      to = credits;
    }
    to.grant(EXTRA);
  }

  /** Works like {@link #hurry()}, and also helps a sender whose credit is too little to wake it. */
  public void wakeSender() {
    hurry(EXTRA - 1);
  }

  /**
   * Closes the channel when its task has ended. Later buffers are dropped and refused. The sender
   * gets its credits back, so that it does not wait forever. It learns that the channel is closed
   * when it sends its next buffer. Calling this method again has no effect.
   */
  public void close() {
    CreditReturn to;
    int back;
    synchronized (this) {
      back = Math.min(outstanding, ChannelLimits.BUFFERS_PER_CHANNEL);
      to = closed || back == 0 ? null : credits;
      closed = true;
    }
    if (to != null) {
      to.grant(back);
    }
  }

  /** Connects a sender. Returns false if the channel already has a sender or is closed. */
  public boolean connect(CreditReturn to) {
    synchronized (this) {
      if (credits != null || closed) {
        return false;
      }
      credits = to;
    }
    listener.connected(this);
    return true;
  }

  /** Delivers a buffer. The caller must deliver buffers in the order in which they were sent. */
  public Offer offer(ChannelBuffer buffer) {
    synchronized (this) {
      if (closed) {
        return Offer.CLOSED;
      }
      if (outstanding == ChannelLimits.BUFFERS_PER_CHANNEL + extra) {
        return Offer.NO_CREDIT;
      }
      outstanding++;
    }
    listener.available(this, buffer);
    return Offer.ACCEPTED;
  }

  void fail(String reason) {
    synchronized (this) {
      if (closed) {
        return;
      }
    }
    listener.failed(this, key + ": " + reason);
  }
}
