package io.cairn.process.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * Runs a TLS handshake between two engines in memory. This shows whether a certificate works for
 * both client and server. It also warms up the JDK's TLS code. That matters because the first
 * handshake of a process can take as long as Raft's election timeout.
 */
final class Rehearsal {
  /** A safety limit. A normal handshake needs four rounds. */
  private static final int MAX_ROUNDS = 100;

  /** The buffer size, which is ample for the certificates of both sides. */
  private static final int BUFFER_BYTES = 1 << 18;

  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  private Rehearsal() {}

  /**
   * Exchanges messages between the two engines until the handshake is complete.
   *
   * @throws SSLException if either side rejects the other
   */
  static void handshake(SSLEngine client, SSLEngine server) throws SSLException {
    ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
    ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
    client.beginHandshake();
    server.beginHandshake();
    for (int round = 0; round < MAX_ROUNDS; round++) {
      send(client, toServer);
      send(server, toClient);
      boolean received = receive(server, toServer);
      received |= receive(client, toClient);
      if (!received && isOver(client) && isOver(server)) {
        return;
      }
    }
    throw new SSLException("the handshake did not finish");
  }

  private static boolean isOver(SSLEngine engine) {
    return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
  }

  private static void send(SSLEngine engine, ByteBuffer out) throws SSLException {
    runTasks(engine);
    while (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
      engine.wrap(NOTHING, out);
      runTasks(engine);
    }
  }

  /** Feeds the buffered bytes to an engine, and returns whether there were any. */
  private static boolean receive(SSLEngine engine, ByteBuffer in) throws SSLException {
    in.flip();
    boolean received = in.hasRemaining();
    while (in.hasRemaining() && engine.getHandshakeStatus() != HandshakeStatus.NEED_WRAP) {
      engine.unwrap(in, ByteBuffer.allocate(BUFFER_BYTES));
      runTasks(engine);
    }
    in.compact();
    return received;
  }

  private static void runTasks(SSLEngine engine) {
    Runnable task = engine.getDelegatedTask();
    while (task != null) {
      task.run();
      task = engine.getDelegatedTask();
    }
  }
}
