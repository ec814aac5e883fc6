package io.cairn.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A coordinator that takes the whole file, and answers when it was asked often enough. */
@Tag("slow")
final class SlowCallTest {
  private static final Duration LOOK = Duration.ofMillis(100);
  private static final int QUESTIONS = 25;

  @TempDir private Path directory;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch asked = new CountDownLatch(QUESTIONS);
  private HttpServer server;
  private Path jar;

  @BeforeEach
  void start() throws IOException {
    jar = Files.write(directory.resolve("a.jar"), new byte[1 << 20]);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/jars", this::store);
    server.createContext(
        "/replica",
        exchange -> {
          asked.countDown();
          answer(exchange);
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
    threads.shutdownNow();
  }

  private void store(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    try {
      asked.await();
      answer(exchange);
    } catch (InterruptedException e) {
      exchange.close();
    }
  }

  private static void answer(HttpExchange exchange) throws IOException {
    exchange.sendResponseHeaders(200, -1);
    exchange.close();
  }

  private StaggeredCall.Answer upload(Duration silence, String question) throws Exception {
    String address = "127.0.0.1:" + server.getAddress().getPort();
    SlowCall.Patience patience = new SlowCall.Patience(silence, LOOK, Duration.ofMinutes(1));
    return new SlowCall(
            HttpClient.newHttpClient(),
            new Network() {},
            to("jars"),
            to(question),
            patience,
            SlowCallTest::clock)
        .send(List.of(address), BodyPublishers.ofFile(jar));
  }

  private static WaitClock clock() {
    return new WaitClock(System::nanoTime, () -> false, Duration.ZERO);
  }

  private static Function<String, CompletableFuture<HttpRequest>> to(String path) {
    return address ->
        CompletableFuture.completedFuture(
            HttpRequest.newBuilder(URI.create("http://" + address + "/" + path)).build());
  }

  @Test
  void aCoordinatorThatLivesIsWaitedForHoweverLongItStores() throws Exception {
    long begun = System.nanoTime();
    Duration silence = LOOK.multipliedBy(QUESTIONS - 5);
    assertEquals(200, upload(silence, "replica").status());
    assertTrue(System.nanoTime() - begun > silence.toNanos(), "it answered too early");
  }

  @Test
  void aSilentOneIsGivenUp() {
    AdminException silent =
        assertThrows(AdminException.class, () -> upload(Duration.ofSeconds(1), "jars"));
    assertTrue(silent.getMessage().contains("no progress for 1 s"), silent.getMessage());
    assertEquals(QUESTIONS, asked.getCount());
  }

  @Test
  void theNextOneTakesWhatTheFirstDoesNot() throws Exception {
    for (int i = 0; i < QUESTIONS; i++) {
      asked.countDown();
    }
    assertTrue(asked.await(1, TimeUnit.SECONDS));
    String closed = "127.0.0.1:" + 1;
    String open = "127.0.0.1:" + server.getAddress().getPort();
    SlowCall upload =
        new SlowCall(
            HttpClient.newHttpClient(),
            new Network() {},
            to("jars"),
            to("replica"),
            SlowCall.Patience.USUAL,
            SlowCallTest::clock);
    assertEquals(open, upload.send(List.of(closed, open), BodyPublishers.ofFile(jar)).from());
  }
}
