package io.cairn.coordinator.leader.plan;

import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Says whether a job has a better place to go to, by the ranking in the {@link Diagnosis}. This
 * class has no side effects.
 */
public final class Destinations {
  private Destinations() {}

  /** Returns whether the job fits on agents without a measured fault. A drain needs no more. */
  public static boolean hasRoomElsewhere(Plan.Builder plan, JobState job) {
    return fits(plan, job, below(plan.view(), job, Diagnosis.Standing.FAULTY, agent -> true));
  }

  /**
   * Returns whether a restart would take the job to a better place than this agent. Such a place
   * ranks higher, passes all its probes, and has the proof that the caller demands.
   */
  public static boolean hasBetterPlace(
      Plan.Builder plan, JobState job, AgentState from, Predicate<AgentState> proof) {
    Diagnosis diagnosis = plan.view().diagnosis();
    List<AgentState> better =
        below(
            plan.view(),
            job,
            from.isDraining() ? Diagnosis.Standing.FAULTY : diagnosis.standing(from, job.id()),
            agent ->
                (!diagnosis.troubled().contains(agent.id())
                        || diagnosis.isFallback(agent.id(), job.id()))
                    && proof.test(agent));
    return fits(plan, job, plan.suspects().permitted(job, better));
  }

  /**
   * Returns whether the job should wait rather than start here, because an agent of its pool will
   * soon be back as a new process. It would probably fail on a faulty agent, and so would a suspect
   * beside another one.
   */
  public static boolean expectsBetter(Plan.Builder plan, JobState job, List<Placement> placement) {
    LeaderView view = plan.view();
    if (view.diagnosis().restarting().stream()
        .map(view.state()::agent)
        .noneMatch(agent -> agent != null && agent.serves(job))) {
      return false;
    }
    Set<AgentId> ofRivals = plan.suspects().agentsOfRivals(job);
    return placement.stream()
        .map(place -> Objects.requireNonNull(view.state().agent(place.agent())))
        .anyMatch(
            agent ->
                ofRivals.contains(agent.id())
                    || view.diagnosis().standing(agent, job.id()) == Diagnosis.Standing.FAULTY);
  }

  private static List<AgentState> below(
      LeaderView view, JobState job, Diagnosis.Standing limit, Predicate<AgentState> wanted) {
    return view.available(job).stream()
        .filter(agent -> view.diagnosis().standing(agent, job.id()).compareTo(limit) < 0)
        .filter(wanted)
        .toList();
  }

  private static boolean fits(Plan.Builder plan, JobState job, List<AgentState> agents) {
    Map<AgentId, Integer> taken = plan.view().takenExcept(job.id());
    long free = 0;
    for (AgentState agent : agents) {
      free += Math.max(0, agent.slots() - taken.getOrDefault(agent.id(), 0));
    }
    return Math.min(free, plan.shares().availableTo(job))
        >= Slots.needed(plan.view().state(), job.spec().graph());
  }
}
