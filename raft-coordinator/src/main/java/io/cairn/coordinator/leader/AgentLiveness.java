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
 * Records when each agent last sent a message, and whether it has a session. This information is
 * local to the process and never replicated. The session server writes it, and the leader's loop
 * reads it.
 *
 * <p>This class is thread-safe. It holds one entry per agent id.
 *
 * <p>An incarnation is one run of an agent's process. A format level is a version of the stored
 * formats.
 */
public final class AgentLiveness {
  /**
   * The last contact with an agent.
   *
   * @param incarnation the agent's incarnation
   * @param nanos the time of its last message, by the monotonic clock
   * @param connected whether its session is open
   */
  public record Contact(Incarnation incarnation, long nanos, boolean connected) {}

  /**
   * The status of an agent according to its last heartbeat.
   *
   * @param stuckTasks the number of slots that are still occupied by the user code of tasks that
   *     should have stopped
   * @param diskFull whether its disk is full or was full recently
   * @param kept the snapshots on its disk
   */
  public record Reported(int stuckTasks, boolean diskFull, KeptSnapshots kept) {
    static final Reported NOTHING = new Reported(0, false, KeptSnapshots.NONE);
  }

  /** The newest format level that an incarnation of an agent can read. */
  private record Known(Incarnation incarnation, int format) {}

  private final Map<AgentId, Known> formats = new ConcurrentHashMap<>();
  private final Map<AgentId, Map.Entry<Incarnation, Reported>> heartbeats =
      new ConcurrentHashMap<>();
  private final LongSupplier nanoClock;
  private final Map<AgentId, Contact> rows = new ConcurrentHashMap<>();

  /** Measures the gaps between the messages of agents. */
  private final Patience pauses = new Patience(Duration.ofSeconds(1), Duration.ofMinutes(1));

  /**
   * Creates an empty instance. {@code nanoClock} is a monotonic clock such as {@link
   * System#nanoTime()}.
   */
  public AgentLiveness(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Reports that this process took {@code times} times as long to start as it would on an idle
   * machine. Until the gaps between the agents' messages have been measured, the agents are assumed
   * to be slowed down by the same factor.
   */
  public void startedSlower(double times) {
    pauses.startedSlower(times, nanoClock.getAsLong());
  }

  /**
   * Records a message from this incarnation of the agent. Messages from an older incarnation are
   * ignored.
   */
  public void heard(AgentId agent, Incarnation incarnation) {
    long now = nanoClock.getAsLong();
    Contact last = rows.get(agent);
    if (last != null && last.connected() && last.incarnation().equals(incarnation)) {
      pauses.waited(now - last.nanos(), now);
    }
    put(agent, new Contact(incarnation, now, true));
  }

  /**
   * Returns how long a healthy agent may stay silent, judging by the recent gaps between messages.
   * The result is at least one second.
   */
  public long silenceMillis() {
    return TimeUnit.NANOSECONDS.toMillis(pauses.nanos(nanoClock.getAsLong()));
  }

  /** Records the status from a heartbeat of this incarnation. */
  public void recordHeartbeat(AgentId agent, Incarnation incarnation, Reported reported) {
    heartbeats.put(agent, Map.entry(incarnation, reported));
  }

  Reported reported(AgentId agent, Incarnation incarnation) {
    Map.Entry<Incarnation, Reported> last = heartbeats.get(agent);
    return last != null && last.getKey().equals(incarnation) ? last.getValue() : Reported.NOTHING;
  }

  /**
   * Records the newest format level that this incarnation supports, as it announced at the start of
   * its session.
   */
  public void knows(AgentId agent, Incarnation incarnation, int format) {
    formats.put(agent, new Known(incarnation, format));
  }

  /**
   * Returns the level that {@link #knows} recorded, or an empty result if this process has had no
   * session with the incarnation.
   */
  public OptionalInt format(AgentId agent, Incarnation incarnation) {
    Known known = formats.get(agent);
    return known != null && known.incarnation().equals(incarnation)
        ? OptionalInt.of(known.format())
        : OptionalInt.empty();
  }

  /** Records that the incarnation's session has ended. The time of its last message is kept. */
  public void disconnected(AgentId agent, Incarnation incarnation) {
    rows.computeIfPresent(
        agent,
        (id, row) ->
            row.incarnation().equals(incarnation)
                ? new Contact(incarnation, row.nanos(), false)
                : row);
  }

  /** Returns the last contact with this incarnation, or an empty result if there has been none. */
  public Optional<Contact> of(AgentId agent, Incarnation incarnation) {
    return Optional.ofNullable(rows.get(agent))
        .filter(row -> row.incarnation().equals(incarnation));
  }

  private void put(AgentId agent, Contact fresh) {
    rows.merge(
        agent, fresh, (old, now) -> old.incarnation().compareTo(now.incarnation()) > 0 ? old : now);
  }
}
