package io.cairn.coordinator.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.coordinator.http.AdminAccess;
import io.cairn.process.HostPort;
import io.cairn.process.http.HttpAddress;
import io.cairn.process.tls.ClientTls;
import io.cairn.process.tls.Peers;
import io.cairn.process.tls.Tls;
import java.io.IOException;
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
 * Asks other coordinators over HTTP. With TLS, this one shows its certificate, and the other must
 * show one of a coordinator that names the host. Safe for use by any thread; does not block.
 */
public final class PeerClient {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

  /** With the handshake, which a young process is slow at. */
  private static final Duration SECURE_CONNECT_TIMEOUT = Duration.ofMillis(1_500);

  private final Executor executor;
  private final Optional<Tls> tls;
  private final AdminAccess access;
  private final HttpClient plain;
  private @Nullable SSLContext context;
  private @Nullable HttpClient secure;

  /** Shows nothing of itself besides its certificate. */
  public PeerClient(Executor executor, Optional<Tls> tls) {
    this(executor, tls, AdminAccess.off());
  }

  /**
   * Answers are completed on the executor.
   *
   * @param access what this coordinator shows of itself, besides its certificate
   */
  public PeerClient(Executor executor, Optional<Tls> tls, AdminAccess access) {
    this.access = access;
    this.executor = executor;
    this.tls = tls;
    this.plain = builder().sslContext(ClientTls.unused()).build();
  }

  /**
   * Reads {@code /api/v1/PATH}. Completed exceptionally, with an IOException, when there is no
   * answer in time or it is none of 200 and JSON.
   */
  public CompletableFuture<JsonNode> get(HostPort admin, String path, Duration timeout) {
    return send(admin, "/api/v1/" + path, HttpRequest.newBuilder().timeout(timeout))
        .thenCompose(PeerClient::read);
  }

  private static CompletableFuture<JsonNode> read(HttpResponse<String> response) {
    if (response.statusCode() == 401) {
      return CompletableFuture.failedFuture(
          new IOException(
              "it does not know this coordinator; security.coordinatorSecret should be the same"));
    }
    if (response.statusCode() != 200) {
      return CompletableFuture.failedFuture(
          new IOException("it answers with HTTP status " + response.statusCode()));
    }
    try {
      return CompletableFuture.completedFuture(JSON.readTree(response.body()));
    } catch (JsonProcessingException e) {
      return CompletableFuture.failedFuture(new IOException("it answers with something else", e));
    }
  }

  /**
   * Asks the coordinator at this address.
   *
   * @param path with the query
   * @throws IllegalArgumentException when the path is none
   */
  public CompletableFuture<HttpResponse<String>> send(
      HostPort admin, String path, HttpRequest.Builder request) {
    HttpClient client = tls.isPresent() ? secure(tls.get()) : plain;
    return HttpAddress.uri(tls.isPresent(), admin, path, executor)
        .thenCompose(
            uri ->
                client.sendAsync(access.signed(request.uri(uri).build()), BodyHandlers.ofString()))
        .exceptionallyCompose(
            failure -> CompletableFuture.failedFuture(HttpAddress.reason(admin.host(), failure)));
  }

  /** Made anew when certificates were. */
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
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(tls.isPresent() ? SECURE_CONNECT_TIMEOUT : CONNECT_TIMEOUT)
        .executor(executor);
  }
}
