package io.cairn.protocol.channel;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Stands before all other handlers until both sides have proved that they know the secret: to those
 * the connection only then becomes active. Sent, in this order:
 *
 * <pre>
 * connecting  preamble of protocol A (8 bytes), random number (32)
 * accepting   preamble of protocol A (8), random number (32)
 * connecting  proof (32)
 * accepting   proof (32)
 * </pre>
 *
 * <p>Whoever is not known hears nothing of a proof. Of the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // closing is told by channelInactive
public final class ProofGate extends AdmissionGate {
  /** Of what comes before what is really spoken. */
  static final FramedPreamble PREAMBLE = new FramedPreamble('A', 1);

  private final SecretProof secret;

  /** As they were when the connection was made. */
  private final List<SecretKeySpec> keys;

  private final byte[] own = SecretProof.random();
  private boolean accepting;
  private byte @Nullable [] peers;

  /** Told to the handlers behind it, as a user event, before the connection is closed. */
  public record Failed(String reason) {}

  ProofGate(SecretProof secret, Complaints complaints) {
    super(complaints);
    this.secret = secret;
    this.keys = secret.keys();
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    accepting = context.channel().parent() != null;
    if (!accepting) {
      greet(context);
    }
    giveTime(context, "no proof of security.agentSecret in " + DEADLINE_SECONDS + " s");
  }

  private void greet(ChannelHandlerContext context) {
    context.writeAndFlush(Unpooled.wrappedBuffer(PREAMBLE.toBytes(), Unpooled.wrappedBuffer(own)));
  }

  @Override
  void judge(ChannelHandlerContext context, ByteBuf in) {
    byte[] theirs = peers;
    if (theirs == null) {
      greeted(context, in);
    } else if (in.readableBytes() >= SecretProof.BYTES) {
      proved(context, theirs, read(in));
    }
  }

  private void greeted(ChannelHandlerContext context, ByteBuf in) {
    if (in.readableBytes() < FramedPreamble.BYTES) {
      return;
    }
    String wrong = PREAMBLE.check(in.slice(in.readerIndex(), FramedPreamble.BYTES));
    if (!wrong.isEmpty()) {
      in.skipBytes(in.readableBytes());
      refuse(context, wrong + ": it does not prove that it knows security.agentSecret");
      return;
    }
    if (in.readableBytes() < FramedPreamble.BYTES + SecretProof.BYTES) {
      return;
    }
    in.skipBytes(FramedPreamble.BYTES);
    byte[] theirs = read(in);
    peers = theirs;
    if (accepting) {
      greet(context);
    } else {
      byte[] proof = secret.proof(keys.get(0), SecretProof.Side.CONNECTING, own, theirs);
      context.writeAndFlush(Unpooled.wrappedBuffer(proof));
    }
  }

  private void proved(ChannelHandlerContext context, byte[] theirs, byte[] proof) {
    SecretKeySpec used = accepting ? provedBy(theirs, proof) : answeredBy(theirs, proof);
    if (used == null) {
      refuse(context, "its security.agentSecret is another");
      return;
    }
    if (accepting) {
      byte[] answer = secret.proof(used, SecretProof.Side.ACCEPTING, theirs, own);
      context.writeAndFlush(Unpooled.wrappedBuffer(answer));
    }
    admit(context, context::fireChannelActive);
  }

  /** The key that the connecting side knows, and wants the answer with; null: none of ours. */
  private @Nullable SecretKeySpec provedBy(byte[] theirs, byte[] proof) {
    SecretKeySpec used = null;
    for (SecretKeySpec key : keys) {
      byte[] expected = secret.proof(key, SecretProof.Side.CONNECTING, theirs, own);
      used = SecretProof.same(expected, proof) ? key : used;
    }
    return used;
  }

  /** Our own first key, if the accepting side knows it too; else null. */
  private @Nullable SecretKeySpec answeredBy(byte[] theirs, byte[] proof) {
    byte[] expected = secret.proof(keys.get(0), SecretProof.Side.ACCEPTING, own, theirs);
    return SecretProof.same(expected, proof) ? keys.get(0) : null;
  }

  private static byte[] read(ByteBuf in) {
    byte[] bytes = new byte[SecretProof.BYTES];
    in.readBytes(bytes);
    return bytes;
  }

  /** What is left of a peer that goes is no message; that it goes is told if we wanted it. */
  @Override
  protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    decode(context, in, out);
    in.skipBytes(in.readableBytes());
    // Not when TLS has failed before.
    if (undecided() && (!accepting || peers != null)) {
      refuse(
          context,
          "it closed before both had proved that they know security.agentSecret: "
              + (accepting || peers == null ? "it may have none" : "it may have another"));
    }
  }

  @Override
  void refusing(ChannelHandlerContext context, String why) {
    context.fireUserEventTriggered(new Failed(why));
  }
}
