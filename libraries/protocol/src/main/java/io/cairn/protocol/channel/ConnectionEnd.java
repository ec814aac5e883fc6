package io.cairn.protocol.channel;

import com.google.protobuf.MessageLite;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.channels.ClosedChannelException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last handler of a connection's pipeline. It translates Netty's events into calls of a {@link
 * ConnectionHandler}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // No caller waits for a close to finish.
final class ConnectionEnd<I extends MessageLite, O extends MessageLite>
    extends ChannelInboundHandlerAdapter {

  private static final Logger log = LoggerFactory.getLogger(ConnectionEnd.class);

  private final ConnectionHandler<I, O> handler;
  private final Complaints complaints;
  private @Nullable FramedConnection<O> connection;
  private String reason = "the peer closed the connection";
  private boolean broken;

  ConnectionEnd(ConnectionHandler<I, O> handler, Complaints complaints) {
    this.handler = handler;
    this.complaints = complaints;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event == PreambleGate.PASSED) {
      connection = new NettyConnection<>(context.channel());
      handler.onOpen(connection);
    } else if (event instanceof TlsGate.Failed failed) {
      broken = true; // TlsGate has already logged the failure.
      reason = failed.reason();
    } else if (event instanceof ProofGate.Failed failed && failed.isMismatch()) {
      TlsGate.peerCertificate(context.channel()).ifPresent(handler::onWrongSecret);
      context.fireUserEventTriggered(event);
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  @Override
  @SuppressWarnings("unchecked") // The preceding decoder produces only messages of type I.
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (connection != null && !broken) {
      handler.onMessage(connection, (I) message);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (connection != null) {
      handler.onWritabilityChanged(connection);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (connection != null) {
      FramedConnection<O> closed = connection;
      connection = null;
      handler.onClosed(closed, reason);
    }
  }

  /**
   * Logs the first error and closes the connection. Any frames read after the error are dropped.
   */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof ClosedChannelException) {
      return; // A write hit a closed connection. The close itself is reported elsewhere.
    }
    if (!broken) {
      broken = true;
      reason = String.valueOf(cause);
      complaints.warn(log, context.channel().remoteAddress(), reason);
      context.close();
    }
  }
}
