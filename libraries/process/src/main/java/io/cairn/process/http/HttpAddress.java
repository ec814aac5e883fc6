package io.cairn.process.http;

import io.cairn.process.Futures;
import io.cairn.process.HostPort;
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

/**
 * Makes the {@link URI} of something at a {@code host:port}. The JDK's HTTP client takes no URI
 * without a host, and {@code URI} has none for names that work everywhere else: with an underscore,
 * as Compose gives them. They are looked up here, and the URI holds the IP address. So it does for
 * an IPv6 address with a zone, which has to be a number for Jetty. Safe for use by any thread.
 */
public final class HttpAddress {
  private HttpAddress() {}

  /**
   * The URI, at once if its host needs no look-up. Completed with an IOException, in words for a
   * person, when the host is not known, or TLS could not verify it.
   *
   * @param path with the query, beginning with {@code /}
   * @param lookups may block for as long as the DNS does
   * @throws IllegalArgumentException when the path is none
   */
  public static CompletableFuture<URI> uri(
      boolean tls, HostPort address, String path, Executor lookups) {
    try {
      URI unused = new URI(path);
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException("the path is no URI: " + e.getReason(), e);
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
      // As the path is one, it is the host that has no place in a URI.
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
   * Why there is no connection: of a name that nobody knows the client says only that it cannot
   * connect, as of a closed port.
   *
   * @param host that was to be reached
   * @return the failure itself, without what futures wrap it in, when it is another
   */
  public static Throwable reason(String host, Throwable failure) {
    Throwable cause = Futures.unwrap(failure);
    return cause instanceof ConnectException
            && cause.getCause() instanceof UnresolvedAddressException
        ? unknown(host)
        : cause;
  }

  private static UnknownHostException unknown(String host) {
    return new UnknownHostException("the host name '" + host + "' is not known here");
  }
}
