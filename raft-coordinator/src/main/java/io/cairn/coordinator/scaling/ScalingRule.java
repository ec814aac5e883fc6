package io.cairn.coordinator.scaling;

import io.cairn.coordinator.progress.Spans;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobLoad;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.ParallelismRange;
import io.cairn.coordinator.state.model.Scaling;
import io.cairn.coordinator.state.rules.slots.SlotShares;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Decides a job's parallelism from the replicated state and one more measurement of its load. This
 * class has no side effects.
 *
 * <p>Each step sizes all operators for {@link #TARGET}. The job grows when an operator would have
 * to be more than 90 % busy, which takes 1.5 times that load. It shrinks when it can lose 30 % of
 * its tasks. Three steps therefore cover a load that triples, however slowly, and the distance
 * between the two limits keeps the job from oscillating.
 *
 * <p>A step up is a trial. If the job is still too slow and has hardly gained, the step is taken
 * back, and the job does not grow again for a while.
 */
final class ScalingRule {
  /** The share of time in which tasks should be busy after a step. The rest works off a lag. */
  private static final double TARGET = 0.6;

  /** The job grows, and a step is judged, after this many measurements. */
  static final int CONFIRMATIONS = 3;

  /** The job shrinks if it can do with this share of its tasks, which are counted rounded up. */
  private static final double SHRINKS_TO = 0.7;

  /** The job shrinks only if it could do so with this much more load, so that noise cannot. */
  private static final double MARGIN = 1.2;

  /** A step up has helped if the job reads this much faster. */
  private static final double GAIN = 1.1;

  /** A smaller step is not judged, because it could not show {@link #GAIN} reliably. */
  private static final double JUDGED_GROWTH = 1.25;

  /**
   * A step that was taken back is tried again after this many delays of a step down, or 6 hours.
   */
  private static final int PAUSE_DELAYS = 12;

  /** The measurements to wait after a rescale that has failed. */
  private static final int PAUSE_AFTER_FAILURE = 10;

  /**
   * The measurements to wait after a step up if no source knows its lag. A job that works off a lag
   * then looks like one that is too small.
   */
  private static final int PAUSE_WITH_UNKNOWN_LAG = 12;

  /** If slots are short, the job tries this many smaller steps. */
  private static final int FRACTIONS = 10;

  private final ClusterState state;
  private final JobState job;
  private final JobGraph graph;
  private final List<Integer> now;
  private final ParallelismRange sizes;
  private final Scaling memory;
  private final List<Demand> demands;
  private final Demand newest;

  private ScalingRule(ClusterState state, JobState job, JobLoad load) {
    this.state = state;
    this.job = job;
    this.graph = job.spec().graph();
    this.now = graph.parallelism();
    this.sizes = new ParallelismRange(job);
    this.memory = remembered(load);
    this.demands = memory.recent().stream().map(each -> new Demand(graph, each)).toList();
    this.newest = demands.get(demands.size() - 1);
  }

  /**
   * Returns what the job remembers after this measurement. It includes the step to take, if any.
   */
  static Scaling next(ClusterState state, JobState job, JobLoad load) {
    return new ScalingRule(state, job, load).decide();
  }

  /** Returns whether the job's steps are only shown, and not taken. */
  static boolean onlyAdvises(JobState job) {
    return job.policy().get(Setting.SCALING_ADVICE_ONLY) == 1;
  }

  /** Adds the measurement to what still holds of the memory. */
  private Scaling remembered(JobLoad load) {
    Scaling old = job.scaling();
    Scaling kept;
    if (!old.parallelism().equals(now)) {
      // If somebody else has rescaled the job, nothing that was learnt holds.
      kept = old.step().equals(now) ? forget(old) : Scaling.NONE;
    } else if (old.step().isEmpty()) {
      kept = old;
    } else {
      kept = forget(old).withTrial(null).withPause(Math.max(old.pause(), PAUSE_AFTER_FAILURE));
    }
    List<JobLoad> recent = new ArrayList<>(kept.recent());
    recent.add(load);
    int pause = Math.max(0, kept.pause() - 1);
    return kept.with()
        .parallelism(now)
        .recent(recent.subList(Math.max(0, recent.size() - CONFIRMATIONS), recent.size()))
        .step(List.of())
        .pause(pause)
        .trouble(pause == 0 ? null : kept.trouble())
        .wantedSlots(Slots.needed(state, graph))
        .done();
  }

  private static Scaling forget(Scaling old) {
    return old.with().recent(List.of()).lowFor(0).peak(List.of()).done();
  }

  private Scaling decide() {
    Scaling busy = memory.withLowFor(0).withPeak(List.of());
    List<Integer> inRange = sizes.atLeast(now::get);
    if (!inRange.equals(now) && memory.pause() == 0) {
      return towards(busy, inRange, "the parallelism is outside its range");
    }
    if (demands.size() < CONFIRMATIONS) {
      return busy.withReason("measuring the load; " + busiest());
    }
    boolean tooHigh = demands.stream().allMatch(Demand::isTooHigh);
    Scaling.Trial trial = memory.trial();
    if (trial != null && tooHigh && inputRate() < GAIN * trial.inputRate()) {
      return takeBack(busy.withTrial(null), trial);
    }
    if (tooHigh) {
      return grow(busy.withTrial(null));
    }
    int pause = newest.isSaturated() ? memory.pause() : Math.min(memory.pause(), delay());
    Scaling calm = memory.withTrial(null).withPause(pause);
    if (newest.isBehind()) {
      return calm.with().lowFor(0).peak(List.of()).reason(behind()).done();
    }
    return shrink(calm.withTrouble(null));
  }

  private Scaling grow(Scaling base) {
    if (base.pause() > 0) {
      Scaling.Trouble trouble = base.trouble();
      return base.withReason(
          trouble == null ? "waiting after a step; " + busiest() : trouble.cause());
    }
    int bottleneck = newest.bottleneck();
    // The other operators need not be faster than one that cannot grow enough.
    double reachable = 1;
    for (int i = 0; i < now.size(); i++) {
      reachable = Math.min(reachable, sizes.most(i) / Math.max(demand(i), Double.MIN_NORMAL));
    }
    double share = reachable;
    List<Integer> wanted = sizes.atLeast(i -> Math.max(now.get(i), share * demand(i) / TARGET));
    if (wanted.get(bottleneck).equals(now.get(bottleneck))) {
      return troubled(base, ScalingTexts.limited(job, bottleneck, sizes.most(bottleneck)));
    }
    Scaling next = towards(base, wanted, busiest());
    if (!next.step().isEmpty() && !newest.knowsLag()) {
      next = next.withPause(PAUSE_WITH_UNKNOWN_LAG);
    }
    boolean judged =
        !next.step().isEmpty()
            && next.step().get(bottleneck) >= JUDGED_GROWTH * now.get(bottleneck);
    return judged ? next.withTrial(new Scaling.Trial(now, inputRate())) : next;
  }

  private Scaling takeBack(Scaling base, Scaling.Trial trial) {
    JobLoad load = memory.recent().get(CONFIRMATIONS - 1);
    Scaling.Trouble trouble = ScalingTexts.useless(job, load, newest.bottleneck());
    Scaling paused = base.withPause(PAUSE_DELAYS * Math.max(PAUSE_AFTER_FAILURE, delay()));
    return towards(paused, sizes.atLeast(trial.before()::get), trouble.cause())
        .withTrouble(trouble);
  }

  private Scaling shrink(Scaling base) {
    List<Integer> latest = new ArrayList<>();
    List<Integer> peak = new ArrayList<>();
    for (int i = 0; i < now.size(); i++) {
      latest.add((int) Math.ceil(newest.of(i) * JobLoad.WHOLE));
      peak.add(Math.max(latest.get(i), base.peak().isEmpty() ? 0 : base.peak().get(i)));
    }
    if (!allowsShrinking(peak)) {
      boolean low = allowsShrinking(latest);
      return base.with()
          .lowFor(low ? 1 : 0)
          .peak(low ? latest : List.of())
          .reason("keeps up; " + busiest())
          .done();
    }
    Scaling low = base.withLowFor(Math.min(delay(), base.lowFor() + 1)).withPeak(peak);
    long interval = job.policy().get(Setting.SCALING_INTERVAL_MILLIS);
    if (low.lowFor() < delay()) {
      String left = Spans.format((delay() - low.lowFor()) * interval);
      return low.withReason("shrinks in " + left + " if the load stays low; " + busiest());
    }
    return towards(
        low, smaller(peak, 1), "the load has been low for " + Spans.format(delay() * interval));
  }

  private boolean allowsShrinking(List<Integer> peak) {
    return sizes.total(smaller(peak, 1)) <= SHRINKS_TO * sizes.total(now) + 1e-9
        && sizes.total(smaller(peak, MARGIN)) < sizes.total(now);
  }

  private List<Integer> smaller(List<Integer> peak, double margin) {
    return sizes.atLeast(i -> Math.min(now.get(i), margin * peak.get(i) / JobLoad.WHOLE / TARGET));
  }

  /** Goes as far towards the wanted parallelism as the slots allow. */
  private Scaling towards(Scaling base, List<Integer> wanted, String why) {
    int bottleneck = newest.bottleneck();
    if (onlyAdvises(job)) {
      return base.withReason("advises " + sizes.describe(wanted, bottleneck) + ": " + why);
    }
    int wantedSlots = 0;
    for (int part = FRACTIONS; part > 0; part--) {
      double share = (double) part / FRACTIONS;
      List<Integer> step =
          sizes.atLeast(i -> now.get(i) + Math.floor(share * (wanted.get(i) - now.get(i))));
      if (step.stream().mapToInt(Integer::intValue).sum() > JobGraph.MAX_TASKS) {
        continue;
      }
      JobGraph next = graph.withParallelism(step);
      wantedSlots = wantedSlots == 0 ? Slots.needed(state, next) + spareFor(next) : wantedSlots;
      boolean useful = part == FRACTIONS || step.get(bottleneck) > now.get(bottleneck);
      if (useful && fits(next)) {
        String reason = sizes.describe(step, bottleneck) + ": " + why;
        return base.with().wantedSlots(wantedSlots).step(step).reason(reason).done();
      }
    }
    return troubled(
        base.withWantedSlots(wantedSlots),
        ScalingTexts.noSlots(sizes.describe(wanted, bottleneck), wantedSlots, spareSlots()));
  }

  private boolean fits(JobGraph next) {
    return Slots.needed(state, next) + spareFor(next) <= SlotShares.of(state).availableTo(job);
  }

  /** Returns the slots that a step must leave free. A step down leaves more free than before. */
  private int spareFor(JobGraph next) {
    return Slots.needed(state, next) > Slots.needed(state, graph) ? spareSlots() : 0;
  }

  /** Returns the slots of the largest agents whose loss the cluster is to have room for. */
  private int spareSlots() {
    return state.agents().entries().values().stream()
        .filter(agent -> agent.mayHostMore() && agent.serves(job))
        .map(AgentState::slots)
        .sorted(Comparator.reverseOrder())
        .limit(job.policy().get(Setting.SCALING_SPARE_AGENTS))
        .mapToInt(Integer::intValue)
        .sum();
  }

  private Scaling troubled(Scaling base, Scaling.Trouble trouble) {
    return base.withReason(trouble.cause()).withTrouble(onlyAdvises(job) ? null : trouble);
  }

  /** Returns the median of an operator's recent demands. */
  private double demand(int operator) {
    return demands.stream()
        .mapToDouble(each -> each.of(operator))
        .sorted()
        .toArray()[demands.size() / 2];
  }

  /** Returns the median of the recent input rates. */
  private long inputRate() {
    return memory.recent().stream()
        .mapToLong(JobLoad::inputRate)
        .sorted()
        .toArray()[demands.size() / 2];
  }

  /** Returns the number of measurements for which the load must be low before a step down. */
  private int delay() {
    JobSettings policy = job.policy();
    long measurements =
        policy.get(Setting.SCALE_DOWN_DELAY_MILLIS) / policy.get(Setting.SCALING_INTERVAL_MILLIS);
    return (int) Math.max(CONFIRMATIONS, measurements);
  }

  private String behind() {
    return newest.isSaturated()
        ? (newest.isTooHigh() ? "may grow; " : "works off its lag; ") + busiest()
        : "input waits, but not for the job's own work; " + busiest();
  }

  private String busiest() {
    int operator = newest.bottleneck();
    return "%s needs %d %% of its time"
        .formatted(
            graph.operators().get(operator).id(), Math.round(100 * newest.utilization(operator)));
  }
}
