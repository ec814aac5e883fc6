package io.cairn.coordinator.state.rules.slots;

import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.ParallelismRange;
import io.cairn.coordinator.state.model.PendingStop;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Divides the slots of each pool among its jobs, so that a job which is not running loses no slot
 * that it is entitled to. The shares are derived from one version of the replicated state, in time
 * proportional to the number of jobs, agents and placed tasks. An instance does not change after
 * {@link #of} has returned it.
 *
 * <p>A job has the slots in which its tasks run. A job that restarts <em>keeps</em> the slots of
 * its last attempt while all agents of that attempt live. Further slots are <em>reserved</em> as a
 * number, without naming agents, in this order:
 *
 * <ol>
 *   <li>what a job needs to run again, if its agents live, and then what it needs to complete or to
 *       undo a change whose cut has begun;
 *   <li>what a job needs that has lost an agent, or its room on one;
 *   <li>what a job needs to leave a draining agent, and then what it needs for a rescale or an
 *       upgrade whose cut has not begun.
 * </ol>
 *
 * <p>Within each step, older jobs come first. A reservation is made only if it is large enough for
 * the job to run. A job that does not fit therefore never keeps another one from running again.
 * From format level {@value RuleLevel#LASTING_CLAIMS} on, it does keep the jobs that never ran from
 * starting, because it needs the free slots as soon as its agent returns.
 *
 * <p>Below format level {@value RuleLevel#KEPT_SLOTS}, a job has only the slots in which its tasks
 * run.
 */
public final class SlotShares {
  private final ClusterState state;

  /** The slots in use or kept on each agent, by job. */
  private final Map<JobId, List<Placement>> places = new TreeMap<>();

  /** The slots that are neither in use nor kept, on each agent that may get tasks. */
  private final Map<AgentId, Integer> room = new TreeMap<>();

  /** The number of slots that each job uses, keeps or has reserved, without draining agents. */
  private final Map<JobId, Long> shares = new TreeMap<>();

  /** The slots that no job uses, keeps or has reserved, by pool. */
  private final Map<String, Long> unclaimed = new TreeMap<>();

  /** For each pool, the oldest job that has run before and does not fit now. */
  private final Map<String, JobState> claimants = new TreeMap<>();

  private SlotShares(ClusterState state) {
    this.state = state;
  }

  public static SlotShares of(ClusterState state) {
    SlotShares all = new SlotShares(state);
    for (AgentState agent : state.agents().values()) {
      if (agent.mayHostMore()) {
        all.room.put(agent.id(), agent.slots());
        all.unclaimed.merge(agent.pool(), (long) agent.slots(), Long::sum);
      }
    }
    List<JobState> jobs = new ArrayList<>();
    for (JobState job : state.jobs().values()) {
      if (!job.status().isEnded() && (job.attempt() != null || job.scale().unproven())) {
        jobs.add(job);
        all.take(job, Slots.inUse(state, job));
      }
    }
    if (state.hasLevel(RuleLevel.KEPT_SLOTS)) {
      all.divideTheRest(jobs);
    }
    return all;
  }

  /** Returns how many slots a job can count on: its own share, and those that no job claims. */
  public long availableTo(JobState job) {
    return shareOf(job) + (aheadOf(job) == null ? unclaimed.getOrDefault(job.pool(), 0L) : 0);
  }

  /** Returns the waiting job whose claim keeps this one from its first start, or null. */
  public @Nullable JobState aheadOf(JobState job) {
    return job.attempt() == null ? claimant(job.pool()) : null;
  }

  /** Returns the job that waits to run again and claims all free slots of a pool, or null. */
  @Nullable JobState claimant(String pool) {
    return claimants.get(pool);
  }

  /** Returns how many slots of a pool a job can have that has never run there. */
  public long openToNewcomers(String pool) {
    return claimant(pool) == null ? unclaimed.getOrDefault(pool, 0L) : 0;
  }

  /** Returns how many further slots a job needs before its next attempt can start, or 0. */
  public long missingToStart(JobState job) {
    return Math.max(0, neededToStart(job) - availableTo(job));
  }

  /** Returns how many slots the other jobs use or keep on each agent. With null, all count. */
  public SortedMap<AgentId, Integer> takenExcept(@Nullable JobId except) {
    SortedMap<AgentId, Integer> taken = new TreeMap<>();
    places.forEach(
        (job, slots) -> {
          if (!job.equals(except)) {
            slots.forEach(slot -> taken.merge(slot.agent(), 1, Integer::sum));
          }
        });
    return taken;
  }

  /** Returns the number of slots that a job uses, keeps or has reserved. */
  public long shareOf(JobState job) {
    return shares.getOrDefault(job.id(), 0L);
  }

  /** Returns whether a job that waits for its next attempt has lost its first claim to slots. */
  public boolean hasLostItsClaim(JobState job) {
    return !job.status().hasLiveAttempt() && (!agentsLive(job) || shareOf(job) < least(job));
  }

  private void divideTheRest(List<JobState> jobs) {
    List<JobState> first = new ArrayList<>();
    List<JobState> displaced = new ArrayList<>();
    for (JobState job : jobs) {
      if (job.status().hasLiveAttempt()) {
        if (!changes(job, false).isEmpty()) {
          first.add(job);
        }
      } else if (agentsLive(job)) {
        keep(job);
        (hasLostRoomOnItsAgents(job) ? displaced : first).add(job);
      } else {
        displaced.add(job);
      }
    }
    first.forEach(job -> reserve(job, least(job)));
    first.forEach(job -> reserveFor(job, changes(job, false)));
    if (state.hasLevel(RuleLevel.LASTING_CLAIMS)) {
      displaced.stream().filter(job -> job.attempt() != null).forEach(this::reserveToRunAgain);
      displaced.removeIf(job -> job.attempt() != null);
      jobs.stream()
          .filter(this::waitsToRunAgain)
          .forEach(job -> claimants.putIfAbsent(job.pool(), job));
    }
    displaced.forEach(this::reserveToRunAgain);
    for (JobState job : jobs) {
      if (job.status().hasLiveAttempt() && isOnDrainingAgent(job)) {
        reserve(job, Slots.needed(state, job.spec().graph()));
      }
    }
    jobs.forEach(job -> reserveFor(job, changes(job, true)));
  }

  /**
   * Returns whether a stopped job cannot return to its agents, because one of them drains or has
   * come back with too few slots. Such a job counts as one that has lost an agent. Otherwise it
   * could take the slots that another job needs to undo a change. A job that relocates has been
   * promised other slots.
   */
  private boolean hasLostRoomOnItsAgents(JobState job) {
    AttemptState attempt = Objects.requireNonNull(job.attempt());
    JobGraph graph = job.graphOf(attempt.number());
    if (!state.hasLevel(RuleLevel.LASTING_CLAIMS)
        || attempt.relocating()
        || shareOf(job) >= least(job)
        || graph.taskCount() != attempt.placement().size()) {
      return false;
    }
    Map<AgentId, Integer> used = new TreeMap<>();
    for (Placement slot : Slots.taken(Slots.chains(state, graph), attempt.placement())) {
      AgentState agent = Objects.requireNonNull(state.agent(slot.agent()));
      if (!agent.mayHostMore() || used.merge(agent.id(), 1, Integer::sum) > agent.slots()) {
        return true;
      }
    }
    return false;
  }

  private boolean waitsToRunAgain(JobState job) {
    return (job.status() == JobStatus.RESTARTING || job.status() == JobStatus.SALVAGING)
        && job.attempt() != null
        && shareOf(job) < least(job);
  }

  /** Returns the job's changes that concern its slots. */
  private List<JobChange> changes(JobState job, boolean beforeTheCutToo) {
    AttemptState attempt = job.attempt();
    List<JobChange> changes =
        attempt != null && attempt.relocating()
            ? JobChange.pending(state, job)
            : JobChange.requested(state, job);
    changes.removeIf(
        change ->
            change instanceof PendingStop
                || (!beforeTheCutToo && change.phase() == JobChange.Phase.REQUESTED));
    return changes;
  }

  /** Lets a job keep the slots of its last attempt, if it can run in them. */
  private void keep(JobState job) {
    AttemptState attempt = Objects.requireNonNull(job.attempt());
    JobGraph graph = job.graphOf(attempt.number());
    if (graph.taskCount() != attempt.placement().size()) {
      return; // the attempt had a parallelism that has been taken back
    }
    List<Placement> last = Slots.taken(Slots.chains(state, graph), attempt.placement());
    Map<AgentId, Integer> stopped = new TreeMap<>();
    last.forEach(slot -> stopped.merge(slot.agent(), 1, Integer::sum));
    List<Placement> inUse = places.getOrDefault(job.id(), List.of());
    inUse.forEach(slot -> stopped.merge(slot.agent(), -1, Integer::sum));
    boolean free =
        stopped.entrySet().stream()
            .allMatch(slots -> slots.getValue() <= room.getOrDefault(slots.getKey(), 0));
    if (free
        && last.size() >= least(job)
        && last.stream().noneMatch(slot -> isForeign(job, slot.agent()))) {
      stopped.forEach((agent, slots) -> claim(job, agent, slots));
      places.put(job.id(), last);
    }
  }

  private void take(JobState job, List<Placement> slots) {
    places.put(job.id(), slots);
    slots.forEach(slot -> claim(job, slot.agent(), 1));
  }

  private void claim(JobState job, AgentId agent, int wanted) {
    int slots = Math.min(wanted, room.getOrDefault(agent, 0));
    if (slots > 0) {
      room.merge(agent, -slots, Integer::sum);
      shares.merge(job.id(), isForeign(job, agent) ? 0L : slots, Long::sum);
      unclaimed.merge(Objects.requireNonNull(state.agent(agent)).pool(), (long) -slots, Long::sum);
    }
  }

  /** Returns whether the agent is in another pool, which the job is leaving. */
  private boolean isForeign(JobState job, AgentId id) {
    AgentState agent = state.agent(id);
    return agent != null && !agent.serves(job);
  }

  /** Raises a job's share to this number of slots, if that many are available to it. */
  private void reserve(JobState job, long total) {
    long more = total - shareOf(job);
    if (more > 0 && total <= availableTo(job)) {
      shares.put(job.id(), total);
      unclaimed.merge(job.pool(), -more, Long::sum);
    }
  }

  private void reserveFor(JobState job, List<JobChange> changes) {
    for (JobChange change : changes) {
      reserve(job, Slots.needed(state, change.fallbackGraph()));
      reserve(job, Slots.needed(state, change.targetGraph()));
    }
  }

  /** A job that is about to shrink by itself gets all that is left, if it can run in that. */
  private void reserveToRunAgain(JobState job) {
    reserve(job, least(job));
    long needed = neededToStart(job);
    if (needed > availableTo(job)
        && ParallelismRange.isElastic(job)
        && Slots.needed(state, new ParallelismRange(job).shrunkTo(0)) <= availableTo(job)) {
      needed = availableTo(job);
    }
    reserve(job, needed);
  }

  /** Returns the fewest slots in which the job runs, with or without its pending change. */
  private long least(JobState job) {
    long least = neededToStart(job);
    for (JobChange change : changes(job, false)) {
      least = Math.min(least, Slots.needed(state, change.fallbackGraph()));
    }
    return least;
  }

  /** Failover regions that keep running on a draining agent need no other slots. */
  private long neededToStart(JobState job) {
    long needed = Slots.needed(state, job.spec().graph());
    AttemptState attempt = job.attempt();
    return attempt != null && attempt.isPartlyDown() ? needed - onDrainingAgents(job) : needed;
  }

  private boolean isOnDrainingAgent(JobState job) {
    return onDrainingAgents(job) > 0;
  }

  /** For a job that is leaving a pool, all agents of that pool count as draining. */
  private long onDrainingAgents(JobState job) {
    return Slots.inUse(state, job).stream()
        .filter(slot -> !Slots.isUsable(state, job, slot))
        .count();
  }

  /**
   * Returns whether all agents of the job's last attempt are registered, in any incarnation. The
   * agent that a job has moved off does not count, because it may leave at once.
   */
  private boolean agentsLive(JobState job) {
    AttemptState attempt = job.attempt();
    if (attempt == null || attempt.displaced()) {
      return false;
    }
    return attempt.relocating()
        || attempt.placement().stream()
            .map(place -> state.agent(place.agent()))
            .allMatch(
                agent ->
                    agent != null && agent.status() == AgentStatus.REGISTERED && agent.serves(job));
  }
}
