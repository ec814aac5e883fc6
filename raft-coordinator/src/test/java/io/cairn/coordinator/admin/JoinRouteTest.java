package io.cairn.coordinator.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.join.AgentCertificates;
import io.cairn.coordinator.join.JoinSettings;
import io.cairn.coordinator.replication.TlsCast;
import io.cairn.process.HostPort;
import io.cairn.process.tls.CertificateAuthority;
import io.cairn.process.tls.Issuer;
import io.cairn.process.tls.PeerName;
import io.cairn.process.tls.Peers;
import io.cairn.process.tls.PemFiles;
import io.cairn.process.tls.Tls;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The route against a stand-in for Kubernetes. {@code KubernetesIT} tests it with the real one. */
@Tag("slow")
class JoinRouteTest {
  private static final String AGENTS = "system:serviceaccount:cairn:agent";

  @TempDir Path directory;

  private final List<String> alarms = new CopyOnWriteArrayList<>();
  private final KeyPair own = KeyPairGenerator.getInstance("EC").generateKeyPair();
  private volatile int status = 201;
  private volatile String verdict = "{}";
  private Tls tls;
  private HttpsServer kubernetes;
  private JoinRoute route;

  JoinRouteTest() throws GeneralSecurityException {}

  @BeforeEach
  void start() throws Exception {
    TlsCast cast = new TlsCast(directory);
    Files.copy(cast.authorities(), directory.resolve("ca.crt"));
    Files.writeString(directory.resolve("token"), "own-token\n");
    tls = cast.coordinator("kubernetes");
    kubernetes = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    kubernetes.setHttpsConfigurator(new HttpsConfigurator(tls.context(Peers.ANY)));
    kubernetes.createContext(
        "/apis/authentication.k8s.io/v1/tokenreviews",
        exchange -> {
          byte[] unused = exchange.getRequestBody().readAllBytes();
          byte[] body = ("{\"status\":" + verdict + "}").getBytes(UTF_8);
          exchange.sendResponseHeaders(status, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    kubernetes.start();
    Instant now = Instant.now();
    var authority =
        CertificateAuthority.create(
                "cairn", new CertificateAuthority.Validity(now, now.plusSeconds(600)))
            .self();
    List<Path> files = PemFiles.write("authority", authority, directory);
    HostPort api = new HostPort("127.0.0.1", kubernetes.getAddress().getPort());
    route =
        new JoinRoute(
            Optional.of(
                new AgentCertificates(
                    new Issuer(files.get(0), files.get(1), Duration.ofDays(1)),
                    new JoinSettings(
                        "cairn",
                        "agent",
                        List.of("pool-*", "ledger"),
                        "coordinator.cairn",
                        List.of("agent"),
                        api,
                        directory))),
            (agent, why) -> alarms.add(agent + ": " + why));
  }

  @AfterEach
  void stop() {
    route.close();
    kubernetes.stop(0);
    tls.close();
  }

  private Reply join(String user, String pod, String audience) {
    verdict =
        """
        {"authenticated": true, "audiences": ["%s"], "user": {"username": "%s",
         "extra": {"authentication.kubernetes.io/pod-name": ["%s"]}}}
        """
            .formatted(audience, user, pod);
    String key = Base64.getEncoder().encodeToString(own.getPublic().getEncoded());
    return route
        .answer("{\"agent\":\"agent-0\",\"token\":\"t\",\"publicKey\":\"" + key + "\"}")
        .join();
  }

  @Test
  void aPodGetsACertificateForItsOwnNameAndKey() throws Exception {
    String pem =
        new ObjectMapper()
            .readTree(join(AGENTS, "agent-0", "coordinator.cairn").body())
            .path("certificate")
            .asText();

    var certificate =
        (X509Certificate)
            CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(UTF_8)));
    assertEquals(new PeerName(PeerName.AGENT, "agent-0"), PeerName.of(certificate));
    assertEquals(own.getPublic(), certificate.getPublicKey());
    assertEquals(
        "[[2, agent-0.agent], [2, agent]]", certificate.getSubjectAlternativeNames().toString());
  }

  @ParameterizedTest
  @CsvSource({
    "system:serviceaccount:cairn:agent, agent-1, coordinator.cairn, bound to the pod agent-1, 1",
    "system:serviceaccount:cairn:agent, '', coordinator.cairn, bound to no pod, 1",
    "system:serviceaccount:cairn:default, agent-0, coordinator.cairn, as the service account, 1",
    "system:serviceaccount:cairn:ledger2, agent-0, coordinator.cairn, as the service account, 1",
    "system:serviceaccount:other:pool-a, agent-0, coordinator.cairn, as the service account, 0",
    "system:serviceaccount:other:agent, agent-0, coordinator.cairn, as the service account, 0",
    "system:serviceaccount:cairn:agent, agent-0, vault, does not accept its token, 0"
  })
  void anyOtherTokenIsRefusedAndOnlyOurNamespaceRaisesAnAlarm(
      String user, String pod, String audience, String why, int raised) {
    Reply reply = join(user, pod, audience);

    assertEquals(403, reply.status());
    assertTrue(reply.body().contains(why), reply::body);
    assertEquals(raised, alarms.size());
  }

  @Test
  void aMissingPermissionOfTheCoordinatorsIsNamedInTheAlarm() {
    status = 403;

    assertEquals(502, join(AGENTS, "agent-0", "coordinator.cairn").status());

    assertTrue(alarms.get(0).endsWith("system:auth-delegator"), alarms::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "[", "{}", "{\"agent\":\"A/..\"}", "{\"agent\":\"a\",\"publicKey\":\"AA\"}"})
  void aMalformedRequestIsRefused(String body) {
    assertThrows(ProblemException.class, () -> route.answer(body));
  }

  @ParameterizedTest
  @ValueSource(strings = {"pool-payments", "ledger"})
  void aPoolMayHaveAnAccountOfItsOwn(String account) {
    assertEquals(
        200,
        join("system:serviceaccount:cairn:" + account, "agent-0", "coordinator.cairn").status());
  }
}
