package io.cairn.coordinator.cluster;

import io.cairn.process.http.HttpAddress;
import io.cairn.process.threads.Daemons;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Looks up the names of other coordinators before a request is sent to them. A DNS server that does
 * not answer would otherwise look like a peer that hangs, and would block the threads of the HTTP
 * client. Java caches the address, so that client's own look-up is then quick. Each host has at
 * most one look-up at a time. This class is thread-safe and does not block.
 */
final class HostLookups {
  private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

  private final Resolver resolver;
  private final Map<String, Lookup> running = new ConcurrentHashMap<>();

  /** Looks up a name, and may block. */
  interface Resolver {
    InetAddress resolve(String host) throws UnknownHostException;
  }

  private record Lookup(long begunNanos, CompletableFuture<Boolean> found) {}

  HostLookups(Resolver resolver) {
    this.resolver = resolver;
  }

  /**
   * Returns a future that fails with an UnknownHostException if the name does not resolve, or if
   * its look-up has lasted for the given time.
   */
  CompletableFuture<Void> resolved(String host, Duration within) {
    if (ADDRESS.matcher(host).matches()) {
      return CompletableFuture.completedFuture(null);
    }
    Lookup fresh = new Lookup(System.nanoTime(), new CompletableFuture<>());
    Lookup earlier = running.putIfAbsent(host, fresh);
    if (earlier == null) {
      Daemons.of("host-lookup", () -> run(host, fresh)).start();
    }
    Lookup lookup = earlier == null ? fresh : earlier;
    long leftNanos = within.toNanos() - (System.nanoTime() - lookup.begunNanos());
    return lookup
        .found()
        .copy()
        .orTimeout(Math.max(0, leftNanos), TimeUnit.NANOSECONDS)
        .exceptionallyCompose(
            late ->
                CompletableFuture.failedFuture(
                    new UnknownHostException(
                        HttpAddress.unknown(host).getMessage() + ": the DNS is silent")))
        .thenCompose(
            found ->
                found
                    ? CompletableFuture.completedFuture(null)
                    : CompletableFuture.failedFuture(HttpAddress.unknown(host)));
  }

  private void run(String host, Lookup lookup) {
    boolean found = true;
    try {
      var unused = resolver.resolve(host);
    } catch (UnknownHostException e) {
      found = false;
    } finally {
      running.remove(host);
      lookup.found().complete(found);
    }
  }
}
