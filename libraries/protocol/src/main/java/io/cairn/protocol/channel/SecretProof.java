package io.cairn.protocol.channel;

import io.netty.channel.ChannelHandler;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Mutual challenge-response authentication with a shared secret. The secret itself is never sent.
 * Each side first sends a random number. It then sends its <em>proof</em>, which is the HMAC-SHA256
 * (RFC 2104) of both numbers with the secret as the key.
 *
 * <p>The HMAC also covers whether the sender is the connecting or the accepting side, so a proof
 * cannot be reflected to its sender. It covers the letter that identifies the port's protocol too,
 * so a proof cannot be reused on another port.
 *
 * <p>The handshake authenticates the peers when the connection is opened. It does not protect the
 * data that follows. That protection requires TLS. This class is thread-safe.
 */
public final class SecretProof {
  /** The length of a random number and of a proof. */
  static final int BYTES = 32;

  /** The minimum length of a secret. A shorter one could be found by brute force. */
  private static final int MIN_KEY_BYTES = 16;

  private static final String ALGORITHM = "HmacSHA256";
  private static final SecureRandom RANDOM = new SecureRandom();

  private final ProofKeys keys;
  private final char protocol;
  private final Complaints complaints = new Complaints(System::nanoTime);

  /** The side of a connection that makes a proof. */
  enum Side {
    /** The side that opened the connection. It sends its proof first. */
    CONNECTING,
    /** The side that accepted the connection. */
    ACCEPTING
  }

  /**
   * Creates an instance and checks the length of the secrets.
   *
   * @param keys the secrets. The accepting side must know the connecting side's first secret.
   * @param protocol the letter that identifies the protocol which is spoken after the handshake
   */
  public SecretProof(ProofKeys keys, char protocol) {
    this.keys = keys;
    this.protocol = protocol;
    keys();
  }

  /** Returns the currently valid keys. This side uses the first for its own proof. */
  List<SecretKeySpec> keys() {
    return keys.current().stream().map(SecretProof::key).toList();
  }

  private static SecretKeySpec key(byte[] secret) {
    if (secret.length < MIN_KEY_BYTES) {
      throw new IllegalArgumentException("a secret must have at least " + MIN_KEY_BYTES + " bytes");
    }
    return new SecretKeySpec(secret, ALGORITHM);
  }

  /**
   * Returns the handshake handler for one new connection. It must come before all handlers that
   * should see only authenticated data.
   */
  public ChannelHandler gate() {
    return new ProofGate(this, complaints);
  }

  static byte[] random() {
    byte[] bytes = new byte[BYTES];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  /** Computes one side's proof from a key and the two random numbers. */
  byte[] proof(SecretKeySpec key, Side side, byte[] connecting, byte[] accepting) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      String label = "cairn proof 1 " + protocol + " " + side + " ";
      mac.update(label.getBytes(StandardCharsets.US_ASCII));
      mac.update(connecting);
      return mac.doFinal(accepting);
    } catch (NoSuchAlgorithmException | InvalidKeyException e) {
      throw new IllegalStateException(e); // Every JDK supports this algorithm and this kind of key.
    }
  }

  /** Compares two proofs in constant time. */
  static boolean same(byte[] one, byte[] other) {
    return MessageDigest.isEqual(one, other);
  }
}
