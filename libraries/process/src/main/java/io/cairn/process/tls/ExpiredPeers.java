package io.cairn.process.tls;

import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the peers that recently tried to connect with an expired certificate. Without this
 * information, an administrator would see only that those peers are unreachable. This class is
 * thread-safe and tracks a limited number of peers.
 */
public final class ExpiredPeers {
  private static final int MAX_TRACKED = 100;

  /**
   * How long a peer is remembered. A rejected peer retries within 4 s, so it stays listed as long
   * as it uses the expired certificate. If peers were remembered for longer, an administrator might
   * blame an outage on a certificate that has already been replaced.
   */
  private static final long KEPT_SECONDS = 12;

  private final Map<PeerName, Seen> rows = new ConcurrentHashMap<>();

  private record Seen(Instant end, Instant at) {}

  /**
   * A peer with an expired certificate.
   *
   * @param name the name in the certificate. It cannot be trusted, because the certificate was
   *     rejected.
   * @param end the certificate's expiry time
   */
  public record Expired(PeerName name, Instant end) {}

  /** Returns the peers that were rejected in the last few seconds. */
  public List<Expired> recent() {
    forget();
    List<Expired> all = new ArrayList<>();
    rows.forEach((name, seen) -> all.add(new Expired(name, seen.end())));
    return all;
  }

  private void forget() {
    Instant oldest = Instant.now().minusSeconds(KEPT_SECONDS);
    rows.values().removeIf(seen -> seen.at().isBefore(oldest));
  }

  /** Records a rejected certificate if the reason was that it has expired. */
  void refused(X509Certificate certificate, Throwable why) {
    for (Throwable cause = why; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateExpiredException) {
        forget();
        PeerName name = PeerName.of(certificate);
        if (rows.size() < MAX_TRACKED || rows.containsKey(name)) {
          rows.put(name, new Seen(certificate.getNotAfter().toInstant(), Instant.now()));
        }
        return;
      }
    }
  }
}
