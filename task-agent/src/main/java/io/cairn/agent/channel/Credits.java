package io.cairn.agent.channel;

import org.jspecify.annotations.Nullable;

/**
 * Counts the credits of a channel's sender. One credit allows it to send one buffer. This class is
 * thread-safe, and no method waits for credit.
 *
 * <p>A sender that has found too few credits is notified once there are enough. Later calls of
 * {@link #isReady} or {@link #isOverdrawn} never cancel that pending notification.
 */
public final class Credits {
  private int available;

  /**
   * The highest number of available credits so far. It equals the number of credits that the
   * receiver grants for an empty channel.
   */
  private int most;

  private @Nullable String failure;
  private boolean wanted;
  private boolean overdrawn;
  private Runnable listener = () -> {};

  /**
   * Sets the listener for notifications. The listener runs on the thread that calls {@link #grant}
   * or {@link #fail}.
   */
  public synchronized void onCredit(Runnable listener) {
    this.listener = listener;
  }

  /** Returns whether a credit is available. If not, the listener will be notified later. */
  public synchronized boolean isReady() throws ChannelException {
    check();
    boolean none = available == 0;
    wanted |= none;
    return !none;
  }

  /**
   * Returns whether the receiver has granted extra credit, and has not worked off as many buffers
   * yet. If so, the listener will be notified later.
   */
  public synchronized boolean isOverdrawn() throws ChannelException {
    check();
    wanted |= overdrawn;
    return overdrawn;
  }

  /** Uses up one credit, which must be available. */
  public synchronized void take() throws ChannelException {
    check();
    if (available == 0) {
      throw new IllegalStateException("a buffer was sent without credit");
    }
    available--;
  }

  private synchronized void check() throws ChannelException {
    if (failure != null) {
      throw new ChannelException(failure);
    }
  }

  /**
   * Adds credits. A waiting sender is notified only once half of all credits are available. If it
   * were notified of each credit, sender and receiver would switch threads at every buffer.
   */
  public void grant(int count) {
    Runnable toNotify = null;
    synchronized (this) {
      available += count;
      most = Math.max(most, available);
      // A receiver returns ordinary credits one at a time, so several at once are extra credit.
      // Opening or closing a channel also grants several, but the sender then has all its credits.
      overdrawn = count > 1 && available < most;
      if (wanted && 2 * available >= most) {
        wanted = false;
        toNotify = listener;
      }
    }
    if (toNotify != null) {
      toNotify.run();
    }
  }

  /**
   * Marks the channel as failed and notifies the listener. The sender's next call then throws with
   * this reason. Returns false, and keeps the first reason, if the channel had already failed.
   */
  public boolean fail(String reason) {
    Runnable toNotify;
    synchronized (this) {
      if (failure != null) {
        return false;
      }
      failure = reason;
      toNotify = listener;
    }
    toNotify.run();
    return true;
  }
}
