package io.cairn.process.tls;

import io.cairn.process.config.ConfigException;
import io.cairn.process.config.ConfigSection;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The section {@code tls} of a process's configuration.
 *
 * @param certificate a PEM file with the process's certificate and any intermediate certificates
 * @param key a PEM file with the certificate's unencrypted PKCS #8 key
 * @param authorities a PEM file with one or more trusted certificate authorities
 * @param self the identity that the certificate must have
 * @param hosts the host names or IP addresses at which this process is reached. The certificate
 *     must name all of them.
 */
public record TlsSettings(
    Path certificate, Path key, Path authorities, PeerName self, List<String> hosts) {
  /** Copies the list. */
  public TlsSettings {
    hosts = List.copyOf(hosts);
  }

  /**
   * Reads the section and checks its files, or returns empty if the section is absent. The private
   * key must belong to the certificate. The certificate must be currently valid, signed by a
   * trusted authority, and issued to this process. If the process obtains its certificate by
   * itself, only the authorities are checked here.
   *
   * @param top the top-level section of the configuration
   * @throws ConfigException if a file is unusable or one of these checks fails
   */
  public static Optional<TlsSettings> read(ConfigSection top, PeerName self, List<String> hosts) {
    boolean automatic = top.has(CertificateRenewal.SECTION);
    if (automatic && !top.has("tls")) {
      throw top.invalid(CertificateRenewal.SECTION, "needs the section tls, which names the files");
    }
    return top.sectionIfPresent("tls").map(section -> read(section, self, hosts, automatic));
  }

  /**
   * If TLS is configured, rejects host names for which Java cannot verify a certificate.
   *
   * @param key the configuration key that names the hosts
   * @throws ConfigException with advice on how to rename the host
   */
  public static void requireVerifiable(ConfigSection top, String key, Collection<String> hosts) {
    if (top.has("tls")) {
      for (String host : hosts) {
        HostName.refusal(host)
            .ifPresent(
                why -> {
                  throw top.invalid(key, why);
                });
      }
    }
  }

  private static TlsSettings read(
      ConfigSection section, PeerName self, List<String> hosts, boolean automatic) {
    TlsSettings settings =
        new TlsSettings(
            path(section, "certificate"),
            path(section, "key"),
            path(section, "authorities"),
            self,
            hosts);
    try {
      Credentials unused =
          automatic ? Credentials.trustOnly(settings.authorities()) : settings.load(Instant.now());
      return settings;
    } catch (TlsFileException e) {
      throw section.invalid(e.key(), String.valueOf(e.getMessage()));
    }
  }

  /** Reads the files and checks the certificate. */
  Credentials load(Instant now) throws TlsFileException {
    Credentials credentials = read();
    CertificateCheck.check(credentials, this, now);
    return credentials;
  }

  /** Reads the files without checking the certificate. */
  Credentials read() throws TlsFileException {
    return Credentials.read(certificate, key, authorities);
  }

  private static Path path(ConfigSection section, String key) {
    return section.path(key).toAbsolutePath().normalize();
  }
}
