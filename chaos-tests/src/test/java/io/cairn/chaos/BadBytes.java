package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;

/** What strangers may send to a port, which must refuse it. */
final class BadBytes {
  private static final long SEED = 20_261_123;
  private static final byte[] MAGIC = "CAIRNDAT".getBytes(StandardCharsets.US_ASCII);

  private BadBytes() {}

  /**
   * Sends all, each over a connection of its own, then reads each until its end: the other side
   * must close, not we.
   *
   * @return from which port each came
   */
  static Map<String, Integer> sendAll(InetSocketAddress port, Map<String, byte[]> bad)
      throws IOException {
    Map<String, Socket> sockets = new LinkedHashMap<>();
    Map<String, Integer> from = new LinkedHashMap<>();
    try {
      for (Map.Entry<String, byte[]> each : bad.entrySet()) {
        Socket socket = new Socket();
        sockets.put(each.getKey(), socket);
        socket.connect(port);
        from.put(each.getKey(), socket.getLocalPort());
        socket.setSoTimeout((int) FlightDelaysRun.BOUND.toMillis());
        send(socket, each.getValue());
      }
      for (Map.Entry<String, Socket> each : sockets.entrySet()) {
        assertEnds(each.getKey(), each.getValue());
      }
      return from;
    } finally {
      for (Socket socket : sockets.values()) {
        socket.close();
      }
    }
  }

  private static void send(Socket socket, byte[] bytes) throws IOException {
    try {
      socket.getOutputStream().write(bytes);
    } catch (SocketException closed) {
      // In the middle of it: reading tells.
    }
  }

  private static void assertEnds(String what, Socket socket) throws IOException {
    try {
      byte[] unused = socket.getInputStream().readAllBytes();
    } catch (SocketException reset) {
      assertTrue(String.valueOf(reset.getMessage()).contains("reset"), what + ": " + reset);
    }
  }

  /** For the data port of an agent. */
  static Map<String, byte[]> forData(String cluster) throws IOException {
    Map<String, byte[]> bad = new LinkedHashMap<>();
    byte[] garbage = new byte[3_000];
    new Random(SEED).nextBytes(garbage);
    byte[] peer = preamble(1, cluster, "stranger");
    bad.put("garbage", garbage);
    bad.put("HTTP", "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    bad.put("a coordinator's protocol", "CAIRNS\0\1".getBytes(StandardCharsets.US_ASCII));
    bad.put("another version", preamble(2, cluster, "stranger"));
    bad.put("another cluster", preamble(1, "another-cluster", "stranger"));
    bad.put("an empty id", preamble(1, "", ""));
    bad.put("half a preamble, then nothing", Arrays.copyOf(peer, 5));
    bad.put("a preamble, then nothing", peer);
    bad.put("a frame too long", joined(peer, new byte[] {0x7f, -1, -1, -1, 4, 0, 0, 0, 0}));
    bad.put("a frame of negative length", joined(peer, new byte[] {-1, -1, -1, -1, 4, 0}));
    bad.put("a frame too short", joined(peer, new byte[] {0, 0, 0, 2, 4, 0}));
    bad.put("a frame of an unknown type", joined(peer, new byte[] {0, 0, 0, 5, 99, 0, 0, 0, 1}));
    bad.put("an open without a key", joined(peer, new byte[] {0, 0, 0, 6, 1, 0, 0, 0, 1, 7}));
    bad.put("a ping with more", joined(peer, new byte[] {0, 0, 0, 6, 7, 0, 0, 0, 0, 7}));
    return bad;
  }

  private static byte[] preamble(int version, String cluster, String agent) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.write(MAGIC);
    out.writeShort(version);
    for (String id : new String[] {cluster, agent}) {
      out.writeByte(id.length());
      out.writeBytes(id);
    }
    return bytes.toByteArray();
  }

  private static byte[] joined(byte[] a, byte[] b) {
    byte[] both = Arrays.copyOf(a, a.length + b.length);
    System.arraycopy(b, 0, both, a.length, b.length);
    return both;
  }
}
