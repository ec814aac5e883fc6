package io.cairn.coordinator.replication.election;

import io.cairn.coordinator.replication.election.LeaderWatch.ProbeResult;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/** Finds out whether a process is listening on a port, by connecting to it. */
public final class PortProber {
  /**
   * Java throws the same exception for a refusal and for an attempt that the kernel has given up,
   * and the message is in the machine's language. But Linux tries for at least three seconds, so an
   * earlier failure is a refusal.
   */
  private static final long REFUSAL_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);

  private PortProber() {}

  /** Connects to a port and closes the connection at once. It blocks until there is a result. */
  public static ProbeResult probe(String host, int port, int timeoutMillis) {
    InetSocketAddress address = new InetSocketAddress(host, port);
    long begun = System.nanoTime();
    // Unlike a plain socket, a channel never asks a proxy, whose refusal would prove nothing.
    try (SocketChannel channel = SocketChannel.open()) {
      channel.socket().connect(address, timeoutMillis);
      return ProbeResult.ACCEPTS;
    } catch (ConnectException e) {
      return System.nanoTime() - begun < REFUSAL_NANOS ? ProbeResult.REFUSES : ProbeResult.SILENT;
    } catch (IOException lateOrUnreachable) {
      return ProbeResult.SILENT;
    }
  }
}
