package io.cairn.admin;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An admin API call that may take a long time. Such a call either uploads a file, or makes the
 * coordinator read and write a lot of data. The coordinators are tried one after another until one
 * handles the call.
 *
 * <p>An upload has no overall timeout. This class gives up only if the upload stops making
 * progress. The coordinator, however, refuses an upload that is too slow.
 *
 * <p>After the last byte is sent, this process sees no more progress, although the call may still
 * be healthy. For example, bytes may still be in the operating system's buffers, or the coordinator
 * may be waiting for its blob store. So from then on, this class regularly sends a probe to check
 * that the coordinator is alive. Only one thread may use an instance.
 *
 * <p>A large body is announced with {@code Expect: 100-continue}, so that a coordinator or a proxy
 * can refuse it before it is sent. Java 17's client discards the text of such a refusal, and then
 * waits for that text for ever. This class therefore takes only the status from it.
 *
 * @param request creates the request for a given coordinator, without the body
 * @param living creates a probe, which is a request that a live coordinator answers at once
 * @param clocks starts a clock that measures how long this process has waited for a coordinator
 */
record SlowCall(
    HttpClient http,
    Network network,
    Function<String, CompletableFuture<HttpRequest>> request,
    Function<String, CompletableFuture<HttpRequest>> living,
    Patience patience,
    Supplier<WaitClock> clocks) {
  /** A coordinator reads a body of up to this size before it refuses the request. */
  private static final long SMALL_BYTES = 1 << 20;

  private static final String PROBLEM_TYPE = "application/problem+json";
  private static final int EXPECTATION_FAILED = 417;

  /**
   * The timeouts of a slow call.
   *
   * @param silence the maximum time without progress and without a response to a probe
   * @param look the interval at which progress is checked
   * @param working the maximum time between sending the last byte and receiving the response
   */
  record Patience(Duration silence, Duration look, Duration working) {
    /**
     * The default timeouts. The value of {@code working} is 35 minutes because, after the last byte
     * is sent, 2 MiB may still be in the operating system's buffers. Transferring them takes that
     * long at the lowest speed that a coordinator accepts.
     */
    static final Patience USUAL =
        new Patience(Duration.ofSeconds(60), Duration.ofSeconds(5), Duration.ofMinutes(35));

    /** Returns a copy that allows at least this much time without progress. */
    Patience atLeast(Duration least) {
      return least.compareTo(silence) > 0 ? new Patience(least, look, working) : this;
    }
  }

  /**
   * Posts the body, or sends a GET request if the body is empty. The body must be readable more
   * than once.
   *
   * @throws AdminException if no coordinator responds
   */
  StaggeredCall.Answer send(List<String> coordinators, BodyPublisher bytes)
      throws InterruptedException {
    FailedAttempts failures = new FailedAttempts();
    StaggeredCall.Answer busy = null;
    for (String address : coordinators) {
      StaggeredCall.Answer answer = send(address, bytes);
      if (answer.status() == 429) {
        busy = answer;
      } else if (!failures.addIfFailed(answer)) {
        return answer;
      }
    }
    if (busy != null) {
      return busy;
    }
    throw failures.toException("no coordinator handled the request");
  }

  private StaggeredCall.Answer send(String address, BodyPublisher bytes)
      throws InterruptedException {
    WaitClock clock = clocks.get();
    long connectNanos = http.connectTimeout().orElse(Duration.ZERO).toNanos();
    while (true) {
      try {
        return attempt(address, bytes, bytes.contentLength() > SMALL_BYTES, clock);
      } catch (ExecutionException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        // After a connect timeout, nothing has been sent, so a retry is safe. Retry only if this
        // process spent much of that time on its own work, because then the coordinator was not the
        // cause of the timeout.
        if (!(cause instanceof HttpConnectTimeoutException)
            || clock.waitedNanos() >= connectNanos * 3 / 4) {
          return failed(address, StaggeredCall.words(network.reason(address, cause)));
        }
      }
    }
  }

  /** Sends the request once. If {@code asksFirst}, the body waits for the receiver's consent. */
  private StaggeredCall.Answer attempt(
      String address, BodyPublisher bytes, boolean asksFirst, WaitClock clock)
      throws InterruptedException, ExecutionException {
    Moving body = new Moving(bytes);
    CompletableFuture<ResponseInfo> early = new CompletableFuture<>();
    BodyHandler<String> handler =
        head -> {
          if (asksFirst && !body.begun) {
            early.complete(head);
          }
          return BodyHandlers.ofString().apply(head);
        };
    @SuppressWarnings("FutureReturnValueIgnored") // Only the inner future can cancel the request.
    CompletableFuture<CompletableFuture<HttpResponse<String>>> exchange =
        request.apply(address).thenApply(to -> http.sendAsync(with(to, body, asksFirst), handler));
    CompletableFuture<HttpResponse<String>> answer = exchange.thenCompose(begun -> begun);
    try {
      boolean answered =
          await(address, CompletableFuture.anyOf(early, answer), body, asksFirst, clock);
      if (!early.isDone() && answered) {
        HttpResponse<String> response = answer.get();
        return new StaggeredCall.Answer(address, response.statusCode(), response.body(), null);
      }
    } finally {
      var unused = exchange.thenAccept(open -> open.cancel(true));
    }
    if (early.isDone() && early.get().statusCode() != EXPECTATION_FAILED) {
      return refusal(address, early.get());
    }
    // Some proxies refuse the question, and others never answer it (RFC 9110, section 10.1.1).
    return asksFirst && !body.begun
        ? attempt(address, bytes, false, clock)
        : failed(address, "no progress for " + patience.silence().toSeconds() + " s");
  }

  /** Returns false if the call makes no progress, or if the consent to its body does not come. */
  private boolean await(
      String address, CompletableFuture<?> answer, Moving body, boolean asksFirst, WaitClock clock)
      throws InterruptedException, ExecutionException {
    long lookedNanos = clock.waitedNanos();
    while (true) {
      try {
        answer.get(WaitClock.TICK.toNanos(), TimeUnit.NANOSECONDS);
        return true;
      } catch (TimeoutException stillOnItsWay) {
        if (clock.waitedNanos() - lookedNanos < patience.look().toNanos()) {
          continue;
        }
        lookedNanos = clock.waitedNanos();
        if (body.isLate(patience) || (asksFirst && !body.begun)) {
          return false;
        }
        if (body.sent) {
          askWhetherItLives(address, body);
        }
      }
    }
  }

  /**
   * Returns the answer to a request that was refused before its body was sent. A coordinator
   * refuses the same request with an empty body for the same reason, unless that is the size, and
   * then its text can be read.
   */
  private StaggeredCall.Answer refusal(String address, ResponseInfo head)
      throws InterruptedException, ExecutionException {
    int status = head.statusCode();
    if (!head.headers().firstValue("Content-Type").orElse("").startsWith(PROBLEM_TYPE)) {
      return new StaggeredCall.Answer(address, status, "", null);
    }
    if (status == 413) {
      return problem(
          address, status, "too-large", "the upload is larger than a coordinator accepts");
    }
    HttpResponse<String> again =
        request
            .apply(address)
            .thenApply(to -> copy(to).timeout(patience.silence()).POST(BodyPublishers.noBody()))
            .thenCompose(empty -> http.sendAsync(empty.build(), BodyHandlers.ofString()))
            .get();
    return again.statusCode() == status
        ? new StaggeredCall.Answer(address, status, again.body(), null)
        : problem(
            address,
            status,
            "",
            "the upload was refused with HTTP status " + status + "; try again");
  }

  private static StaggeredCall.Answer problem(
      String address, int status, String code, String detail) {
    String body =
        JsonNodeFactory.instance.objectNode().put("code", code).put("detail", detail).toString();
    return new StaggeredCall.Answer(address, status, body, null);
  }

  private static HttpRequest with(HttpRequest request, BodyPublisher body, boolean asksFirst) {
    return body.contentLength() == 0
        ? request
        : copy(request).expectContinue(asksFirst).POST(body).build();
  }

  private static HttpRequest.Builder copy(HttpRequest request) {
    return HttpRequest.newBuilder(request, (name, value) -> true);
  }

  private void askWhetherItLives(String address, Moving body) {
    var unused =
        living
            .apply(address)
            .thenCompose(question -> http.sendAsync(question, BodyHandlers.discarding()))
            .thenAccept(
                answer -> {
                  // A proxy answers even if its coordinator is dead.
                  if (!ProxyAnswers.isUnavailable(answer.statusCode())) {
                    body.moved();
                  }
                });
  }

  private static StaggeredCall.Answer failed(String address, String why) {
    return new StaggeredCall.Answer(address, 0, "", why);
  }

  /**
   * Wraps a request body, and records when the upload last made progress. The HTTP client's threads
   * and the waiting thread share an instance.
   */
  private static final class Moving implements BodyPublisher {
    private final BodyPublisher bytes;
    private volatile long movedNanos = System.nanoTime();
    private volatile long sentNanos = movedNanos;
    private volatile boolean begun;
    private volatile boolean sent;

    private Moving(BodyPublisher bytes) {
      this.bytes = bytes;
      this.sent = bytes.contentLength() == 0;
    }

    private void moved() {
      movedNanos = System.nanoTime();
    }

    private boolean isLate(Patience patience) {
      long now = System.nanoTime();
      return now - movedNanos > patience.silence().toNanos()
          || (sent && now - sentNanos > patience.working().toNanos());
    }

    @Override
    public long contentLength() {
      return bytes.contentLength();
    }

    @Override
    public void subscribe(Flow.Subscriber<? super ByteBuffer> client) {
      begun = true;
      bytes.subscribe(
          new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
              client.onSubscribe(subscription);
            }

            @Override
            public void onNext(ByteBuffer part) {
              moved();
              client.onNext(part);
            }

            @Override
            public void onError(Throwable failure) {
              client.onError(failure);
            }

            @Override
            public void onComplete() {
              moved();
              sentNanos = System.nanoTime();
              sent = true;
              client.onComplete();
            }
          });
    }
  }
}
