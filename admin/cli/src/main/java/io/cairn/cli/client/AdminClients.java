package io.cairn.cli.client;

import io.cairn.admin.AdminClient;
import io.cairn.admin.Network;
import io.cairn.process.HostPort;
import io.cairn.process.http.HttpAddress;
import io.cairn.process.text.VisibleText;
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
          String whole = prefixOf(address) + path;
          return HttpAddress.uri(tls, serverOf(address), whole, ForkJoinPool.commonPool());
        }

        @Override
        public Throwable reason(String address, Throwable failure) {
          Throwable cause = HttpAddress.reason(serverOf(address).host(), failure);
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
    return of(texts(coordinators), PLAIN, Optional.empty());
  }

  /** Returns an HTTPS client for the admin addresses of a cluster's coordinators. */
  public static AdminClient of(List<HostPort> coordinators, SSLContext tls) {
    return of(texts(coordinators), SECURE, Optional.of(tls));
  }

  private static List<String> texts(List<HostPort> addresses) {
    return addresses.stream().map(HostPort::toString).toList();
  }

  private static AdminClient of(
      List<String> coordinators, String scheme, Optional<SSLContext> tls) {
    boolean https = scheme.equals(SECURE);
    return AdminClient.of(
        coordinators, https, https ? tls : Optional.of(ClientTls.unused()), NETWORK);
  }

  /** Calls {@link #parse(String, Optional)} without a TLS context. */
  public static AdminClient parse(String addresses) {
    return parse(addresses, Optional.empty());
  }

  /**
   * Returns a client for a list of addresses such as {@code host:port,host:port}. An address may
   * begin with {@code http://} or {@code https://}, and then needs no port. It may end with the
   * path prefix of a reverse proxy.
   *
   * @param tls the context for HTTPS. Without a context, HTTPS connections trust the JDK's default
   *     certificate authorities.
   * @throws IllegalArgumentException if an address is invalid, or if HTTP and HTTPS are mixed
   */
  public static AdminClient parse(String addresses, Optional<SSLContext> tls) {
    List<String> parsed = new ArrayList<>();
    Set<String> schemes = new TreeSet<>();
    tls.ifPresent(given -> schemes.add(SECURE));
    for (String address : addresses.split(",", -1)) {
      String bare = address.strip();
      String usualPort = "";
      for (String scheme : List.of(PLAIN, SECURE)) {
        if (bare.startsWith(scheme)) {
          schemes.add(scheme);
          usualPort = scheme.equals(SECURE) ? ":443" : ":80";
          bare = bare.substring(scheme.length());
        }
      }
      bare = bare.endsWith("/") ? bare.substring(0, bare.length() - 1) : bare;
      if (!bare.isEmpty()) {
        parsed.add(checked(bare, usualPort));
      }
    }
    if (schemes.size() > 1) {
      throw new IllegalArgumentException(
          "an http:// address cannot be combined with --authorities or with an https:// address");
    }
    if (schemes.contains(PLAIN)) {
      parsed.replaceAll(address -> PLAIN + address);
    }
    return of(parsed, schemes.contains(SECURE) ? SECURE : PLAIN, tls);
  }

  /** Returns {@code host:port} with the path prefix, if there is one. */
  static String checked(String address, String usualPort) {
    String prefix = prefixOf(address);
    String server = address.substring(0, address.length() - prefix.length());
    if (!prefix.isEmpty() && !HttpAddress.isPathPrefix(prefix)) {
      throw new IllegalArgumentException(
          "'"
              + VisibleText.of(address)
              + "' should be host:port, or a URL such as https://ops.example/cairn");
    }
    if ((prefix + "/").contains("/api/v1/")) {
      throw new IllegalArgumentException(
          "'" + VisibleText.of(address) + "' should end before /api/v1, which the command adds");
    }
    boolean hasPort = server.lastIndexOf(':') > server.lastIndexOf(']');
    return HostPort.parse(hasPort ? server : server + usualPort) + prefix;
  }

  private static String prefixOf(String address) {
    int slash = address.indexOf('/');
    return slash < 0 ? "" : address.substring(slash);
  }

  private static HostPort serverOf(String address) {
    return HostPort.parse(address.substring(0, address.length() - prefixOf(address).length()));
  }
}
