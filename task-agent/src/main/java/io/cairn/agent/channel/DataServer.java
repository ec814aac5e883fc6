package io.cairn.agent.channel;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;

/** Accepts data connections from other agents. An {@link IncomingConnection} handles each one. */
final class DataServer {
  private final Channel listening;

  /** The first handlers of a new connection: its security handlers, if any, and its preamble. */
  record Start(List<ChannelHandler> before, Preamble preamble) {}

  private DataServer(Channel listening) {
    this.listening = listening;
  }

  /**
   * Binds the address and starts to accept connections.
   *
   * @param starts supplies new handlers for each connection
   * @param connections the group to which every connection is added, so that the caller can close
   *     them
   * @throws IOException if the address cannot be bound; the message names the address
   */
  static DataServer bind(
      InetSocketAddress address,
      EventLoopGroup loops,
      ReceiverRegistry registry,
      Supplier<Start> starts,
      ChannelGroup connections)
      throws IOException {
    var bound =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    connections.add(channel);
                    Start start = starts.get();
                    FrameHandler.fill(
                        channel.pipeline(),
                        start.before(),
                        start.preamble(),
                        new IncomingConnection(registry));
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "cannot bind the data address " + address + ": " + bound.cause().getMessage(),
          bound.cause());
    }
    return new DataServer(bound.channel());
  }

  int port() {
    return ((InetSocketAddress) listening.localAddress()).getPort();
  }

  void close() {
    listening.close().awaitUninterruptibly();
  }
}
