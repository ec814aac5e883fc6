package io.cairn.admin;

import io.cairn.admin.answer.ReplicaInfo;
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
import org.jspecify.annotations.Nullable;

/**
 * Sends one request to the coordinators, one after another. The request goes to the next
 * coordinator whenever the previous one fails or is slow, and a slow coordinator may still respond
 * later. {@link FailedAttempts} decides which response is the result.
 *
 * <p>When coordinators are overloaded, they wait longer for each other before they assume a
 * failure. This class asks a slow coordinator how much longer it waits, and extends the call's
 * timeout by the same amount.
 *
 * <p>An instance is used once, by one thread.
 */
final class StaggeredCall {
  /**
   * The outcome of the request to one coordinator. If the coordinator did not respond, {@code
   * failure} gives the reason.
   */
  record Answer(String from, int status, String body, @Nullable String failure) {}

  /**
   * The timeouts of a call.
   *
   * @param bound the time to wait for a response, unless a coordinator reports that it is busy
   * @param stagger the time after which the request is also sent to the next coordinator
   * @param maxUncounted how much time this process may spend on its own work, such as loading
   *     classes, without that time counting towards {@code bound} and {@code stagger}; see {@link
   *     WaitClock}
   * @param advice the text that is appended to the error message after a timeout
   */
  record Limits(Duration bound, Duration stagger, Duration maxUncounted, String advice) {
    /** Returns the longest time that a call can take, with all extensions. */
    Duration longest() {
      return bound.plus(maxUncounted).plusMillis(MAX_LONGER_MILLIS);
    }
  }

  /**
   * The JDK's message when the server closes the connection at once. A TLS port does that when it
   * receives plain HTTP.
   */
  private static final String NO_BYTES = "header parser received no bytes";

  private static final String SILENT = "no answer";

  static final long MAX_LONGER_MILLIS = 30_000;

  /**
   * Limits the wait for one coordinator to this multiple of {@link Limits#stagger}, measured in
   * wall-clock time. After that, the next coordinator is tried even if the HTTP client has been
   * busy with its own work all along. For example, the client may be stuck resolving a host name.
   */
  private static final int MAX_STAGGERS = 4;

  private final HttpClient http;
  private final Network network;
  private final Deque<String> left;
  private final Limits limits;
  private final WaitClock clock;
  private final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
  private final Function<String, CompletableFuture<HttpRequest>> busy;
  private final AtomicLong longerNanos = new AtomicLong();

  /**
   * Creates a call.
   *
   * @param busy creates the request that asks a coordinator by how much it has extended its
   *     timeouts. The response gives that amount in the field {@code waitsLongerMillis}.
   */
  StaggeredCall(
      Connections connections,
      List<String> addresses,
      Limits limits,
      Function<String, CompletableFuture<HttpRequest>> busy) {
    this.busy = busy;
    this.http = connections.client();
    this.network = connections.network();
    this.left = new ArrayDeque<>(addresses);
    this.limits = limits;
    this.clock = connections.startClock(limits.maxUncounted());
  }

  Answer send(
      Function<String, CompletableFuture<HttpRequest>> request,
      HttpResponse.BodyHandler<String> handler)
      throws InterruptedException {
    FailedAttempts failures = new FailedAttempts();
    List<String> underWay = new ArrayList<>();
    String slow = null;
    while (true) {
      if (!left.isEmpty()) {
        String address = left.remove();
        start(address, request.apply(address), handler);
        underWay.add(address);
        slow = askWhetherBusy(slow, address);
      }
      Answer answer = awaitAnswer();
      if (answer != null) {
        underWay.remove(answer.from());
        if (!failures.addIfFailed(answer)) {
          return answer;
        }
      }
      boolean late = isLate();
      if (late || (left.isEmpty() && underWay.isEmpty())) {
        underWay.forEach(silent -> failures.add(silent, SILENT));
        throw unreachable(failures, late);
      }
    }
  }

  /**
   * Waits for the next response. Returns null if the call has timed out, or if it is time to try
   * the next coordinator too.
   */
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

  /**
   * Asks a coordinator whether it has extended its timeouts. If it has, extends the timeout of this
   * call too.
   *
   * @param slow the coordinator that was tried before {@code next}, or null if there is none
   * @param next the coordinator that has just been sent the request
   * @return {@code next}, to be passed as {@code slow} the next time
   */
  private String askWhetherBusy(@Nullable String slow, String next) {
    if (slow != null) {
      var unused =
          busy.apply(slow)
              .thenCompose(asked -> http.sendAsync(asked, HttpResponse.BodyHandlers.ofString()))
              .thenAccept(
                  answer -> {
                    long reported =
                        Answers.read(Answers.parse(answer.body()), ReplicaInfo.class)
                            .waitsLongerMillis();
                    long millis = Math.max(0, Math.min(MAX_LONGER_MILLIS, reported));
                    longerNanos.accumulateAndGet(TimeUnit.MILLISECONDS.toNanos(millis), Math::max);
                  });
    }
    return next;
  }

  private void start(
      String address,
      CompletableFuture<HttpRequest> request,
      HttpResponse.BodyHandler<String> handler) {
    var unused =
        request
            .thenCompose(ready -> http.sendAsync(ready, handler))
            .whenComplete(
                (response, failure) ->
                    answers.add(
                        failure != null
                            ? new Answer(address, 0, "", words(network.reason(address, failure)))
                            : new Answer(address, response.statusCode(), response.body(), null)));
  }

  private AdminException unreachable(FailedAttempts failures, boolean late) {
    long seconds = (limits.bound().toMillis() + 999) / 1_000;
    AdminException why = failures.toException("no coordinator answered within " + seconds + " s");
    return late && !why.isRetryable()
        ? new AdminException(why.getMessage() + limits.advice(), 0, AdminException.NO_ANSWER)
        : why;
  }

  /** Describes for the user why a request failed. */
  static String words(Throwable cause) {
    if (cause instanceof HttpTimeoutException) {
      return SILENT;
    }
    if (cause instanceof ConnectException) {
      return "connection refused";
    }

    if (cause instanceof IOException && String.valueOf(cause.getMessage()).contains(NO_BYTES)) {
      return "the connection was closed without a response; does it need HTTPS (--authorities)?";
    }
    if (cause instanceof IOException) {
      return cause.getMessage() == null ? "connection lost" : cause.getMessage();
    }
    return String.valueOf(cause);
  }
}
