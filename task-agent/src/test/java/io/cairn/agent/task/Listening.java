package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.OutputChannel;
import java.util.Queue;

/** A channel that keeps what is sent, and gives as much credit as the test says. */
public final class Listening implements OutputChannel {
  private final Queue<ChannelBuffer> sent;
  public int credits = Integer.MAX_VALUE;

  public Listening(Queue<ChannelBuffer> sent) {
    this.sent = sent;
  }

  @Override
  public ChannelKey key() {
    return new ChannelKey(1, 1, 0, 0, 1);
  }

  @Override
  public boolean isReady() {
    return credits > 0;
  }

  @Override
  public boolean isOverdrawn() {
    return false;
  }

  @Override
  public void send(ChannelBuffer buffer) {
    credits--;
    sent.add(buffer);
  }

  @Override
  public void onCredit(Runnable message) {}

  @Override
  public void close() {}
}
