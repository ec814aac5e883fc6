package io.cairn.coordinator.leader.agents;

import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.Patience;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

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
   * @param dead whether its process is known to have ended since
   */
  public record Contact(Incarnation incarnation, long nanos, boolean connected, boolean dead) {}

  /**
   * The status of an agent according to its last heartbeat.
   *
   * @param stuckTasks the number of slots that are still occupied by the user code of tasks that
   *     should have stopped
   * @param diskFull whether its disk is full or was full recently
   * @param kept the snapshots that its own tasks have left on its disk
   * @param copies its copies of snapshots whose tasks run elsewhere
   * @param fetched for each job, the id of the upgrade whose jars the agent has fetched
   * @param signs the signs of its health
   */
  public record Reported(
      int stuckTasks,
      boolean diskFull,
      KeptSnapshots kept,
      Map<JobId, Map<TaskKey, TaskCopy>> copies,
      Map<JobId, Long> fetched,
      AgentSigns signs) {

    /**
     * Creates the status of an agent that has no probes, and has fetched no jars for an upgrade.
     */
    public Reported(
        int stuckTasks,
        boolean diskFull,
        KeptSnapshots kept,
        Map<JobId, Map<TaskKey, TaskCopy>> copies) {
      this(stuckTasks, diskFull, kept, copies, Map.of(), AgentSigns.NONE);
    }

    /** Creates the status of an agent that has no copies. */
    public Reported(int stuckTasks, boolean diskFull, KeptSnapshots kept) {
      this(stuckTasks, diskFull, kept, Map.of());
    }

    public Map<TaskKey, TaskCopy> copiesOf(JobId job) {
      return copies.getOrDefault(job, Map.of());
    }
  }

  /** What a new session costs a leader that is short of processor time. */
  private static final long NANOS_PER_WAITING_AGENT = TimeUnit.MILLISECONDS.toNanos(15);

  /** The newest format level that an incarnation of an agent can read. */
  private record Known(Incarnation incarnation, int format) {}

  private final Map<AgentId, Known> formats = new ConcurrentHashMap<>();
  private final Map<AgentId, Map.Entry<Incarnation, Reported>> heartbeats =
      new ConcurrentHashMap<>();
  private final Map<AgentId, Map.Entry<Incarnation, List<UnfencedAttempt>>> unfenced =
      new ConcurrentHashMap<>();
  private final LongSupplier nanoClock;
  private final Map<AgentId, Contact> rows = new ConcurrentHashMap<>();

  /** Measures the gaps between the messages of agents. */
  private final Patience pauses = new Patience(Duration.ofSeconds(1), Duration.ofMinutes(1));

  private volatile Runnable deathListener = () -> {};
  private volatile LongSupplier ownDelayNanos = () -> 0;

  /** Records how long the waiting agents may need to get their sessions. */
  private final Patience crowds = new Patience(Duration.ZERO, Duration.ZERO);

  /** Records the values of {@link #ownDelayNanos}. */
  private final Patience ownDelays = new Patience(Duration.ZERO, Duration.ZERO);

  /** When an agent that had been declared lost last turned out to be alive. */
  private volatile OptionalLong falseAlarmNanos = OptionalLong.empty();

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
    long unused = ownDelayNanos();
    Contact last = rows.get(agent);
    if (last != null && last.connected() && last.incarnation().equals(incarnation)) {
      pauses.waited(now - last.nanos(), now);
    }
    put(agent, new Contact(incarnation, now, true, false));
  }

  /** Records that this incarnation has asked for a session. That renews its lease once. */
  public void returns(AgentId agent, Incarnation incarnation) {
    boolean connected = of(agent, incarnation).filter(Contact::connected).isPresent();
    put(agent, new Contact(incarnation, nanoClock.getAsLong(), connected, false));
  }

  /** Records how many connections wait for a session. */
  public void awaitSessions(int connections) {
    crowds.waited(connections * NANOS_PER_WAITING_AGENT, nanoClock.getAsLong());
  }

  /** Returns the time to allow for the most agents that have waited at once in the last minute. */
  public long crowdMillis() {
    return TimeUnit.NANOSECONDS.toMillis(crowds.latestNanos(nanoClock.getAsLong()));
  }

  /** Sets the source of {@link #ownDelayNanos}, which must not block. */
  public void measureOwnDelayWith(LongSupplier nanos) {
    ownDelayNanos = nanos;
  }

  /**
   * Returns for how long messages of agents may have been waiting in this busy process, and records
   * that.
   */
  public long ownDelayNanos() {
    long nanos = ownDelayNanos.getAsLong();
    ownDelays.waited(nanos, nanoClock.getAsLong());
    return nanos;
  }

  /** Returns the longest such delay of the last minute. */
  public long longestOwnDelayMillis() {
    return TimeUnit.NANOSECONDS.toMillis(ownDelays.latestNanos(nanoClock.getAsLong()));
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

  /** Records the attempts that this incarnation has named in a hello or a heartbeat. */
  public void recordUnfenced(AgentId agent, Incarnation incarnation, List<UnfencedAttempt> all) {
    unfenced.put(agent, Map.entry(incarnation, all));
  }

  /** Returns what {@link #recordUnfenced} has last recorded for this incarnation. */
  public List<UnfencedAttempt> unfenced(AgentId agent, Incarnation incarnation) {
    Map.Entry<Incarnation, List<UnfencedAttempt>> last = unfenced.get(agent);
    return last != null && last.getKey().equals(incarnation) ? last.getValue() : List.of();
  }

  /**
   * Returns the attempts of a lost incarnation that may still write, because it is not known to be
   * dead, and has not been silent for long enough to have paused them.
   */
  public List<UnfencedAttempt> unpaused(AgentId agent, Incarnation incarnation) {
    Contact last = of(agent, incarnation).orElse(null);
    if (last == null || last.dead()) {
      return List.of();
    }
    long silentMillis = TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - last.nanos());
    return unfenced(agent, incarnation).stream()
        .filter(tasks -> tasks.isPausedLater(silentMillis))
        .toList();
  }

  /** Returns the status from the last heartbeat, or null if the incarnation has sent none. */
  public @Nullable Reported reported(AgentId agent, Incarnation incarnation) {
    Map.Entry<Incarnation, Reported> last = heartbeats.get(agent);
    return last != null && last.getKey().equals(incarnation) ? last.getValue() : null;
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
                ? new Contact(incarnation, row.nanos(), false, row.dead())
                : row);
  }

  /**
   * Records that the incarnation's process has ended. This is ignored if the incarnation has a
   * session, and any later message from it overrules the record.
   */
  public void provedDead(AgentId agent, Incarnation incarnation) {
    rows.computeIfPresent(
        agent,
        (id, row) ->
            row.incarnation().equals(incarnation) && !row.connected()
                ? new Contact(incarnation, row.nanos(), false, true)
                : row);
    deathListener.run();
  }

  /** Sets the only listener that is told when an agent has been proved dead. It must not block. */
  public void onDeath(Runnable listener) {
    deathListener = listener;
  }

  /** Records that an agent which had been declared lost has turned out to be alive. */
  public void wasAlive() {
    falseAlarmNanos = OptionalLong.of(nanoClock.getAsLong());
  }

  /** Returns whether {@link #wasAlive} has been called within the given time. */
  public boolean hadFalseAlarmWithin(Duration time) {
    OptionalLong last = falseAlarmNanos;
    return last.isPresent() && nanoClock.getAsLong() - last.getAsLong() < time.toNanos();
  }

  /** Returns the last contact with this incarnation, or an empty result if there has been none. */
  public Optional<Contact> of(AgentId agent, Incarnation incarnation) {
    return Optional.ofNullable(rows.get(agent))
        .filter(row -> row.incarnation().equals(incarnation));
  }

  /**
   * Returns the percentage, rounded up, of the connected agents that cannot reach a coordinator.
   */
  public int unreachedPercent(String coordinator) {
    int all = 0;
    int cutOff = 0;
    for (Map.Entry<AgentId, Contact> row : rows.entrySet()) {
      Reported last = reported(row.getKey(), row.getValue().incarnation());
      if (last != null && row.getValue().connected()) {
        all++;
        cutOff += last.signs().unreachable().contains(coordinator) ? 1 : 0;
      }
    }
    return all == 0 ? 0 : (100 * cutOff + all - 1) / all;
  }

  /** Returns the number of agents that have a session. */
  public int sessions() {
    return (int) rows.values().stream().filter(Contact::connected).count();
  }

  /** Forgets all other agents. Without this, each id that was ever used would keep its entry. */
  public void retain(Predicate<AgentId> known) {
    rows.keySet().removeIf(known.negate());
    formats.keySet().removeIf(known.negate());
    heartbeats.keySet().removeIf(known.negate());
    unfenced.keySet().removeIf(known.negate());
  }

  private void put(AgentId agent, Contact fresh) {
    rows.merge(
        agent, fresh, (old, now) -> old.incarnation().compareTo(now.incarnation()) > 0 ? old : now);
  }
}
