package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.Incarnation;
import io.cairn.process.Patience;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * When each run of an agent was last heard, and whether it has a session now: memory of this
 * process, never replicated. The session server writes it, the leader's loop reads it.
 *
 * <p>Thread-safe; holds one row per agent id.
 */
public final class AgentLiveness {
  /**
   * The last word of a run of an agent.
   *
   * @param incarnation which run
   * @param nanos when, by the monotonic clock
   * @param connected whether its session is open
   */
  public record Heard(Incarnation incarnation, long nanos, boolean connected) {}

  /**
   * What the last heartbeat of a run says of its agent.
   *
   * @param stuckTasks slots held by user code that does not end, though its attempt is over
   * @param diskFull whether its disk is full, or was lately
   * @param kept the snapshots on its disk
   */
  public record Said(int stuckTasks, boolean diskFull, KeptSnapshots kept) {
    static final Said NOTHING = new Said(0, false, KeptSnapshots.NONE);
  }

  /** What a run of an agent can read. */
  private record Known(Incarnation incarnation, int format) {}

  private final Map<AgentId, Known> formats = new ConcurrentHashMap<>();
  private final Map<AgentId, Map.Entry<Incarnation, Said>> words = new ConcurrentHashMap<>();
  private final LongSupplier nanoClock;
  private final Map<AgentId, Heard> rows = new ConcurrentHashMap<>();

  /** From one message of an agent to its next. */
  private final Patience pauses = new Patience(Duration.ofSeconds(1), Duration.ofMinutes(1));

  /** {@code nanoClock}: a monotonic clock, as {@link System#nanoTime()}. */
  public AgentLiveness(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Agents that have not been heard yet are taken to be as slow as this process at its start. */
  public void startedSlower(double times) {
    pauses.startedSlower(times, nanoClock.getAsLong());
  }

  /** A message of this run of the agent came. Messages of an older run do not count. */
  public void heard(AgentId agent, Incarnation incarnation) {
    long now = nanoClock.getAsLong();
    Heard last = rows.get(agent);
    if (last != null && last.connected() && last.incarnation().equals(incarnation)) {
      pauses.waited(now - last.nanos(), now);
    }
    put(agent, new Heard(incarnation, now, true));
  }

  /** How long agents that live may be silent, as it was lately; at least a second. */
  public long silenceMillis() {
    return TimeUnit.NANOSECONDS.toMillis(pauses.nanos(nanoClock.getAsLong()));
  }

  /** A heartbeat of this run came. */
  public void says(AgentId agent, Incarnation incarnation, Said said) {
    words.put(agent, Map.entry(incarnation, said));
  }

  Said said(AgentId agent, Incarnation incarnation) {
    Map.Entry<Incarnation, Said> last = words.get(agent);
    return last != null && last.getKey().equals(incarnation) ? last.getValue() : Said.NOTHING;
  }

  /** The newest format level that the run knows, as it said when its session began. */
  public void knows(AgentId agent, Incarnation incarnation, int format) {
    formats.put(agent, new Known(incarnation, format));
  }

  /** As in {@link #knows}; empty when this process has not had a session with the run. */
  public OptionalInt format(AgentId agent, Incarnation incarnation) {
    Known known = formats.get(agent);
    return known != null && known.incarnation().equals(incarnation)
        ? OptionalInt.of(known.format())
        : OptionalInt.empty();
  }

  /** The run's session has ended; what it said before stays remembered. */
  public void disconnected(AgentId agent, Incarnation incarnation) {
    rows.computeIfPresent(
        agent,
        (id, row) ->
            row.incarnation().equals(incarnation)
                ? new Heard(incarnation, row.nanos(), false)
                : row);
  }

  /** The last word of this run; empty when this process never heard it. */
  public Optional<Heard> of(AgentId agent, Incarnation incarnation) {
    return Optional.ofNullable(rows.get(agent))
        .filter(row -> row.incarnation().equals(incarnation));
  }

  private void put(AgentId agent, Heard fresh) {
    rows.merge(
        agent, fresh, (old, now) -> old.incarnation().compareTo(now.incarnation()) > 0 ? old : now);
  }
}
