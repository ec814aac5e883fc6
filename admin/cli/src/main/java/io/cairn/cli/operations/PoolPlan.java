package io.cairn.cli.operations;

import io.cairn.admin.answer.PoolInfo;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Plans the moves of jobs within one pool: those that even it out, and those that empty an agent in
 * a rolling restart. This class has no side effects, and an instance makes one plan.
 *
 * <p>Every move restarts a whole job, however few of its tasks change their agent. So a plan
 * touches few jobs, and prefers those that have been restarted least often.
 */
final class PoolPlan {
  /** A rolling restart restarts a job at most this often, unless the pool would stay uneven. */
  private static final int RESTART_LIMIT = 2;

  /** Agents may differ by this many used slots before a job is restarted more often than that. */
  private static final int TOLERATED_SLOTS = 2;

  /** One job's move, with the slots that it has on each agent afterwards. */
  record Move(PoolInfo.Job job, SortedMap<String, Integer> slots) {}

  private final PoolInfo pool;
  private final ToLongFunction<PoolInfo.Job> restarts;
  private final Map<String, Integer> capacity = new TreeMap<>();
  private final Map<String, Integer> used = new TreeMap<>();
  private final List<PoolInfo.Job> movable;
  private final Map<Long, Move> moves = new LinkedHashMap<>();

  /**
   * Prepares a plan.
   *
   * @param restarts how often the present command has restarted a job already
   */
  PoolPlan(PoolInfo pool, ToLongFunction<PoolInfo.Job> restarts) {
    this.pool = pool;
    this.restarts = restarts;
    for (PoolInfo.Agent agent : pool.agents()) {
      if (agent.available()) {
        capacity.put(agent.id(), agent.slots());
        used.put(agent.id(), agent.usedSlots());
      }
    }
    this.movable =
        pool.jobs().stream()
            .filter(
                job ->
                    job.obstacle().isEmpty() && capacity.keySet().containsAll(job.slots().keySet()))
            .toList();
  }

  /** Returns the used slots of each available agent after the planned moves. */
  Map<String, Integer> used() {
    return new TreeMap<>(used);
  }

  /**
   * Returns the moves after which the agents differ by at most one slot, as far as their sizes and
   * the jobs that must stay allow. Slots only ever go to agents that lose none, so the moves fit in
   * any order.
   */
  List<Move> evenOut() {
    Set<String> receivers = new HashSet<>();
    Set<String> givers = new HashSet<>();
    boolean shifted = true;
    while (shifted) {
      shifted = shiftOneSlot(givers, receivers);
    }
    return List.copyOf(moves.values());
  }

  private boolean shiftOneSlot(Set<String> givers, Set<String> receivers) {
    List<String> byLoad =
        used.keySet().stream().sorted(Comparator.comparingInt(this::load)).toList();
    // The first pass uses only jobs that have restarts left. The second one uses any job.
    for (boolean withinLimit : List.of(true, false)) {
      int least = withinLimit ? 2 : TOLERATED_SLOTS + 1;
      for (String to : byLoad.stream().filter(id -> hasRoom(id) && !givers.contains(id)).toList()) {
        for (int i = byLoad.size() - 1; i >= 0 && load(byLoad.get(i)) - load(to) >= least; i--) {
          String from = byLoad.get(i);
          Optional<PoolInfo.Job> job =
              receivers.contains(from) ? Optional.empty() : cheapest(from, to, withinLimit);
          if (job.isPresent()) {
            change(job.get(), from, -1);
            change(job.get(), to, 1);
            givers.add(from);
            receivers.add(to);
            return true;
          }
        }
      }
    }
    return false;
  }

  /** Prefers a job that moves anyway, unless too much of it would gather on one agent. */
  private Optional<PoolInfo.Job> cheapest(String from, String to, boolean withinLimit) {
    return movable.stream()
        .filter(job -> slotsOn(job, from) > 0 && !job.avoids().contains(to))
        .filter(job -> !withinLimit || restarts.applyAsLong(job) < RESTART_LIMIT)
        .min(
            Comparator.comparing(
                    (PoolInfo.Job job) ->
                        slotsOn(job, to) >= Math.max(2, share(size(job), used.size())))
                .thenComparing(job -> !moves.containsKey(job.id()))
                .thenComparingLong(restarts)
                .thenComparing(PoolInfo.Job::costly)
                .thenComparingInt(job -> -slotsOn(job, from)));
  }

  /**
   * Returns the moves that take the small jobs off an agent, in the order in which they fit. Each
   * job moves as a whole to the agents that are done, so that no later drain touches it. If those
   * lack the room, it goes to the agents that come last. The drain moves all other jobs, and leaves
   * their other tasks with their state.
   *
   * @param later the agents that are restarted after this one, in their order
   */
  List<Move> vacate(String agent, List<String> later) {
    int total = used.values().stream().mapToInt(Integer::intValue).sum();
    List<PoolInfo.Job> leaving =
        movable.stream()
            .filter(
                job ->
                    slotsOn(job, agent) > 0
                        && !job.costly()
                        && size(job) <= share(total, used.size() - 1))
            .sorted(Comparator.comparingLong(restarts).reversed())
            .toList();
    for (PoolInfo.Job job : leaving) {
      List<String> others =
          used.keySet().stream()
              .filter(id -> !id.equals(agent) && !job.avoids().contains(id))
              .toList();
      if (others.stream().mapToInt(id -> free(id) + slotsOn(job, id)).sum() >= size(job)) {
        job.slots().forEach((from, slots) -> change(job, from, -slots));
        for (int slot = 0; slot < size(job); slot++) {
          change(
              job,
              others.stream()
                  .filter(this::hasRoom)
                  .min(preference(job, later, share(total, used.size())))
                  .orElseThrow(),
              1);
        }
      }
    }
    return List.copyOf(moves.values());
  }

  /**
   * Orders the agents for one slot of a job. A job stays where its second move puts it, so those
   * jobs are spread evenly by themselves. The jobs that have moved once fill the last agent in the
   * end. No later agent gathers more of them than its fair share, because they must all fit on the
   * agents that are done when its turn comes.
   */
  private Comparator<String> preference(PoolInfo.Job job, List<String> later, int fair) {
    Map<String, Integer> moved = slotsOfJobsRestarted(1);
    Map<String, Integer> settled = slotsOfJobsRestarted(RESTART_LIMIT);
    boolean last = restarts.applyAsLong(job) + 1 >= RESTART_LIMIT;
    return Comparator.<String, Boolean>comparing(later::contains)
        .thenComparing(id -> later.contains(id) && moved.getOrDefault(id, 0) >= fair)
        .thenComparingInt(id -> -later.indexOf(id))
        .thenComparingInt(id -> last ? settled.getOrDefault(id, 0) : 0)
        .thenComparingInt(this::load);
  }

  private Map<String, Integer> slotsOfJobsRestarted(int times) {
    Map<String, Integer> sums = new HashMap<>();
    for (PoolInfo.Job job : pool.jobs()) {
      if (restarts.applyAsLong(job) + (moves.containsKey(job.id()) ? 1 : 0) >= times) {
        slotsOf(job).forEach((agent, slots) -> sums.merge(agent, slots, Integer::sum));
      }
    }
    return sums;
  }

  private void change(PoolInfo.Job job, String agent, int slots) {
    Move move = moves.computeIfAbsent(job.id(), id -> new Move(job, new TreeMap<>(job.slots())));
    move.slots().merge(agent, slots, Integer::sum);
    move.slots().remove(agent, 0);
    used.merge(agent, slots, Integer::sum);
  }

  private Map<String, Integer> slotsOf(PoolInfo.Job job) {
    Move move = moves.get(job.id());
    return move == null ? job.slots() : move.slots();
  }

  private int slotsOn(PoolInfo.Job job, String agent) {
    return slotsOf(job).getOrDefault(agent, 0);
  }

  private int load(String agent) {
    return used.getOrDefault(agent, 0);
  }

  private int free(String agent) {
    return capacity.getOrDefault(agent, 0) - load(agent);
  }

  private boolean hasRoom(String agent) {
    return free(agent) > 0;
  }

  private static int size(PoolInfo.Job job) {
    return job.slots().values().stream().mapToInt(Integer::intValue).sum();
  }

  private static int share(int slots, int agents) {
    return (slots + agents - 1) / Math.max(1, agents);
  }
}
