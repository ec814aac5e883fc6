package io.cairn.agent.channel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tracks the other agents that are unreachable. An agent is listed from the moment a connection
 * that a task needs has failed, until a connection succeeds. Only one thread may update this class,
 * and any thread may read it.
 */
public final class FailedLinks {
  /**
   * An unreachable agent is forgotten when no task has needed it for this long, because it may have
   * left the cluster for good.
   */
  static final Duration KEPT = Duration.ofMinutes(10);

  private static final int MOST = 1_000;

  /**
   * Describes one unreachable agent.
   *
   * @param forMillis the time since the first failed try to connect
   * @param lastMillis the time since the latest failed try
   */
  public record Link(DataAddress to, long forMillis, long lastMillis, String why) {}

  private record Failure(long first, long last, long wanted, String why) {}

  private final Map<DataAddress, Failure> failures = new ConcurrentHashMap<>();
  private final LongSupplier nanoClock;

  FailedLinks(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Returns the agents that are currently unreachable. */
  public List<Link> now() {
    List<Link> links = new ArrayList<>();
    failures.forEach(
        (to, failure) ->
            links.add(
                new Link(
                    to, millisSince(failure.first()), millisSince(failure.last()), failure.why())));
    return links;
  }

  private long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - nanos);
  }

  /** Records a failed connection, and returns whether that added the agent to the list. */
  boolean failed(DataAddress to, String why) {
    long now = nanoClock.getAsLong();
    Failure old = failures.get(to);
    if (old != null) {
      failures.put(to, new Failure(old.first(), now, old.wanted(), why));
    } else if (failures.size() < MOST) {
      failures.put(to, new Failure(now, now, now, why));
      return true;
    }
    return false;
  }

  /**
   * Notes that a task needs a connection to the given agent, so that the agent stays on the list.
   */
  void wanted(DataAddress to) {
    long now = nanoClock.getAsLong();
    failures.computeIfPresent(
        to, (same, old) -> new Failure(old.first(), old.last(), now, old.why()));
  }

  void works(DataAddress to) {
    failures.remove(to);
  }

  /**
   * Returns whether the agent is still listed as unreachable. If no task has needed the agent for
   * {@link #KEPT}, this call removes it from the list and returns false.
   */
  boolean has(DataAddress to) {
    failures.computeIfPresent(
        to, (same, old) -> millisSince(old.wanted()) > KEPT.toMillis() ? null : old);
    return failures.containsKey(to);
  }
}
