package io.cairn.servers;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * A second port of a server on this machine, which a test can cut off. The server's other clients
 * notice nothing. This class is thread-safe.
 */
public final class Gateway implements Closeable {
  private final ServerSocketChannel entrance;
  private final int serverPort;
  private final List<Relay> relays = new ArrayList<>();
  private boolean cut;

  private Gateway(ServerSocketChannel entrance, int serverPort) {
    this.entrance = entrance;
    this.serverPort = serverPort;
  }

  /** Starts forwarding to a port of the loopback interface. */
  public static Gateway to(int serverPort) throws IOException {
    Gateway gateway = new Gateway(ServerSocketChannel.open().bind(loopback(0)), serverPort);
    Thread thread = new Thread(gateway::accept, "gateway");
    thread.setDaemon(true);
    thread.start();
    return gateway;
  }

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /** Returns the address for clients, as {@code host:port}. */
  public String address() {
    return "127.0.0.1:" + entrance.socket().getLocalPort();
  }

  int serverPort() {
    return serverPort;
  }

  /** Begins or ends an outage, in which all connections are closed. */
  public synchronized void setCut(boolean now) throws IOException {
    cut = now;
    if (cut) {
      for (Relay relay : relays) {
        relay.close();
      }
    }
  }

  private void accept() {
    while (entrance.isOpen()) {
      try {
        forward(entrance.accept());
      } catch (IOException e) {
        // The gateway has been closed, or the server is down, which the client sees too.
      }
    }
  }

  private synchronized void forward(SocketChannel client) throws IOException {
    relays.removeIf(relay -> !relay.open());
    try {
      if (cut) {
        client.close();
      } else {
        relays.add(Relay.join(client, SocketChannel.open(loopback(serverPort))));
      }
    } catch (IOException e) {
      client.close();
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    try (entrance) {
      setCut(true);
    }
  }
}
