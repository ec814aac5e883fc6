package io.cairn.coordinator.session;

import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.AppliedListener.Applied;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.process.tls.PeerName;
import io.cairn.protocol.channel.ConnectionHandler;
import io.cairn.protocol.channel.FramedConnection;
import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.CoordinatorMessage;
import java.security.cert.X509Certificate;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the sessions between this coordinator and the agents. It holds the logic of {@link
 * SessionServer}, but opens no port and starts no thread, so that a simulation can run it. This
 * class is thread-safe, and does its work on the thread that its {@link Owner} supplies.
 */
public final class SessionService {
  private static final long HELLO_SECONDS = 5;

  /**
   * A thread that is further behind than this is stuck. Agents should then look for another leader.
   */
  private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final ReplicatedState replicated;
  private final Owner owner;
  private final Sessions sessions;
  private final long fullNanos;

  /** From this backlog on, a heartbeat does not wait for the sessions' thread. */
  private final long busyNanos;

  private final PendingChanges changes = new PendingChanges();
  private final Backpressure backpressure;
  private volatile boolean leads;

  /**
   * The thread, the clock and the network that the sessions use.
   *
   * @param thread runs one task at a time, in order
   * @param nanoClock a monotonic clock
   * @param probes finds out whether an agent that has disconnected is dead
   * @param backlogNanos gives the age of the oldest task that the thread has not finished
   */
  public record Owner(
      Executor thread, LongSupplier nanoClock, PortProbes probes, LongSupplier backlogNanos) {
    /** Creates an owner whose thread is never behind. */
    public Owner(Executor thread, LongSupplier nanoClock, PortProbes probes) {
      this(thread, nanoClock, probes, () -> 0);
    }

    /** Creates an owner that probes no ports. */
    public Owner(Executor thread, LongSupplier nanoClock) {
      this(thread, nanoClock, PortProbes.NONE);
    }
  }

  /**
   * Creates the service. It learns of changes to the replicated state and to the leadership only
   * after {@link #listen} has been called.
   *
   * @param liveness is notified whenever a message from a registered agent arrives
   * @param progress receives the content of heartbeats while this coordinator is the leader
   */
  public SessionService(
      ReplicatedState replicated,
      Membership membership,
      AgentLiveness liveness,
      LiveProgress progress,
      SessionSettings settings,
      Owner owner) {
    this.replicated = replicated;
    this.owner = owner;
    this.backpressure = new Backpressure(settings.backpressure());
    this.fullNanos = TimeUnit.MILLISECONDS.toNanos(settings.leaseMillis());
    this.busyNanos = TimeUnit.MILLISECONDS.toNanos(settings.heartbeatMillis()) / 4;
    this.sessions =
        new Sessions(
            replicated,
            new MembershipMessages(new CurrentMembership(membership, replicated::state)),
            liveness,
            progress,
            settings,
            owner);
    progress.copies().onNewCopiers(() -> owner.thread().execute(sessions::copiersChanged));
  }

  /**
   * Subscribes to changes of the replicated state and of the leadership. It may be called only
   * once.
   */
  public void listen() {
    replicated.subscribe(new Applications());
    replicated.subscribe(new Leaderships());
  }

  /** Returns the handler for a new connection. */
  public ConnectionHandler<AgentMessage, CoordinatorMessage> connection() {
    return new Connection();
  }

  /**
   * Closes the connections of agents that do not send their first message in time, and of agents
   * that have stopped reading. It must be called twice a second on the thread of the {@link Owner}.
   */
  public void sweep() {
    long now = owner.nanoClock().getAsLong();
    sessions.sweep(now, TimeUnit.SECONDS.toNanos(HELLO_SECONDS), fullNanos);
  }

  /** Returns the current load of the sessions. */
  public SessionLoad load() {
    return backpressure.load(sessions.activeCount());
  }

  /** Disconnects all agents. */
  void close() {
    owner.thread().execute(() -> sessions.all().forEach(sessions::sendAway));
  }

  private void announce(boolean wanted) {
    if (wanted) {
      owner.thread().execute(() -> sessions.changed(changes.take()));
    }
  }

  private final class Applications implements AppliedListener {
    @Override
    public void onApplied(Applied applied) {
      if (leads) {
        announce(changes.add(applied));
      }
    }

    @Override
    public void onReplaced(long index, ClusterState state) {
      if (leads) {
        announce(changes.addAll(state));
      }
    }
  }

  private final class Leaderships implements LeadershipListener {
    @Override
    public void onLeaderReady(Term term) {
      leads = true;
      owner.thread().execute(() -> sessions.begin(term));
    }

    @Override
    public void onLeaderLost(Term term) {
      leads = false;
      owner.thread().execute(() -> sessions.end(term));
    }

    @Override
    public void onFollowing() {
      owner.thread().execute(sessions::retry);
    }
  }

  /**
   * Passes the events of one connection from its event loop to the sessions' thread. {@link
   * Backpressure} bounds the number of waiting messages.
   */
  private final class Connection implements ConnectionHandler<AgentMessage, CoordinatorMessage> {
    private Backpressure.@Nullable Share share;

    /** The newest heartbeat that waits for the sessions' thread. */
    private final AtomicReference<@Nullable AgentHeartbeat> waiting = new AtomicReference<>();

    @Override
    public void onOpen(FramedConnection<CoordinatorMessage> connection) {
      Backpressure.Share opened = backpressure.open(connection::reading);
      share = opened;
      owner
          .thread()
          .execute(() -> sessions.opened(connection, opened, owner.nanoClock().getAsLong()));
    }

    @Override
    public void onMessage(FramedConnection<CoordinatorMessage> connection, AgentMessage message) {
      Backpressure.Share counted = share;
      if (counted == null) {
        return; // no message arrives before onOpen
      }
      sessions.heard(connection);
      AgentHeartbeat heartbeat = message.hasHeartbeat() ? message.getHeartbeat() : null;
      if (heartbeat != null) {
        showAliveIfBusy(connection);
        if (repeatsWaiting(heartbeat)) {
          return;
        }
        waiting.set(heartbeat);
      }
      long size = message.getSerializedSize();
      counted.came(size);
      owner
          .thread()
          .execute(
              () -> {
                waiting.compareAndSet(heartbeat, null);
                if (!sessions.received(connection, message)) {
                  counted.settled(size);
                }
              });
    }

    /** Keeps the agent from giving up its session while the answer to its heartbeat is late. */
    private void showAliveIfBusy(FramedConnection<CoordinatorMessage> connection) {
      long backlog = owner.backlogNanos().getAsLong();
      if (leads && backlog > busyNanos && backlog < STUCK_NANOS) {
        sessions.showAlive(connection);
      }
    }

    /** Returns whether a heartbeat would only add to the backlog, because it says nothing new. */
    private boolean repeatsWaiting(AgentHeartbeat heartbeat) {
      AgentHeartbeat earlier = waiting.get();
      return earlier != null
          && owner.backlogNanos().getAsLong() > busyNanos
          && earlier.toBuilder().setSequence(heartbeat.getSequence()).build().equals(heartbeat);
    }

    @Override
    public void onWrongSecret(X509Certificate peer) {
      owner.thread().execute(() -> sessions.lacksSecret(PeerName.of(peer)));
    }

    @Override
    public void onWritabilityChanged(FramedConnection<CoordinatorMessage> connection) {
      owner.thread().execute(() -> sessions.writable(connection));
    }

    @Override
    public void onClosed(FramedConnection<CoordinatorMessage> connection, String reason) {
      owner.thread().execute(() -> sessions.closed(connection, reason));
    }
  }
}
