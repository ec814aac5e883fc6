package io.cairn.protocol.channel;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateExpiredException;

/** Explains a TLS failure in a few words for the log. This class has no side effects. */
public final class TlsFailures {
  private static final int LONGEST = 300;

  private TlsFailures() {}

  /** Describes a failed handshake, or a TLS error that broke the connection later. */
  public static String of(Throwable failure) {
    Throwable root = failure;
    for (Throwable at = failure; at != null; at = at.getCause()) {
      if (at instanceof NotSslRecordException) {
        return "it does not speak TLS";
      }
      if (at instanceof SslHandshakeTimeoutException) {
        return "no TLS handshake in " + TlsGate.HANDSHAKE_SECONDS + " s";
      }
      if (at instanceof ClosedChannelException) {
        return "the peer disconnected during the TLS handshake";
      }
      if (at instanceof CertificateExpiredException) {
        return "TLS: the peer's certificate has expired (" + at.getMessage() + ")";
      }
      root = at;
    }
    String message = String.valueOf(root.getMessage());
    if (message.contains("nrecognized SSL message")) { // This is the JDK's wording.
      return "it does not speak TLS";
    }
    if (message.startsWith("Empty client certificate chain")) {
      return "TLS: it shows no certificate";
    }
    // Sanitize the message, because it may contain data from an untrusted peer.
    String line = message.replaceAll("[^ -~]", "?");
    return "TLS: " + (line.length() > LONGEST ? line.substring(0, LONGEST) : line);
  }
}
