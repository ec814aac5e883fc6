package io.cairn.agent.channel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tracks the other agents that are unreachable. An agent is listed when a task cannot connect to
 * it, or when several probes have failed. It stays listed until several probes in a row have
 * passed. Only one thread may update this class, and any thread may read it.
 */
public final class FailedLinks {
  /**
   * An unreachable agent is forgotten when no task has needed it for this long, because it may have
   * left the cluster for good.
   */
  static final Duration KEPT = Duration.ofMinutes(10);

  private static final int MOST = 1_000;

  /** Fewer failures may be the end of the other agent's process, and fewer passes may be luck. */
  private static final int IN_A_ROW = 3;

  /**
   * Describes one unreachable agent.
   *
   * @param forMillis the time since the first failed try to connect
   * @param lastMillis the time since the latest failed try
   */
  public record Link(DataAddress to, long forMillis, long lastMillis, String why) {}

  private record Failure(long first, long last, long wanted, String why, int count, int passes) {}

  private final Map<DataAddress, Failure> failures = new ConcurrentHashMap<>();
  private final LongSupplier nanoClock;

  FailedLinks(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Returns the agents that are currently unreachable. */
  public List<Link> now() {
    List<Link> links = new ArrayList<>();
    failures.forEach(
        (to, failure) -> {
          if (failure.count() >= IN_A_ROW) {
            links.add(
                new Link(
                    to, millisSince(failure.first()), millisSince(failure.last()), failure.why()));
          }
        });
    return links;
  }

  private long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - nanos);
  }

  /** Records that the other agent does not answer on the connection that tasks need. */
  void failed(DataAddress to, String why) {
    add(to, why, IN_A_ROW);
  }

  /** Records the result of one test, which is an empty string if the test has passed. */
  void tested(DataAddress to, String failure) {
    if (failure.isEmpty()) {
      failures.computeIfPresent(
          to,
          (same, old) ->
              old.passes() + 1 >= old.count()
                  ? null
                  : new Failure(
                      old.first(),
                      old.last(),
                      old.wanted(),
                      old.why(),
                      old.count(),
                      old.passes() + 1));
    } else {
      add(to, failure, 1);
    }
  }

  private void add(DataAddress to, String why, int weight) {
    long now = nanoClock.getAsLong();
    Failure old = failures.get(to);
    if (old != null) {
      int count = Math.min(IN_A_ROW, old.count() + weight);
      failures.put(to, new Failure(old.first(), now, old.wanted(), why, count, 0));
    } else if (failures.size() < MOST) {
      failures.put(to, new Failure(now, now, now, why, weight, 0));
    }
  }

  /**
   * Notes that a task needs a connection to the given agent, so that the agent stays on the list.
   */
  void wanted(DataAddress to) {
    long now = nanoClock.getAsLong();
    failures.computeIfPresent(
        to,
        (same, old) ->
            new Failure(old.first(), old.last(), now, old.why(), old.count(), old.passes()));
  }

  /**
   * Returns the agents whose links have failed, beginning with the oldest result. It first forgets
   * those that nobody has needed for {@link #KEPT}.
   */
  List<DataAddress> toTest() {
    failures.values().removeIf(failure -> millisSince(failure.wanted()) > KEPT.toMillis());
    return failures.entrySet().stream()
        .sorted(Comparator.comparingLong(entry -> entry.getValue().last()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
