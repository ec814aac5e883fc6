package io.cairn.agent.app;

import io.cairn.process.health.EssentialThreads.Standstill;
import io.cairn.process.metrics.Metrics;
import io.cairn.process.security.Authentication;
import io.cairn.process.tls.Peers;
import io.cairn.process.tls.Tls;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's HTTP server, which serves {@code /metrics} and the probes {@code /live} and {@code
 * /ready}. The probes need no token. Each connection carries one request and has a deadline. This
 * class is thread-safe, but {@link #close} should be called only once.
 */
final class MetricsPort implements AutoCloseable {
  private static final String PATH = "/metrics";
  private static final int MAX_REQUEST_BYTES = 8 << 10;
  private static final long DEADLINE_SECONDS = 10;
  private static final Logger log = LoggerFactory.getLogger(MetricsPort.class);

  private final EventLoopGroup threads =
      new NioEventLoopGroup(1, new DefaultThreadFactory("metrics", true));
  private final InetSocketAddress address;
  private final Metrics metrics;
  private final Optional<Tls> tls;
  private final Authentication authentication;
  private final Supplier<Optional<String>> whyNotReady;
  private final Supplier<Optional<Standstill>> standstill;
  private final Channel listening;

  /**
   * Binds the address and starts serving.
   *
   * @param address the address to bind; port 0 means any free port, which {@link #port} then
   *     returns
   * @param tls if present, only HTTPS is served; clients need no certificate
   * @param authentication checks the tokens of clients
   * @param whyNotReady returns why the agent is not ready, or nothing if it is ready
   * @param standstill returns the essential thread that is stuck, which makes {@code /live} fail
   * @throws IOException when the address cannot be bound
   */
  MetricsPort(
      InetSocketAddress address,
      Metrics metrics,
      Optional<Tls> tls,
      Authentication authentication,
      Supplier<Optional<String>> whyNotReady,
      Supplier<Optional<Standstill>> standstill)
      throws IOException {
    this.address = address;
    this.metrics = metrics;
    this.tls = tls;
    this.authentication = authentication;
    this.whyNotReady = whyNotReady;
    this.standstill = standstill;
    ChannelFuture bound =
        new ServerBootstrap()
            .group(threads)
            .channel(NioServerSocketChannel.class)
            .childHandler(new Connection())
            .bind(address)
            .awaitUninterruptibly();
    this.listening = bound.channel();
    if (!bound.isSuccess()) {
      close();
      throw new IOException(bound.cause().getMessage(), bound.cause());
    }
  }

  /** Returns the port that the server listens on. */
  int port() {
    return ((InetSocketAddress) listening.localAddress()).getPort();
  }

  private final class Connection extends ChannelInitializer<Channel> {
    @Override
    protected void initChannel(Channel channel) {
      Future<?> deadline =
          channel.eventLoop().schedule(() -> end(channel), DEADLINE_SECONDS, TimeUnit.SECONDS);
      channel.closeFuture().addListener(closed -> deadline.cancel(false));
      if (tls.isPresent()) {
        SSLEngine engine = tls.get().context(Peers.ANY).createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(Tls.PROTOCOLS.toArray(String[]::new));
        channel.pipeline().addLast(new SslHandler(engine));
      }
      channel
          .pipeline()
          .addLast(new HttpServerCodec())
          .addLast(new HttpObjectAggregator(MAX_REQUEST_BYTES))
          .addLast(new Page());
    }
  }

  private final class Page extends SimpleChannelInboundHandler<FullHttpRequest> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
      FullHttpResponse answer = answer(request);
      answer
          .headers()
          .set(HttpHeaderNames.CONTENT_LENGTH, answer.content().readableBytes())
          .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
      context.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      log.debug("a connection ended: {}", cause.toString());
      var unused = context.close();
    }
  }

  private FullHttpResponse answer(FullHttpRequest request) {
    if (request.decoderResult().isFailure()) {
      return text(HttpResponseStatus.BAD_REQUEST, "this is not a valid HTTP request");
    }
    Optional<String> foreign =
        authentication.refusalOfHost(address, request.headers().get(HttpHeaderNames.HOST));
    if (foreign.isPresent()) {
      return text(HttpResponseStatus.FORBIDDEN, foreign.get());
    }
    String path = request.uri().split("\\?", 2)[0];
    if (path.equals("/live")) {
      return standstill
          .get()
          .map(stuck -> text(HttpResponseStatus.SERVICE_UNAVAILABLE, stuck.describe()))
          .orElseGet(() -> text(HttpResponseStatus.OK, "live"));
    }
    if (path.equals("/ready")) {
      return whyNotReady
          .get()
          .map(why -> text(HttpResponseStatus.SERVICE_UNAVAILABLE, why))
          .orElseGet(() -> text(HttpResponseStatus.OK, "ready"));
    }
    Authentication.Verdict verdict =
        authentication.judge(request.headers().get(HttpHeaderNames.AUTHORIZATION), null);
    if (verdict.principal().isEmpty()) {
      FullHttpResponse refusal = text(HttpResponseStatus.UNAUTHORIZED, verdict.refusal());
      refusal.headers().set(HttpHeaderNames.WWW_AUTHENTICATE, "Bearer realm=\"cairn\"");
      return refusal;
    }
    if (!path.equals(PATH)) {
      return text(HttpResponseStatus.NOT_FOUND, "only /metrics, /live and /ready are served here");
    }
    if (!request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
      FullHttpResponse refusal =
          text(HttpResponseStatus.METHOD_NOT_ALLOWED, request.method() + " is not served here");
      refusal.headers().set(HttpHeaderNames.ALLOW, "GET, HEAD");
      return refusal;
    }
    return answer(HttpResponseStatus.OK, Metrics.CONTENT_TYPE, metrics.page());
  }

  private static FullHttpResponse text(HttpResponseStatus status, String line) {
    return answer(status, "text/plain; charset=utf-8", line + "\n");
  }

  private static FullHttpResponse answer(HttpResponseStatus status, String type, String text) {
    FullHttpResponse answer =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, status, Unpooled.copiedBuffer(text, StandardCharsets.UTF_8));
    answer.headers().set(HttpHeaderNames.CONTENT_TYPE, type);
    return answer;
  }

  private static void end(Channel channel) {
    var unused = channel.close();
  }

  @Override
  public void close() {
    end(listening);
    var unused = threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
