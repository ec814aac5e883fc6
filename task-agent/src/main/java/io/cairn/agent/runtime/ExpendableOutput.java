package io.cairn.agent.runtime;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.OutputChannel;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A channel to a task whose loss does not fail the sender. It has no credit until it is open. Once
 * it has failed or is closed, it drops everything, so the receiver never sees data after a gap.
 */
final class ExpendableOutput implements OutputChannel {
  private final ChannelKey key;
  private final Consumer<String> lost;
  private volatile @Nullable CompletableFuture<OutputChannel> opening;
  private volatile @Nullable OutputChannel open;
  private volatile boolean drops;
  private volatile Runnable listener = () -> {};

  /**
   * Creates a channel that is not connected yet.
   *
   * @param lost gets the reason if the channel fails
   */
  ExpendableOutput(ChannelKey key, Consumer<String> lost) {
    this.key = key;
    this.lost = lost;
  }

  /** Sends on this channel as soon as it is open. */
  void connect(CompletableFuture<OutputChannel> channel) {
    opening = channel;
    var unused =
        channel.whenComplete(
            (opened, failure) -> {
              if (failure != null) {
                fail(String.valueOf(failure.getMessage()));
                return;
              }
              opened.onCredit(() -> listener.run());
              open = opened;
              listener.run();
            });
  }

  void fail(String reason) {
    if (!drops) {
      drops = true;
      lost.accept(reason);
      listener.run();
    }
  }

  @Override
  public ChannelKey key() {
    return key;
  }

  @Override
  public boolean isReady() {
    OutputChannel channel = open;
    try {
      return drops || (channel != null && channel.isReady());
    } catch (ChannelException e) {
      fail(String.valueOf(e.getMessage()));
      return true;
    }
  }

  /** Returns false, because only unaligned checkpoints grant extra credit. */
  @Override
  public boolean isOverdrawn() {
    return false;
  }

  @Override
  public void send(ChannelBuffer buffer) {
    try {
      if (!drops) {
        Objects.requireNonNull(open).send(buffer);
      }
    } catch (ChannelException e) {
      fail(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public void onCredit(Runnable next) {
    listener = next;
  }

  @Override
  public void close() {
    drops = true;
    CompletableFuture<OutputChannel> channel = opening;
    if (channel != null && !channel.cancel(false) && !channel.isCompletedExceptionally()) {
      channel.join().close();
    }
    listener.run();
  }
}
