package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.GroupChangeException;
import io.cairn.coordinator.replication.GroupChangeException.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Checks that a new coordinator accepts connections at its session address, which is the address
 * that agents will connect to.
 */
final class SessionProbe {
  /** The same connect timeout that agents use. */
  private static final int CONNECT_MILLIS = 1_000;

  private SessionProbe() {}

  /**
   * Returns a future that fails with a {@link GroupChangeException} if no connection can be made.
   */
  static CompletableFuture<Void> accepts(ClusterMember member) {
    return CompletableFuture.runAsync(() -> connect(member));
  }

  private static void connect(ClusterMember member) {
    InetSocketAddress address = member.session().resolve();
    try (Socket socket = new Socket(Proxy.NO_PROXY)) { // Agents use no SOCKS proxy either.
      socket.connect(address, CONNECT_MILLIS);
    } catch (IOException e) {
      throw new CompletionException(
          new GroupChangeException(
              Reason.UNREACHABLE,
              "no coordinator accepts agent connections at "
                  + member.session()
                  + ", the session address given for "
                  + member.id()
                  + " ("
                  + (address.isUnresolved() ? "the host name is not known" : e.getMessage())
                  + "); nothing was changed"));
    }
  }
}
