package io.cairn.agent.channel;

/**
 * The sending end of a channel between two tasks in the same process. It hands buffers directly to
 * the {@link InputChannel}, and uses the same credits as a channel over the network.
 */
final class LocalOutputChannel implements OutputChannel {
  private final InputChannel receiver;
  private final Credits credits = new Credits();

  LocalOutputChannel(InputChannel receiver) {
    this.receiver = receiver;
  }

  /** Connects to the receiver. Returns false if the receiver already has a sender or is closed. */
  boolean connect() {
    credits.grant(ChannelLimits.BUFFERS_PER_CHANNEL);
    return receiver.connect(credits::grant);
  }

  @Override
  public ChannelKey key() {
    return receiver.key();
  }

  @Override
  public boolean isReady() throws ChannelException {
    return credits.isReady();
  }

  @Override
  public boolean isOverdrawn() throws ChannelException {
    return credits.isOverdrawn();
  }

  @Override
  public void send(ChannelBuffer buffer) throws ChannelException {
    credits.take();
    InputChannel.Offer offer = receiver.offer(buffer);
    if (offer != InputChannel.Offer.ACCEPTED) {
      throw new ChannelException(key() + ": the receiving task has ended");
    }
  }

  @Override
  public void onCredit(Runnable listener) {
    credits.onCredit(listener);
  }

  @Override
  public void close() {
    credits.fail(key() + ": closed by the sender");
  }
}
