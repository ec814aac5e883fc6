package io.cairn.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The client against a server that gives prepared responses in turn. */
class AdminClientTest {
  private static final String NO_SUCH_JOB = "{\"detail\": \"no job\", \"code\": \"no-such-job\"}";

  private record Response(int status, String body) {}

  private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
  private final List<String> paths = new CopyOnWriteArrayList<>();
  private final List<String> bodies = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private AdminClient client;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    client =
        AdminClient.of(List.of("127.0.0.1:" + server.getAddress().getPort()))
            .within(Duration.ofMinutes(1));
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    paths.add(exchange.getRequestURI().toString().replace("/api/v1/", ""));
    bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    Response response = responses.remove();
    exchange.sendResponseHeaders(response.status(), 0);
    exchange.getResponseBody().write(response.body().getBytes(UTF_8));
    exchange.close();
  }

  private void respond(int status, String body) {
    responses.add(new Response(status, body));
  }

  @Test
  void theOriginalJsonHasTheFieldsOfALaterRelease() throws Exception {
    String answer = "{\"jobs\":[{\"id\":7,\"later\":1.50},{\"id\":7}],\"more\":true}";
    respond(200, answer);
    OriginalJson originals = new OriginalJson();

    List<JobInfo> jobs = client.remembering(originals).jobs();

    assertEquals(answer, originals.of(jobs).toString());
    assertEquals("{\"id\":7,\"later\":1.50}", originals.of(jobs.get(0)).toString());
    assertEquals("{\"id\":7}", originals.of(jobs.get(1)).toString());
  }

  @Test
  void aRepeatedCommandKeepsItsRequestIdAndTheNextCommandGetsAnother() throws Exception {
    respond(503, "{}");
    respond(200, "{\"checkpointId\": 4}");
    respond(200, "{\"checkpointId\": 5}");
    JobClient job = client.retryingFor(Duration.ofMinutes(1)).job("words");

    assertEquals(4, job.triggerCheckpoint().checkpointId());
    assertEquals(5, job.triggerCheckpoint().checkpointId());

    assertEquals(bodies.get(0), bodies.get(1));
    assertNotEquals(bodies.get(1), bodies.get(2));
  }

  @Test
  void aCommandThatMeetsABusyLeaderIsRepeated() throws Exception {
    respond(429, "{\"code\": \"overloaded\"}");
    respond(200, "{\"checkpointId\": 4}");
    JobClient job = client.retryingFor(Duration.ofMinutes(1)).job("words");

    assertEquals(4, job.triggerCheckpoint().checkpointId());
  }

  @Test
  void aRefusalHasItsStatusAndCodeAndIsNotRepeated() {
    respond(404, NO_SUCH_JOB);
    JobClient job = client.retryingFor(Duration.ofMinutes(1)).job("words");

    AdminException refusal = assertThrows(AdminException.class, job::info);

    assertEquals("404 no-such-job", refusal.status() + " " + refusal.code());
    assertEquals(1, paths.size());
  }

  @Test
  void aCommandByIdNeverReachesAJobWhoseNameIsThatNumber() {
    respond(404, NO_SUCH_JOB);

    assertThrows(AdminException.class, client.job(7)::cancel);

    assertEquals(List.of("jobs/id:7/stop"), paths);
  }

  @Test
  void aRequestHasOnlyTheFieldsThatAreSet() {
    GraphInfo graph =
        new GraphInfo(
            List.of(new GraphInfo.Operator("a", "SOURCE", 1, false, 0)),
            List.of(new GraphInfo.Edge("a", "b", "HASH", false, "")),
            0);
    JobCode code = new JobCode("00", "x.Job", Map.of(), List.of());

    assertEquals(
        """
        {"name":"n","jarSha256":"00","entryClass":"x.Job","arguments":{},"graph":{\
        "operators":[{"id":"a","kind":"SOURCE","parallelism":1}],\
        "edges":[{"from":"a","to":"b","partitioning":"HASH"}]},\
        "policy":{},"restore":{"fresh":true}}""",
        new JobRequest("n", code, graph, Map.of(), Restore.FRESH).toJson());
  }

  @Test
  void eventsArePassedOnUntilTheListenerHasEnough() throws Exception {
    respond(
        200, "id: 1\ndata: {\"index\":1}\n\n:\n\ndata: {\"index\":2}\n\ndata: {\"index\":3}\n\n");
    List<Long> seen = new ArrayList<>();

    client.events(event -> seen.add(event.index()) && event.index() < 2);

    assertEquals(List.of(1L, 2L), seen);
  }

  @Test
  void aMalformedAddressOrNameIsRefusedBeforeAnythingIsSent() {
    for (String address : List.of("c1", "ftp://c1:7301", "c1:7301/", "c1:7301/x?y", "a b:1")) {
      assertEquals(
          "'" + address + "' should be host:port, as in c1:7301",
          assertThrows(IllegalArgumentException.class, () -> AdminClient.of(List.of(address)))
              .getMessage());
    }
    assertThrows(IllegalArgumentException.class, () -> client.job("../gc"));
    assertThrows(IllegalArgumentException.class, () -> client.drainAgent("a1/remove?"));
    assertEquals(List.of(), paths);
  }
}
