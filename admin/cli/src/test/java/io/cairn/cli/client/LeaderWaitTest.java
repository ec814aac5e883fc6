package io.cairn.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The wait against a server that answers a number of requests with the status 503. */
@Tag("slow")
class LeaderWaitTest {
  private static final String NO_LEADER = "{\"code\": \"no-leader\"}";

  private final AtomicInteger failuresLeft = new AtomicInteger();
  private final AtomicInteger lowLevelsLeft = new AtomicInteger();
  private final List<String> said = new ArrayList<>();
  private volatile String failure = NO_LEADER;
  private HttpServer server;
  private AdminClient client;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    client =
        AdminClients.parse("127.0.0.1:" + server.getAddress().getPort())
            .within(Duration.ofMinutes(1));
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    boolean fails = failuresLeft.getAndDecrement() > 0;
    exchange.sendResponseHeaders(fails ? 503 : 200, 0);
    exchange.getResponseBody().write((fails ? failure : cluster()).getBytes(UTF_8));
    exchange.close();
  }

  private String cluster() {
    int level = lowLevelsLeft.getAndDecrement() > 0 ? 1 : 9;
    return "{\"newestFormatLevel\": 9, \"formatLevel\": " + level + "}";
  }

  @Test
  void itAlsoWaitsUntilANewClusterHasRaisedItsFormatLevel() throws Exception {
    failuresLeft.set(2);
    lowLevelsLeft.set(2);

    LeaderWait.run(client, LeaderWait.PATIENCE, said::add);

    assertEquals(-1, lowLevelsLeft.get());
  }

  @ParameterizedTest
  @ValueSource(strings = {NO_LEADER, "<html>An Ingress without a ready pod</html>"})
  void itWaitsForTheLeaderAndSaysSoOnce(String answer) throws Exception {
    failure = answer;
    failuresLeft.set(3);

    LeaderWait.run(client, LeaderWait.PATIENCE, said::add);

    assertEquals(-1, failuresLeft.get());
    assertEquals(List.of("waiting up to 60 s for the coordinators to elect a leader"), said);
  }

  @Test
  void itSaysNothingIfThereIsALeader() throws Exception {
    LeaderWait.run(client, LeaderWait.PATIENCE, said::add);

    assertEquals(List.of(), said);
  }

  @Test
  void itGivesUpWithTheCause() {
    failuresLeft.set(Integer.MAX_VALUE);

    String message =
        assertThrows(AdminException.class, () -> LeaderWait.run(client, Duration.ZERO, said::add))
            .getMessage();

    assertTrue(message.startsWith("gave up after 0 s: the cluster has no leader"), message);
  }

  @Test
  void anAddressAtWhichNobodyListensIsReportedWithoutAWait() {
    AdminClient nobody = AdminClients.parse("127.0.0.1:1");

    assertThrows(
        AdminException.class, () -> LeaderWait.run(nobody, LeaderWait.PATIENCE, said::add));

    assertEquals(List.of(), said);
  }
}
