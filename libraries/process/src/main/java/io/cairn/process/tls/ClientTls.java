package io.cairn.process.tls;

import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Creates TLS contexts for short-lived clients such as the CLI. The certificate and key files are
 * read only once, and are not reloaded when they change.
 */
public final class ClientTls {
  private ClientTls() {}

  /**
   * The files of a client's own certificate.
   *
   * @param certificate a PEM file with the certificate and any intermediate certificates
   * @param key a PEM file with the unencrypted PKCS #8 key
   */
  public record Own(Path certificate, Path key) {}

  /**
   * Reads the files and returns a context.
   *
   * @param authorities a PEM file with the authorities that are trusted to sign server certificates
   * @param own the client's certificate, if it presents one
   * @throws TlsFileException if a file cannot be used
   */
  public static SSLContext context(Path authorities, Optional<Own> own) throws TlsFileException {
    Credentials credentials =
        own.isPresent()
            ? Credentials.read(own.get().certificate(), own.get().key(), authorities)
            : Credentials.trustOnly(authorities);
    return Contexts.of(credentials, Peers.ANY);
  }

  /**
   * Returns a context without a certificate that accepts only coordinators as servers.
   *
   * @throws TlsFileException if the file cannot be used
   */
  public static SSLContext ofCoordinators(Path authorities) throws TlsFileException {
    return Contexts.of(Credentials.trustOnly(authorities), Peers.COORDINATORS);
  }

  /**
   * Returns an empty context for an HTTP client that never uses TLS. Without a context, the client
   * would create the JDK's default context, which loads all public certificate authorities. Loading
   * them would take a tenth of a coordinator's start-up time.
   */
  public static SSLContext unused() {
    return new SSLContext(new NoTls(), null, "none") {};
  }
}
