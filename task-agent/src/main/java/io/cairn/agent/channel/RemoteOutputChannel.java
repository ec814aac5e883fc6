package io.cairn.agent.channel;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The sending end of a channel to a task on another agent. The sending task's thread calls the
 * methods of {@link OutputChannel}, and any thread may call {@link #close}. The connection's event
 * loop calls the other methods.
 */
final class RemoteOutputChannel implements OutputChannel {
  private final ChannelKey key;
  private final DataAddress address;
  private final Duration answerTimeout;
  private final long longestNanos;
  private long answeredNanos;
  private final Consumer<String> onFailure;
  private final Credits credits = new Credits();
  private final CompletableFuture<OutputChannel> opened = new CompletableFuture<>();
  private volatile @Nullable Route route;

  /** The connection that carries this channel, and the channel's number on it. */
  private record Route(Channel connection, int channel, Runnable onClose) {}

  /**
   * Creates a channel that is not open yet.
   *
   * @param answerTimeout how long to keep trying to open the channel while the receiver's agent
   *     does not answer
   * @param onFailure receives the reason, once, if the channel breaks after it was opened
   */
  RemoteOutputChannel(
      ChannelKey key, DataAddress address, Duration answerTimeout, Consumer<String> onFailure) {
    this.key = key;
    this.address = address;
    this.answerTimeout = answerTimeout;
    this.answeredNanos = System.nanoTime();
    this.longestNanos = answeredNanos + ChannelLimits.LONGEST_PREPARATION.toNanos();
    this.onFailure = onFailure;
  }

  DataAddress address() {
    return address;
  }

  /** Notes that the other agent has answered but is still deploying the receiver. */
  void answered() {
    answeredNanos = System.nanoTime();
  }

  /** Returns whether the time for opening the channel has run out. */
  boolean isLate() {
    long now = System.nanoTime();
    return now - answeredNanos >= answerTimeout.toNanos() || now - longestNanos >= 0;
  }

  CompletableFuture<OutputChannel> opened() {
    return opened;
  }

  /**
   * Completes the opening, after the receiver has accepted the channel.
   *
   * @param onClose is called, on any thread, when the sender closes the channel
   */
  void opened(Channel connection, int channel, int granted, Runnable onClose) {
    route = new Route(connection, channel, onClose);
    credits.grant(granted);
    if (!opened.complete(this)) {
      onClose.run(); // The sender has closed the channel in the meantime.
    }
  }

  void granted(int count) {
    credits.grant(count);
  }

  /** Fails the channel, and reports the reason to the code that opens or uses it. */
  void fail(String reason) {
    String message = key + ": " + reason;
    boolean first = credits.fail(message);
    if (!opened.completeExceptionally(new ChannelException(message)) && first) {
      onFailure.accept(message);
    }
  }

  @Override
  public ChannelKey key() {
    return key;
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
    Route to = route;
    if (to == null) {
      throw new ChannelException(key + ": not open");
    }
    Channel connection = to.connection();
    // Netty's write queue needs no limit of its own, because the credits limit each channel.
    ByteBuf frame = DataFrame.data(connection.alloc(), to.channel(), buffer);
    if (connection.eventLoop().inEventLoop()) {
      // A MessageSender sends when credit arrives. A direct write would overtake the writes that
      // other threads have queued.
      connection.eventLoop().execute(() -> DataFrame.write(connection, frame));
    } else {
      DataFrame.write(connection, frame);
    }
  }

  @Override
  public void onCredit(Runnable listener) {
    credits.onCredit(listener);
  }

  @Override
  public void close() {
    boolean first = credits.fail(key + ": closed by the sender");
    opened.completeExceptionally(new ChannelException(key + ": closed by the sender"));
    Route to = route;
    if (first && to != null) {
      to.onClose().run();
    }
  }
}
