package io.cairn.cli.admin;

import io.cairn.process.HostPort;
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
 * A call that takes its time: it uploads a file, or the coordinator has to read and write much. One
 * is asked after the other, until one does it. Only silence ends that: a coordinator refuses a line
 * that is too slow to come to an end.
 *
 * <p>When all bytes are under way, the system's buffers still hold some, and the coordinator waits
 * for its blob store: nothing moves here, so it is asked whether it lives. Of one thread.
 *
 * @param request the call to a coordinator, without its body
 * @param living a question that a coordinator that lives answers at once
 * @param clocks starts a clock of the time that counts against a coordinator
 */
record PatientCall(
    HttpClient http,
    Function<HostPort, CompletableFuture<HttpRequest>> request,
    Function<HostPort, CompletableFuture<HttpRequest>> living,
    Patience patience,
    Supplier<WaitClock> clocks) {

  /**
   * What is waited for.
   *
   * @param silence without a sign of life
   * @param look how often that is looked at
   * @param working from the last byte to the answer, at most
   */
  record Patience(Duration silence, Duration look, Duration working) {
    /** The last one is that of 2 MiB in the system's buffers, at a coordinator's least speed. */
    static final Patience USUAL =
        new Patience(Duration.ofSeconds(60), Duration.ofSeconds(5), Duration.ofMinutes(35));

    /** The same, but silence is borne for at least this long. */
    Patience atLeast(Duration least) {
      return least.compareTo(silence) > 0 ? new Patience(least, look, working) : this;
    }
  }

  /**
   * Posts a body, whose bytes can be had more than once; without one it is a GET.
   *
   * @throws AdminException when no coordinator answers
   */
  StaggeredCall.Answer send(List<HostPort> coordinators, BodyPublisher bytes)
      throws InterruptedException {
    List<String> failures = new ArrayList<>();
    StaggeredCall.Answer busy = null;
    for (HostPort address : coordinators) {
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
    throw StaggeredCall.unreachable(failures, "no coordinator did it");
  }

  private StaggeredCall.Answer send(HostPort address, BodyPublisher bytes)
      throws InterruptedException {
    WaitClock clock = clocks.get();
    long connectNanos = http.connectTimeout().orElse(Duration.ZERO).toNanos();
    while (true) {
      try {
        return attempt(address, new Moving(bytes), clock);
      } catch (ExecutionException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        // Nothing was sent. If this process has used up much of the time itself, it tries again.
        if (!(cause instanceof HttpConnectTimeoutException)
            || clock.waitedNanos() >= connectNanos * 3 / 4) {
          return failed(address, StaggeredCall.words(address, cause));
        }
      }
    }
  }

  private StaggeredCall.Answer attempt(HostPort address, Moving body, WaitClock clock)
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
          return failed(address, "nothing moved for " + patience.silence().toSeconds() + " s");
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
            .expectContinue(true) // a refusal comes before a large file is sent
            .POST(body)
            .build();
  }

  private void askWhetherItLives(HostPort address, Moving body) {
    var unused =
        living
            .apply(address)
            .thenCompose(question -> http.sendAsync(question, BodyHandlers.discarding()))
            .thenRun(body::moved);
  }

  private static StaggeredCall.Answer failed(HostPort address, String why) {
    return new StaggeredCall.Answer(address, 0, "", why);
  }

  /** The body, and when the last of it went. Of the client's threads, and the one that waits. */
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
