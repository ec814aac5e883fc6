package io.cairn.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The client against servers that answer as proxies do. They use plain sockets, because the JDK's
 * server consents to every body by itself.
 */
@Tag("slow")
class ProxyAnswersTest {
  private static final String PAGE = "<html>Sorry</html>";
  private static final String GOOD = "{\"sha256\": \"abc\", \"index\": 7, \"jobs\": []}";
  private static final int JAR_BYTES = 2 << 20;

  /** What a server does when it is asked whether it wants a body. */
  private enum Asked {
    ANSWERS_AT_ONCE,
    CONSENTS,
    IGNORES,
    OBJECTS
  }

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<ServerSocket> servers = new ArrayList<>();

  /** The method and the path of each request that was answered, and the bytes read of its body. */
  private final List<String> requests = new CopyOnWriteArrayList<>();

  private Path jar;

  @BeforeEach
  void writeJar(@TempDir Path directory) throws IOException {
    jar = Files.write(directory.resolve("a.jar"), new byte[JAR_BYTES]);
  }

  @AfterEach
  void stop() throws IOException {
    for (ServerSocket server : servers) {
      server.close();
    }
    threads.shutdownNow();
  }

  private String server(int status, String body, Asked asked) throws IOException {
    ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    servers.add(server);
    var unused =
        threads.submit(
            () -> {
              while (!server.isClosed()) {
                Socket client = server.accept();
                var unusedAnswer = threads.submit(() -> serve(client, status, body, asked));
              }
              return true;
            });
    return "127.0.0.1:" + server.getLocalPort();
  }

  private boolean serve(Socket client, int status, String body, Asked asked) throws IOException {
    try (client) {
      var in = new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
      String request = in.readLine().replace(" HTTP/1.1", "");
      long length = 0;
      boolean asks = false;
      for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
        String header = line.toLowerCase(Locale.ROOT);
        asks |= header.startsWith("expect:");
        length =
            header.startsWith("content-length: ") ? Long.parseLong(header.substring(16)) : length;
      }
      if (asks && asked == Asked.CONSENTS) {
        client.getOutputStream().write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1));
      }
      boolean objects = asks && asked == Asked.OBJECTS;
      long read = objects || (asks && asked == Asked.ANSWERS_AT_ONCE) ? 0 : in.skip(length);
      requests.add(request + " " + read);
      String text = request.endsWith("/events") && status == 200 ? "data: " + body : body;
      String answer =
          "HTTP/1.1 "
              + (objects ? 417 : status)
              + " X\r\nConnection: close\r\nContent-Length: "
              + text.length()
              + "\r\n\r\n"
              + text;
      client.getOutputStream().write(answer.getBytes(ISO_8859_1));
      return true;
    }
  }

  private static AdminClient client(String... addresses) {
    return AdminClient.of(List.of(addresses)).within(Duration.ofMinutes(1));
  }

  @ParameterizedTest
  @CsvSource({"502,<html>", "504,", "503,no healthy upstream", "404,<html>", "500,x", "502,{}"})
  void everyKindOfCallGoesOnToTheNextAddress(int status, String body) throws Exception {
    AdminClient client =
        client(
            server(status, body == null ? "" : body, Asked.ANSWERS_AT_ONCE),
            server(200, GOOD, Asked.CONSENTS));

    assertEquals(List.of(), client.jobs());
    assertEquals(GOOD, client.metrics());
    assertEquals("abc", client.uploadJar(jar).sha256());
    List<Long> events = new ArrayList<>();
    client.events(event -> !events.add(event.index()));
    assertEquals(List.of(7L), events);
  }

  @Test
  void aProxyWithoutACoordinatorIsNamedAndMayBeAskedAgain() throws Exception {
    AdminException failure =
        assertThrows(AdminException.class, client(server(502, PAGE, Asked.CONSENTS))::jobs);

    assertTrue(
        failure.getMessage().contains("502: it reaches no coordinator"), failure.getMessage());
    assertTrue(failure.isRetryable());
  }

  @Test
  void aPathThatAProxyLacksIsNotTakenForAJobThatDoesNotExist() throws Exception {
    JobClient job = client(server(404, "{\"message\": \"no route\"}", Asked.CONSENTS)).job("words");

    AdminException failure = assertThrows(AdminException.class, job::info);

    assertFalse(failure.isNotFound());
    assertTrue(failure.getMessage().contains("path prefix"), failure.getMessage());
  }

  @ParameterizedTest
  @CsvSource({"413,client_max_body_size", "302,sign-on", "401,Authorization"})
  void aRefusedUploadIsExplainedAndNeitherSentNorRepeated(int status, String advice)
      throws Exception {
    AdminClient client =
        client(server(status, PAGE, Asked.ANSWERS_AT_ONCE)).retryingFor(Duration.ofMinutes(1));

    AdminException refusal = assertThrows(AdminException.class, () -> client.uploadJar(jar));

    assertEquals(status, refusal.status());
    assertTrue(refusal.getMessage().contains(advice), refusal.getMessage());
    assertEquals(List.of("POST /api/v1/jars 0"), requests);
  }

  @ParameterizedTest
  @ValueSource(strings = {"IGNORES", "OBJECTS"})
  void anUploadPassesAProxyThatNeverConsents(Asked asked) throws Exception {
    String address = server(200, GOOD, asked);
    Function<String, CompletableFuture<HttpRequest>> request =
        to ->
            CompletableFuture.completedFuture(
                HttpRequest.newBuilder(URI.create("http://" + to + "/jars")).build());
    Duration minute = Duration.ofMinutes(1);
    SlowCall call =
        new SlowCall(
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build(),
            new Network() {},
            request,
            request,
            new SlowCall.Patience(minute, Duration.ofMillis(200), minute),
            () -> new WaitClock(System::nanoTime, () -> false, Duration.ZERO));

    assertEquals(GOOD, call.send(List.of(address), BodyPublishers.ofFile(jar)).body());
    assertTrue(requests.contains("POST /jars " + JAR_BYTES), requests.toString());
  }

  @Test
  void aClientWithAPrefixSendsEverythingThroughIt() throws Exception {
    String leader = server(200, GOOD, Asked.CONSENTS);
    AdminClient client =
        client(server(200, GOOD, Asked.CONSENTS) + "/ops/cairn").preferring(leader);

    client.jobs();
    client.metrics();

    assertEquals(List.of("GET /ops/cairn/api/v1/jobs 0", "GET /ops/cairn/metrics 0"), requests);
  }
}
