package io.cairn.coordinator.session;

import io.cairn.protocol.channel.FramedConnection;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.CoordinatorMessage;
import org.jspecify.annotations.Nullable;

/**
 * The state of one agent's connection for as long as it is open, both before and after its session
 * has begun. Only the sessions' thread may use this class.
 */
final class ConnectedAgent {
  private final FramedConnection<CoordinatorMessage> connection;
  private final Backpressure.Share share;
  private final long sinceNanos;
  private @Nullable AgentHello hello;
  private @Nullable AgentSession session;
  private boolean registering;
  private long fullSinceNanos;
  private boolean full;

  ConnectedAgent(
      FramedConnection<CoordinatorMessage> connection, Backpressure.Share share, long nowNanos) {
    this.connection = connection;
    this.share = share;
    this.sinceNanos = nowNanos;
  }

  FramedConnection<CoordinatorMessage> connection() {
    return connection;
  }

  /**
   * Returns the object that counts the messages which have arrived on this connection but are not
   * fully processed yet.
   */
  Backpressure.Share share() {
    return share;
  }

  long sinceNanos() {
    return sinceNanos;
  }

  @Nullable AgentHello hello() {
    return hello;
  }

  void hello(AgentHello given) {
    hello = given;
  }

  boolean isRegistering() {
    return registering;
  }

  void registering() {
    registering = true;
  }

  @Nullable AgentSession session() {
    return session;
  }

  void session(AgentSession begun) {
    session = begun;
    registering = false;
  }

  /**
   * Returns for how many nanoseconds the connection's send buffer has been full, or 0 if it is not
   * full.
   */
  long fullNanos(long nowNanos) {
    boolean now = !connection.isWritable();
    if (now && !full) {
      fullSinceNanos = nowNanos;
    }
    full = now;
    return now ? nowNanos - fullSinceNanos : 0;
  }

  @Override
  public String toString() {
    return session == null ? String.valueOf(connection) : session + " at " + connection;
  }
}
