package io.cairn.agent.channel;

import io.cairn.protocol.channel.ProofGate;
import io.cairn.protocol.channel.TlsGate;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The base class for both ends of a data connection. It splits the input into frames, sends pings,
 * and logs one line when it closes the connection because of an error. Only the connection's event
 * loop may use this class.
 */
abstract class FrameHandler extends SimpleChannelInboundHandler<ByteBuf> {
  private static final Logger log = LoggerFactory.getLogger(FrameHandler.class);

  /**
   * The maximum number of frames that are written with one system call. Batching matters because a
   * barrier causes one frame for each channel.
   */
  private static final int FRAMES_AT_ONCE = 256;

  private String peer = "an agent not known yet";
  private String ended = "closed by the peer";
  private boolean explained;
  private boolean timedOut;

  /**
   * Adds all handlers to the pipeline of a new connection.
   *
   * @param before the handlers for TLS and for authentication with a shared secret, if any
   */
  static void fill(
      ChannelPipeline pipeline,
      List<ChannelHandler> before,
      Preamble preamble,
      FrameHandler frames) {
    pipeline.addLast(before.toArray(ChannelHandler[]::new));
    pipeline.addLast(new FlushConsolidationHandler(FRAMES_AT_ONCE, true));
    pipeline.addLast(
        new IdleStateHandler(
            ChannelLimits.DEAD_AFTER.toMillis(),
            ChannelLimits.PING_AFTER.toMillis(),
            0,
            TimeUnit.MILLISECONDS));
    pipeline.addLast(preamble);
    pipeline.addLast(
        new LengthFieldBasedFrameDecoder(
            ChannelLimits.MAX_FRAME_BYTES, 0, Integer.BYTES, 0, Integer.BYTES));
    pipeline.addLast(frames);
  }

  /** Is called when the peer's preamble has been accepted. Frames may be sent from then on. */
  abstract void ready(ChannelHandlerContext ctx);

  abstract void frame(ChannelHandlerContext ctx, byte type, int channel, ByteBuf rest)
      throws ProtocolViolation;

  /** Is called when the connection has been closed, with the reason. */
  abstract void gone(String reason);

  final String peer() {
    return peer;
  }

  /** Returns whether the connection was closed because nothing arrived for too long. */
  final boolean hasTimedOut() {
    return timedOut;
  }

  @Override
  protected final void channelRead0(ChannelHandlerContext ctx, ByteBuf frame)
      throws ProtocolViolation {
    if (explained) {
      return; // The connection is being closed because of an earlier frame from the same read.
    }
    try {
      byte type = frame.readByte();
      int channel = frame.readInt();
      if (type != DataFrame.PING) {
        frame(ctx, type, channel, frame);
      }
    } catch (IndexOutOfBoundsException e) {
      throw new ProtocolViolation("a frame is too short");
    }
    if (frame.isReadable()) {
      throw new ProtocolViolation("a frame is too long by " + frame.readableBytes());
    }
  }

  @Override
  public final void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof Preamble.Peer known) {
      peer = "agent " + known.agentId();
      ready(ctx);
    } else if (event instanceof ProofGate.Failed failed) {
      explained = true; // ProofGate has reported the failure.
      ended = failed.reason();
    } else if (event instanceof TlsGate.Failed failed) {
      explained = true; // TlsGate has reported the failure.
      ended = failed.reason();
    } else if (event instanceof IdleStateEvent idle) {
      if (idle.state() == IdleState.READER_IDLE) {
        timedOut = true;
        end(ctx, "nothing was received for " + ChannelLimits.DEAD_AFTER.toSeconds() + " s");
      } else if (ctx.pipeline().get(Preamble.class) == null) {
        DataFrame.write(ctx, DataFrame.ping(ctx.alloc()));
      }
    }
  }

  @Override
  public final void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    Throwable root = cause.getCause() == null ? cause : cause.getCause();
    end(ctx, String.valueOf(root.getMessage()));
  }

  @Override
  public final void channelInactive(ChannelHandlerContext ctx) {
    gone("data connection with " + peer + " (" + ctx.channel().remoteAddress() + "): " + ended);
  }

  private void end(ChannelHandlerContext ctx, String reason) {
    if (!explained) {
      explained = true;
      ended = reason;
      log.warn(
          "data connection with {} ({}) closed: {}", peer, ctx.channel().remoteAddress(), reason);
    }
    ChannelFuture unused = ctx.close();
  }
}
