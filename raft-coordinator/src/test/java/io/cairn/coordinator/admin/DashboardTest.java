package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.coordinator.admin.views.EventStream;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.leader.store.OrphanSweep;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.process.HostPort;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The pages and the stream of events, over real HTTP. */
@Timeout(180)
@Tag("slow")
class DashboardTest {
  private static final Pattern NAMED = Pattern.compile("(?:href|src)=\"\\.(/[^\"]+)");

  private final InMemoryReplicatedState replica = new InMemoryReplicatedState();
  private final InMemoryBlobStore blobs = new InMemoryBlobStore();
  private final OrphanSweep orphans = new OrphanSweep(replica, blobs);
  private final HttpClient client = HttpClient.newHttpClient();
  private AdminServer server;

  @BeforeEach
  void start() throws Exception {
    HostPort any = new HostPort("127.0.0.1", 0);
    HostPort other = new HostPort("127.0.0.1", 1);
    Membership membership =
        new Membership("c1", List.of(new ClusterMember("c1", other, other, other)));
    Cluster cluster =
        new Cluster(
            replica, new SilentGroup(replica), new CurrentMembership(membership, replica::state));
    server = AdminFixture.open(any, cluster, blobs, orphans);
    server.start();
    replica.applyAsOther(List.of(new MemberEvent.Bootstrap("cluster-1")));
    replica.takeLeadership();
  }

  @AfterEach
  void stop() {
    server.close();
    orphans.close();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path));
  }

  private HttpResponse<String> get(String path) throws Exception {
    return client.send(request(path).build(), BodyHandlers.ofString());
  }

  @Test
  void everyFileThatThePagesNameIsServed() throws Exception {
    HttpResponse<String> page = get("/");
    assertEquals(200, page.statusCode());
    List<String> named = NAMED.matcher(page.body()).results().map(one -> one.group(1)).toList();
    assertEquals(4, named.size(), "each costs time whenever a page is opened: " + named);
    for (String file : named) {
      assertEquals(200, get(file).statusCode(), file);
    }
  }

  private String edition() throws Exception {
    Matcher found = Pattern.compile("/edition-[0-9a-f]+").matcher(get("/").body());
    assertTrue(found.find());
    return found.group();
  }

  private String keeping(String path) throws Exception {
    HttpResponse<String> file = get(path);
    assertEquals(200, file.statusCode(), path);
    return file.headers().firstValue("Cache-Control").orElse("");
  }

  @Test
  void browsersKeepOnlyTheFilesOfThisEdition() throws Exception {
    assertEquals("max-age=31536000, immutable", keeping(edition() + "/all.js"));
    assertEquals("no-cache", keeping("/"));
    assertEquals("no-cache", keeping("/all.js"));
    assertEquals("no-cache", keeping("/edition-00000000/all.js"));
  }

  @Test
  void nothingOfAnotherOriginMayRunInThePages() throws Exception {
    String policy = get("/").headers().firstValue("Content-Security-Policy").orElse("");
    assertTrue(policy.contains("default-src 'self'"), policy);
    assertFalse(policy.contains("unsafe"), policy);
  }

  @Test
  void aFileThatIsKnownIsNotSentAgain() throws Exception {
    String tag = get("/app.css").headers().firstValue("ETag").orElseThrow();
    HttpResponse<String> again =
        client.send(
            request("/app.css").header("If-None-Match", tag).build(), BodyHandlers.ofString());
    assertEquals(304, again.statusCode());
    assertEquals("", again.body());
  }

  @Test
  void nothingElseOfTheClassPathIsServed() throws Exception {
    for (String path :
        List.of("/js/", "/pom.xml", "/..%2f..%2flogback.xml", "/js/%2e%2e/app.css/", "/x.js")) {
      int status = get(path).statusCode();
      assertTrue(status == 404 || status == 400, path + " is answered " + status);
    }
  }

  @Test
  void aStreamTellsAllAtFirstAndThenWhatChanges() throws Exception {
    try (BufferedReader lines = stream()) {
      assertEquals("c1", next(lines).path("leader").asText());
      replica.applyAsOther(
          List.of(
              new AgentEvent.RegisterAgent(
                  new AgentId("a1"), "n", "127.0.0.1", 9, 4, SalvageWait.NONE, "", "")));
      JsonNode change = next(lines);
      assertTrue(change.path("cluster").asBoolean());
      assertEquals(0, change.path("jobs").size());
    }
  }

  private BufferedReader stream() throws Exception {
    var response = client.send(request("/api/v1/events").build(), BodyHandlers.ofInputStream());
    assertEquals("text/event-stream", response.headers().firstValue("Content-Type").orElse(""));
    return new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
  }

  private static JsonNode next(BufferedReader lines) throws Exception {
    String line = lines.readLine();
    while (line != null && !line.startsWith("data: ")) {
      line = lines.readLine();
    }
    return new ObjectMapper().readTree(String.valueOf(line).substring("data: ".length()));
  }

  @Test
  void moreStreamsThanTheBoundAreRefused() throws Exception {
    List<BufferedReader> open = new ArrayList<>();
    try {
      while (open.size() < EventStream.MAX_SUBSCRIBERS) {
        open.add(stream());
      }
      assertEquals(429, get("/api/v1/events").statusCode());
      assertEquals(200, get("/api/v1/cluster").statusCode());
    } finally {
      for (BufferedReader each : open) {
        each.close();
      }
    }
  }
}
