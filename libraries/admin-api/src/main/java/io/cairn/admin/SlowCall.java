package io.cairn.admin;

import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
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
    List<String> failures = new ArrayList<>();
    StaggeredCall.Answer busy = null;
    for (String address : coordinators) {
      StaggeredCall.Answer answer = send(address, bytes);
      if (answer.failure() == null && answer.status() != 503 && answer.status() != 429) {
        return answer;
      }
      busy = answer.status() == 429 ? answer : busy;
      String why = answer.failure() == null ? StaggeredCall.UNAVAILABLE : answer.failure();
      failures.add(address + ": " + why);
    }
    if (busy != null) {
      return busy;
    }
    throw StaggeredCall.unreachable(failures, "no coordinator handled the request");
  }

  private StaggeredCall.Answer send(String address, BodyPublisher bytes)
      throws InterruptedException {
    WaitClock clock = clocks.get();
    long connectNanos = http.connectTimeout().orElse(Duration.ZERO).toNanos();
    while (true) {
      try {
        return attempt(address, new Moving(bytes), clock);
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

  private StaggeredCall.Answer attempt(String address, Moving body, WaitClock clock)
      throws InterruptedException, ExecutionException {
    CompletableFuture<HttpResponse<String>> answer =
        request
            .apply(address)
            .thenCompose(to -> http.sendAsync(withBody(to, body), BodyHandlers.ofString()));
    long lookedNanos = clock.waitedNanos();
    while (true) {
      try {
        HttpResponse<String> response = answer.get(WaitClock.TICK.toNanos(), TimeUnit.NANOSECONDS);
        return new StaggeredCall.Answer(address, response.statusCode(), response.body(), null);
      } catch (TimeoutException stillOnItsWay) {
        if (clock.waitedNanos() - lookedNanos < patience.look().toNanos()) {
          continue;
        }
        lookedNanos = clock.waitedNanos();
        if (body.isLate(patience)) {
          return failed(address, "no progress for " + patience.silence().toSeconds() + " s");
        }
        if (body.sent) {
          askWhetherItLives(address, body);
        }
      }
    }
  }

  private static HttpRequest withBody(HttpRequest request, BodyPublisher body) {
    return body.contentLength() == 0
        ? request
        : HttpRequest.newBuilder(request, (name, value) -> true)
            // This lets the coordinator refuse the request before a large file is sent.
            .expectContinue(true)
            .POST(body)
            .build();
  }

  private void askWhetherItLives(String address, Moving body) {
    var unused =
        living
            .apply(address)
            .thenCompose(question -> http.sendAsync(question, BodyHandlers.discarding()))
            .thenRun(body::moved);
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
