package io.cairn.agent.channel;

/**
 * The sending end of a channel. No method blocks. Only one thread may send at a time, but any
 * thread may call {@link #close}.
 */
public interface OutputChannel {

  /**
   * Opens a channel between two tasks of this process.
   *
   * @throws ChannelException if the receiver already has a sender or is closed
   */
  static OutputChannel within(InputChannel receiver) throws ChannelException {
    LocalOutputChannel channel = new LocalOutputChannel(receiver);
    if (!channel.connect()) {
      throw new ChannelException(
          receiver.key() + ": the channel already has a sender or is closed");
    }
    return channel;
  }

  /** Returns the key that identifies this channel in the cluster. */
  ChannelKey key();

  /**
   * Returns whether there is credit to send a buffer. If not, the {@link #onCredit} listener is
   * called when credit arrives.
   *
   * @throws ChannelException if the channel is broken, refused or closed
   */
  boolean isReady() throws ChannelException;

  /**
   * Returns whether the receiver has granted extra credit to get a barrier, and is still behind by
   * it. If so, the {@link #onCredit} listener is called when more credit arrives.
   *
   * @throws ChannelException if the channel is broken, refused or closed
   */
  boolean isOverdrawn() throws ChannelException;

  /**
   * Sends a buffer. The caller must have checked with {@link #isReady} that there is credit.
   *
   * @throws ChannelException if the channel is broken, refused or closed
   */
  void send(ChannelBuffer buffer) throws ChannelException;

  /**
   * Sets the listener that is called when awaited credit has arrived, or when the channel has
   * failed. The listener may run on any thread and must not block. It must be set before the first
   * call of {@link #isReady} or {@link #isOverdrawn}.
   */
  void onCredit(Runnable listener);

  /** Closes the channel without failing the receiver. Calling this method again has no effect. */
  void close();
}
