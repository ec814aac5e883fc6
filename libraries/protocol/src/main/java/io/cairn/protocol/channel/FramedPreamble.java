package io.cairn.protocol.channel;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The first eight bytes that each side of a connection sends: {@code CAIRN}, a letter for the
 * protocol, and the protocol's version as two big-endian bytes.
 *
 * @param protocol an upper-case ASCII letter, such as {@code S} for sessions
 * @param version the protocol's version, from 1 to 65,535
 * @param proof the handshake in which both sides prove that they know the shared secret, or null
 *     for none. The preamble is the first thing that is sent after this handshake.
 */
public record FramedPreamble(char protocol, int version, @Nullable SecretProof proof) {

  /** The preamble of sessions between agents and coordinators. */
  public static final FramedPreamble SESSION = new FramedPreamble('S', 1);

  static final int BYTES = 8;
  private static final byte[] MAGIC = "CAIRN".getBytes(StandardCharsets.US_ASCII);

  public FramedPreamble {
    if (protocol < 'A' || protocol > 'Z') {
      throw new IllegalArgumentException("protocol letter must be A to Z, is " + protocol);
    }
    if (version < 1 || version > 0xFFFF) {
      throw new IllegalArgumentException("version must be 1 to 65535, is " + version);
    }
  }

  /** Creates a preamble that requires no authentication. */
  public FramedPreamble(char protocol, int version) {
    this(protocol, version, null);
  }

  /**
   * Returns a copy that requires both sides to prove first that they know a shared secret.
   *
   * @param secrets the accepted secrets, or empty to require no proof
   */
  public FramedPreamble provenBy(Optional<ProofKeys> secrets) {
    return new FramedPreamble(
        protocol, version, secrets.map(keys -> new SecretProof(keys, protocol)).orElse(null));
  }

  ByteBuf toBytes() {
    return Unpooled.buffer(BYTES).writeBytes(MAGIC).writeByte(protocol).writeShort(version);
  }

  /**
   * Reads eight bytes and compares them with this preamble.
   *
   * @return a description of the mismatch, or an empty string if they match
   */
  String check(ByteBuf bytes) {
    for (byte expected : MAGIC) {
      if (bytes.readByte() != expected) {
        return "the peer does not speak Cairn's protocol";
      }
    }
    char theirProtocol = (char) bytes.readUnsignedByte();
    int theirVersion = bytes.readUnsignedShort();
    if (theirProtocol == ProofGate.PREAMBLE.protocol() && theirProtocol != protocol) {
      return "the peer wants a proof of security.agentSecret, which this process does not have";
    }
    if (theirProtocol != protocol) {
      return "the peer speaks protocol "
          + shown(theirProtocol)
          + ", but this port is for '"
          + protocol
          + "'";
    }
    if (theirVersion != version) {
      return "the peer speaks version "
          + theirVersion
          + " of the protocol, but this process speaks version "
          + version
          + ": run the same release on both";
    }
    return "";
  }

  /**
   * Formats the protocol byte that an untrusted peer has sent, for the log. An upper-case letter is
   * shown as it is, and any other byte is shown as a number.
   */
  private static String shown(char protocol) {
    return protocol >= 'A' && protocol <= 'Z' ? "'" + protocol + "'" : "number " + (int) protocol;
  }
}
