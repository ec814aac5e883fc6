package io.cairn.protocol.channel;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.CoordinatorMessage;
import io.cairn.protocol.v1.Refused;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@Tag("slow")
class ProofGateTest {
  private static final long DEADLINE_SECONDS = 60;
  private static final byte[] SECRET =
      "0123456789abcdef0123456789abcdef".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] OTHER =
      "fedcba9876543210fedcba9876543210".getBytes(StandardCharsets.US_ASCII);

  private final BlockingQueue<AgentMessage> served = new LinkedBlockingQueue<>();
  private final BlockingQueue<CoordinatorMessage> answers = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.cairn.protocol.channel");
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          lines.add(event.getFormattedMessage());
        }
      };
  private FramedServer server;

  @BeforeEach
  void start() throws IOException {
    appender.start();
    logger.addAppender(appender);
    server = bind(FramedPreamble.SESSION.provenBy(keys(SECRET)));
  }

  @AfterEach
  void stop() {
    server.close();
    logger.detachAppender(appender);
  }

  private static Optional<ProofKeys> keys(byte[]... secrets) {
    return Optional.of(() -> List.of(secrets));
  }

  private FramedServer bind(FramedPreamble preamble) throws IOException {
    return FramedServer.bind(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        preamble,
        AgentMessage.parser(),
        Echo::new);
  }

  @Test
  void whoKnowsTheSecretIsServed() throws Exception {
    try (FramedClient client = connect(server, FramedPreamble.SESSION.provenBy(keys(SECRET)))) {
      assertNotNull(client);
      CoordinatorMessage answer = answers.poll(DEADLINE_SECONDS, TimeUnit.SECONDS);
      assertNotNull(answer, lines.toString());
      assertEquals("agent-1", answer.getRefused().getDetail());
      assertEquals(0, lines.size(), lines.toString());
    }
  }

  /** Each step of an exchange meets peers that have not taken it yet, or have taken the next. */
  @Test
  void aSecretIsExchangedWhileBothSidesRun() throws Exception {
    byte[][][] steps = {{SECRET}, {SECRET, OTHER}, {OTHER, SECRET}, {OTHER}};
    for (int step = 0; step < steps.length; step++) {
      try (FramedServer here = bind(FramedPreamble.SESSION.provenBy(keys(steps[step])))) {
        for (int peer = Math.max(0, step - 1); peer < Math.min(steps.length, step + 2); peer++) {
          String which = "server at step " + step + ", client at step " + peer;
          try (FramedClient client =
              connect(here, FramedPreamble.SESSION.provenBy(keys(steps[peer])))) {
            assertNotNull(client);
            assertNotNull(answers.poll(DEADLINE_SECONDS, TimeUnit.SECONDS), which + lines);
          }
        }
      }
    }
    assertEquals(0, lines.size(), lines.toString());
  }

  @Test
  void theSecretsOfTheMomentCountForANewConnection() throws Exception {
    AtomicReference<List<byte[]>> now = new AtomicReference<>(List.of(SECRET));
    try (FramedServer here = bind(FramedPreamble.SESSION.provenBy(Optional.of(now::get)))) {
      now.set(List.of(OTHER));
      try (FramedClient client = connect(here, FramedPreamble.SESSION.provenBy(keys(OTHER)))) {
        assertNotNull(client);
        assertNotNull(answers.poll(DEADLINE_SECONDS, TimeUnit.SECONDS), lines.toString());
      }
      try (FramedClient old = connect(here, FramedPreamble.SESSION.provenBy(keys(SECRET)))) {
        assertNotNull(old);
        assertNotNull(lines.poll(DEADLINE_SECONDS, TimeUnit.SECONDS));
        assertNull(answers.poll(200, TimeUnit.MILLISECONDS));
      }
    }
  }

  @Test
  void anAgentWithoutTheSecretGetsNothingAndCostsOneLine() throws Exception {
    assertRefused(
        FramedPreamble.SESSION,
        "does not prove that it knows security.agentSecret",
        "disconnected without sending anything: "
            + "it may require security.agentSecret, which this process does not have");
  }

  @Test
  void anAgentWithAnotherSecretGetsNothing() throws Exception {
    assertRefused(
        FramedPreamble.SESSION.provenBy(keys(OTHER)),
        "its security.agentSecret differs from the local one",
        "security.agentSecret: it may have a different secret");
  }

  /** Each side says why in one line, the server first. */
  private void assertRefused(FramedPreamble preamble, String serverSays, String clientSays)
      throws Exception {
    try (FramedClient client = connect(server, preamble)) {
      assertNotNull(client);
      for (String says : new String[] {serverSays, clientSays}) {
        String line = lines.poll(DEADLINE_SECONDS, TimeUnit.SECONDS);
        assertTrue(line != null && line.contains(says), line);
      }
      assertNothingServed();
      assertEquals(0, lines.size(), lines.toString());
    }
  }

  @Test
  void aProcessThatHasNoSecretSaysThatOneIsWanted() {
    byte[] greeting = new byte[FramedPreamble.BYTES];
    ProofGate.PREAMBLE.toBytes().readBytes(greeting);
    String why = FramedPreamble.SESSION.check(Unpooled.wrappedBuffer(greeting));
    assertTrue(why.contains("security.agentSecret"), why);
  }

  @Test
  void strangersHearNotOneByte() throws Exception {
    for (String sent :
        new String[] {"GET / HTTP/1.1\r\n\r\n", "CAIRNS\0\1", "CAIRNA\0\2 and more"}) {
      try (Socket socket = open()) {
        socket.getOutputStream().write(sent.getBytes(StandardCharsets.ISO_8859_1));
        assertEquals("", rest(socket), sent);
      }
      assertNotNull(lines.poll(DEADLINE_SECONDS, TimeUnit.SECONDS), sent);
    }
    assertNothingServed();
  }

  @Test
  void aProofThatWasHeardIsWorthNothingOnAnotherConnection() throws Exception {
    byte[] mine = new byte[SecretProof.BYTES];
    SecretProof secret = new SecretProof(() -> List.of(SECRET), 'S');
    byte[] proof;
    try (Socket socket = open()) {
      byte[] theirs = greet(socket, mine);
      proof = secret.proof(secret.keys().get(0), SecretProof.Side.CONNECTING, mine, theirs);
      socket.getOutputStream().write(proof);
      byte[] answer = new byte[SecretProof.BYTES];
      new DataInputStream(socket.getInputStream()).readFully(answer);
      assertArrayEquals(
          secret.proof(secret.keys().get(0), SecretProof.Side.ACCEPTING, mine, theirs), answer);
    }
    try (Socket socket = open()) {
      greet(socket, mine);
      socket.getOutputStream().write(proof);
      assertEquals("", rest(socket));
    }
    String line = lines.poll(DEADLINE_SECONDS, TimeUnit.SECONDS);
    assertTrue(line.contains("its security.agentSecret differs from the local one"), line);
    assertNothingServed();
  }

  /** A false server that knows no secret: the client sends it no session message. */
  @Test
  void aClientTellsNothingToAServerWithoutTheSecret() throws Exception {
    try (FramedServer other = bind(FramedPreamble.SESSION.provenBy(keys(OTHER)));
        FramedClient client = connect(other, FramedPreamble.SESSION.provenBy(keys(SECRET)))) {
      assertNotNull(client);
      assertNotNull(lines.poll(DEADLINE_SECONDS, TimeUnit.SECONDS));
      assertNothingServed();
    }
  }

  @Test
  void proofsDifferBySideProtocolNumbersAndSecret() {
    SecretProof secret = new SecretProof(() -> List.of(SECRET), 'S');
    byte[] a = SecretProof.random();
    byte[] b = SecretProof.random();
    byte[] proof = secret.proof(secret.keys().get(0), SecretProof.Side.CONNECTING, a, b);
    assertTrue(
        SecretProof.same(
            proof, secret.proof(secret.keys().get(0), SecretProof.Side.CONNECTING, a, b)));
    assertFalse(
        SecretProof.same(
            proof, secret.proof(secret.keys().get(0), SecretProof.Side.ACCEPTING, a, b)));
    assertFalse(
        SecretProof.same(
            proof, secret.proof(secret.keys().get(0), SecretProof.Side.CONNECTING, b, a)));
    SecretProof data = new SecretProof(() -> List.of(SECRET), 'D');
    assertFalse(
        SecretProof.same(proof, data.proof(data.keys().get(0), SecretProof.Side.CONNECTING, a, b)));
    SecretProof other = new SecretProof(() -> List.of(OTHER), 'S');
    assertFalse(
        SecretProof.same(
            proof, other.proof(other.keys().get(0), SecretProof.Side.CONNECTING, a, b)));
    assertThrows(
        IllegalArgumentException.class, () -> new SecretProof(() -> List.of(new byte[15]), 'S'));
  }

  private void assertNothingServed() throws Exception {
    assertNull(answers.poll(200, TimeUnit.MILLISECONDS));
    assertNull(served.peek());
  }

  private Socket open() throws IOException {
    Socket socket = new Socket(server.address().getAddress(), server.address().getPort());
    socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(DEADLINE_SECONDS));
    return socket;
  }

  /** Sends our random number; the server's. */
  private static byte[] greet(Socket socket, byte[] mine) throws IOException {
    ByteArrayOutputStream greeting = new ByteArrayOutputStream();
    ProofGate.PREAMBLE.toBytes().readBytes(greeting, FramedPreamble.BYTES);
    greeting.write(mine);
    socket.getOutputStream().write(greeting.toByteArray());
    byte[] answer = new byte[FramedPreamble.BYTES + SecretProof.BYTES];
    new DataInputStream(socket.getInputStream()).readFully(answer);
    return Arrays.copyOfRange(answer, FramedPreamble.BYTES, answer.length);
  }

  /** All that comes until the end. */
  private static String rest(Socket socket) throws IOException {
    try {
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    } catch (SocketException reset) {
      return "";
    }
  }

  private FramedClient connect(FramedServer to, FramedPreamble preamble) throws Exception {
    FramedClient client = new FramedClient(preamble);
    client
        .connect(to.address(), Duration.ofSeconds(2), CoordinatorMessage.parser(), new Greeter())
        .get(DEADLINE_SECONDS, TimeUnit.SECONDS);
    return client;
  }

  private final class Echo implements ConnectionHandler<AgentMessage, CoordinatorMessage> {
    @Override
    public void onOpen(FramedConnection<CoordinatorMessage> connection) {}

    @Override
    public void onMessage(FramedConnection<CoordinatorMessage> from, AgentMessage message) {
      served.add(message);
      Refused echo = Refused.newBuilder().setDetail(message.getHello().getAgentId()).build();
      from.send(CoordinatorMessage.newBuilder().setRefused(echo).build());
    }

    @Override
    public void onClosed(FramedConnection<CoordinatorMessage> connection, String reason) {}
  }

  private final class Greeter implements ConnectionHandler<CoordinatorMessage, AgentMessage> {
    @Override
    public void onOpen(FramedConnection<AgentMessage> connection) {
      AgentHello hello = AgentHello.newBuilder().setAgentId("agent-1").build();
      connection.send(AgentMessage.newBuilder().setHello(hello).build());
    }

    @Override
    public void onMessage(FramedConnection<AgentMessage> from, CoordinatorMessage message) {
      answers.add(message);
    }

    @Override
    public void onClosed(FramedConnection<AgentMessage> connection, String reason) {}
  }
}
