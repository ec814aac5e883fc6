package io.cairn.cli.client;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.process.tls.ClientTls;
import io.cairn.process.tls.TlsFileException;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The TLS options of a command: the certificate authorities that identify the cluster, and the
 * client certificate that identifies the user.
 */
final class TlsOptions {
  @Option(
      names = "--authorities",
      paramLabel = "FILE",
      defaultValue = "${env:CAIRN_AUTHORITIES}",
      description = "Use HTTPS, and trust these certificate authorities (PEM).")
  private @Nullable Path authorities;

  @Option(
      names = "--certificate",
      paramLabel = "FILE",
      defaultValue = "${env:CAIRN_CERTIFICATE}",
      description = "The client certificate (PEM); needs its key.")
  private @Nullable Path certificate;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      defaultValue = "${env:CAIRN_KEY}",
      description = "The key of --certificate (PEM, PKCS #8).")
  private @Nullable Path key;

  /**
   * Returns the TLS context from the options, or else from the configuration file. The result is
   * empty if no authorities are given.
   *
   * @throws CliException if a file is invalid or missing
   */
  Optional<SSLContext> context(ClientConfig config) {
    Optional<Path> trusted = Optional.ofNullable(authorities).or(config::authorities);
    Optional<Path> shown = Optional.ofNullable(certificate).or(config::certificate);
    Optional<Path> secret = Optional.ofNullable(key).or(config::key);
    if (shown.isPresent() != secret.isPresent()) {
      throw wrong("a client certificate and its key must be given together");
    }
    if (trusted.isEmpty() && shown.isPresent()) {
      throw wrong("a client certificate needs HTTPS; give --authorities too");
    }
    Optional<ClientTls.Own> own =
        shown.flatMap(file -> secret.map(its -> new ClientTls.Own(file, its)));
    try {
      return trusted.isPresent()
          ? Optional.of(ClientTls.context(trusted.get(), own))
          : Optional.empty();
    } catch (TlsFileException e) {
      throw wrong(e.key() + ": " + e.getMessage());
    }
  }

  private static CliException wrong(String what) {
    return new CliException(ExitCode.USAGE, what);
  }
}
