package io.cairn.coordinator.leader.sickness;

import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.plan.Diagnosis;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.sickness.Evidence;
import io.cairn.coordinator.sickness.FailurePlaces;
import io.cairn.coordinator.sickness.Finding;
import io.cairn.coordinator.sickness.Judgement;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.agents.ExclusionRules;
import io.cairn.coordinator.state.rules.agents.KillRules;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.health.Reading;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Gathers the evidence about the agents during one term, and keeps the leader's {@link Diagnosis}
 * up to date. Only the leader's thread may use this class.
 */
public final class Examiner {
  /** Examining 1,000 agents in every turn of the leader's loop would take too long. */
  static final long RENEW_MILLIS = 500;

  private final boolean acts;
  private final UploadStalls uploads;
  private final Map<AgentId, Long> presentSince = new HashMap<>();
  private final Map<AgentId, Long> healthySince = new HashMap<>();
  private final Map<AgentId, Long> drainedMillis = new HashMap<>();
  private final ExitBudget exits = new ExitBudget();
  private final Fallbacks fallbacks = new Fallbacks();
  private Diagnosis current = Diagnosis.NONE;
  private long renewedMillis = -RENEW_MILLIS;
  private long restarts;

  /**
   * Creates an examiner that has seen nothing yet.
   *
   * @param acts whether sick agents are to be excluded
   * @param writeTest begins a test of whether the blob store takes a write
   */
  public Examiner(boolean acts, Supplier<CompletableFuture<?>> writeTest) {
    this.acts = acts;
    this.uploads = new UploadStalls(writeTest);
  }

  /** Returns the diagnosis. It is renewed at once after a failure, because a placement follows. */
  public Diagnosis update(LeaderView view) {
    long before = restarts;
    restarts = 0;
    for (JobState job : view.state().jobs().values()) {
      restarts += job.counters().restarts();
    }
    if (restarts != before || view.nowMillis() - renewedMillis >= RENEW_MILLIS) {
      renewedMillis = view.nowMillis();
      current = examine(view);
    }
    return current;
  }

  public Diagnosis examine(LeaderView view) {
    List<AgentState> present = present(view);
    Map<AgentId, Map<Long, Evidence.Stall>> stalls = uploads.update(view);
    List<Evidence.Member> members = new ArrayList<>();
    Set<AgentId> troubled = new HashSet<>();
    for (AgentState agent : present) {
      AgentLiveness.Reported reported = view.seen(agent).reported();
      if (reported.signs().probes().values().stream().anyMatch(one -> one.troubleMillis() > 0)) {
        troubled.add(agent.id());
      }
      members.add(
          new Evidence.Member(
              agent.id().value(),
              agent.pool(),
              reported.signs().probes(),
              reported.diskFull(),
              ExclusionRules.isCurrent(agent.exclusion(Exclusion.ALL_JOBS), view.elapsedMillis()),
              stalls.getOrDefault(agent.id(), Map.of()),
              uploads.uploadedMillis(agent.id())));
    }
    List<Evidence.Failures> failures = new ArrayList<>();
    Map<JobId, Map<Integer, TaskCounters>> stuck = new HashMap<>();
    for (JobState job : view.state().jobs().values()) {
      if (!job.status().isEnded()) {
        failures.addAll(FailurePlaces.of(view.state(), job));
        stuck.put(job.id(), view.troubles().stuckIn(job.id()));
      }
    }
    List<Evidence.Link> links = links(view, present);
    // The lease grows while machines are overloaded, and the patience grows with it.
    long patience = Math.max(Judgement.PATIENCE_MILLIS, view.leaseMillis());
    List<Finding> found =
        Judgement.of(new Evidence(members, links, failures, uploads.writes(), patience));
    Set<String> cutPools = new HashSet<>();
    Map<AgentId, List<Finding>> findings = new TreeMap<>();
    for (Finding finding : found) {
      AgentState agent = Objects.requireNonNull(view.state().agent(new AgentId(finding.member())));
      findings.computeIfAbsent(agent.id(), id -> new ArrayList<>()).add(finding);
      if (finding.symptom() == Symptom.LINKS && finding.grade() == Finding.Grade.SHARED) {
        cutPools.add(agent.pool());
      }
    }
    // The links that recover last from an outage of the network must not look sick by its length.
    present.stream()
        .filter(agent -> cutPools.contains(agent.pool()))
        .forEach(agent -> presentSince.put(agent.id(), view.nowMillis()));
    return new Diagnosis(
        acts,
        findings,
        links,
        healthyMillis(view, present, findings),
        stuck,
        troubled,
        exits.update(view, present, acts),
        acts ? exits.restarting(view, present) : Set.of(),
        Map.copyOf(drainedMillis),
        acts ? fallbacks.update(view, findings) : Map.of());
  }

  private List<AgentState> present(LeaderView view) {
    List<AgentState> present = new ArrayList<>();
    Set<AgentId> ids = new HashSet<>();
    Set<AgentId> drained = new HashSet<>();
    for (AgentState agent : view.state().agents().values()) {
      if (agent.drain() != null) {
        drainedMillis.putIfAbsent(agent.id(), view.elapsedMillis());
        drained.add(agent.id());
      }
      if (view.isPresent(agent)) {
        present.add(agent);
        ids.add(agent.id());
        presentSince.putIfAbsent(agent.id(), view.nowMillis());
      }
    }
    presentSince.keySet().retainAll(ids);
    drainedMillis.keySet().retainAll(drained);
    healthySince.keySet().retainAll(ids);
    return present;
  }

  /** The links of an agent that is paused or cut off fail too, but its lease deals with that. */
  private List<Evidence.Link> links(LeaderView view, List<AgentState> present) {
    List<Evidence.Link> links = new ArrayList<>();
    for (AgentState from : present) {
      view.signs(from)
          .links()
          .forEach(
              (process, link) -> {
                AgentId to = process.agent();
                Long since = presentSince.get(to);
                if (since != null
                    && !to.equals(from.id())
                    && !KillRules.isGone(view.state(), process)) {
                  long both =
                      view.nowMillis()
                          - Math.max(since, presentSince.getOrDefault(from.id(), since));
                  long millis = Math.min(both, link.forMillis()) - link.lastMillis();
                  links.add(new Evidence.Link(from.id().value(), to.value(), millis, link.why()));
                }
              });
    }
    return links;
  }

  private Map<AgentId, Long> healthyMillis(
      LeaderView view, List<AgentState> present, Map<AgentId, List<Finding>> findings) {
    Map<AgentId, Long> healthy = new HashMap<>();
    for (AgentState agent : present) {
      if (agent.isExcluded()
          && hasPassed(view.signs(agent).probes(), findings.getOrDefault(agent.id(), List.of()))) {
        healthy.put(
            agent.id(),
            view.nowMillis() - healthySince.computeIfAbsent(agent.id(), id -> view.nowMillis()));
      } else {
        healthySince.remove(agent.id());
      }
    }
    return healthy;
  }

  private static boolean hasPassed(Map<Symptom, Reading> probes, List<Finding> findings) {
    return !probes.isEmpty()
        && probes.values().stream()
            .allMatch(probe -> probe.troubleMillis() == 0 && probe.healthyMillis() > 0)
        && findings.stream().noneMatch(finding -> finding.symptom() == Symptom.LINKS);
  }
}
