package io.cairn.protocol.channel;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Listens on one address and creates a {@link ConnectionHandler} for each connection. If a peer
 * uses another protocol or sends a malformed or oversized frame, the server logs one line and
 * closes only that connection.
 *
 * <p>This class is thread-safe. It owns its event loops, and {@link #close} stops them.
 */
@SuppressWarnings("FutureReturnValueIgnored") // No caller waits for a close to finish.
public final class FramedServer implements AutoCloseable {

  private static final int BACKLOG = 1024;

  private final EventLoopGroup loops;
  private final ChannelGroup connections;
  private final Channel listening;
  private final ReadDelay delay;

  private FramedServer(EventLoopGroup loops, ChannelGroup connections, Channel listening) {
    this.loops = loops;
    this.connections = connections;
    this.listening = listening;
    this.delay = new ReadDelay(loops);
  }

  /** Binds the address and starts accepting connections without TLS. */
  public static <I extends MessageLite, O extends MessageLite> FramedServer bind(
      InetSocketAddress address,
      FramedPreamble preamble,
      Parser<I> parser,
      Supplier<? extends ConnectionHandler<I, O>> handlers)
      throws IOException {
    return bind(address, preamble, parser, handlers, Optional.empty());
  }

  /**
   * Binds the address and starts accepting connections.
   *
   * @param address the address to bind. With port 0, {@link #address} returns the port chosen.
   * @param handlers creates the handler of each connection, and is called on its event loop
   * @param tls if present, every client must use TLS and present a trusted certificate
   * @throws IOException if the address cannot be bound. The message names the address.
   */
  public static <I extends MessageLite, O extends MessageLite> FramedServer bind(
      InetSocketAddress address,
      FramedPreamble preamble,
      Parser<I> parser,
      Supplier<? extends ConnectionHandler<I, O>> handlers,
      Optional<TlsEngines> tls)
      throws IOException {
    EventLoopGroup loops = new NioEventLoopGroup(2, new DefaultThreadFactory("framed-server"));
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true);
    ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    FramedPipeline.Shield shield =
        complaints -> tls.map(engines -> TlsGate.accepting(engines, complaints)).orElse(List.of());
    bootstrap.childHandler(
        new AcceptedPipeline<>(
            connections, new FramedPipeline<>(preamble, parser, handlers, shield)));
    try {
      return new FramedServer(loops, connections, bootstrap.bind(address).sync().channel());
    } catch (InterruptedException e) {
      loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while binding " + address, e);
    } catch (RuntimeException e) {
      loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
      throw e;
    } catch (Exception e) { // Netty throws BindException without declaring it.
      loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
      throw new IOException("cannot listen on " + address + ": " + e.getMessage(), e);
    }
  }

  /** Returns for how long messages may have been waiting unread, because this server is busy. */
  public long readDelayNanos() {
    return delay.nanos();
  }

  /** Returns the event loops, each of which has one thread. */
  public Iterable<? extends Executor> eventLoops() {
    return loops;
  }

  /** Returns the address that was actually bound. */
  public InetSocketAddress address() {
    return (InetSocketAddress) listening.localAddress();
  }

  /**
   * Stops accepting and closes all connections, waiting at most two seconds. Closing twice is
   * harmless.
   */
  @Override
  public void close() {
    listening.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
    connections.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
