package io.cairn.coordinator.leader.duties;

import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.Move;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.ParallelismRange;
import io.cairn.coordinator.state.model.PendingDrain;
import io.cairn.coordinator.state.model.PendingRescale;
import io.cairn.coordinator.state.rules.Requests;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Makes room for a job that does not fit the living agents. The leader tries these remedies in this
 * order, and uses none that would not let a job run:
 *
 * <ol>
 *   <li>A job with a range of parallelism shrinks until it fits. So does such a job if it cannot
 *       leave a draining agent otherwise.
 *   <li>Jobs of which only some failover regions run, and which do not fit either, stop those
 *       regions. They take no checkpoints anyway.
 *   <li>Running jobs with a range of parallelism give slots back.
 * </ol>
 *
 * <p>Each remedy is an ordinary command, as a user could give it. Automatic scaling makes the jobs
 * larger again when their load asks for that and slots are free.
 */
public final class ShortageDuties {
  /** The name that the history shows for these commands. */
  private static final String WHO = "cairn";

  /** How often a running job is asked to shrink for the same purpose. Its state may forbid it. */
  private static final int TRIES = 3;

  /** The number of halvings in the search for the largest graph that fits: 2^14 > 10,000 tasks. */
  private static final int HALVINGS = 14;

  private final Plan.Builder plan;
  private final ClusterState state;

  /** The jobs that can shrink by themselves or that run only in part. */
  private final List<JobState> flexible = new ArrayList<>();

  private ShortageDuties(Plan.Builder plan) {
    this.plan = plan;
    this.state = plan.view().state();
    for (JobState job : state.jobs().values()) {
      if (!job.status().isEnded() && (ParallelismRange.isElastic(job) || runsInPart(job))) {
        flexible.add(job);
      }
    }
  }

  public static void plan(Plan.Builder plan) {
    if (plan.view().state().hasLevel(RuleLevel.KEPT_SLOTS)) {
      new ShortageDuties(plan)
          .next()
          .ifPresent(
              event ->
                  plan.offer(new Action.Propose(ActionKey.of(ActionKey.Kind.MAKE_ROOM), event)));
    }
  }

  /** Returns the next command. Commands go one at a time, because each changes the shares. */
  private Optional<Event> next() {
    if (flexible.isEmpty()) {
      return Optional.empty();
    }
    for (JobState job : state.jobs().values()) {
      Optional<Event> remedy = Optional.empty();
      if (isStuck(job) && plan.shares().aheadOf(job) == null && hasWaitedEnough(job)) {
        remedy = shrinkToFit(job).or(() -> takeFromOthers(job));
      } else if (cannotLeaveItsAgent(job)) {
        remedy = shrinkToFit(job);
      }
      if (remedy.isPresent()) {
        return remedy;
      }
    }
    return Optional.empty();
  }

  private boolean isStuck(JobState job) {
    return (job.status() == JobStatus.SUBMITTED || job.status() == JobStatus.RESTARTING)
        && plan.shares().missingToStart(job) > 0;
  }

  /** An agent that is started again has one lease to come back, which spares the jobs a rescale. */
  private boolean hasWaitedEnough(JobState job) {
    long due = job.budget().notBeforeElapsedMillis() + plan.view().leaseMillis();
    return (job.attempt() == null || (due >= 0 && plan.isDue(due)))
        && !AttemptDuties.isAnyInDoubt(plan.view(), job);
  }

  private boolean cannotLeaveItsAgent(JobState job) {
    return ParallelismRange.isElastic(job)
        && Move.wanted(state, job) instanceof PendingDrain drain
        && drain.phase() == JobChange.Phase.REQUESTED
        && JobChange.requested(state, job).isEmpty()
        && needed(job) > plan.shares().availableTo(job);
  }

  private Optional<Event> shrinkToFit(JobState job) {
    long available = plan.shares().availableTo(job);
    if (least(job) > available || !mayShrink(job)) {
      return Optional.empty();
    }
    JobGraph graph = largestWithin(job, available);
    String purpose = "shrink-" + job.id() + "-" + available;
    return job.status() == JobStatus.RUNNING
        ? unusedId(purpose + "-" + drainedAgents(job)).map(id -> rescale(id, job, graph))
        : Optional.of(rescale(purpose + "-" + state.requests().next(), job, graph));
  }

  /** Identifies the incarnations of the draining agents that a job is to leave. */
  private long drainedAgents(JobState job) {
    return Slots.inUse(state, job).stream()
        .filter(slot -> !Slots.isUsable(state, job, slot))
        .mapToLong(slot -> slot.incarnation().value())
        .max()
        .orElse(0);
  }

  /**
   * A smaller graph that fails is taken back, which costs a restart. The job keeps half of its
   * restarts for the time when slots return.
   */
  private static boolean mayShrink(JobState job) {
    long restarts = job.policy().get(Setting.MAX_RESTARTS);
    return ParallelismRange.isElastic(job) && job.budget().counted() <= Math.max(1, restarts / 2);
  }

  private Optional<Event> takeFromOthers(JobState waiting) {
    long missing =
        (mayShrink(waiting) ? least(waiting) : needed(waiting))
            - plan.shares().availableTo(waiting);
    long obtainable = 0;
    Optional<Event> stop = Optional.empty();
    Optional<Event> shrink = Optional.empty();
    for (JobState other : flexible) {
      if (other.id().equals(waiting.id()) || !other.pool().equals(waiting.pool())) {
        continue;
      }
      if (isAboutToGiveSlotsBack(other)) {
        return Optional.empty();
      }
      if (runsInPart(other) && isStuck(other)) {
        obtainable +=
            Slots.inUse(state, other).stream()
                .filter(slot -> Slots.isUsable(state, other, slot))
                .count();
        stop =
            Optional.of(
                new JobEvent.RestartJob("make-room-" + state.requests().next(), other.id(), WHO));
      } else if (isSteady(other) && least(other) < needed(other)) {
        Optional<String> id =
            unusedId("give-way-" + other.id() + "-" + waiting.id() + "-" + waiting.attemptNumber());
        obtainable += id.isPresent() ? needed(other) - least(other) : 0;
        long slots = Math.max(least(other), needed(other) - missing);
        shrink =
            id.isEmpty()
                ? shrink
                : Optional.of(rescale(id.get(), other, largestWithin(other, slots)));
      }
    }
    return obtainable < missing ? Optional.empty() : stop.isPresent() ? stop : shrink;
  }

  private boolean isAboutToGiveSlotsBack(JobState job) {
    return JobChange.cutBy(state, job, CheckpointKind.RESCALE) instanceof PendingRescale rescale
        && !isStuck(job)
        && job.status() != JobStatus.HELD
        && Slots.needed(state, rescale.targetGraph()) < plan.shares().shareOf(job);
  }

  private boolean isSteady(JobState job) {
    return ParallelismRange.isElastic(job)
        && job.status() == JobStatus.RUNNING
        && !job.draining()
        && JobChange.pending(state, job).isEmpty();
  }

  private static boolean runsInPart(JobState job) {
    AttemptState attempt = job.attempt();
    return attempt != null && attempt.isPartlyDown();
  }

  private int needed(JobState job) {
    return Slots.needed(state, job.spec().graph());
  }

  private int least(JobState job) {
    return ParallelismRange.isElastic(job)
        ? Slots.needed(state, new ParallelismRange(job).shrunkTo(0))
        : needed(job);
  }

  /** Returns the largest graph within the job's range that needs at most so many slots. */
  private JobGraph largestWithin(JobState job, long slots) {
    ParallelismRange range = new ParallelismRange(job);
    double fits = 0;
    double tooLarge = 1;
    for (int i = 0; i < HALVINGS; i++) {
      double share = (fits + tooLarge) / 2;
      if (Slots.needed(state, range.shrunkTo(share)) <= slots) {
        fits = share;
      } else {
        tooLarge = share;
      }
    }
    return range.shrunkTo(fits);
  }

  /** Returns a request id for the next try, or nothing if the log knows {@link #TRIES} tries. */
  private Optional<String> unusedId(String purpose) {
    return IntStream.range(0, TRIES)
        .mapToObj(number -> purpose + "-" + number)
        .filter(id -> !Requests.isRescaleAnswered(state, id))
        .findFirst();
  }

  private static Event rescale(String requestId, JobState job, JobGraph graph) {
    SortedMap<String, Integer> operators = new TreeMap<>();
    graph.operators().forEach(operator -> operators.put(operator.id(), operator.parallelism()));
    return new JobEvent.RescaleJob(requestId, job.id(), 0, operators, WHO);
  }
}
