package io.cairn.coordinator.cluster;

import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Caller;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.replication.OutcomeUnknownException;
import io.cairn.process.HostPort;
import io.cairn.process.security.Principal;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Forwards a request to the leader's HTTP address. A header marks the request, so that it is
 * forwarded only once.
 */
public final class Forwarding {

  private final String selfId;
  private final PeerClient peers;

  /** The forwarded requests that have no answer yet, by a sequence number. */
  private final Map<Long, Sent> underWay = new ConcurrentHashMap<>();

  private final AtomicLong numbers = new AtomicLong();

  private record Sent(HostPort to, CompletableFuture<Reply> reply) {}

  public Forwarding(String selfId, PeerClient peers) {
    this.selfId = selfId;
    this.peers = peers;
  }

  public CompletableFuture<Reply> send(HostPort leader, Call call, Duration timeout) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder()
            .timeout(timeout)
            .header("Content-Type", "application/json")
            .header(Caller.FORWARDED_BY, selfId)
            .header(Caller.ADDRESS, call.caller().address())
            .header(Caller.WHO, call.caller().who())
            .method(call.method(), BodyPublishers.ofString(call.body()));
    Principal principal = call.caller().principal();
    if (principal.isKnown()) {
      request.header(Caller.PRINCIPAL, principal.name() + " " + principal.grant().word());
    }
    CompletableFuture<Reply> reply = send(leader, call.path(), request).thenCompose(this::reply);
    long number = numbers.incrementAndGet();
    underWay.put(number, new Sent(leader, reply));
    return reply.whenComplete((answer, failure) -> underWay.remove(number));
  }

  /**
   * Records that there is a new leader, and fails the pending requests that were sent to any other
   * coordinator. A request to a dead machine would otherwise wait until its timeout.
   */
  void leads(HostPort leader) {
    for (Sent sent : underWay.values()) {
      if (!sent.to().equals(leader)) {
        String why =
            "the leader has changed, and the former leader " + sent.to() + " did not answer";
        sent.reply().completeExceptionally(new OutcomeUnknownException(why));
      }
    }
  }

  /**
   * Sends the request. Jetty accepts some paths that are not valid in a URI. Such a path cannot be
   * forwarded, so it is refused here.
   */
  private CompletableFuture<HttpResponse<String>> send(
      HostPort leader, String path, HttpRequest.Builder request) {
    try {
      return peers.send(leader, path, request);
    } catch (IllegalArgumentException e) {
      throw ProblemException.of(400, "malformed", String.valueOf(e.getMessage()));
    }
  }

  private CompletableFuture<Reply> reply(HttpResponse<String> response) {
    // The receiver is not a ready leader at the moment, so the request can be retried.
    if (response.statusCode() == 503) {
      return CompletableFuture.failedFuture(
          new NotLeaderException("the last known leader is not ready"));
    }
    if (response.statusCode() == 401) { // the leader refused this coordinator, not the client
      return CompletableFuture.failedFuture(
          ProblemException.of(
              502,
              "peer-refused",
              "the leader does not know "
                  + selfId
                  + " as a coordinator: security.coordinatorSecret should be the same "
                  + "on all coordinators"));
    }
    String contentType = response.headers().firstValue("Content-Type").orElse("application/json");
    return CompletableFuture.completedFuture(
        new Reply(response.statusCode(), contentType, response.body()));
  }
}
