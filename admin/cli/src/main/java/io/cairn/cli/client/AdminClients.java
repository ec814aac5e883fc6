package io.cairn.cli.client;

import io.cairn.admin.AdminClient;
import io.cairn.admin.Network;
import io.cairn.process.HostPort;
import io.cairn.process.http.HttpAddress;
import io.cairn.process.tls.ClientTls;
import io.cairn.protocol.channel.TlsFailures;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * Creates clients that accept the same addresses as Cairn's processes, and explain failures as they
 * do.
 */
public final class AdminClients {
  private static final String PLAIN = "http://";
  private static final String SECURE = "https://";

  private static final Network NETWORK =
      new Network() {
        @Override
        public CompletableFuture<URI> uri(boolean tls, String address, String path) {
          return HttpAddress.uri(tls, HostPort.parse(address), path, ForkJoinPool.commonPool());
        }

        @Override
        public Throwable reason(String address, Throwable failure) {
          Throwable cause = HttpAddress.reason(HostPort.parse(address).host(), failure);
          return cause instanceof SSLException
              ? new IOException(TlsFailures.of(cause), cause)
              : cause;
        }
      };

  private AdminClients() {}

  /**
   * Returns a plain HTTP client that tries the coordinators' admin addresses in the given order.
   */
  public static AdminClient of(List<HostPort> coordinators) {
    return of(coordinators, PLAIN, Optional.empty());
  }

  /** Returns an HTTPS client for the admin addresses of a cluster's coordinators. */
  public static AdminClient of(List<HostPort> coordinators, SSLContext tls) {
    return of(coordinators, SECURE, Optional.of(tls));
  }

  private static AdminClient of(
      List<HostPort> coordinators, String scheme, Optional<SSLContext> tls) {
    boolean https = scheme.equals(SECURE);
    return AdminClient.of(
        coordinators.stream().map(HostPort::toString).toList(),
        https,
        https ? tls : Optional.of(ClientTls.unused()),
        NETWORK);
  }

  /** Calls {@link #parse(String, Optional)} without a TLS context. */
  public static AdminClient parse(String addresses) {
    return parse(addresses, Optional.empty());
  }

  /**
   * Returns a client for a list of addresses such as {@code host:port,host:port}. An address may
   * begin with {@code http://} or {@code https://}.
   *
   * @param tls the context for HTTPS. Without a context, HTTPS connections trust the JDK's default
   *     certificate authorities.
   * @throws IllegalArgumentException if an address is invalid, or if HTTP and HTTPS are mixed
   */
  public static AdminClient parse(String addresses, Optional<SSLContext> tls) {
    List<HostPort> parsed = new ArrayList<>();
    Set<String> schemes = new TreeSet<>();
    tls.ifPresent(given -> schemes.add(SECURE));
    for (String address : addresses.split(",", -1)) {
      String bare = address.strip();
      for (String scheme : List.of(PLAIN, SECURE)) {
        if (bare.startsWith(scheme)) {
          schemes.add(scheme);
          bare = bare.substring(scheme.length());
        }
      }
      bare = bare.endsWith("/") ? bare.substring(0, bare.length() - 1) : bare;
      if (!bare.isEmpty()) {
        parsed.add(HostPort.parse(bare));
      }
    }
    if (schemes.size() > 1) {
      throw new IllegalArgumentException(
          "an http:// address cannot be combined with --authorities or with an https:// address");
    }
    return of(parsed, schemes.contains(SECURE) ? SECURE : PLAIN, tls);
  }
}
