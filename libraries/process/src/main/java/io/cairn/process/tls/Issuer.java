package io.cairn.process.tls;

import io.cairn.process.config.ConfigSection;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Issues the certificates of processes with an authority whose files a coordinator has. The files
 * are read for each certificate, so they can be replaced while the coordinator runs.
 *
 * @param certificate a PEM file with the authority's certificate, and any above it
 * @param key a PEM file with the authority's key
 * @param lifetime how long the issued certificates are valid
 */
public record Issuer(Path certificate, Path key, Duration lifetime) {
  /** A certificate is valid from this long before it is issued, because clocks differ. */
  static final Duration BACKDATED = Duration.ofMinutes(5);

  /** With this lifetime, a certificate is renewed before the warning that it expires in 14 days. */
  private static final int DEFAULT_DAYS = 30;

  private static final int MAX_DAYS = 3_650;

  /**
   * Reads the keys of the section {@code certificates} that describe the authority.
   *
   * @throws ConfigException if its files cannot be used
   */
  public static Issuer read(ConfigSection section) {
    Issuer issuer =
        new Issuer(
            section.path("authorityCertificate"),
            section.path("authorityKey"),
            Duration.ofDays(section.integer("lifetimeDays", 1, MAX_DAYS, DEFAULT_DAYS)));
    try {
      var unused = CertificateAuthority.read(issuer.certificate(), issuer.key());
    } catch (TlsFileException e) {
      throw section.invalid(
          e.key().equals("key") ? "authorityKey" : "authorityCertificate",
          String.valueOf(e.getMessage()));
    }
    return issuer;
  }

  /**
   * Checks that each of these texts can be a host in a certificate.
   *
   * @throws IllegalArgumentException if one cannot
   */
  public static void checkHosts(List<String> hosts) {
    hosts.forEach(
        host -> {
          var unused = HostName.encoded(host);
        });
  }

  /** Returns a certificate for a process, followed by any intermediate ones, in PEM format. */
  public String certify(PeerName process, PublicKey own, List<String> hosts, Instant now)
      throws IOException {
    try {
      CertificateAuthority authority = CertificateAuthority.read(certificate, key);
      var validity = new CertificateAuthority.Validity(now.minus(BACKDATED), now.plus(lifetime));
      StringBuilder pem =
          new StringBuilder(Pem.of(authority.certify(process, own, hosts, validity)));
      for (X509Certificate above : Credentials.certificates("certificate", certificate)) {
        if (!above.getSubjectX500Principal().equals(above.getIssuerX500Principal())) {
          pem.append(Pem.of(above));
        }
      }
      return pem.toString();
    } catch (TlsFileException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
