package io.cairn.cli.admin;

import io.cairn.process.HostPort;
import io.cairn.process.http.HttpAddress;
import io.cairn.protocol.channel.TlsWords;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * One call, sent to the first address, and to the next when that fails or takes long; the first
 * answer that is not "unavailable" counts. Used once, by one thread.
 *
 * <p>Who takes long is also asked whether it is merely busy: then the call may take as much longer
 * as that coordinator waits for the others.
 */
final class StaggeredCall {
  /** An answer, or why there is none. */
  record Answer(HostPort from, int status, String body, @Nullable String failure) {}

  /**
   * How long a call waits.
   *
   * @param bound for an answer, unless coordinators say that they are busy
   * @param stagger before the next coordinator is asked too
   * @param maxUncounted of this process's own time is left out of both; see {@link WaitClock}
   * @param advice ends the message of a call that has timed out
   */
  record Limits(Duration bound, Duration stagger, Duration maxUncounted, String advice) {
    /** No request of a call is of use after this. */
    Duration longest() {
      return bound.plus(maxUncounted).plusMillis(MAX_LONGER_MILLIS);
    }
  }

  /** What the JDK says when the other side closes at once, as a port of TLS does. */
  private static final String NO_BYTES = "header parser received no bytes";

  static final String UNAVAILABLE = "no leader";

  private static final String SILENT = "no answer";

  static final long MAX_LONGER_MILLIS = 30_000;

  /** The next is asked after so many staggers even if the client is busy: a look-up may hang. */
  private static final int MAX_STAGGERS = 4;

  private final HttpClient http;
  private final Deque<HostPort> left;
  private final Limits limits;
  private final WaitClock clock;
  private final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
  private final Function<HostPort, CompletableFuture<HttpRequest>> busy;
  private final AtomicLong longerNanos = new AtomicLong();

  /** {@code busy}: asks a coordinator for its {@code waitsLongerMillis}. */
  StaggeredCall(
      Connections connections,
      List<HostPort> addresses,
      Limits limits,
      Function<HostPort, CompletableFuture<HttpRequest>> busy) {
    this.busy = busy;
    this.http = connections.client();
    this.left = new ArrayDeque<>(addresses);
    this.limits = limits;
    this.clock = connections.startClock(limits.maxUncounted());
  }

  Answer send(
      Function<HostPort, CompletableFuture<HttpRequest>> request,
      HttpResponse.BodyHandler<String> handler)
      throws InterruptedException {
    List<String> failures = new ArrayList<>();
    List<HostPort> underWay = new ArrayList<>();
    HostPort slow = null;
    while (true) {
      if (!left.isEmpty()) {
        HostPort address = left.remove();
        start(address, request.apply(address), handler);
        underWay.add(address);
        slow = askWhetherBusy(slow, address);
      }
      Answer answer = awaitAnswer();
      if (answer != null) {
        underWay.remove(answer.from());
        if (answer.failure() == null && answer.status() != 503) {
          return answer;
        }
        failures.add(answer.from() + ": " + reason(answer));
      }
      boolean late = isLate();
      if (late || (left.isEmpty() && underWay.isEmpty())) {
        underWay.forEach(silent -> failures.add(silent + ": " + SILENT));
        throw unreachable(failures, late);
      }
    }
  }

  /** Returns null when the call is late, or when it is time to ask the next coordinator too. */
  private @Nullable Answer awaitAnswer() throws InterruptedException {
    long staggerNanos = limits.stagger().toNanos();
    long next = clock.waitedNanos() + staggerNanos;
    long nextAtLatest = System.nanoTime() + MAX_STAGGERS * staggerNanos;
    while (true) {
      Answer answer = answers.poll(WaitClock.TICK.toNanos(), TimeUnit.NANOSECONDS);
      boolean due = clock.waitedNanos() >= next || System.nanoTime() - nextAtLatest >= 0;
      if (answer != null || isLate() || (due && !left.isEmpty())) {
        return answer;
      }
    }
  }

  private boolean isLate() {
    return clock.waitedNanos() >= limits.bound().toNanos() + longerNanos.get();
  }

  /** Asks the one before, which has not answered; the one that is asked for an answer now. */
  private HostPort askWhetherBusy(@Nullable HostPort slow, HostPort next) {
    if (slow != null) {
      var unused =
          busy.apply(slow)
              .thenCompose(asked -> http.sendAsync(asked, HttpResponse.BodyHandlers.ofString()))
              .thenAccept(
                  answer -> {
                    long told = AdminClient.json(answer.body()).path("waitsLongerMillis").asLong();
                    long millis = Math.max(0, Math.min(MAX_LONGER_MILLIS, told));
                    longerNanos.accumulateAndGet(TimeUnit.MILLISECONDS.toNanos(millis), Math::max);
                  });
    }
    return next;
  }

  private void start(
      HostPort address,
      CompletableFuture<HttpRequest> request,
      HttpResponse.BodyHandler<String> handler) {
    var unused =
        request
            .thenCompose(ready -> http.sendAsync(ready, handler))
            .whenComplete(
                (response, failure) ->
                    answers.add(
                        failure != null
                            ? new Answer(address, 0, "", words(address, failure))
                            : new Answer(address, response.statusCode(), response.body(), null)));
  }

  private AdminException unreachable(List<String> failures, boolean late) {
    long seconds = (limits.bound().toMillis() + 999) / 1_000;
    AdminException why = unreachable(failures, "no coordinator answered within " + seconds + " s");
    return late && !why.mayComeTrue()
        ? new AdminException(why.getMessage() + limits.advice(), 0, AdminException.NO_ANSWER)
        : why;
  }

  /** What to say when all have failed; {@code otherwise}: unless it is for want of a leader. */
  static AdminException unreachable(List<String> failures, String otherwise) {
    String why = failures.isEmpty() ? "" : ": " + String.join("; ", failures);
    if (failures.stream().anyMatch(failure -> failure.endsWith(UNAVAILABLE))) {
      return new AdminException(
          "the cluster has no leader, or no majority of its coordinators is up" + why,
          503,
          AdminException.NO_LEADER);
    }
    return new AdminException(otherwise + why);
  }

  private static String reason(Answer answer) {
    return answer.failure() != null ? answer.failure() : UNAVAILABLE;
  }

  /** Why a call has failed, for a person. */
  static String words(HostPort address, Throwable failure) {
    Throwable cause = HttpAddress.reason(address.host(), failure);
    if (cause instanceof HttpTimeoutException) {
      return SILENT;
    }
    if (cause instanceof ConnectException) {
      return "connection refused";
    }
    if (cause instanceof SSLException) {
      return TlsWords.of(cause);
    }
    if (cause instanceof IOException && String.valueOf(cause.getMessage()).contains(NO_BYTES)) {
      return "it answers with nothing; does it want HTTPS (--authorities)?";
    }
    if (cause instanceof IOException) {
      return cause.getMessage() == null ? "connection lost" : cause.getMessage();
    }
    return String.valueOf(cause);
  }
}
