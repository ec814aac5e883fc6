package io.cairn.process;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntSupplier;

/**
 * Finds free loopback TCP ports for servers that will be started or restarted later. The ports lie
 * below the kernel's ephemeral port range, so no outgoing connection takes a port while its server
 * is down.
 *
 * <p>To reserve a TCP port, this process binds the UDP port with the same number and holds it until
 * the process exits. Other processes that use this class cannot bind that UDP port, so they choose
 * a different number.
 */
public final class FreePorts {
  private static final String HOST = LoopbackAddress.host();
  private static final int LOWEST = 12_000;
  private static final int HIGHEST = 32_000;
  private static final int ATTEMPTS = 5_000;

  /** Keeps the UDP sockets reachable, because garbage collection would close them. */
  private static final Queue<DatagramSocket> CLAIMS = new ConcurrentLinkedQueue<>();

  private FreePorts() {}

  /** Returns {@code count} distinct ports that this process has never returned before. */
  public static List<Integer> find(int count) throws IOException {
    return find(count, () -> ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST));
  }

  /** Works like {@link #find(int)}, taking the candidate ports from the given supplier. */
  static List<Integer> find(int count, IntSupplier draw) throws IOException {
    List<Integer> found = new ArrayList<>();
    for (int attempt = 0; found.size() < count; attempt++) {
      if (attempt == ATTEMPTS) {
        throw new IOException("no free ports between " + LOWEST + " and " + HIGHEST);
      }
      int port = draw.getAsInt();
      if (claim(port) && isFree(port)) {
        found.add(port);
      }
    }
    return found;
  }

  private static boolean claim(int port) {
    try {
      CLAIMS.add(new DatagramSocket(new InetSocketAddress(HOST, port)));
      return true;
    } catch (SocketException taken) {
      return false;
    }
  }

  private static boolean isFree(int port) throws IOException {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(HOST, port));
      return true;
    } catch (SocketException taken) {
      return false;
    }
  }
}
