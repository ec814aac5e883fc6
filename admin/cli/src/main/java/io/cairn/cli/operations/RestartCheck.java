package io.cairn.cli.operations;

import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.HealthInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.cli.terminal.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Judges whether some processes may stop together. They may if a healthy majority of the
 * coordinators remains, and if all their tasks can move to other agents of their pools. This class
 * has no side effects.
 */
final class RestartCheck {
  /** The verdicts of replicas that keep up. Replicas of different releases are not compared. */
  private static final Set<String> HEALTHY = Set.of("OK", "NOT_COMPARED");

  private final Set<String> ids;
  private final List<String> obstacles = new ArrayList<>();
  private final List<String> costs = new ArrayList<>();

  /** A job that has not ended, with the size of its newest checkpoint. */
  record Job(JobInfo info, long stateBytes) {}

  RestartCheck(
      Set<String> ids, HealthInfo health, List<AgentInfo> agents, List<Job> jobs, long nowMillis) {
    this.ids = ids;
    if (health.members().stream().anyMatch(member -> ids.contains(member.id()))) {
      coordinators(health);
    }
    Map<String, Integer> moving = new TreeMap<>();
    agents.stream()
        .filter(agent -> ids.contains(agent.id()) && agent.usedSlots() > 0)
        .forEach(agent -> moving.merge(agent.pool(), agent.usedSlots(), Integer::sum));
    if (!moving.isEmpty()) {
      moving.forEach(
          (pool, count) ->
              slots(
                  count,
                  agents.stream().filter(agent -> agent.pool().equals(pool)).toList(),
                  jobs.stream().filter(job -> job.info().pool().equals(pool)).toList()));
      if (health.alarms().stream()
          .anyMatch(alarm -> alarm.critical() && alarm.kind().equals("store"))) {
        obstacles.add("The blob store fails, so no task can move. See 'cairn status'.");
      }
      jobs.forEach(job -> tasks(job, nowMillis));
    } else {
      costs.add("No task restarts.");
    }
    jobs.forEach(job -> standbys(job.info()));
  }

  /** Returns the reasons against the restart, each with its remedy. */
  List<String> obstacles() {
    return obstacles;
  }

  /** Returns what the restart costs if nothing speaks against it. */
  List<String> costs() {
    return costs;
  }

  private void coordinators(HealthInfo health) {
    List<MemberHealth> voters =
        health.members().stream().filter(member -> !member.role().equals("NOT_VOTING")).toList();
    List<MemberHealth> others =
        voters.stream().filter(member -> !ids.contains(member.id())).toList();
    List<String> unwell =
        others.stream()
            .filter(member -> !HEALTHY.contains(member.verdict()))
            .map(member -> member.id() + " (" + member.verdict() + ")")
            .toList();
    int left = others.size() - unwell.size();
    int majority = voters.size() / 2 + 1;
    String count =
        "The cluster would have %s, and needs %d."
            .formatted(Words.count(left, "healthy coordinator"), majority);
    if (left < majority) {
      obstacles.add(
          count
              + " Tasks would go on, but no checkpoint would complete and no output be committed. "
              + (!unwell.isEmpty()
                  ? "First mend " + String.join(", ", unwell) + "."
                  : voters.size() < 3
                      ? "Add coordinators to avoid that."
                      : "Restart fewer at once."));
      return;
    }
    costs.add(count);
    if (ids.contains(health.leader())) {
      costs.add(health.leader() + " hands over the leadership. Checkpoints in progress go on.");
    }
  }

  /** Jobs that restart or leave a draining agent have the first claim to free slots. */
  private void slots(int moving, List<AgentInfo> agents, List<Job> jobs) {
    int free = 0;
    for (AgentInfo agent : agents) {
      if (!ids.contains(agent.id())) {
        free += (agent.shownState().equals("REGISTERED") ? agent.slots() : 0) - agent.usedSlots();
      }
    }
    free -=
        jobs.stream()
            .map(Job::info)
            .filter(job -> job.state().equals("RESTARTING"))
            .mapToInt(JobInfo::slots)
            .sum();
    if (free < moving) {
      List<String> names =
          jobs.stream()
              .map(Job::info)
              .filter(job -> tasksHere(job) > 0)
              .map(JobInfo::name)
              .toList();
      obstacles.add(
          ("The tasks need %s, and the other agents can spare %d. These jobs could stand still"
                  + " meanwhile: %s. Start another agent first.")
              .formatted(Words.count(moving, "slot"), Math.max(0, free), String.join(", ", names)));
    }
  }

  private long tasksHere(JobInfo job) {
    return job.placement().stream().filter(task -> ids.contains(task.agent())).count();
  }

  private void tasks(Job of, long nowMillis) {
    JobInfo job = of.info();
    long here = tasksHere(job);
    if (here == 0) {
      return;
    }
    if (job.rescale() != null
        || job.aboutToEnd()
        || (job.upgrade() != null && job.upgrade().inProgress())) {
      obstacles.add(
          job.name() + " is being upgraded, rescaled or stopped. Wait until that is done.");
    }
    Long completedAt = job.lastCompletedAt();
    String state =
        job.standby() != null && job.standby().inStep()
            ? " Its standbys have the state."
            : of.stateBytes() > 0
                ? " Up to " + Words.bytes(of.stateBytes()) + " of state is copied first."
                : "";
    String repeated =
        completedAt == null
            ? "all its work"
            : Words.span(Math.max(0, nowMillis - completedAt)) + " of work";
    costs.add(
        "%s pauses to move %d of %s.%s A kill instead of SIGTERM would repeat %s."
            .formatted(job.name(), here, Words.count(job.tasks(), "task"), state, repeated));
  }

  private void standbys(JobInfo job) {
    if (job.standby() != null
        && job.standby().tasks().stream()
            .anyMatch(chain -> chain.agent() != null && ids.contains(chain.agent()))) {
      costs.add(job.name() + " lacks a standby until its state is copied again.");
    }
  }
}
