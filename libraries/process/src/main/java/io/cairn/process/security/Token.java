package io.cairn.process.security;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Creates and hashes bearer tokens. A token consists of {@code cairn_} and 256 random bits. Unlike
 * a password, such a token cannot be guessed from its hash. A single round of SHA-256 is therefore
 * enough to store it safely.
 */
public final class Token {
  /** The prefix of every token. Tools that scan for leaked secrets can recognize a token by it. */
  public static final String PREFIX = "cairn_";

  private static final int RANDOM_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private Token() {}

  /** Returns a new random token. */
  public static String create() {
    byte[] bytes = new byte[RANDOM_BYTES];
    RANDOM.nextBytes(bytes);
    return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /** Returns the form in which a token is stored: its SHA-256 hash as 64 hexadecimal digits. */
  public static String hash(String token) {
    return HexFormat.of().formatHex(digest(token));
  }

  static byte[] digest(String token) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // Every JDK supports SHA-256.
    }
  }
}
