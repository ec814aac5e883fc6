package io.cairn.cli.cluster;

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

/** An authority for one local cluster, whose files lie in its directory. */
public final class ClusterTls {
  /** Longer than any local cluster lives. */
  private static final Duration VALID = Duration.ofDays(30);

  /** Clocks of its processes may be set back for a test. */
  private static final Duration EARLIER = Duration.ofDays(7);

  private final Path directory;
  private final CertificateAuthority authority;
  private final Set<String> hosts = new TreeSet<>(Set.of("127.0.0.1", "localhost"));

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

  /** Whose certificates count in this cluster. */
  public Path authorities() {
    return directory.resolve("authorities.pem");
  }

  /**
   * Issues a certificate, and answers with the configuration's section that uses it.
   *
   * @param kind as in {@link PeerName}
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
   * Issues a process a certificate that ends then, in place of the one that it has.
   *
   * @return the certificate and its key
   */
  public List<Path> certify(String kind, String id, Instant end) throws IOException {
    Validity validity = new Validity(Instant.now().minus(EARLIER), end);
    return PemFiles.write(id, issue(new PeerName(kind, id), validity), directory);
  }

  /** Certificates that are issued from now on count for these, too. */
  synchronized void reachedBy(Collection<String> more) {
    hosts.addAll(more);
  }

  /** A certificate for this machine. */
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
