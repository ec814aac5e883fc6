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

/** Passes a command on to the leader's HTTP address, once: a header says that it was. */
public final class Forwarding {

  private final String selfId;
  private final PeerClient peers;

  /** Commands that have no answer yet, each with a number. */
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
      request.header(Caller.PRINCIPAL, principal.name() + " " + principal.role().word());
    }
    CompletableFuture<Reply> reply = send(leader, call.path(), request).thenCompose(this::reply);
    long number = numbers.incrementAndGet();
    underWay.put(number, new Sent(leader, reply));
    return reply.whenComplete((answer, failure) -> underWay.remove(number));
  }

  /**
   * This one leads now. What others were asked before is given up: one whose machine is gone would
   * be waited for until the time is up.
   */
  void leads(HostPort leader) {
    for (Sent sent : underWay.values()) {
      if (!sent.to().equals(leader)) {
        String why = "another leads now, and " + sent.to() + " did not answer";
        sent.reply().completeExceptionally(new OutcomeUnknownException(why));
      }
    }
  }

  /** Jetty takes paths that are no URI. */
  private CompletableFuture<HttpResponse<String>> send(
      HostPort leader, String path, HttpRequest.Builder request) {
    try {
      return peers.send(leader, path, request);
    } catch (IllegalArgumentException e) {
      throw ProblemException.of(400, "malformed", String.valueOf(e.getMessage()));
    }
  }

  private CompletableFuture<Reply> reply(HttpResponse<String> response) {
    if (response.statusCode() == 503) { // it leads no more, or not yet: worth another try
      return CompletableFuture.failedFuture(
          new NotLeaderException("the leader that was known is not ready"));
    }
    if (response.statusCode() == 401) { // it is this coordinator that was refused
      return CompletableFuture.failedFuture(
          ProblemException.of(
              502,
              "peer-refused",
              "the leader does not know "
                  + selfId
                  + " as a coordinator: security.coordinatorSecret should be the same on all"));
    }
    String contentType = response.headers().firstValue("Content-Type").orElse("application/json");
    return CompletableFuture.completedFuture(
        new Reply(response.statusCode(), contentType, response.body()));
  }
}
