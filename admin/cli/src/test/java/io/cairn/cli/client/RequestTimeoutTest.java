package io.cairn.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.cairn.admin.AdminClient;
import io.cairn.cli.CairnMain;
import io.cairn.cli.CliException;
import io.cairn.cli.RecordedApi;
import io.cairn.process.HostPort;
import io.cairn.process.tls.CertificateAuthority;
import io.cairn.process.tls.CertificateAuthority.Issued;
import io.cairn.process.tls.CertificateAuthority.Validity;
import io.cairn.process.tls.PeerName;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("slow")
final class RequestTimeoutTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  @TempDir private Path home;

  @Test
  void theMessageNamesWhoIsSilentAndHowToWaitLonger() throws Exception {
    try (RecordedApi hanging = new RecordedApi().hang()) {
      StringWriter err = new StringWriter();
      int exit =
          CairnMain.commandLine()
              .setErr(new PrintWriter(err, true))
              .execute("job", "list", "--coordinators=" + hanging.address(), "--request-timeout=1");
      assertEquals(
          "1 cairn: no coordinator answered within 1 s: "
              + hanging.address()
              + ": no answer; to wait longer, give --request-timeout SECONDS or set"
              + " CAIRN_REQUEST_TIMEOUT\n",
          exit + " " + err);
    }
  }

  @Test
  void theOptionCountsBeforeTheVariableAndThatBeforeTheFile() throws Exception {
    Path file = home.resolve("config.yaml");
    Files.writeString(file, "coordinators: [\"h:1\"]\nrequestTimeoutSeconds: 30\n");
    Optional<Duration> configured =
        ClientConfig.read(Map.of(ClientConfig.VARIABLE, file.toString()), home).requestTimeout();
    Map<String, String> variable = Map.of("CAIRN_REQUEST_TIMEOUT", "20");
    assertEquals(10, option("--request-timeout=10").find(variable, configured).toSeconds());
    assertEquals(20, option().find(variable, configured).toSeconds());
    assertEquals(30, option().find(Map.of(), configured).toSeconds());
    assertEquals(RequestTimeoutOption.DEFAULT, option().find(Map.of(), Optional.empty()));
  }

  @Test
  void aWrongValueIsRefusedWithItsSource() {
    Map<String, String> variable = Map.of("CAIRN_REQUEST_TIMEOUT", "10s");
    assertEquals(
        "CAIRN_REQUEST_TIMEOUT should be 1 to 3600 whole seconds, but is '10s'",
        assertThrows(CliException.class, () -> option().find(variable, Optional.empty()))
            .getMessage());
  }

  private static RequestTimeoutOption option(String... words) {
    return CommandLine.populateCommand(new RequestTimeoutOption(), words);
  }

  @Test
  void aLongTimeoutDoesNotDelayTheQuestionToTheNextCoordinator() throws Exception {
    try (RecordedApi hanging = new RecordedApi().hang();
        RecordedApi well = new RecordedApi().record("GET /api/v1/jobs", 200, "{\"jobs\":[]}")) {
      AdminClient client =
          AdminClients.parse(hanging.address() + "," + well.address())
              .forCommand(Duration.ofSeconds(90), RequestTimeoutOption.ADVICE);
      assertEquals(List.of(), client.jobs());
    }
  }

  @Test
  void aHandshakeThatTakesThisProcessLongerThanTheTimeoutStillGetsItsAnswer() throws Exception {
    KeyStore keys = keys();
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context(keys, new SecureRandom())));
    server.createContext(
        "/",
        exchange -> {
          byte[] body = "{\"jobs\":[]}".getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    try {
      List<HostPort> address = List.of(new HostPort("127.0.0.1", server.getAddress().getPort()));
      // The server's own first handshake is slow too, and that does count.
      AdminClients.of(address, context(keys, new SecureRandom()))
          .forCommand(Duration.ofMinutes(1), RequestTimeoutOption.ADVICE)
          .jobs();
      StallingRandom random = new StallingRandom();
      AdminClient client =
          AdminClients.of(address, context(keys, random))
              .forCommand(TIMEOUT, RequestTimeoutOption.ADVICE);
      random.stalls.set(true);
      assertEquals(List.of(), client.jobs());
      assertFalse(random.stalls.get(), "the handshake was not held up");
      random.stalls.set(true);
      assertEquals(0, client.findOrphans().count());
      assertFalse(random.stalls.get(), "the handshake of the slow call was not held up");
    } finally {
      server.stop(0);
    }
  }

  /** Holds up one handshake for longer than the timeout, as a machine without processors does. */
  private static final class StallingRandom extends SecureRandom {
    private static final long serialVersionUID = 1L;
    private final AtomicBoolean stalls = new AtomicBoolean();

    @Override
    public void nextBytes(byte[] bytes) {
      if (stalls.getAndSet(false)) {
        new CompletableFuture<Boolean>()
            .completeOnTimeout(true, TIMEOUT.toMillis() + 500, TimeUnit.MILLISECONDS)
            .join();
      }
      super.nextBytes(bytes);
    }
  }

  private static KeyStore keys() throws Exception {
    Validity validity =
        new Validity(Instant.now().minusSeconds(60), Instant.now().plusSeconds(3_600));
    CertificateAuthority authority = CertificateAuthority.create("test", validity);
    Issued issued =
        authority.issue(new PeerName(PeerName.COORDINATOR, "c1"), List.of("127.0.0.1"), validity);
    KeyStore keys = KeyStore.getInstance("JKS");
    keys.load(null, null);
    keys.setKeyEntry("c1", issued.key(), new char[0], new Certificate[] {issued.certificate()});
    keys.setCertificateEntry("authority", authority.self().certificate());
    return keys;
  }

  private static SSLContext context(KeyStore keys, SecureRandom random) throws Exception {
    KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
    own.init(keys, new char[0]);
    TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
    trusted.init(keys);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), trusted.getTrustManagers(), random);
    return context;
  }
}
