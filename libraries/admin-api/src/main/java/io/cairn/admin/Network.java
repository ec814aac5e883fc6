package io.cairn.admin;

import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Turns a coordinator's address into a URI, and explains why a request did not get there. The
 * default methods suit every host name that {@link URI} accepts. Implementations must be
 * thread-safe.
 */
public interface Network {
  /**
   * Returns the URI of a request. The result is a future, so that a host name can be resolved
   * first.
   *
   * @param address the coordinator, as {@code host:port}, or as {@code host:port/prefix} behind a
   *     proxy
   * @param path the path and query, beginning with {@code /}
   */
  default CompletableFuture<URI> uri(boolean tls, String address, String path) {
    return CompletableFuture.completedFuture(
        URI.create((tls ? "https://" : "http://") + address + path));
  }

  /** Returns the exception whose message tells a person why a request to this address failed. */
  default Throwable reason(String address, Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause instanceof ConnectException
            && cause.getCause() instanceof UnresolvedAddressException
        ? new UnknownHostException("the host name is not known here")
        : cause;
  }
}
