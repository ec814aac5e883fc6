package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.AgentStatus;
import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.Incarnation;
import io.cairn.coordinator.leader.LeaderView.Seen;
import io.cairn.coordinator.replication.Lateness;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Turns clocks and the agents' last words into a {@link LeaderView}. Made at readiness: what came
 * before counts for nothing, so no agent is blamed for the time without a leader; nor for a time in
 * which this process stood still, or before its registration. Owned by the leader's thread.
 */
final class LeaderViewBuilder {
  /**
   * Turns come at least every {@link Plan#MAX_WAKE_MILLIS}; when none came for so long, this
   * process stood still, and what the agents said meanwhile waits unread in its sockets.
   */
  private static final long STOOD_STILL_MILLIS = 2 * Plan.MAX_WAKE_MILLIS;

  /** An agent that looks for a new leader waits for a connection, a hello and a welcome. */
  private static final int WAITS_PER_SESSION = 3;

  private final AgentLiveness liveness;
  private final Supplier<Lateness> lateness;
  private final AgentTroubles troubles;
  private final LongSupplier nanoClock;
  private final LeaderSettings settings;
  private final long readyNanos;

  /** Since when each agent is REGISTERED, as far as this leader has looked. */
  private final Map<AgentId, Registered> registered = new HashMap<>();

  private boolean hasLooked;
  private boolean hasHandedOver;
  private long lastLookNanos;
  private long attentiveNanos;

  /** When this leader first heard any agent. */
  private OptionalLong firstContactNanos = OptionalLong.empty();

  private record Registered(Incarnation incarnation, long sinceNanos) {}

  LeaderViewBuilder(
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
  }

  /** Milliseconds since readiness. */
  long nowMillis() {
    return millisSince(readyNanos);
  }

  /**
   * Another coordinator was asked to take over, which takes a moment: nobody is lost meanwhile. If
   * this one still leads a lease later, the silent ones are. Once, or it could go on for ever.
   */
  void handsOver() {
    if (!hasHandedOver) {
      hasHandedOver = true;
      attentiveNanos = nanoClock.getAsLong();
    }
  }

  LeaderView look(LeaderLoop.Latest latest, boolean mayHandOver) {
    if (millisSince(lastLookNanos) > STOOD_STILL_MILLIS) {
      attentiveNanos = nanoClock.getAsLong();
    }
    lastLookNanos = nanoClock.getAsLong();
    Map<AgentId, Seen> agents = new HashMap<>();
    for (AgentState agent : latest.state().agents().values()) {
      if (agent.status() == AgentStatus.REGISTERED) {
        agents.put(agent.id(), seen(agent));
      }
    }
    registered.keySet().retainAll(agents.keySet());
    hasLooked = true;
    long sinceBatch = millisSince(later(latest.nanos(), readyNanos));
    long lease = leaseMillis();
    return new LeaderView(
        latest.state(),
        sinceBatch,
        nowMillis(),
        agents,
        lease,
        graceMillis(lease),
        mayHandOver,
        troubles);
  }

  /**
   * Until a new leader has heard one agent, silence says nothing about the agents: a process that
   * has just started on a busy machine may need longer than a lease to open its first session.
   * Waiting costs nothing, because without any agent no task could be started elsewhere. The other
   * agents get one lease from the first contact on.
   */
  private long graceMillis(long leaseMillis) {
    long left = settings.longestLeaseMillis() - nowMillis();
    if (firstContactNanos.isPresent()) {
      left = Math.min(left, leaseMillis - millisSince(firstContactNanos.getAsLong()));
    }
    return Math.max(0, left);
  }

  /**
   * Longer where the processors are so busy that agents are heard late. A new leader has not
   * measured the agents yet, but it knows how late the other coordinators are heard.
   */
  private long leaseMillis() {
    long extraMillis = WAITS_PER_SESSION * lateness.get().extra().toMillis();
    long measured = Math.max(settings.leaseMillis() + extraMillis, liveness.silenceMillis());
    return Math.max(settings.leaseMillis(), Math.min(settings.longestLeaseMillis(), measured));
  }

  private Seen seen(AgentState agent) {
    Optional<AgentLiveness.Heard> heard = liveness.of(agent.id(), agent.incarnation());
    long since = later(heard.map(row -> row.nanos()).orElse(attentiveNanos), attentiveNanos);
    since = later(since, registeredNanos(agent));
    if (firstContactNanos.isEmpty() && heard.isPresent() && heard.get().nanos() - readyNanos >= 0) {
      firstContactNanos = OptionalLong.of(heard.get().nanos());
    }
    return new Seen(
        heard.isPresent() && heard.get().connected(),
        millisSince(since),
        liveness.said(agent.id(), agent.incarnation()));
  }

  /** Its registration is in the log before the sessions' thread has begun its session. */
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
