package io.cairn.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.answer.Problem;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends requests to the coordinators, and turns error responses into exceptions. A path that does
 * not begin with a slash is below {@code /api/v1/}. This class is thread-safe.
 *
 * @param patience how long a request that the cluster has not refused is repeated
 */
record Transport(
    Connections http,
    Scheme scheme,
    List<String> coordinators,
    StaggeredCall.Limits limits,
    Optional<String> token,
    Duration patience) {
  private static final long PAUSE_MILLIS = 200;

  private static final int TOO_MANY_REQUESTS = 429;
  private static final String EVENT_DATA = "data: ";

  private interface Request {
    StaggeredCall.Answer send() throws InterruptedException;
  }

  Transport with(StaggeredCall.Limits other) {
    return new Transport(http, scheme, coordinators, other, token, patience);
  }

  Transport as(Optional<String> bearer) {
    if (bearer.isPresent()) {
      coordinators.forEach(scheme::requireSafeForToken);
    }
    return new Transport(http, scheme, coordinators, limits, bearer, patience);
  }

  Transport to(List<String> addresses) {
    return new Transport(http, scheme, List.copyOf(addresses), limits, token, patience);
  }

  /** Returns false for an address, such as one that the cluster names, that must get no token. */
  boolean mayCall(String address) {
    return token.isEmpty() || scheme.isSafeForToken(address);
  }

  Transport retryingFor(Duration time) {
    return new Transport(http, scheme, coordinators, limits, token, time);
  }

  JsonNode get(String path) throws InterruptedException {
    return json(() -> call(path, request().GET()));
  }

  String text(String path) throws InterruptedException {
    StaggeredCall.Answer answer = call(path, request().GET());
    requireSuccess(answer, Answers.parse(answer.body()));
    return answer.body();
  }

  JsonNode post(String path, JsonNode body, String who) throws InterruptedException {
    if (!patience.isZero()) {
      return postSlow(path, body, who);
    }
    HttpRequest.Builder request = command(who);
    return json(() -> call(path, request.POST(BodyPublishers.ofString(body.toString()))));
  }

  JsonNode getSlow(String path) throws InterruptedException {
    return json(() -> slow(path, request(), BodyPublishers.noBody()));
  }

  JsonNode postSlow(String path, JsonNode body, String who) throws InterruptedException {
    HttpRequest.Builder request = command(who);
    return json(() -> slow(path, request, BodyPublishers.ofString(body.toString())));
  }

  JsonNode postFile(String path, Path file) throws InterruptedException, FileNotFoundException {
    HttpRequest.Builder request = request().header("Content-Type", "application/octet-stream");
    BodyPublisher body = BodyPublishers.ofFile(file);
    return json(() -> slow(path, request, body));
  }

  /**
   * Passes on the server-sent events of the first coordinator that answers, while they are wanted.
   */
  void listen(String path, Predicate<JsonNode> wantsMore) throws InterruptedException {
    FailedAttempts failures = new FailedAttempts();
    for (String address : coordinators) {
      try {
        HttpResponse<Stream<String>> response =
            at(address, path, request().timeout(limits.bound()))
                .thenCompose(ready -> http.client().sendAsync(ready, BodyHandlers.ofLines()))
                .get();
        try (Stream<String> lines = response.body()) {
          if (response.statusCode() != 200) {
            String body = lines.collect(Collectors.joining());
            StaggeredCall.Answer answer =
                new StaggeredCall.Answer(address, response.statusCode(), body, null);
            if (failures.addIfFailed(answer)) {
              continue;
            }
            requireSuccess(answer, Answers.parse(body));
          }
          if (!lines
              .filter(line -> line.startsWith(EVENT_DATA))
              .map(line -> Answers.parse(line.substring(EVENT_DATA.length())))
              .allMatch(wantsMore)) {
            return;
          }
        }
        failures.add(address, "the stream has ended");
      } catch (ExecutionException | UncheckedIOException e) {
        Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
        failures.add(address, StaggeredCall.words(http.network().reason(address, cause)));
      }
    }
    throw failures.toException("no coordinator sends events");
  }

  /** Names the user in a header, because early releases refuse that field in some bodies. */
  private HttpRequest.Builder command(String who) {
    return request()
        .header("Content-Type", "application/json")
        .header("Cairn-Who", who.replaceAll("[^ -~]", "?"));
  }

  private HttpRequest.Builder request() {
    HttpRequest.Builder request = HttpRequest.newBuilder();
    token.ifPresent(known -> request.header("Authorization", "Bearer " + known));
    return request;
  }

  private StaggeredCall.Answer slow(String path, HttpRequest.Builder request, BodyPublisher body)
      throws InterruptedException {
    return new SlowCall(
            http.connectingWithin(limits.bound()),
            http.network(),
            address -> at(address, path, request.copy()),
            this::probe,
            SlowCall.Patience.USUAL.atLeast(limits.bound()),
            () -> http.startClock(limits.maxUncounted()))
        .send(coordinators, body);
  }

  private StaggeredCall.Answer call(String path, HttpRequest.Builder request)
      throws InterruptedException {
    return new StaggeredCall(http, coordinators, limits, this::probe)
        .send(
            address -> at(address, path, request.copy().timeout(limits.longest())),
            BodyHandlers.ofString());
  }

  private CompletableFuture<HttpRequest> probe(String address) {
    return at(address, "replica", request().timeout(limits.longest()));
  }

  private CompletableFuture<HttpRequest> at(
      String address, String path, HttpRequest.Builder request) {
    if (!mayCall(address)) {
      return CompletableFuture.failedFuture(new IOException(Scheme.refusal(address)));
    }
    return http.network()
        .uri(scheme == Scheme.HTTPS, address, path.startsWith("/") ? path : "/api/v1/" + path)
        .thenApply(uri -> request.uri(uri).build());
  }

  private JsonNode json(Request request) throws InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    while (true) {
      try {
        return read(request.send());
      } catch (AdminException e) {
        // A leader also answers 429 while it hands its leadership over.
        boolean passes = !e.isRefusal() || e.status() == TOO_MANY_REQUESTS;
        if (!passes || System.nanoTime() - deadline >= 0) {
          throw e;
        }
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  private static JsonNode read(StaggeredCall.Answer answer) {
    JsonNode json = Answers.parse(answer.body());
    requireSuccess(answer, json);
    if (json.isMissingNode()) {
      throw new AdminException(
          "the answer of "
              + answer.from()
              + " is not JSON; is that a coordinator's admin address, or a proxy's sign-on page?");
    }
    return json;
  }

  private static void requireSuccess(StaggeredCall.Answer answer, JsonNode body) {
    if (ProxyAnswers.isForeign(answer)) {
      throw ProxyAnswers.refusal(answer);
    }
    if (answer.status() >= 300) {
      Problem problem = Answers.read(body, Problem.class);
      String detail =
          problem.detail().isEmpty() ? "HTTP status " + answer.status() : problem.detail();
      throw new AdminException(
          detail + " (" + answer.from() + ")", answer.status(), problem.code());
    }
  }
}
