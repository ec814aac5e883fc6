package io.cairn.agent.channel;

import io.cairn.process.tls.PeerName;
import io.cairn.protocol.channel.TlsGate;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.ScheduledFuture;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Performs the handshake at the start of a data connection. Each side sends a preamble, which
 * consists of the magic bytes {@code CAIRNDAT}, the protocol version (2 bytes), its cluster id and
 * its agent id. Each id is encoded as its length (1 byte), followed by its text in UTF-8. The
 * accepting side answers only if the peer's preamble is valid.
 *
 * <p>After the handshake, this handler fires a {@link Peer} event and removes itself from the
 * pipeline. Only the connection's event loop may use this class.
 */
final class Preamble extends ByteToMessageDecoder {
  static final int VERSION = 1;

  private static final byte[] MAGIC = "CAIRNDAT".getBytes(StandardCharsets.US_ASCII);
  private static final int LONGEST_ID = 64;
  private static final int DEADLINE_SECONDS = 10;

  private final Supplier<String> clusterId;
  private final String agentId;
  private final boolean accepting;
  private @Nullable ScheduledFuture<?> deadline;

  /** The pipeline event that announces a successful handshake and names the other agent. */
  record Peer(String agentId) {}

  /**
   * The letter that identifies this protocol. {@link io.cairn.protocol.channel.FramedPreamble} has
   * such letters for the other protocols. When a peer proves that it knows the shared secret, the
   * proof includes this letter, so that it is not valid for another protocol.
   */
  static final char PROTOCOL = 'D';

  private static final byte[] PROOF = "CAIRNA".getBytes(StandardCharsets.US_ASCII);

  Preamble(Supplier<String> clusterId, String agentId, boolean accepting) {
    this.clusterId = clusterId;
    this.agentId = agentId;
    this.accepting = accepting;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) throws Exception {
    if (!accepting) {
      send(ctx);
    }
    deadline =
        ctx.executor()
            .schedule(
                () ->
                    ctx.fireExceptionCaught(
                        new ProtocolViolation(
                            "no complete preamble was received within " + DEADLINE_SECONDS + " s")),
                DEADLINE_SECONDS,
                TimeUnit.SECONDS);
    super.channelActive(ctx);
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
      throws ProtocolViolation {
    // Wrong magic bytes are rejected at once, without waiting for a whole preamble.
    for (int i = 0; i < Math.min(MAGIC.length, in.readableBytes()); i++) {
      if (in.getByte(in.readerIndex() + i) != MAGIC[i]) {
        throw new ProtocolViolation(
            wantsProof(in)
                ? "the peer requires a proof of security.agentSecret, which this agent"
                    + " does not have"
                : "this is not a Cairn data connection");
      }
    }
    in.markReaderIndex();
    if (in.readableBytes() < MAGIC.length + Short.BYTES) {
      return;
    }
    int version = in.skipBytes(MAGIC.length).readUnsignedShort();
    if (version != VERSION) {
      throw new ProtocolViolation(
          "the peer speaks version "
              + version
              + " of the data protocol, but this agent speaks version "
              + VERSION
              + ": run the same release on both");
    }
    String cluster = readId(in);
    String peer = cluster.isEmpty() ? "" : readId(in);
    if (peer.isEmpty()) {
      in.resetReaderIndex();
      return;
    }
    String own = clusterId.get();
    if (!cluster.equals(own)) {
      throw new ProtocolViolation(
          "agent "
              + peer
              + " belongs to cluster "
              + cluster
              + ", but this agent belongs to "
              + own);
    }
    requireOwnCertificate(ctx, peer);
    if (accepting) {
      send(ctx);
    }
    ctx.fireUserEventTriggered(new Peer(peer));
    ctx.pipeline().remove(this);
  }

  /** Checks that the peer's TLS certificate, if there is one, was issued for its agent id. */
  private static void requireOwnCertificate(ChannelHandlerContext ctx, String peer)
      throws ProtocolViolation {
    Optional<X509Certificate> shown = TlsGate.peerCertificate(ctx.channel());
    if (shown.isPresent() && !PeerName.of(shown.get()).id().equals(peer)) {
      throw new ProtocolViolation(
          "the peer claims to be agent " + peer + ", but its certificate does not say so");
    }
  }

  private static boolean wantsProof(ByteBuf in) {
    int length = Math.min(PROOF.length, in.readableBytes());
    byte[] begin = ByteBufUtil.getBytes(in, in.readerIndex(), length);
    return Arrays.equals(begin, PROOF);
  }

  @Override
  protected void handlerRemoved0(ChannelHandlerContext ctx) {
    if (deadline != null) {
      deadline.cancel(false);
    }
  }

  private void send(ChannelHandlerContext ctx) {
    ByteBuf out = ctx.alloc().buffer().writeBytes(MAGIC).writeShort(VERSION);
    for (String id : List.of(clusterId.get(), agentId)) {
      byte[] bytes = id.getBytes(StandardCharsets.UTF_8);
      out.writeByte(bytes.length).writeBytes(bytes);
    }
    DataFrame.write(ctx, out);
  }

  /** Reads an id, or returns the empty string if the id has not arrived completely. */
  private static String readId(ByteBuf in) throws ProtocolViolation {
    if (!in.isReadable()) {
      return "";
    }
    int length = in.readUnsignedByte();
    if (length == 0 || length > LONGEST_ID) {
      throw new ProtocolViolation("the preamble has an invalid id of " + length + " bytes");
    }
    if (in.readableBytes() < length) {
      return "";
    }
    return in.readCharSequence(length, StandardCharsets.UTF_8).toString();
  }
}
