package io.cairn.protocol.channel;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Runs the handshake in which both sides prove that they know the shared secret (see {@link
 * SecretProof}). Later handlers see the connection become active only after that. The two sides
 * send these messages, with sizes in bytes:
 *
 * <pre>
 * connecting  preamble of protocol A (8), random number (32)
 * accepting   preamble of protocol A (8), random number (32)
 * connecting  proof (32)
 * accepting   proof (32)
 * </pre>
 *
 * <p>The accepting side sends its proof only after it has verified the peer's proof. This handler
 * runs only on the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // No caller waits for a close to finish.
public final class ProofGate extends AdmissionGate {
  /**
   * The eight bytes that identify this handshake as protocol A. The actual protocol sends its own
   * preamble after the handshake.
   */
  static final FramedPreamble PREAMBLE = new FramedPreamble('A', 1);

  private static final String DIFFERS = "its security.agentSecret differs from the local one";
  private static final String NO_PROOF =
      ", so it does not prove that it knows security.agentSecret";

  private final SecretProof secret;

  /** The keys that were valid when the connection was opened. */
  private final List<SecretKeySpec> keys;

  private final byte[] own = SecretProof.random();
  private boolean accepting;
  private byte @Nullable [] peers;

  /** The Netty user event that later handlers receive before a refused connection is closed. */
  public record Failed(String reason) {
    /** Returns whether the peer has another secret or none, and has not just been slow or gone. */
    boolean isMismatch() {
      return reason.equals(DIFFERS) || reason.endsWith(NO_PROOF);
    }
  }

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
    startDeadline(context, "no proof of security.agentSecret in " + DEADLINE_SECONDS + " s");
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
      refuse(context, wrong + NO_PROOF);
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
      refuse(context, DIFFERS);
      return;
    }
    if (accepting) {
      byte[] answer = secret.proof(used, SecretProof.Side.ACCEPTING, theirs, own);
      context.writeAndFlush(Unpooled.wrappedBuffer(answer));
    }
    admit(context, context::fireChannelActive);
  }

  /** Returns the key that the connecting side used for its proof, or null if no key matches. */
  private @Nullable SecretKeySpec provedBy(byte[] theirs, byte[] proof) {
    SecretKeySpec used = null;
    for (SecretKeySpec key : keys) {
      byte[] expected = secret.proof(key, SecretProof.Side.CONNECTING, theirs, own);
      used = SecretProof.same(expected, proof) ? key : used;
    }
    return used;
  }

  /**
   * Checks the accepting side's proof, which must be made with this side's first key. Returns that
   * key, or null if the proof is wrong.
   */
  private @Nullable SecretKeySpec answeredBy(byte[] theirs, byte[] proof) {
    byte[] expected = secret.proof(keys.get(0), SecretProof.Side.ACCEPTING, own, theirs);
    return SecretProof.same(expected, proof) ? keys.get(0) : null;
  }

  private static byte[] read(ByteBuf in) {
    byte[] bytes = new byte[SecretProof.BYTES];
    in.readBytes(bytes);
    return bytes;
  }

  /**
   * Discards the remaining bytes of a connection that has closed during the handshake. A warning is
   * logged if this side opened the connection, or if the peer had already begun the handshake.
   */
  @Override
  protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    decode(context, in, out);
    in.skipBytes(in.readableBytes());
    // If the TLS handshake failed before this handshake could begin, undecided() is false and
    // nothing is logged here.
    if (undecided() && (!accepting || peers != null)) {
      refuse(
          context,
          "the peer disconnected before both sides had proved that they know security.agentSecret: "
              + (accepting || peers == null
                  ? "it may have no secret configured"
                  : "it may have a different secret"));
    }
  }

  @Override
  void refusing(ChannelHandlerContext context, String why) {
    context.fireUserEventTriggered(new Failed(why));
  }
}
