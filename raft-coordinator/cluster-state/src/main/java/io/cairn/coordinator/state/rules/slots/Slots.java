package io.cairn.coordinator.state.rules.slots;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.graph.FailoverRegions;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorChains;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the slots that jobs need and take. The count depends on the format level, which is the
 * version of the stored formats that the cluster uses. From level 8 on, each of the {@link
 * OperatorChains} of a job takes one slot. Below that level, each task takes one. The counts are
 * derived from the state, in time proportional to the number of placed tasks. {@link SlotShares}
 * says which job may have which slots.
 */
public final class Slots {
  private Slots() {}

  /** Returns the chains of a graph as the cluster counts them at its present format level. */
  public static OperatorChains chains(ClusterState state, JobGraph graph) {
    return OperatorChains.of(graph, state.members().format());
  }

  /** Returns how many slots a job with this graph needs. */
  public static int needed(ClusterState state, JobGraph graph) {
    return chains(state, graph).count();
  }

  /** Returns whether a job's next attempt is due or soon will be, but does not fit. */
  public static boolean isWaitingForThem(ClusterState state, JobState job) {
    return (job.status() == JobStatus.SUBMITTED || job.status() == JobStatus.RESTARTING)
        && SlotShares.of(state).missingToStart(job) > 0;
  }

  /** Returns whether a job needs fewer slots with this graph than with its own. */
  public static boolean isSmaller(ClusterState state, JobState job, JobGraph graph) {
    return needed(state, graph) < needed(state, job.spec().graph());
  }

  /** Returns how many slots a job would take if the cluster had them, or 0 if it has ended. */
  public static int wanted(ClusterState state, JobState job) {
    if (job.status().isEnded()) {
      return 0;
    }
    JobChange rescale = JobChange.cutBy(state, job, CheckpointKind.RESCALE);
    int present = needed(state, rescale == null ? job.spec().graph() : rescale.targetGraph());
    return job.policy().isScaled() ? Math.max(present, job.scaling().wantedSlots()) : present;
  }

  /**
   * Returns one element for each slot that the tasks of a job occupy. Each element names the agent
   * that has the slot.
   *
   * @param places where each task runs, as {@link #of(JobState)} returns it
   */
  public static List<Placement> taken(OperatorChains chains, List<Placement> places) {
    List<Placement> slots = new ArrayList<>();
    for (int task = 0; task < places.size(); task++) {
      if (!places.get(task).equals(Placement.NOWHERE) && chains.takesSlot(task, places)) {
        slots.add(places.get(task));
      }
    }
    return slots;
  }

  /** Returns one element for each slot in which a task of the job is running or being deployed. */
  public static List<Placement> inUse(ClusterState state, JobState job) {
    List<Placement> places = of(job);
    return places.isEmpty() ? places : taken(chains(state, job.spec().graph()), places);
  }

  /** Returns the number of slots in use per agent. Agents with no such slot are absent. */
  public static SortedMap<AgentId, Integer> used(ClusterState state) {
    SortedMap<AgentId, Integer> used = new TreeMap<>();
    for (JobState job : state.jobs().values()) {
      inUse(state, job).forEach(slot -> used.merge(slot.agent(), 1, Integer::sum));
    }
    return used;
  }

  /**
   * Returns null if there are enough slots to run the job with this graph. Otherwise it returns a
   * message that says how many slots are needed and what to do.
   */
  public static @Nullable String lack(ClusterState state, JobState job, JobGraph graph) {
    int needed = needed(state, graph);
    SlotShares shares = SlotShares.of(state);
    long free = shares.availableTo(job);
    return needed <= free ? null : new SlotShortage(state, shares, job).describe(needed, free);
  }

  /** Returns whether the agent of this slot may get new tasks of the job. */
  public static boolean isUsable(ClusterState state, JobState job, Placement slot) {
    AgentState agent = state.agent(slot.agent());
    return agent != null && agent.mayHostMore() && agent.serves(job);
  }

  /**
   * Returns where each task of a job is running or being deployed, in task order. The entry of a
   * stopped task is {@link Placement#NOWHERE}. The list is empty if all tasks are stopped.
   */
  public static List<Placement> of(JobState job) {
    return of(job.spec().graph(), job.attempt());
  }

  /** Returns the jobs of which a task is running or being deployed on this incarnation. */
  public static List<JobState> jobsOn(ClusterState state, AgentState agent) {
    Placement place = new Placement(agent.id(), agent.incarnation());
    return state.jobs().entries().values().stream().filter(job -> of(job).contains(place)).toList();
  }

  /** Returns how many tasks of a job have reported RUNNING and are still running. */
  public static int running(JobState job) {
    return job.attempt() == null || of(job).isEmpty() ? 0 : job.attempt().running();
  }

  /**
   * Works like {@link #of(JobState)}, for a job with this graph whose newest deployment is {@code
   * attempt}.
   */
  public static List<Placement> of(JobGraph graph, @Nullable AttemptState attempt) {
    if (attempt == null || attempt.status().isLive()) {
      return attempt == null ? List.of() : attempt.placement();
    }
    if (!attempt.isPartlyDown()) {
      return List.of();
    }
    FailoverRegions regions = new FailoverRegions(graph);
    List<Placement> places = new ArrayList<>();
    for (Placement place : attempt.placement()) {
      boolean down = attempt.regions().isDown(regions.of(places.size()));
      places.add(down ? Placement.NOWHERE : place);
    }
    return places;
  }
}
