package io.cairn.simulation;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.ChannelLimits;
import io.cairn.agent.channel.Credits;
import io.cairn.agent.channel.OutputChannel;

/** The sending end of a channel between two threads: the shipped credits, which come later. */
final class SimChannel implements OutputChannel {
  private final ChannelKey key;
  private final SimAttempt attempt;
  private final Credits credits = new Credits();

  SimChannel(ChannelKey key, SimAttempt attempt) {
    this.key = key;
    this.attempt = attempt;
    credits.grant(ChannelLimits.BUFFERS_PER_CHANNEL);
  }

  @Override
  public ChannelKey key() {
    return key;
  }

  @Override
  public boolean isReady() throws ChannelException {
    boolean ready = credits.isReady();
    if (!ready) {
      attempt.world().count("sender without credit");
    }
    return ready;
  }

  @Override
  public boolean isOverdrawn() throws ChannelException {
    boolean overdrawn = credits.isOverdrawn();
    if (overdrawn) {
      attempt.world().count("sender pauses after extra credit");
    }
    return overdrawn;
  }

  @Override
  public void send(ChannelBuffer buffer) throws ChannelException {
    credits.take();
    attempt.send(this, buffer);
  }

  @Override
  public void onCredit(Runnable told) {
    credits.onCredit(told);
  }

  /** The receiver has read so many buffers; the credit for them travels. */
  void granted(int count) {
    attempt.later(attempt.world().delay(50, 5 * World.MILLI), () -> credits.grant(count));
  }

  @Override
  public void close() {}
}
