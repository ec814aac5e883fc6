package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.http.AdminAccess;
import io.cairn.coordinator.http.PathPrefix;
import io.cairn.process.HostPort;
import io.cairn.process.http.ClusterHttp;
import io.cairn.process.security.Role;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The real HTTP server, with the requests that reverse proxies pass on, and with Java's proxy. */
@Tag("slow")
class BehindProxyTest {
  private static final Duration BOUND = Duration.ofMinutes(1);

  private static AdminFixture admin;
  private static HostPort address;

  @BeforeAll
  static void start() throws IOException {
    admin = new AdminFixture(AdminAccess.off(), "", "/ops/cairn");
    address = new HostPort("127.0.0.1", admin.server.port());
  }

  @AfterAll
  static void stop() {
    admin.close();
  }

  /** The header Host is the server's own address, as it is behind nginx with its defaults. */
  @ParameterizedTest
  @CsvSource({
    "https://ops.example, same-origin, 200",
    "https://ops.example, , 403",
    "https://ops.example, none, 403",
    "https://ops.example, same-site, 403",
    "https://ops.example, cross-site, 403",
    "null, same-origin, 403",
    "OWN, , 200",
    "OWN, cross-site, 403",
    ", cross-site, 403"
  })
  void onlyAPageOfTheAddressThatTheBrowserUsedMaySendCommands(
      String origin, String site, int status) throws Exception {
    List<String> headers = new ArrayList<>(List.of("X-Forwarded-Host", "ops.example"));
    if (origin != null) {
      headers.addAll(List.of("Origin", origin.replace("OWN", "http://" + address)));
    }
    if (site != null) {
      headers.addAll(List.of("Sec-Fetch-Site", site));
    }

    AdminFixture.Answer answer =
        admin.send(
            "POST",
            "/ops/cairn/api/v1/gc/run",
            "{\"requestId\":\"r\"}",
            headers.toArray(String[]::new));

    assertEquals(status, answer.status(), answer.text());
    if (status == 403 && site == null) {
      assertTrue(answer.text().contains("proxy_set_header Host"), answer.text());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/metrics", "/api/v1/jobs", "/ops/cairn/api/v1/events"})
  void withoutAuthenticationAForeignHostIsRefused(String path) throws Exception {
    try (Socket socket = new Socket(address.host(), address.port())) {
      socket.setSoTimeout((int) BOUND.toMillis());
      String request = "GET %s HTTP/1.1\r\nHost: page.example\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.formatted(path).getBytes(StandardCharsets.UTF_8));
      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(answer.startsWith("HTTP/1.1 403") && answer.contains("hostNames"), answer);
    }
  }

  @Test
  void theCookiesOfASingleSignOnFit() throws Exception {
    assertEquals(200, admin.send("GET", "/", "", "Cookie", "a=" + "a".repeat(48_000)).status());
  }

  @Test
  void everyPathIsServedWithAndWithoutThePrefix() throws Exception {
    for (String path : List.of("/", "/icon.svg", "/live", "/metrics", "/api/v1/jobs")) {
      assertEquals(200, admin.send("GET", path, "").status(), path);
      assertEquals(200, admin.send("GET", "/ops/cairn" + path, "").status(), path);
    }
    assertEquals(400, admin.send("GET", "/ops/cairn/api/v1/jobs?consistency=x", "").status());
    for (String path : List.of("/ops/cairns/", "/other/api/v1/jobs", "/ops/cairn/../x")) {
      AdminFixture.Answer answer = admin.send("GET", path, "");
      assertEquals(404, answer.status(), path);
      assertTrue(answer.text().contains("pathPrefix"), answer.text());
    }
  }

  @Test
  void aPrefixWithoutItsSlashLeadsToTheDashboard() throws Exception {
    HttpClient browser =
        HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();
    HttpResponse<String> page =
        browser.send(
            HttpRequest.newBuilder(URI.create("http://" + address + "/ops/cairn")).build(),
            BodyHandlers.ofString());

    assertEquals("200 /ops/cairn/", page.statusCode() + " " + page.uri().getPath());
  }

  @ParameterizedTest
  @ValueSource(strings = {"cairn", "/a b", "//cairn", "/a/../b", "/api", "/api/v1/x", "/ready/"})
  void aPrefixThatCannotWorkIsRefused(String prefix) {
    assertThrows(IllegalArgumentException.class, () -> PathPrefix.parse(prefix));
  }

  @Test
  void aRefusedUploadEndsWithTheCoordinatorsReason(@TempDir Path directory) throws Exception {
    Path jar = Files.write(directory.resolve("a.jar"), new byte[2 << 20]);
    try (AccessFixture access = new AccessFixture(directory)) {
      AdminClient client =
          AdminClient.of(List.of("127.0.0.1:" + access.admin.server.port())).within(BOUND);
      AdminClient viewer = client.as(Optional.of(access.token(Role.VIEWER)));

      AdminException refusal = assertThrows(AdminException.class, () -> viewer.uploadJar(jar));

      assertTrue(refusal.getMessage().contains("needs the role operator"), refusal.getMessage());
      assertEquals(401, assertThrows(AdminException.class, () -> client.uploadJar(jar)).status());
    }
  }

  @Test
  void theClustersRequestsBypassJavasProxyUnlessThePropertyAsksForIt() throws Exception {
    ProxySelector before = ProxySelector.getDefault();
    ProxySelector.setDefault(
        ProxySelector.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1)));
    try {
      assertEquals("c1", askAsPeer().id());
      assertEquals("c1", askAsCommand().id());

      System.setProperty(ClusterHttp.USE_PROXY, "true");
      assertThrows(ExecutionException.class, BehindProxyTest::askAsPeer);
      assertThrows(AdminException.class, BehindProxyTest::askAsCommand);
    } finally {
      System.clearProperty(ClusterHttp.USE_PROXY);
      ProxySelector.setDefault(before);
    }
  }

  private static ReplicaInfo askAsPeer() throws Exception {
    return new PeerClient(Runnable::run, Optional.empty())
        .get(address, "replica", ReplicaInfo.class, BOUND)
        .get();
  }

  private static ReplicaInfo askAsCommand() throws InterruptedException {
    return AdminClient.of(List.of(address.toString())).within(BOUND).replica();
  }
}
