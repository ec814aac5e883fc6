package io.cairn.coordinator.replication.election;

import io.cairn.coordinator.replication.election.LeaderWatch.ProbeResult;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Finds out whether a process is listening on a port, by connecting to it. */
public final class PortProber {
  private PortProber() {}

  /** Connects to a port and closes the connection at once. It blocks until there is a result. */
  public static ProbeResult probe(String host, int port, int timeoutMillis) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, port), timeoutMillis);
      return ProbeResult.ACCEPTS;
    } catch (ConnectException refused) {
      return isRefusal(refused) ? ProbeResult.REFUSES : ProbeResult.SILENT;
    } catch (IOException late) {
      return ProbeResult.SILENT;
    }
  }

  /**
   * Returns whether the connection was refused. A missing route or a timeout can cause the same
   * type of exception, so only the exception's message identifies a refusal.
   */
  private static boolean isRefusal(ConnectException e) {
    return String.valueOf(e.getMessage()).contains("refused");
  }
}
