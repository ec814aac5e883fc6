package io.cairn.protocol.channel;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The base class of Netty handlers that check a peer's first bytes. If the check passes, the
 * handler removes itself from the pipeline. If the check fails or takes more than {@link
 * #DEADLINE_SECONDS} seconds, the handler logs one line and closes the connection. The handler runs
 * only on the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // No caller waits for a close to finish.
abstract class AdmissionGate extends ByteToMessageDecoder {
  static final int DEADLINE_SECONDS = 5;

  private final Complaints complaints;
  private boolean refused;
  private @Nullable ScheduledFuture<?> deadline;

  AdmissionGate(Complaints complaints) {
    this.complaints = complaints;
  }

  /** Checks the bytes received so far. It is not called again after a refusal. */
  abstract void judge(ChannelHandlerContext context, ByteBuf in);

  /** A hook that runs before a refused peer's connection is closed. */
  void refusing(ChannelHandlerContext context, String why) {}

  /**
   * Starts the timer for the check. If the timer expires, the peer is refused with the given
   * reason.
   */
  final void startDeadline(ChannelHandlerContext context, String why) {
    deadline =
        context.executor().schedule(() -> refuse(context, why), DEADLINE_SECONDS, TimeUnit.SECONDS);
  }

  /**
   * Returns whether the timer is running, which means that the peer is neither admitted nor refused
   * yet.
   */
  final boolean undecided() {
    return deadline != null;
  }

  /** Admits the peer. Any further bytes that were already read go to the next handlers. */
  final void admit(ChannelHandlerContext context, Runnable notifyNext) {
    cancelDeadline();
    notifyNext.run();
    context.pipeline().remove(this);
  }

  final void refuse(ChannelHandlerContext context, String why) {
    if (!refused) {
      refused = true;
      cancelDeadline();
      complaints.warn(LoggerFactory.getLogger(getClass()), context.channel().remoteAddress(), why);
      refusing(context, why);
      context.close();
    }
  }

  @Override
  protected final void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (refused) {
      in.skipBytes(in.readableBytes());
    } else {
      judge(context, in);
    }
  }

  @Override
  protected final void handlerRemoved0(ChannelHandlerContext context) {
    cancelDeadline();
  }

  private void cancelDeadline() {
    if (deadline != null) {
      deadline.cancel(false);
      deadline = null;
    }
  }
}
