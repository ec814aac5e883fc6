package io.cairn.agent.channel;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DataPlaneTest {
  private static final Duration WITHIN = Duration.ofSeconds(10);

  private final ChannelEvents events = new ChannelEvents();
  private DataPlane sender;
  private DataPlane receiver;

  @BeforeEach
  void startAgents() throws Exception {
    sender = start("a1", "c");
    receiver = start("a2", "c");
  }

  @AfterEach
  void stopAgents() {
    sender.close();
    receiver.close();
  }

  @Test
  void buffersArriveInOrderAndOnlyWithCredit() throws Exception {
    ChannelKey key = new ChannelKey(1, 1, 0, 0, 1);
    InputChannel input = deploy(receiver, key);
    OutputChannel output = open(key).get(60, TimeUnit.SECONDS);
    Thread sending =
        new Thread(
            () -> {
              try {
                for (int i = 0; i < 50; i++) {
                  ChannelEvents.send(output, (byte) i);
                }
              } catch (ChannelException | InterruptedException e) {
                events.failures.add("sender: " + e);
              }
            });
    sending.start();
    for (int i = 0; i < 50; i++) {
      assertEquals(input, events.available.poll(60, TimeUnit.SECONDS));
      assertTrue(events.available.size() < ChannelLimits.BUFFERS_PER_CHANNEL);
      assertArrayEquals(new byte[] {(byte) i}, events.buffers.take().bytes());
      input.release();
    }
    sending.join(60_000);
    assertTrue(events.failures.isEmpty(), events.failures.toString());
  }

  @Test
  void channelNumbersWrapAroundAndSkipThoseInUse() throws Exception {
    List<OutputChannel> outputs = new ArrayList<>();
    List<InputChannel> inputs = new ArrayList<>();
    // The channels get the numbers 1 and -2^31. The third one would get the number 1 again.
    for (int nextAfter : new int[] {Integer.MAX_VALUE, 0, 2}) {
      ChannelKey key = new ChannelKey(outputs.size() + 1, 1, 0, 0, 1);
      inputs.add(deploy(receiver, key));
      outputs.add(open(key).get(60, TimeUnit.SECONDS));
      Map<?, ?> connections =
          (Map<?, ?>) field(DataConnections.class, "connections").get(sender.connections());
      field(OutgoingConnection.class, "lastChannel")
          .set(connections.values().iterator().next(), nextAfter);
    }
    for (int i = 0; i < outputs.size(); i++) {
      ChannelEvents.send(outputs.get(i), (byte) i);
      assertEquals(inputs.get(i), events.available.poll(60, TimeUnit.SECONDS));
    }
    assertTrue(events.failures.isEmpty(), events.failures.toString());
  }

  private static Field field(Class<?> type, String name) throws NoSuchFieldException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  @Test
  void aSenderWaitsUntilTheReceiverIsDeployed() throws Exception {
    ChannelKey key = new ChannelKey(1, 1, 0, 0, 1);
    CompletableFuture<OutputChannel> opening = open(key);
    assertFalse(opening.isDone());
    deploy(receiver, key);
    assertEquals(key, opening.get(60, TimeUnit.SECONDS).key());
  }

  @Test
  void anOlderAttemptIsRefusedForGood() throws Exception {
    deploy(receiver, new ChannelKey(1, 3, 0, 0, 1));
    String refusal = refusal(open(new ChannelKey(1, 2, 0, 0, 1)));
    assertTrue(
        refusal.contains("refused by agent a2: the attempt has ended on the receiving agent"),
        refusal);
  }

  /** It may have more state to fetch than this one, over a slower line. */
  @Test
  void anAgentThatStillPreparesItsTasksIsWaitedFor() throws Exception {
    ChannelKey key = new ChannelKey(1, 1, 0, 0, 1);
    DataAddress address = new DataAddress("127.0.0.1", receiver.port());
    Duration silence = Duration.ofMillis(200);
    CompletableFuture<OutputChannel> opened =
        sender.connections().open(address, key, silence, events.failures::add);
    assertThrows(
        TimeoutException.class,
        () -> opened.get(3 * silence.toMillis(), TimeUnit.MILLISECONDS),
        "it is given up, or open without a receiver");
    deploy(receiver, key);
    opened.get(60, TimeUnit.SECONDS);
  }

  @Test
  void aSenderWhoseReceiverIsOverIsToldAtItsNextBuffer() throws Exception {
    ChannelKey key = new ChannelKey(1, 1, 0, 0, 1);
    InputChannel input = deploy(receiver, key);
    OutputChannel output = open(key).get(60, TimeUnit.SECONDS);
    receiver.registry().unregister(List.of(input));
    input.close();
    ChannelEvents.send(output, (byte) 0);
    String failure = String.valueOf(events.failures.poll(60, TimeUnit.SECONDS));
    assertTrue(failure.startsWith("sender: job-1/1 edge 0 task 0 to 1: refused"), failure);
    assertThrows(ChannelException.class, () -> ChannelEvents.send(output, (byte) 0));
  }

  @Test
  void aSenderThatWaitsForCreditLearnsThatItsReceiverIsOver() throws Exception {
    ChannelKey key = new ChannelKey(1, 1, 0, 0, 1);
    InputChannel input = deploy(receiver, key);
    OutputChannel output = open(key).get(60, TimeUnit.SECONDS);
    for (int i = 0; i < ChannelLimits.BUFFERS_PER_CHANNEL; i++) {
      ChannelEvents.send(output, (byte) i);
      events.available.poll(60, TimeUnit.SECONDS);
    }
    assertFalse(output.isReady());
    receiver.registry().unregister(List.of(input));
    input.close();
    ChannelEvents.send(output, (byte) 0);
    String failure = String.valueOf(events.failures.poll(60, TimeUnit.SECONDS));
    assertTrue(failure.contains("the attempt has ended on the receiving agent"), failure);
  }

  @Test
  void aBrokenConnectionFailsBothEnds() throws Exception {
    ChannelKey key = new ChannelKey(1, 1, 0, 0, 1);
    deploy(receiver, key);
    open(key).get(60, TimeUnit.SECONDS);
    sender.close();
    receiver.close();
    String first = String.valueOf(events.failures.poll(60, TimeUnit.SECONDS));
    String second = String.valueOf(events.failures.poll(60, TimeUnit.SECONDS));
    assertTrue(first.startsWith("sender") != second.startsWith("sender"), first + " " + second);
  }

  @Test
  void anAgentOfAnotherClusterIsNotLetIn() throws Exception {
    try (DataPlane stranger = start("a9", "other")) {
      ChannelKey key = new ChannelKey(1, 1, 0, 0, 1);
      deploy(receiver, key);
      DataAddress address = new DataAddress("127.0.0.1", receiver.port());
      String refusal =
          refusal(
              stranger
                  .connections()
                  .open(address, key, Duration.ofMillis(300), events.failures::add));
      assertTrue(refusal.contains("not opened in time"), refusal);
    }
  }

  @Test
  void garbageClosesItsConnectionAndNoOther() throws Exception {
    ChannelKey key = new ChannelKey(1, 1, 0, 0, 1);
    InputChannel input = deploy(receiver, key);
    OutputChannel output = open(key).get(60, TimeUnit.SECONDS);
    Random random = new Random(7);
    for (int i = 0; i < 50; i++) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), receiver.port())) {
        socket.setSoTimeout(10_000);
        byte[] garbage = new byte[1 + random.nextInt(200)];
        random.nextBytes(garbage);
        garbage[0] = 'X';
        OutputStream out = socket.getOutputStream();
        out.write(garbage);
        out.flush();
        InputStream in = socket.getInputStream();
        assertEquals(-1, readOrReset(in));
      }
    }
    ChannelEvents.send(output, (byte) 9);
    assertEquals(input, events.available.poll(60, TimeUnit.SECONDS));
    assertTrue(events.failures.isEmpty(), events.failures.toString());
  }

  private static int readOrReset(InputStream in) {
    try {
      return in.read();
    } catch (IOException e) {
      return -1; // A reset is an end too.
    }
  }

  private static DataPlane start(String agent, String cluster) throws Exception {
    return DataPlane.start(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), agent, () -> cluster);
  }

  private InputChannel deploy(DataPlane at, ChannelKey key) {
    InputChannel input = new InputChannel(key, events);
    at.registry().register(key.jobId(), key.attempt(), List.of(input));
    return input;
  }

  private CompletableFuture<OutputChannel> open(ChannelKey key) {
    DataAddress address = new DataAddress("127.0.0.1", receiver.port());
    return sender
        .connections()
        .open(address, key, WITHIN, reason -> events.failures.add("sender: " + reason));
  }

  private static String refusal(CompletableFuture<OutputChannel> opening) throws Exception {
    ExecutionException e =
        assertThrows(ExecutionException.class, () -> opening.get(60, TimeUnit.SECONDS));
    return String.valueOf(e.getCause().getMessage());
  }

  @Test
  void anAgentThatIsNotReachedIsToldUntilItIs() throws Exception {
    int port = receiver.port();
    receiver.close();
    CompletableFuture<OutputChannel> opening = open(new ChannelKey(1, 1, 0, 0, 1));
    FailedLinks failed = sender.connections().failed();
    await(() -> !failed.now().isEmpty());
    assertEquals(new DataAddress("127.0.0.1", port), failed.now().get(0).to());
    assertTrue(failed.now().get(0).why().startsWith("cannot connect: "), failed.now().toString());
    opening.cancel(true);
    try (DataPlane again =
        DataPlane.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port), "a2", () -> "c")) {
      await(() -> failed.now().isEmpty());
      assertEquals(port, again.port());
    }
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, "not within 30 s");
      TimeUnit.MILLISECONDS.sleep(5);
    }
  }
}
