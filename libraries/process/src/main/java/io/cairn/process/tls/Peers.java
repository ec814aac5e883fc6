package io.cairn.process.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

/**
 * The kinds of peers that a TLS connection accepts. A peer's certificate states its kind. A peer
 * can be a coordinator, for example, or an <i>agent</i>, which is a process that runs tasks.
 */
public enum Peers {
  /** Accepts only coordinators. Agents and coordinators use this to connect to a coordinator. */
  COORDINATORS(PeerName.COORDINATOR),
  /**
   * Accepts only agents. This is used between agents, and on the port at which a coordinator
   * accepts connections from agents.
   */
  AGENTS(PeerName.AGENT),
  /** Accepts any certificate that a trusted authority has signed. */
  ANY("");

  private final String kind;

  Peers(String kind) {
    this.kind = kind;
  }

  /**
   * Rejects a certificate whose kind of peer is not accepted. The certificate must already have
   * been verified.
   */
  void check(X509Certificate certificate) throws CertificateException {
    PeerName peer = PeerName.of(certificate);
    if (!kind.isEmpty() && !peer.kind().equals(kind)) {
      throw new CertificateException(
          "only a certificate with OU="
              + kind
              + " is accepted here, but this certificate is "
              + printed(peer));
    }
  }

  /** Shortens and sanitizes a name, because it comes from the peer and ends up in the log. */
  private static String printed(PeerName peer) {
    String text = "for " + peer;
    return (text.length() > 100 ? text.substring(0, 100) : text).replaceAll("[^ -~]", "?");
  }
}
