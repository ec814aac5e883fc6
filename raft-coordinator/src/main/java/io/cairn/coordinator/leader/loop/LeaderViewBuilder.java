package io.cairn.coordinator.leader.loop;

import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.leader.agents.UnfencedAttempt;
import io.cairn.coordinator.leader.plan.Diagnosis;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.LeaderView.Seen;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.leader.plan.Preparations;
import io.cairn.coordinator.replication.Lateness;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Builds a {@link LeaderView} from the clocks and the agents' heartbeats. An instance is created
 * when the leader becomes ready.
 *
 * <p>An agent is declared lost if it stays silent for longer than its lease. Silence counts only
 * while this leader could have received the agent's messages. So the time before the leader was
 * ready does not count, and neither does the time before the agent registered. The count also
 * restarts after this process has been paused, and leaves out the time for which messages may have
 * been waiting in this process. Only the leader's thread may use this class.
 */
public final class LeaderViewBuilder {
  /** After a living agent was declared lost, the lease does not shrink for this long. */
  private static final Duration AFTER_FALSE_ALARM = Duration.ofMinutes(10);

  /**
   * How many times an agent waits for the network while it opens a session with a new leader. It
   * waits for the connection to open, for its first message to be delivered, and for the leader's
   * reply.
   */
  private static final int WAITS_PER_SESSION = 3;

  /**
   * An overloaded leader makes the lease this many times its own delay at once. Agents wait half a
   * lease for an answer, which is then three times the delay.
   */
  private static final int DELAYS_PER_LEASE = 6;

  /** Only many agents can overload a leader. With few, a long delay is a single pause. */
  private static final long MOST_MILLIS_PER_AGENT = 60;

  /** More agents than this cannot all get their sessions at once. */
  private static final int MANY_AGENTS = 50;

  private final AgentLiveness liveness;
  private final Supplier<Lateness> lateness;
  private final AgentTroubles troubles;
  private final LongSupplier nanoClock;
  private final LeaderSettings settings;
  private final long readyNanos;

  /** When this leader first saw each agent as REGISTERED. */
  private final Map<AgentId, Registered> registered = new HashMap<>();

  /** The most sessions that this leader has had at once, and when it reached that number. */
  private int mostSessions;

  private long lastArrivalNanos;

  private boolean hasLooked;
  private boolean hasHandedOver;
  private long lastLookNanos;
  private long attentiveNanos;
  private long longestWaitMillis = Plan.MAX_WAKE_MILLIS;

  /** When this leader first received a message from any agent. */
  private OptionalLong firstContactNanos = OptionalLong.empty();

  private record Registered(Incarnation incarnation, long sinceNanos) {}

  public LeaderViewBuilder(
      AgentLiveness liveness,
      Supplier<Lateness> lateness,
      AgentTroubles troubles,
      LongSupplier nanoClock,
      LeaderSettings settings) {
    this.troubles = troubles;
    this.liveness = liveness;
    this.lateness = lateness;
    this.nanoClock = nanoClock;
    this.settings = settings;
    this.readyNanos = nanoClock.getAsLong();
    this.lastLookNanos = readyNanos;
    this.attentiveNanos = readyNanos;
    this.lastArrivalNanos = readyNanos;
  }

  /** Returns the milliseconds since this leader became ready. */
  long nowMillis() {
    return millisSince(readyNanos);
  }

  /**
   * Records that another coordinator was asked to take over. The agents' leases restart, so that no
   * agent is declared lost during the transfer. The leases restart only once per term, because
   * otherwise an unreachable agent might never be declared lost.
   */
  void handsOver() {
    if (!hasHandedOver) {
      hasHandedOver = true;
      attentiveNanos = nanoClock.getAsLong();
    }
  }

  LeaderView look(LeaderLoop.Latest latest, boolean mayHandOver) {
    // If the leader's loop has missed a turn, this process must have been paused. The messages that
    // agents sent during the pause are then still unread in the sockets.
    if (millisSince(lastLookNanos) > 2 * longestWaitMillis) {
      attentiveNanos = nanoClock.getAsLong();
    }
    lastLookNanos = nanoClock.getAsLong();
    long heardUpToNanos = lastLookNanos - liveness.ownDelayNanos();
    long lease = leaseMillis();
    noteArrivals(latest.state());
    Map<AgentId, Seen> agents = new HashMap<>();
    Set<AgentId> dead = new HashSet<>();
    List<UnfencedAttempt> cutOff = new ArrayList<>();
    for (AgentState agent : latest.state().agents().values()) {
      if (liveness.of(agent.id(), agent.incarnation()).filter(row -> row.dead()).isPresent()) {
        dead.add(agent.id());
      }
      if (agent.status() == AgentStatus.REGISTERED) {
        agents.put(agent.id(), seen(agent, lease, heardUpToNanos));
      } else {
        cutOff.addAll(dead.contains(agent.id()) ? List.of() : unpaused(agent));
      }
    }
    registered.keySet().retainAll(agents.keySet());
    hasLooked = true;
    long sinceBatch = millisSince(later(latest.nanos(), readyNanos));
    longestWaitMillis =
        lease < settings.leaseMillis()
            ? Math.min(Plan.MAX_WAKE_MILLIS, lease / 3)
            : Plan.MAX_WAKE_MILLIS;
    return new LeaderView(
        latest.state(),
        sinceBatch,
        nowMillis(),
        agents,
        dead,
        cutOff,
        lease,
        graceMillis(lease),
        mayHandOver,
        troubles,
        Preparations.NONE,
        Diagnosis.NONE);
  }

  /**
   * Returns the time within which {@link #look} must be called again. With a shortened lease, the
   * calls must be frequent enough to tell a pause of this process from the silence of an agent.
   */
  long longestWaitMillis() {
    return longestWaitMillis;
  }

  /**
   * Returns the remaining grace period, during which no agent may be declared lost. Until a new
   * leader has heard from at least one agent, missing messages prove nothing: a new process on a
   * busy machine may need more than a lease to open its first session. Waiting costs nothing,
   * because without any agent no task could be started elsewhere. After the first contact, the
   * other agents get one more lease.
   */
  private long graceMillis(long leaseMillis) {
    long left = settings.longestLeaseMillis() - nowMillis();
    if (firstContactNanos.isPresent()) {
      left = Math.min(left, leaseMillis - millisSince(firstContactNanos.getAsLong()));
    }
    return Math.max(0, left);
  }

  /**
   * Returns the length of the lease. The configured length is extended if machines are so busy that
   * messages arrive late. A new leader has not yet measured the delays of the agents' messages, so
   * the delays between the coordinators are taken into account too.
   *
   * <p>The shortest lease applies only once this leader has been listening for two normal leases,
   * because it leaves an agent no time to find a new leader.
   */
  private long leaseMillis() {
    long extraMillis = WAITS_PER_SESSION * lateness.get().extra().toMillis();
    boolean stable =
        millisSince(attentiveNanos) >= 2 * settings.leaseMillis()
            && !liveness.hadFalseAlarmWithin(AFTER_FALSE_ALARM);
    long least = stable ? settings.shortestLeaseMillis() : settings.leaseMillis();
    long overloadMillis =
        Math.max(
            liveness.crowdMillis(),
            Math.min(
                DELAYS_PER_LEASE * liveness.longestOwnDelayMillis(),
                MOST_MILLIS_PER_AGENT * registered.size()));
    long measured =
        Math.max(Math.max(least + extraMillis, overloadMillis), liveness.silenceMillis());
    return Math.max(least, Math.min(settings.longestLeaseMillis(), measured));
  }

  /**
   * Restarts the leases of the agents without a session while others are still getting theirs. In a
   * large cluster, an agent may only be waiting for its turn. The number of sessions is bounded, so
   * this ends.
   */
  private void noteArrivals(ClusterState state) {
    if (state.agents().size() > MANY_AGENTS) {
      int sessions = liveness.sessions();
      if (sessions > mostSessions) {
        mostSessions = sessions;
        lastArrivalNanos = lastLookNanos;
      }
    }
  }

  private Seen seen(AgentState agent, long leaseMillis, long heardUpToNanos) {
    Optional<AgentLiveness.Contact> heard = liveness.of(agent.id(), agent.incarnation());
    long since = later(heard.map(row -> row.nanos()).orElse(attentiveNanos), attentiveNanos);
    if (heard.filter(AgentLiveness.Contact::connected).isEmpty()) {
      since = later(since, lastArrivalNanos);
    }
    // A new process loads classes when its first session begins, which can take as long as a short
    // lease. An agent therefore has at least the normal lease from its registration on.
    long shortenedMillis = Math.max(0, settings.leaseMillis() - leaseMillis);
    since = later(since, registeredNanos(agent) + TimeUnit.MILLISECONDS.toNanos(shortenedMillis));
    if (firstContactNanos.isEmpty() && heard.isPresent() && heard.get().nanos() - readyNanos >= 0) {
      firstContactNanos = OptionalLong.of(heard.get().nanos());
    }
    return new Seen(
        heard.isPresent() && heard.get().connected(),
        Math.max(0, TimeUnit.NANOSECONDS.toMillis(heardUpToNanos - since)),
        liveness.reported(agent.id(), agent.incarnation()),
        liveness.unfenced(agent.id(), agent.incarnation()));
  }

  /**
   * Returns the attempts of a lost agent that may still write. If this leader has not heard from
   * the agent, a former one may have done so until this term began.
   */
  private List<UnfencedAttempt> unpaused(AgentState agent) {
    if (liveness
        .of(agent.id(), agent.incarnation())
        .filter(row -> row.nanos() - readyNanos >= 0)
        .isPresent()) {
      return liveness.unpaused(agent.id(), agent.incarnation());
    }
    return agent.unfenced().names().stream()
        .map(name -> new UnfencedAttempt(0, name, 0, 0, agent.unfenced().pauseAfterMillis()))
        .filter(tasks -> tasks.isPausedLater(millisSince(readyNanos)))
        .toList();
  }

  /**
   * Returns when this leader first saw the agent's registration. The lease starts no earlier than
   * this. Otherwise a new agent could look silent, because its registration appears in the log
   * before its session begins.
   */
  private long registeredNanos(AgentState agent) {
    Registered known = registered.get(agent.id());
    if (known == null || !known.incarnation().equals(agent.incarnation())) {
      known = new Registered(agent.incarnation(), hasLooked ? nanoClock.getAsLong() : readyNanos);
      registered.put(agent.id(), known);
    }
    return known.sinceNanos();
  }

  private long millisSince(long nanos) {
    return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - nanos));
  }

  private static long later(long a, long b) {
    return a - b > 0 ? a : b;
  }
}
