package io.cairn.process.tls;

import io.cairn.process.tls.CertificateAuthority.Issued;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/**
 * Writes certificate and key files atomically, replacing existing ones. Key files are readable only
 * by their owner. Two threads must not write the same file at the same time.
 */
public final class PemFiles {
  private PemFiles() {}

  /**
   * Writes a certificate to {@code ID.pem} and its key to {@code ID.key}. The given directory for
   * these files is created if necessary.
   *
   * @return the paths of the certificate and the key, in that order
   */
  public static List<Path> write(String id, Issued issued, Path to) throws IOException {
    Files.createDirectories(to);
    Path key = to.resolve(id + ".key");
    Path certificate = to.resolve(id + ".pem");
    writeKey(key, issued.keyPem());
    write(certificate, issued.certificatePem());
    return List.of(certificate, key);
  }

  /** Writes a file that holds no secret, with the default permissions. */
  public static void write(Path file, String text) throws IOException {
    Path temporary = temporary(file);
    Files.writeString(temporary, text);
    Files.move(
        temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Writes a file that only its owner can read, even while it is being written. */
  public static void writeKey(Path file, String text) throws IOException {
    Path temporary = temporary(file);
    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Set<PosixFilePermission> owner = PosixFilePermissions.fromString("rw-------");
      Files.createFile(temporary, PosixFilePermissions.asFileAttribute(owner));
    }
    Files.writeString(temporary, text);
    Files.move(
        temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  private static Path temporary(Path file) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(temporary);
    return temporary;
  }
}
