package io.cairn.localcluster;

import io.cairn.process.LoopbackAddress;
import io.cairn.process.tls.CertificateAuthority;
import io.cairn.process.tls.CertificateAuthority.Issued;
import io.cairn.process.tls.CertificateAuthority.Validity;
import io.cairn.process.tls.ClientTls;
import io.cairn.process.tls.PeerName;
import io.cairn.process.tls.PemFiles;
import io.cairn.process.tls.TlsFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.net.ssl.SSLContext;

/** The certificate authority of one local cluster. Its files are in the cluster's directory. */
public final class ClusterTls {
  /** How long certificates are valid. No local cluster runs that long. */
  private static final Duration VALID = Duration.ofDays(30);

  /** Certificates are backdated by this much, because a test may set a process's clock back. */
  private static final Duration EARLIER = Duration.ofDays(7);

  private final Path directory;
  private final CertificateAuthority authority;
  private final Set<String> hosts = new TreeSet<>(Set.of(LoopbackAddress.host(), "localhost"));

  private ClusterTls(Path directory, CertificateAuthority authority) {
    this.directory = directory;
    this.authority = authority;
  }

  static ClusterTls create(Path directory) throws IOException {
    Instant now = Instant.now();
    Validity validity = new Validity(now.minus(EARLIER), now.plus(VALID));
    ClusterTls tls =
        new ClusterTls(directory, CertificateAuthority.create("local cluster", validity));
    Files.createDirectories(directory);
    Files.writeString(tls.authorities(), tls.authority.self().certificatePem());
    return tls;
  }

  /** Returns the file with the authority's certificate. */
  public Path authorities() {
    return directory.resolve("authorities.pem");
  }

  /**
   * Issues a certificate to a process, and returns the {@code tls} section of the process's
   * configuration.
   *
   * @param kind the kind of process, as in {@link PeerName}
   */
  public String section(String kind, String id) throws IOException {
    List<Path> files = certify(kind, id, Instant.now().plus(VALID));
    return "tls:\n  certificate: %s\n  key: %s\n  authorities: %s\n"
        .formatted(
            NodeConfigs.quoted(files.get(0).toString()),
            NodeConfigs.quoted(files.get(1).toString()),
            NodeConfigs.quoted(authorities().toString()));
  }

  /**
   * Replaces a process's certificate with one that expires at the given time.
   *
   * @return the files of the certificate and of its key
   */
  public List<Path> certify(String kind, String id, Instant end) throws IOException {
    Validity validity = new Validity(Instant.now().minus(EARLIER), end);
    return PemFiles.write(id, issue(new PeerName(kind, id), validity), directory);
  }

  /** Adds host names that all certificates will contain from now on. */
  synchronized void reachedBy(Collection<String> more) {
    hosts.addAll(more);
  }

  /** Issues a certificate that is valid for this machine's host names. */
  public synchronized Issued issue(PeerName peer, Validity validity) {
    return authority.issue(peer, List.copyOf(hosts), validity);
  }

  SSLContext client() {
    try {
      return ClientTls.context(authorities(), Optional.empty());
    } catch (TlsFileException e) {
      throw new IllegalStateException(e);
    }
  }
}
