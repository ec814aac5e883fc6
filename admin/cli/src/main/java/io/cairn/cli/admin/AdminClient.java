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
 * Calls the admin API of a cluster, whichever coordinator answers. Thread-safe.
 *
 * <p>Reads and commands alike may be sent to several coordinators: a command carries a request id
 * by which the cluster does it once. So a coordinator that hangs costs {@link #STAGGER}, not the
 * call.
 */
public final class AdminClient {
  /**
   * A call ends within this, whatever the coordinators do; but where they answer that they are
   * busy, it may take as much longer as they wait for each other.
   */
  public static final Duration BOUND = Duration.ofMillis(4_500);

  /**
   * The default where a person waits. A coordinator without a leader says so after 2.9 s; with the
   * start of a JVM a command then answers within 5 s.
   */
  public static final Duration PERSON_BOUND = Duration.ofMillis(3_300);

  /** After this without an answer the next coordinator is asked too. */
  static final Duration STAGGER = Duration.ofMillis(500);

  private static final ObjectMapper JSON = new ObjectMapper();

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

  /** The same with another bound on each call. */
  public AdminClient within(Duration bound) {
    Duration stagger = bound.compareTo(BOUND) <= 0 ? STAGGER : bound;
    return with(new StaggeredCall.Limits(bound, stagger, Duration.ZERO, ""));
  }

  /**
   * The same for the command line: the time that this process needs for itself does not count, and
   * a call that times out says how to wait longer.
   */
  AdminClient forCommand(Duration requestTimeout) {
    return with(
        new StaggeredCall.Limits(
            requestTimeout, STAGGER, WaitClock.MAX_UNCOUNTED, RequestTimeoutOption.ADVICE));
  }

  private AdminClient with(StaggeredCall.Limits other) {
    return new AdminClient(http, scheme, coordinators, other, token);
  }

  /** The same for somebody with this token; without one as before. */
  public AdminClient as(Optional<String> bearer) {
    return new AdminClient(http, scheme, coordinators, limits, bearer);
  }

  /** The same, which asks this one first: who leads knows more than the log holds. */
  public AdminClient preferring(HostPort first) {
    List<HostPort> order = new ArrayList<>(coordinators);
    order.remove(first);
    order.add(0, first);
    return new AdminClient(http, scheme, order, limits, token);
  }

  /** For the admin addresses of one cluster's coordinators, tried in this order. */
  public static AdminClient of(List<HostPort> coordinators) {
    return of(coordinators, PLAIN, Optional.empty());
  }

  /** The same over HTTPS. */
  public static AdminClient of(List<HostPort> coordinators, SSLContext tls) {
    return of(coordinators, SECURE, Optional.of(tls));
  }

  private static AdminClient of(
      List<HostPort> coordinators, String scheme, Optional<SSLContext> tls) {
    if (coordinators.isEmpty()) {
      throw new IllegalArgumentException("no coordinator is named");
    }
    Connections http =
        new Connections(scheme.equals(PLAIN) ? Optional.of(ClientTls.unused()) : tls);
    StaggeredCall.Limits limits = new StaggeredCall.Limits(BOUND, STAGGER, Duration.ZERO, "");
    return new AdminClient(http, scheme, coordinators, limits, Optional.empty());
  }

  /** As below, without certificates. */
  public static AdminClient parse(String addresses) {
    return parse(addresses, Optional.empty());
  }

  /**
   * For {@code host:port,host:port}; a leading {@code http://} or {@code https://} is taken off.
   *
   * @param tls if given, HTTPS is spoken; with {@code https://} only, the JDK's own authorities
   *     count
   * @throws IllegalArgumentException when one is no address, or some are to be secure and some not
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
          "with --authorities, or https:// before one address, none may begin with http://");
    }
    return of(parsed, schemes.contains(SECURE) ? SECURE : PLAIN, tls);
  }

  /**
   * Reads {@code /api/v1/PATH}.
   *
   * @throws AdminException when no coordinator answered, or the answer is a problem
   */
  public JsonNode get(String path) throws InterruptedException {
    return call(path, HttpRequest.newBuilder().GET());
  }

  /**
   * Posts JSON to {@code /api/v1/PATH}; it must hold a {@code requestId}.
   *
   * @throws AdminException as for {@link #get}; without an answer, the command may have been done
   */
  public JsonNode post(String path, JsonNode body) throws InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder()
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.toString()));
    return call(path, request);
  }

  /** As {@link #get}, for what has to be read in blob stores; see {@link PatientCall}. */
  public JsonNode getSlow(String path) throws InterruptedException {
    return patient(path, HttpRequest.newBuilder(), HttpRequest.BodyPublishers.noBody());
  }

  /**
   * As {@link #post}, for a command that reads and writes much in blob stores: it may take as long
   * as that needs; see {@link PatientCall}.
   */
  public JsonNode postSlow(String path, JsonNode body) throws InterruptedException {
    return patient(
        path,
        HttpRequest.newBuilder().header("Content-Type", "application/json"),
        HttpRequest.BodyPublishers.ofString(body.toString()));
  }

  /**
   * Posts the bytes of a file, likewise.
   *
   * @throws FileNotFoundException when there is no such file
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
    PatientCall call =
        new PatientCall(
            http.connectingWithin(limits.bound()),
            address -> at(address, path, request.copy()),
            address -> at(address, "replica", living.copy()),
            PatientCall.Patience.USUAL.atLeast(limits.bound()),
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

  /** Ready to be sent, once it is known where to. */
  private CompletableFuture<HttpRequest> at(
      HostPort address, String path, HttpRequest.Builder request) {
    return HttpAddress.uri(
            scheme.equals(SECURE), address, "/api/v1/" + path, ForkJoinPool.commonPool())
        .thenApply(uri -> request.uri(uri).build());
  }

  /** An answer as JSON; a missing node when it is none. */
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
          "the answer of " + answer.from() + " is no JSON; is that a coordinator's admin address?");
    }
    if (answer.status() >= 300) {
      String detail = json.path("detail").asText("HTTP status " + answer.status());
      throw new AdminException(
          detail + " (" + answer.from() + ")", answer.status(), json.path("code").asText());
    }
    return json;
  }
}
