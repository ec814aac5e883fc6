package io.cairn.agent.health;

import io.cairn.process.HostPort;
import io.cairn.protocol.v1.Member;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;

/**
 * Tests which coordinators this agent reaches, while a leader looks for a successor. Only one
 * thread may call {@link #look}, which blocks. Any thread may call the other methods.
 */
final class CoordinatorProbes {
  private static final int CONNECT_MILLIS = 1_500;

  private volatile List<Member> asked = List.of();
  private volatile List<String> unreachable = List.of();

  void ask(List<Member> members) {
    asked = members;
  }

  void look() {
    unreachable =
        asked.stream()
            .filter(one -> !one.getSessionAddress().isEmpty() && !accepts(one.getSessionAddress()))
            .map(Member::getId)
            .toList();
  }

  private static boolean accepts(String address) {
    try (Socket socket = new Socket()) {
      InetSocketAddress target = HostPort.parse(address).resolve();
      socket.connect(target, CONNECT_MILLIS);
      return true;
    } catch (IOException | IllegalArgumentException e) {
      return false;
    }
  }

  /** Returns the ids of the coordinators that have failed their last test. */
  List<String> unreachable() {
    return unreachable;
  }
}
