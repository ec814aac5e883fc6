package io.cairn.coordinator.inspection;

import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The taps of a cluster, which exist only in its leader's memory. An agent samples for as long as
 * the replies to its heartbeats list a tap, so a tap ends everywhere once it is gone from here.
 * This class is thread-safe.
 */
public final class Taps {
  /** The most open taps in a cluster. Their waiting entries take at most 33 MB. */
  public static final int MAX_IN_CLUSTER = 8;

  /** The most open taps on one job. */
  public static final int MAX_IN_JOB = 3;

  /** A tap that nobody has read for this time is removed. Clients read twice a second. */
  public static final long LEASE_SECONDS = 10;

  /** Why a tap has ended. */
  public enum End {
    /** The tap is open. */
    NONE,
    /** Its time is up. */
    TIME,
    /** It has sampled as many records as were wanted. */
    LIMIT,
    /** The job has ended. */
    JOB,
    /** The operator cannot be tapped. */
    FAILED
  }

  /**
   * The entries of a tap that its reader has not confirmed.
   *
   * @param next the number of all entries so far, with which the reader confirms them
   * @param reason why the tap has ended, as a sentence; empty if it is open
   */
  public record Page(
      TapRequest request, List<TapEntry> entries, long next, End end, String reason) {}

  /**
   * A tap that one agent is to serve.
   *
   * @param rate the agent's share of the tap's rate
   */
  public record Order(String id, TapRequest request, int rate) {}

  private final LongSupplier nanoClock;
  private final LongSupplier wallClock;
  private final Map<String, Tap> taps = new LinkedHashMap<>();

  /** Creates an instance without taps. {@code wallClock} gives milliseconds since 1970. */
  public Taps(LongSupplier nanoClock, LongSupplier wallClock) {
    this.nanoClock = nanoClock;
    this.wallClock = wallClock;
  }

  /**
   * Opens a tap, unless one with this id exists already.
   *
   * @return false if the job or the cluster has too many open taps
   */
  public synchronized boolean open(String id, TapRequest request, ClusterState state) {
    observe(state);
    if (taps.containsKey(id)) {
      return true;
    }
    List<JobId> tapped =
        taps.values().stream().filter(Tap::isOpen).map(tap -> tap.request().job()).toList();
    if (tapped.size() >= MAX_IN_CLUSTER
        || tapped.stream().filter(request.job()::equals).count() >= MAX_IN_JOB) {
      return false;
    }
    taps.put(id, new Tap(request, nanoClock.getAsLong(), wallClock));
    observe(state);
    return true;
  }

  /**
   * Returns the entries that follow the first {@code after} ones, and renews the tap's lease. The
   * result is empty if the job has no such tap.
   */
  public synchronized Optional<Page> read(JobId job, String id, long after, ClusterState state) {
    observe(state);
    return find(job, id).map(tap -> tap.read(after, nanoClock.getAsLong()));
  }

  /** Removes a tap, if the job has it. */
  public synchronized void close(JobId job, String id) {
    find(job, id).ifPresent(tap -> taps.remove(id));
  }

  /** Returns all taps that an agent is to serve. */
  public synchronized List<Order> ordersFor(AgentId agent, ClusterState state) {
    observe(state);
    List<Order> orders = new ArrayList<>();
    taps.forEach(
        (id, tap) -> {
          if (tap.rateOf(agent) > 0) {
            orders.add(new Order(id, tap.request(), tap.rateOf(agent)));
          }
        });
    return orders;
  }

  /** Adds the records that an agent has sampled. */
  public synchronized void sampled(String id, AgentId agent, List<TapEntry> samples) {
    Tap tap = taps.get(id);
    if (tap != null) {
      tap.add(agent, samples, nanoClock.getAsLong());
    }
  }

  /** Notes that an agent cannot serve a tap. */
  public synchronized void refused(String id, AgentId agent, String why) {
    Tap tap = taps.get(id);
    if (tap != null) {
      tap.refused(agent, why);
    }
  }

  /** Removes all taps, because this coordinator has stopped leading. */
  public synchronized void clear() {
    taps.clear();
  }

  private Optional<Tap> find(JobId job, String id) {
    return Optional.ofNullable(taps.get(id)).filter(tap -> tap.request().job().equals(job));
  }

  private void observe(ClusterState state) {
    long now = nanoClock.getAsLong();
    taps.values().removeIf(tap -> tap.unreadNanos(now) > TimeUnit.SECONDS.toNanos(LEASE_SECONDS));
    taps.values().forEach(tap -> tap.observe(state, now));
  }
}
