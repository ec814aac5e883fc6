package io.cairn.coordinator.cluster;

import io.cairn.admin.Answers;
import io.cairn.coordinator.http.AdminAccess;
import io.cairn.coordinator.http.Failures;
import io.cairn.process.HostPort;
import io.cairn.process.http.ClusterHttp;
import io.cairn.process.http.HttpAddress;
import io.cairn.process.tls.ClientTls;
import io.cairn.process.tls.Peers;
import io.cairn.process.tls.Tls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Sends HTTP requests to other coordinators. With TLS, both sides present certificates. The peer's
 * certificate must identify the peer as a coordinator, and must name the peer's host. This class is
 * thread-safe and does not block.
 */
public final class PeerClient {

  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

  /** The connect timeout with TLS. It includes the handshake, which is slow in a new process. */
  private static final Duration SECURE_CONNECT_TIMEOUT = Duration.ofMillis(1_500);

  /** A health check waits a little longer than this, so that it learns why a peer is silent. */
  private static final Duration QUICK_LOOKUP = Duration.ofSeconds(1);

  /** Longer than the 5 s after which a resolver repeats a lost query. */
  private static final Duration LONGEST_LOOKUP = Duration.ofSeconds(8);

  private final HostLookups lookups = new HostLookups(InetAddress::getByName);
  private final Executor executor;
  private final Optional<Tls> tls;
  private final AdminAccess access;
  private final HttpClient plain;
  private @Nullable SSLContext context;
  private @Nullable HttpClient secure;

  /** Creates a client that has no credentials other than its certificate. */
  public PeerClient(Executor executor, Optional<Tls> tls) {
    this(executor, tls, AdminAccess.off());
  }

  /**
   * Creates a client whose futures complete on the executor.
   *
   * @param access the credentials that are sent in addition to the certificate
   */
  public PeerClient(Executor executor, Optional<Tls> tls, AdminAccess access) {
    this.access = access;
    this.executor = executor;
    this.tls = tls;
    this.plain = builder().sslContext(ClientTls.unused()).build();
  }

  /**
   * Fetches {@code /api/v1/PATH}. The future fails with an IOException if no answer arrives in
   * time, or if the answer is not JSON with status 200.
   */
  public <R extends Record> CompletableFuture<R> get(
      HostPort admin, String path, Class<R> type, Duration timeout) {
    return send(admin, "/api/v1/" + path, HttpRequest.newBuilder().timeout(timeout), QUICK_LOOKUP)
        .thenCompose(response -> read(response, type));
  }

  private static <R extends Record> CompletableFuture<R> read(
      HttpResponse<String> response, Class<R> type) {
    if (response.statusCode() == 401) {
      return CompletableFuture.failedFuture(
          new IOException(
              "the peer rejects this coordinator; security.coordinatorSecret should be "
                  + "the same on both"));
    }
    if (response.statusCode() == 503 && response.body().contains(Failures.DISK_FULL_CODE)) {
      return CompletableFuture.failedFuture(new Failures.DiskFullException());
    }
    if (response.statusCode() != 200) {
      return CompletableFuture.failedFuture(
          new IOException("the peer answers with HTTP status " + response.statusCode()));
    }
    try {
      return CompletableFuture.completedFuture(Answers.read(response.body(), type));
    } catch (IllegalArgumentException e) {
      return CompletableFuture.failedFuture(new IOException("the peer's answer is not JSON", e));
    }
  }

  /**
   * Sends a request to the coordinator at this address.
   *
   * @param path the path with its query
   * @throws IllegalArgumentException if the path is not valid
   */
  public CompletableFuture<HttpResponse<String>> send(
      HostPort admin, String path, HttpRequest.Builder request) {
    return send(admin, path, request, LONGEST_LOOKUP);
  }

  private CompletableFuture<HttpResponse<String>> send(
      HostPort admin, String path, HttpRequest.Builder request, Duration lookup) {
    HttpClient client = tls.isPresent() ? secure(tls.get()) : plain;
    return HttpAddress.uri(tls.isPresent(), admin, path, executor)
        .thenCompose(uri -> lookups.resolved(uri.getHost(), lookup).thenApply(found -> uri))
        .thenCompose(
            uri ->
                client.sendAsync(access.signed(request.uri(uri).build()), BodyHandlers.ofString()))
        .exceptionallyCompose(
            failure -> CompletableFuture.failedFuture(HttpAddress.reason(admin.host(), failure)));
  }

  /** Returns the TLS client. A new one is created whenever the certificates have been reloaded. */
  private synchronized HttpClient secure(Tls live) {
    SSLContext current = live.context(Peers.COORDINATORS);
    HttpClient known = secure;
    if (known != null && current == context) {
      return known;
    }
    SSLParameters parameters = new SSLParameters();
    parameters.setProtocols(Tls.PROTOCOLS.toArray(String[]::new));
    HttpClient made = builder().sslContext(current).sslParameters(parameters).build();
    context = current;
    secure = made;
    return made;
  }

  private HttpClient.Builder builder() {
    return ClusterHttp.newClient()
        .connectTimeout(tls.isPresent() ? SECURE_CONNECT_TIMEOUT : CONNECT_TIMEOUT)
        .executor(executor);
  }
}
