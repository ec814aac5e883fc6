package io.cairn.process.tls;

import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats PEM, the text format of keys and certificates (RFC 7468). This class has no
 * side effects.
 *
 * <p>Every command with TLS reads such files. Bouncy Castle could do that too, but Java verifies
 * the signature of its jar at the first use, which would slow down each command.
 */
final class Pem {
  static final String CERTIFICATE = "CERTIFICATE";

  /** The label of an unencrypted PKCS #8 key. */
  static final String KEY = "PRIVATE KEY";

  private static final int LINE = 64;
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\\s]*)-----END \\1-----");

  private Pem() {}

  /** The label and content between a BEGIN line and its END line. */
  record Block(String label, String base64) {
    byte[] content() {
      return Base64.getDecoder().decode(base64);
    }
  }

  /**
   * Returns all blocks of a text, and ignores any text between them.
   *
   * @throws IllegalArgumentException if a block is not valid Base64
   */
  static List<Block> blocks(String text) {
    List<Block> found = new ArrayList<>();
    Matcher matcher = BLOCK.matcher(text);
    while (matcher.find()) {
      Block block = new Block(matcher.group(1), matcher.group(2).replaceAll("\\s", ""));
      byte[] unused = block.content(); // Decode now, to detect invalid Base64.
      found.add(block);
    }
    return found;
  }

  static String of(X509Certificate certificate) {
    try {
      return block(CERTIFICATE, certificate.getEncoded());
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException(e);
    }
  }

  static String block(String label, byte[] content) {
    byte[] newline = "\n".getBytes(StandardCharsets.US_ASCII);
    String lines = Base64.getMimeEncoder(LINE, newline).encodeToString(content);
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
  }
}
