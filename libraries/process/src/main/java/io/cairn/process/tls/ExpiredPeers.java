package io.cairn.process.tls;

import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Peers that have come lately with a certificate that had ended: who looks after a cluster sees
 * only that they are silent. Thread-safe, bounded.
 */
public final class ExpiredPeers {
  private static final int MOST = 100;

  /**
   * Who is turned away comes again within 4 s. Kept for longer, an old certificate would be blamed
   * for the next silence of a process that has a new one.
   */
  private static final long KEPT_SECONDS = 12;

  private final Map<PeerName, Seen> rows = new ConcurrentHashMap<>();

  private record Seen(Instant end, Instant at) {}

  /**
   * One of them.
   *
   * @param name as its certificate says, which nobody has verified
   * @param end of the certificate
   */
  public record Expired(PeerName name, Instant end) {}

  /** Those of the last seconds. */
  public List<Expired> lately() {
    forget();
    List<Expired> all = new ArrayList<>();
    rows.forEach((name, seen) -> all.add(new Expired(name, seen.end())));
    return all;
  }

  private void forget() {
    Instant oldest = Instant.now().minusSeconds(KEPT_SECONDS);
    rows.values().removeIf(seen -> seen.at().isBefore(oldest));
  }

  /** A certificate was refused. */
  void refused(X509Certificate certificate, Throwable why) {
    for (Throwable cause = why; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateExpiredException) {
        forget();
        PeerName name = PeerName.of(certificate);
        if (rows.size() < MOST || rows.containsKey(name)) {
          rows.put(name, new Seen(certificate.getNotAfter().toInstant(), Instant.now()));
        }
        return;
      }
    }
  }
}
