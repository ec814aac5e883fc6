package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.TaskPhase;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Bad bytes on every port of a leader that is a real process, in the middle of a checkpoint: each
 * ends its connection with one log line, and nothing else happens. Three processes, since the Raft
 * port is in use then.
 */
@Tag("full")
class BadBytesIT {
  private static final long SEED = 20_261_123;

  /** The long timeout prevents elections that only a busy machine would cause. */
  private static final String PATIENT = "raft: {electionTimeoutMillis: 5000}\n";

  @TempDir Path root;

  @Test
  void badBytesEndTheirConnectionWithOneLineAndNothingElseHappens() throws Exception {
    String store = root.resolve("store").toUri().toString();
    try (CoordinatorProcesses cluster = CoordinatorProcesses.start(root, 3, store, PATIENT);
        SteppedAgent agent = new SteppedAgent("a1", cluster.sessions())) {
      JobHandle handle = cluster.submit("job", 1, Map.of("timeoutMillis", 120_000L));
      long job = handle.awaitRunning().id();
      int leader = cluster.leader();
      long term = cluster.term();
      handle.triggerCheckpoint();
      Await.until(CoordinatorProcesses.BOUND, () -> agent.isTriggered(job, 1), () -> "a trigger");
      agent.status(job, 0, TaskPhase.TASK_PHASE_STARTED, 1);

      int before = complaints(cluster, leader);
      int bad = 0;
      for (var port :
          Map.of(
                  CoordinatorProcesses.Port.SESSION, forSessions(),
                  CoordinatorProcesses.Port.RAFT, forRaft(),
                  CoordinatorProcesses.Port.ADMIN, forHttp())
              .entrySet()) {
        bad += BadBytes.sendAll(cluster.address(leader, port.getKey()), port.getValue()).size();
      }
      int wanted = before + bad;
      Await.until(
          CoordinatorProcesses.BOUND,
          () -> complaints(cluster, leader) >= wanted,
          () -> "a line for each: " + lines(cluster, leader));
      assertEquals(wanted, complaints(cluster, leader), () -> lines(cluster, leader));

      agent.ack(job, 0, 1);
      handle.awaitSucceeded(1);
      assertEquals(term, cluster.term());
      assertEquals(List.of(), agent.troubles);
      assertEquals(List.of(), agent.repeated);
    }
  }

  private static Map<String, byte[]> forSessions() throws IOException {
    Map<String, byte[]> bad = new LinkedHashMap<>();
    byte[] garbage = new byte[3_000];
    new Random(SEED).nextBytes(garbage);
    byte[] preamble = "CAIRNS\0\1".getBytes(StandardCharsets.US_ASCII);
    bad.put("garbage", garbage);
    bad.put("another version", "CAIRNS\0\2".getBytes(StandardCharsets.US_ASCII));
    bad.put("another protocol", "CAIRNX\0\1".getBytes(StandardCharsets.US_ASCII));
    bad.put("half a preamble, then nothing", Arrays.copyOf(preamble, 4));
    bad.put("a preamble, then nothing", preamble);
    bad.put("a frame too long", joined(preamble, new byte[] {0x7f, 1, 2, 3, 4}));
    bad.put("a frame that is no message", joined(preamble, new byte[] {0, 0, 0, 2, -1, -1}));
    bad.put("a heartbeat before the hello", joined(preamble, framed(heartbeat())));
    AgentMessage old =
        AgentMessage.newBuilder().setHello(AgentHello.newBuilder().setProtocolVersion(9)).build();
    bad.put("a hello of another version", joined(preamble, framed(old)));
    return bad;
  }

  private static Map<String, byte[]> forRaft() {
    Map<String, byte[]> bad = new LinkedHashMap<>();
    byte[] garbage = new byte[3_000];
    new Random(SEED + 1).nextBytes(garbage);
    garbage[0] = 77;
    bad.put("garbage", garbage);
    bad.put("HTTP", "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    bad.put("an unknown command", new byte[] {1, 1, 9, 9, 1, 0, 0, 0, 1});
    bad.put("half a header, then nothing", new byte[] {1, 1, 0, 1, 1, 0});
    return bad;
  }

  private static Map<String, byte[]> forHttp() {
    Map<String, byte[]> bad = new LinkedHashMap<>();
    byte[] garbage = new byte[3_000];
    new Random(SEED + 2).nextBytes(garbage);
    bad.put("garbage", garbage);
    bad.put("no HTTP", "CAIRNS\0\1".getBytes(StandardCharsets.US_ASCII));
    bad.put(
        "a header too long", ("GET /" + "x".repeat(100_000)).getBytes(StandardCharsets.US_ASCII));
    return bad;
  }

  /** Counts the log lines about bad connections, both Cairn's and those of the library Bolt. */
  private static int complaints(CoordinatorProcesses cluster, int member) throws IOException {
    return (int)
        cluster.logLines(member).stream()
            .filter(line -> line.contains("closing the connection") || line.contains("Caught in"))
            .count();
  }

  private static String lines(CoordinatorProcesses cluster, int member) {
    try {
      return String.join("\n", cluster.logLines(member));
    } catch (IOException e) {
      return e.toString();
    }
  }

  private static AgentMessage heartbeat() {
    return AgentMessage.newBuilder()
        .setHeartbeat(AgentHeartbeat.newBuilder().setSequence(1))
        .build();
  }

  private static byte[] framed(AgentMessage message) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new DataOutputStream(bytes).writeInt(message.getSerializedSize());
    message.writeTo(bytes);
    return bytes.toByteArray();
  }

  private static byte[] joined(byte[] a, byte[] b) {
    byte[] both = Arrays.copyOf(a, a.length + b.length);
    System.arraycopy(b, 0, both, a.length, b.length);
    return both;
  }
}
