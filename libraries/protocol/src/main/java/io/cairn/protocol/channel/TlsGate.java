package io.cairn.protocol.channel;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.AttributeKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds TLS to the front of a connection's pipeline. Later handlers receive no data until the
 * handshake has succeeded. A TLS error is logged in one line and closes the connection. This
 * handler runs only on the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // No caller waits for a close to finish.
public final class TlsGate extends ChannelInboundHandlerAdapter {
  /**
   * The time limit for the TLS handshake. The other checks at the start of a connection have the
   * same limit.
   */
  static final int HANDSHAKE_SECONDS = 5;

  /** The time limit for sending TLS's close_notify message when a connection is closed. */
  private static final int CLOSE_NOTIFY_MILLIS = 500;

  private static final AttributeKey<Boolean> PASSED = AttributeKey.valueOf(TlsGate.class, "passed");
  private static final Logger log = LoggerFactory.getLogger(TlsGate.class);

  private final Complaints complaints;
  private boolean failed;

  /** The Netty user event that later handlers receive before a failed connection is closed. */
  public record Failed(String reason) {}

  private TlsGate(Complaints complaints) {
    this.complaints = complaints;
  }

  /** Returns the first handlers of an accepted connection, in pipeline order. */
  public static List<ChannelHandler> accepting(TlsEngines engines, Complaints complaints) {
    return List.of(handler(engines.server().get()), new TlsGate(complaints));
  }

  /**
   * Returns the first handler of an outgoing connection. That handler sets up TLS when the
   * connection is made, because only then is the server's address known.
   */
  public static ChannelHandler connecting(TlsEngines engines, Complaints complaints) {
    return new Connecting(engines, complaints);
  }

  /** Returns whether the peer has presented a trusted certificate. Any thread may call this. */
  public static boolean passed(Channel channel) {
    return Boolean.TRUE.equals(channel.attr(PASSED).get());
  }

  /** Returns whether the connection has ended with a TLS error. Call this on its event loop. */
  static boolean hasFailed(Channel channel) {
    TlsGate gate = channel.pipeline().get(TlsGate.class);
    return gate != null && gate.failed;
  }

  /**
   * Returns the peer's certificate. The result is empty if TLS is not used, or if the handshake has
   * not succeeded yet.
   */
  public static Optional<X509Certificate> peerCertificate(Channel channel) {
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls == null || !passed(channel)) {
      return Optional.empty();
    }
    try {
      return Optional.of((X509Certificate) tls.engine().getSession().getPeerCertificates()[0]);
    } catch (SSLPeerUnverifiedException e) {
      return Optional.empty();
    }
  }

  private static SslHandler handler(SSLEngine engine) {
    SslHandler handler = new SslHandler(engine);
    handler.setHandshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS);
    handler.setCloseNotifyFlushTimeoutMillis(CLOSE_NOTIFY_MILLIS);
    return handler;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent ended) {
      if (ended.isSuccess()) {
        context.channel().attr(PASSED).set(true);
      } else {
        fail(context, ended.cause());
      }
    }
    context.fireUserEventTriggered(event);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (failed || cause instanceof SSLException || cause.getCause() instanceof SSLException) {
      fail(context, cause);
    } else {
      context.fireExceptionCaught(cause);
    }
  }

  private void fail(ChannelHandlerContext context, Throwable cause) {
    if (failed) {
      return; // Netty reports a failed handshake twice, as an event and as an exception.
    }
    failed = true;
    String reason = TlsFailures.of(cause);
    // Do not log a plain close or reset. The peer may be a health check or may have died.
    if (cause instanceof SSLException || !(cause instanceof IOException)) {
      complaints.warn(log, context.channel().remoteAddress(), reason);
    }
    context.fireUserEventTriggered(new Failed(reason));
    context.close();
  }

  /** Replaces itself with an SslHandler and a TlsGate as soon as the server's address is known. */
  private static final class Connecting extends ChannelOutboundHandlerAdapter {
    private final TlsEngines engines;
    private final Complaints complaints;

    Connecting(TlsEngines engines, Complaints complaints) {
      this.engines = engines;
      this.complaints = complaints;
    }

    @Override
    public void connect(
        ChannelHandlerContext context,
        SocketAddress remote,
        SocketAddress local,
        ChannelPromise promise) {
      if (!(remote instanceof InetSocketAddress server)) {
        promise.setFailure(new IllegalArgumentException(remote + " is not an internet address"));
        return;
      }
      ChannelPipeline pipeline = context.pipeline();
      SSLEngine engine = engines.client().engine(server.getHostString(), server.getPort());
      SslHandler tls = handler(engine);
      pipeline.addAfter(context.name(), "tls", tls);
      pipeline.addAfter("tls", "tls-gate", new TlsGate(complaints));
      context.connect(remote, local, promise);
      pipeline.remove(this);
    }
  }
}
