package io.cairn.cli.tls;

import io.cairn.process.tls.CertificateAuthority;
import io.cairn.process.tls.PemFiles;
import io.cairn.process.tls.TlsFileException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The directory with the certificate and the private key of a certificate authority. Only the owner
 * may read the key file.
 */
final class AuthorityDirectory {
  private final Path directory;

  AuthorityDirectory(Path directory) {
    this.directory = directory;
  }

  Path path() {
    return directory;
  }

  Path authorities() {
    return directory.resolve("authorities.pem");
  }

  Path authorityKey() {
    return directory.resolve("authority.key");
  }

  /**
   * Writes the files of a new authority. An existing authority is never replaced.
   *
   * @throws IOException if the directory already contains an authority
   */
  void create(CertificateAuthority authority) throws IOException {
    if (Files.exists(authorities()) || Files.exists(authorityKey())) {
      throw new FileAlreadyExistsException(
          directory + " already contains a certificate authority; choose another directory");
    }
    Files.createDirectories(directory);
    PemFiles.writeKey(authorityKey(), authority.self().keyPem());
    PemFiles.write(authorities(), authority.self().certificatePem());
  }

  CertificateAuthority read() throws TlsFileException {
    return CertificateAuthority.read(authorities(), authorityKey());
  }
}
