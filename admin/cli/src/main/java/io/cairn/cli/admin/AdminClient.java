package io.cairn.cli.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.process.HostPort;
import io.cairn.process.http.HttpAddress;
import io.cairn.process.tls.ClientTls;
import java.io.FileNotFoundException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import javax.net.ssl.SSLContext;

/**
 * Calls the admin API of a cluster, using whichever coordinator responds. This class is
 * thread-safe.
 *
 * <p>If a coordinator is slow to respond, the same request is also sent to the next one. So a
 * coordinator that hangs delays a call by {@link #STAGGER}, but does not make the call fail. This
 * is safe even for a request that changes something, because such a request carries an id, and the
 * cluster executes each id only once.
 */
public final class AdminClient {
  /**
   * The default timeout of a call. When coordinators are overloaded, they wait longer for each
   * other before they assume a failure. If a coordinator reports that it waits longer, the call's
   * timeout grows by the same amount.
   */
  public static final Duration BOUND = Duration.ofMillis(4_500);

  /**
   * The default timeout of a call from the command line. It is longer than the 2.9 s that a
   * coordinator needs to report a missing leader. It is short enough that a command ends within 5
   * s, including the start of the JVM.
   */
  public static final Duration PERSON_BOUND = Duration.ofMillis(3_300);

  /** The time without a response after which the request is also sent to the next coordinator. */
  static final Duration STAGGER = Duration.ofMillis(500);

  private static final ObjectMapper JSON = ExactNumbers.mapper();

  private static final String PLAIN = "http://";
  private static final String SECURE = "https://";

  private final List<HostPort> coordinators;
  private final Connections http;
  private final String scheme;
  private final StaggeredCall.Limits limits;
  private final Optional<String> token;

  private AdminClient(
      Connections http,
      String scheme,
      List<HostPort> coordinators,
      StaggeredCall.Limits limits,
      Optional<String> token) {
    this.token = token;
    this.http = http;
    this.scheme = scheme;
    this.coordinators = List.copyOf(coordinators);
    this.limits = limits;
  }

  /** Returns a copy of this client whose calls have the given timeout. */
  public AdminClient within(Duration bound) {
    Duration stagger = bound.compareTo(BOUND) <= 0 ? STAGGER : bound;
    return with(new StaggeredCall.Limits(bound, stagger, Duration.ZERO, ""));
  }

  /**
   * Returns a copy of this client for use by a command that a person runs. Time that this process
   * spends on its own work, such as loading classes, does not count towards the timeout. After a
   * timeout, the error message tells the user how to allow more time.
   */
  AdminClient forCommand(Duration requestTimeout) {
    return with(
        new StaggeredCall.Limits(
            requestTimeout, STAGGER, WaitClock.MAX_UNCOUNTED, RequestTimeoutOption.ADVICE));
  }

  private AdminClient with(StaggeredCall.Limits other) {
    return new AdminClient(http, scheme, coordinators, other, token);
  }

  /**
   * Returns a copy of this client that sends the given bearer token. If the argument is empty, the
   * copy sends no token.
   */
  public AdminClient as(Optional<String> bearer) {
    return new AdminClient(http, scheme, coordinators, limits, bearer);
  }

  /**
   * Returns a copy of this client that tries the given coordinator first. Callers pass the leader,
   * because only the leader knows data that is not replicated, such as the progress of uploads.
   */
  public AdminClient preferring(HostPort first) {
    List<HostPort> order = new ArrayList<>(coordinators);
    order.remove(first);
    order.add(0, first);
    return new AdminClient(http, scheme, order, limits, token);
  }

  /**
   * Returns a plain HTTP client for the admin addresses of a cluster's coordinators. The addresses
   * are tried in the given order.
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
    if (coordinators.isEmpty()) {
      throw new IllegalArgumentException("no coordinator address is given");
    }
    Connections http =
        new Connections(scheme.equals(PLAIN) ? Optional.of(ClientTls.unused()) : tls);
    StaggeredCall.Limits limits = new StaggeredCall.Limits(BOUND, STAGGER, Duration.ZERO, "");
    return new AdminClient(http, scheme, coordinators, limits, Optional.empty());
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

  /**
   * Sends a GET request to {@code /api/v1/PATH}, and returns the response.
   *
   * @throws AdminException if no coordinator responded, or the response is an error
   */
  public JsonNode get(String path) throws InterruptedException {
    return call(path, HttpRequest.newBuilder().GET());
  }

  /**
   * Posts JSON to {@code /api/v1/PATH}, and returns the response. The body must contain a {@code
   * requestId}.
   *
   * @throws AdminException if the response is an error, or if no coordinator responded. Without a
   *     response, the request may still have been executed.
   */
  public JsonNode post(String path, JsonNode body) throws InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder()
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.toString()));
    return call(path, request);
  }

  /**
   * Works like {@link #get}, but waits as long as the coordinator needs to read from blob stores.
   * See {@link SlowCall}.
   */
  public JsonNode getSlow(String path) throws InterruptedException {
    return patient(path, HttpRequest.newBuilder(), HttpRequest.BodyPublishers.noBody());
  }

  /**
   * Works like {@link #post}, but waits as long as the coordinator needs to read and write blob
   * stores. See {@link SlowCall}.
   */
  public JsonNode postSlow(String path, JsonNode body) throws InterruptedException {
    return patient(
        path,
        HttpRequest.newBuilder().header("Content-Type", "application/json"),
        HttpRequest.BodyPublishers.ofString(body.toString()));
  }

  /**
   * Uploads the content of a file, and waits as long as {@link #postSlow} does.
   *
   * @throws FileNotFoundException if the file does not exist
   */
  public JsonNode postFile(String path, Path file)
      throws InterruptedException, FileNotFoundException {
    return patient(
        path,
        HttpRequest.newBuilder().header("Content-Type", "application/octet-stream"),
        HttpRequest.BodyPublishers.ofFile(file));
  }

  private JsonNode patient(String path, HttpRequest.Builder request, HttpRequest.BodyPublisher body)
      throws InterruptedException {
    HttpRequest.Builder living = HttpRequest.newBuilder().timeout(limits.longest());
    token.ifPresent(known -> request.header("Authorization", "Bearer " + known));
    token.ifPresent(known -> living.header("Authorization", "Bearer " + known));
    SlowCall call =
        new SlowCall(
            http.connectingWithin(limits.bound()),
            address -> at(address, path, request.copy()),
            address -> at(address, "replica", living.copy()),
            SlowCall.Patience.USUAL.atLeast(limits.bound()),
            () -> http.startClock(limits.maxUncounted()));
    return read(call.send(coordinators, body));
  }

  private JsonNode call(String path, HttpRequest.Builder request) throws InterruptedException {
    token.ifPresent(known -> request.header("Authorization", "Bearer " + known));
    Duration longest = limits.longest();
    HttpRequest.Builder busy = HttpRequest.newBuilder().timeout(longest);
    token.ifPresent(known -> busy.header("Authorization", "Bearer " + known));
    StaggeredCall call =
        new StaggeredCall(
            http, coordinators, limits, address -> at(address, "replica", busy.copy()));
    StaggeredCall.Answer answer =
        call.send(
            address -> at(address, path, request.copy().timeout(longest)), BodyHandlers.ofString());
    return read(answer);
  }

  /**
   * Sets the request's URI and builds the request. The result is a future because the host name may
   * have to be resolved first.
   */
  private CompletableFuture<HttpRequest> at(
      HostPort address, String path, HttpRequest.Builder request) {
    return HttpAddress.uri(
            scheme.equals(SECURE), address, "/api/v1/" + path, ForkJoinPool.commonPool())
        .thenApply(uri -> request.uri(uri).build());
  }

  /** Parses a response body. Returns a missing node if the body is not JSON. */
  static JsonNode json(String body) {
    try {
      return JSON.readTree(body);
    } catch (JsonProcessingException e) {
      return JSON.missingNode();
    }
  }

  private static JsonNode read(StaggeredCall.Answer answer) {
    JsonNode json = json(answer.body());
    if (json.isMissingNode()) {
      throw new AdminException(
          "the answer of "
              + answer.from()
              + " is not JSON; is that a coordinator's admin address?");
    }
    if (answer.status() >= 300) {
      String detail = json.path("detail").asText("HTTP status " + answer.status());
      throw new AdminException(
          detail + " (" + answer.from() + ")", answer.status(), json.path("code").asText());
    }
    return json;
  }
}
