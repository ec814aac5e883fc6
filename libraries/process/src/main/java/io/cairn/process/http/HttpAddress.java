package io.cairn.process.http;

import io.cairn.process.HostPort;
import io.cairn.process.threads.Futures;
import io.cairn.process.tls.HostName;
import java.net.ConnectException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;

/**
 * Builds a {@link URI} for the JDK's HTTP client from a {@code host:port} and a path. This class is
 * thread-safe.
 *
 * <p>Docker Compose generates host names that contain an underscore, and {@code URI} does not
 * accept those. This class resolves such names and puts the IP address into the URI. It also
 * resolves an IPv6 address with a zone, such as {@code fe80::1%eth0}, because the Jetty server
 * requires the zone to be numeric.
 */
public final class HttpAddress {
  /** These characters need no escaping in a path. No segment begins with a dot. */
  private static final Pattern PREFIX = Pattern.compile("(/[A-Za-z0-9_~:-][A-Za-z0-9_~:.-]*)+");

  private HttpAddress() {}

  /** Returns whether the text is a path prefix, such as {@code /cairn}, without a final slash. */
  public static boolean isPathPrefix(String text) {
    return PREFIX.matcher(text).matches();
  }

  /**
   * Returns the URI as a future, which is already complete if no DNS lookup is needed. The future
   * fails with an IOException if the host is unknown, or if TLS is requested and the host name
   * cannot be used with TLS. The exception's message is meant for users.
   *
   * @param path the path and query, beginning with {@code /}
   * @param lookups the executor for DNS lookups, which may block
   * @throws IllegalArgumentException if the path is invalid
   */
  public static CompletableFuture<URI> uri(
      boolean tls, HostPort address, String path, Executor lookups) {
    try {
      URI unused = new URI(path);
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException("the path is not a valid URI: " + e.getReason(), e);
    }
    String scheme = tls ? "https://" : "http://";
    Optional<String> refusal = tls ? HostName.refusal(address.host()) : Optional.empty();
    if (refusal.isPresent()) {
      return CompletableFuture.failedFuture(new UnknownHostException(refusal.get()));
    }
    boolean zone = address.host().indexOf('%') >= 0;
    String host = tls && !zone ? HostName.verified(address.host()) : address.host();
    try {
      URI uri = new URI(scheme + new HostPort(host, address.port()) + path);
      if (uri.getHost() != null && !zone) {
        return CompletableFuture.completedFuture(uri);
      }
    } catch (URISyntaxException e) {
      // The path is valid, so the host must be the problem. It is resolved below.
    }
    return CompletableFuture.supplyAsync(
        () -> URI.create(scheme + new HostPort(numeric(host), address.port()) + path), lookups);
  }

  private static String numeric(String host) {
    try {
      InetAddress found = InetAddress.getByName(host);
      String bare = InetAddress.getByAddress(found.getAddress()).getHostAddress();
      int zone = found instanceof Inet6Address six ? six.getScopeId() : 0;
      return zone == 0 ? bare : bare + "%" + zone;
    } catch (UnknownHostException e) {
      throw new CompletionException(unknown(host));
    }
  }

  /**
   * Returns the real reason for a failed request. The HTTP client throws the same type of exception
   * for an unknown host name and for a closed port. This method tells the two cases apart.
   *
   * @param host the host that the request was sent to
   * @return an exception that names the host, if the host is unknown. Otherwise, the original
   *     failure without any {@link CompletionException} around it.
   */
  public static Throwable reason(String host, Throwable failure) {
    Throwable cause = Futures.unwrap(failure);
    return cause instanceof ConnectException
            && cause.getCause() instanceof UnresolvedAddressException
        ? unknown(host)
        : cause;
  }

  /** Returns the failure for a host name that does not resolve. */
  public static UnknownHostException unknown(String host) {
    return new UnknownHostException("the host name '" + host + "' is not known here");
  }
}
