package io.cairn.protocol.channel;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;

/**
 * Exchanges the preambles of a connection. A preamble is the first eight bytes that each side
 * sends, and names the protocol and its version. This handler sends the local preamble, checks the
 * peer's preamble, and then removes itself from the pipeline. Later handlers receive nothing until
 * then. A peer that sends no preamble in time is disconnected.
 */
@SuppressWarnings("FutureReturnValueIgnored") // No caller waits for a close to finish.
final class PreambleGate extends AdmissionGate {

  /** The Netty user event that signals that the preamble has been accepted. */
  static final Object PASSED = new Object();

  private final FramedPreamble preamble;

  PreambleGate(FramedPreamble preamble, Complaints complaints) {
    super(complaints);
    this.preamble = preamble;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    context.writeAndFlush(preamble.toBytes());
    startDeadline(context, "the peer sent no preamble in " + DEADLINE_SECONDS + " s");
    context.fireChannelActive();
  }

  @Override
  void judge(ChannelHandlerContext context, ByteBuf in) {
    if (in.readableBytes() < FramedPreamble.BYTES) {
      return;
    }
    String wrong = preamble.check(in);
    if (!wrong.isEmpty()) {
      in.skipBytes(in.readableBytes());
      refuse(context, wrong);
      return;
    }
    admit(context, () -> context.fireUserEventTriggered(PASSED));
  }

  /**
   * Handles a peer that closes the connection before its preamble is complete. A warning is logged
   * if the peer sent a part of the preamble, or if the peer is a server that sent nothing. A client
   * that sent nothing causes no warning, because it may be a health check.
   */
  @Override
  protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    decode(context, in, out);
    if (context.isRemoved()) {
      return;
    }
    if (in.isReadable()) {
      in.skipBytes(in.readableBytes());
      refuse(context, "the peer closed in the middle of the preamble");
    } else if (undecided()
        && connecting(context)
        && preamble.proof() == null
        && !TlsGate.hasFailed(context.channel())) {
      refuse(
          context,
          "it disconnected without sending anything: "
              + "it may require security.agentSecret, which this process does not have");
    }
  }

  private static boolean connecting(ChannelHandlerContext context) {
    return context.channel().parent() == null;
  }
}
