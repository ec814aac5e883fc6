package io.cairn.chaos.operations;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks who gets the slots of a cluster that has too few. Only one thread may use an instance.
 *
 * <p>A job that has run has a <em>claim</em>: it must be able to restart at that size while the
 * agents of its tasks are undisturbed. The check sees only samples of the cluster. So it gives a
 * claim up whenever it may have missed something that ends it, and never reports a false violation.
 */
final class SlotCheck {
  private static final Set<String> DEPLOYED = Set.of("DEPLOYING", "RUNNING", "STOPPING");

  /**
   * A job that has not ended.
   *
   * @param slots the slots that the job needs with its present graph
   * @param fewestSlots the slots that it needs if automatic scaling shrinks it as far as allowed
   * @param changing whether an upgrade or a rescale is in progress
   * @param agents the agents of its newest attempt, or none if they are not known
   */
  record JobSample(
      long id,
      String state,
      long attempt,
      int slots,
      int fewestSlots,
      boolean changing,
      Set<String> agents) {}

  /**
   * An agent that is not lost.
   *
   * @param life a text that changes whenever the agent is lost or restarts
   */
  record AgentSample(String id, int slots, String life, boolean draining) {}

  private record Claim(int slots, long attempt, Set<AgentSample> agents) {}

  private final Map<Long, Claim> claims = new HashMap<>();
  private final Findings findings;

  SlotCheck(Findings findings) {
    this.findings = findings;
  }

  /**
   * Checks one sample. The agents and the jobs cannot be read at the same instant, so the caller
   * reads the agents both before and after the jobs.
   */
  void sample(List<AgentSample> before, List<JobSample> jobs, List<AgentSample> after) {
    Map<String, Integer> living = new HashMap<>();
    Stream.concat(before.stream(), after.stream())
        .forEach(one -> living.put(one.id(), one.slots()));
    int free = living.values().stream().mapToInt(Integer::intValue).sum() - taken(jobs);
    List<AgentSample> steady =
        before.stream().filter(agent -> !agent.draining() && after.contains(agent)).toList();
    Map<Long, Claim> known = Map.copyOf(claims);
    claims.clear();
    for (JobSample job : jobs) {
      Claim old = known.get(job.id());
      Claim claim = next(old, job, steady);
      if (claim == null) {
        continue;
      }
      claims.put(job.id(), claim);
      int needed = Math.min(claim.slots(), job.slots());
      if (job.state().equals("RESTARTING") && free < needed) {
        findings.violated(
            Findings.Invariant.SLOTS,
            "job %d ran in %d slots, and other jobs have left it %d after attempt %d"
                .formatted(job.id(), claim.slots(), free, job.attempt()));
      } else if (old != null && job.attempt() > old.attempt()) {
        findings.add(Findings.Invariant.SLOTS, 1, List.of());
      }
    }
  }

  private static @Nullable Claim next(
      @Nullable Claim old, JobSample job, List<AgentSample> steady) {
    Set<AgentSample> agents =
        steady.stream()
            .filter(agent -> job.agents().contains(agent.id()))
            .collect(Collectors.toCollection(HashSet::new));
    if (agents.isEmpty() || agents.size() < job.agents().size()) {
      return null;
    }
    if (job.state().equals("RUNNING") && !job.changing()) {
      return new Claim(job.slots(), job.attempt(), agents);
    }
    if (old == null || job.attempt() > old.attempt() + 1 || !steady.containsAll(old.agents())) {
      return null;
    }
    agents.addAll(old.agents());
    // During a change the job keeps its claim to the old size, because it may be rolled back.
    int slots = job.changing() ? old.slots() : Math.min(old.slots(), job.slots());
    return new Claim(slots, job.attempt(), agents);
  }

  /**
   * Returns the jobs that do not run although they would fit beside the deployed ones. The result
   * must become empty when the cluster is left alone.
   */
  static List<JobSample> starving(List<JobSample> jobs, int livingSlots) {
    int free = livingSlots - taken(jobs);
    // A job that never ran waits behind one that waits to run again.
    boolean claimed = jobs.stream().anyMatch(job -> job.state().equals("RESTARTING"));
    return jobs.stream()
        .filter(job -> !(claimed && job.state().equals("SUBMITTED")))
        .filter(job -> !job.state().equals("RUNNING"))
        .filter(job -> DEPLOYED.contains(job.state()) || job.fewestSlots() <= free)
        .toList();
  }

  private static int taken(List<JobSample> jobs) {
    return jobs.stream()
        .filter(job -> DEPLOYED.contains(job.state()))
        .mapToInt(JobSample::slots)
        .sum();
  }
}
