package io.cairn.agent.session;

import io.cairn.protocol.PackedPlaces;
import io.cairn.protocol.channel.ConnectionHandler;
import io.cairn.protocol.channel.FramedConnection;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.CoordinatorMessage;
import java.io.IOException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One connection to one coordinator. When the connection opens, this class sends the agent's hello
 * message. It passes all later events to the thread that runs the agent's session. The mutable
 * fields are volatile, because the network's thread uses them too.
 */
final class CoordinatorLink implements ConnectionHandler<CoordinatorMessage, AgentMessage> {

  /** Receives the events of a link, on the session's thread. */
  interface Events {
    void received(CoordinatorLink link, CoordinatorMessage message);

    void writable(CoordinatorLink link);

    void closed(CoordinatorLink link, String reason);
  }

  final String address;
  private final AgentHello hello;
  private final Executor session;
  private final Events events;
  private volatile @Nullable FramedConnection<AgentMessage> connection;
  private volatile boolean dropped;

  CoordinatorLink(String address, AgentHello hello, Executor session, Events events) {
    this.address = address;
    this.hello = hello;
    this.session = session;
    this.events = events;
  }

  @Override
  public void onOpen(FramedConnection<AgentMessage> opened) {
    connection = opened;
    if (dropped) {
      opened.close();
    } else {
      opened.send(AgentMessage.newBuilder().setHello(hello).build());
    }
  }

  @Override
  public void onMessage(FramedConnection<AgentMessage> from, CoordinatorMessage message) {
    toSession(() -> deliver(message));
  }

  private void deliver(CoordinatorMessage message) {
    try {
      events.received(
          this,
          message.hasDeploy()
              ? message.toBuilder().setDeploy(PackedPlaces.unpacked(message.getDeploy())).build()
              : message);
    } catch (IOException e) {
      events.closed(this, "received a malformed deployment: " + e.getMessage());
    }
  }

  @Override
  public void onWritabilityChanged(FramedConnection<AgentMessage> changed) {
    if (changed.isWritable()) {
      toSession(() -> events.writable(this));
    }
  }

  @Override
  public void onClosed(FramedConnection<AgentMessage> closed, String reason) {
    toSession(() -> events.closed(this, reason));
  }

  /** Reports that the connection could not be opened. */
  void notOpened(Throwable cause) {
    toSession(() -> events.closed(this, String.valueOf(cause.getMessage())));
  }

  boolean isWritable() {
    FramedConnection<AgentMessage> open = connection;
    return open != null && open.isWritable();
  }

  void send(AgentMessage message) {
    FramedConnection<AgentMessage> open = connection;
    if (open != null) {
      open.send(message);
    }
  }

  /** Closes the connection. No more events of this link are delivered. */
  void drop() {
    dropped = true;
    FramedConnection<AgentMessage> open = connection;
    if (open != null) {
      open.close();
    }
  }

  private void toSession(Runnable event) {
    if (dropped) {
      return; // the session's thread may have ended already
    }
    session.execute(
        () -> {
          if (!dropped) {
            event.run();
          }
        });
  }

  /** Returns whether the coordinator has accepted the connection, and has been sent the hello. */
  boolean hasOpened() {
    return connection != null;
  }
}
