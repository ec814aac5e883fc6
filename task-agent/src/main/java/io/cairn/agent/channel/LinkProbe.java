package io.cairn.agent.channel;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection that only tests the link to another agent. Its handshake tests small packets. It
 * then sends a large buffer on a channel that is not open, which agents of all releases answer with
 * a refusal. The connection is not the tasks' own, so a probe never waits behind records. Only the
 * connection's event loop may use this class.
 */
final class LinkProbe extends FrameHandler {
  /** More than a jumbo frame holds, so that the buffer fills a packet on every network. */
  private static final int LARGE_BYTES = 10_000;

  private static final ChannelBuffer LARGE = new ChannelBuffer(new byte[LARGE_BYTES], LARGE_BYTES);

  /** The wait is counted in rounds, so that a pause of this process does not add to it. */
  private static final int PATIENT_ROUNDS = 2;

  private final Consumer<String> results;
  private @Nullable Channel connection;
  private boolean greeted;
  private boolean waits = true;
  private int waitedRounds;
  private boolean over;

  /** Creates a probe. {@code results} gets each failure, and an empty string for each pass. */
  LinkProbe(Consumer<String> results) {
    this.results = results;
  }

  void uses(Channel opening) {
    connection = opening;
  }

  /** Returns whether the connection has ended. */
  boolean isOver() {
    return over;
  }

  /** Returns whether the last test has no result yet. */
  boolean waits() {
    return waits && !over;
  }

  /** Begins the next test, or gives up if the last one has not been answered in time. */
  void round() {
    if (!waits) {
      send();
    } else if (++waitedRounds >= PATIENT_ROUNDS) {
      gone(
          greeted
              ? "a large packet got no answer after a small one had; check the MTU"
              : "cannot connect: no answer");
    }
  }

  private void send() {
    waits = true;
    waitedRounds = 0;
    if (connection != null) {
      DataFrame.write(connection, DataFrame.data(connection.alloc(), 0, LARGE));
    }
  }

  @Override
  void ready(ChannelHandlerContext ctx) {
    greeted = true;
    send();
  }

  @Override
  void frame(ChannelHandlerContext ctx, byte type, int channel, ByteBuf rest) {
    rest.skipBytes(rest.readableBytes());
    waits = false;
    results.accept("");
  }

  @Override
  void gone(String reason) {
    if (!over) {
      close();
      results.accept(reason);
    }
  }

  void close() {
    over = true;
    if (connection != null) {
      ChannelFuture unused = connection.close();
    }
  }
}
