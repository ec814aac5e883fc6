package io.cairn.coordinator.state.rules.restores;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.HashedMap;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CommittedOutput;
import io.cairn.coordinator.state.model.ForgottenName;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The rules that keep the number of jobs within its limit, by forgetting ended jobs. A job is never
 * forgotten while it has savepoints or files that wait to be deleted, or while another job restores
 * from it.
 *
 * <p>From format level {@value RuleLevel#NAME_HISTORY} on, the jobs from which no name would
 * continue go first. When the last job of a name is forgotten, a {@link ForgottenName} takes its
 * place, so that the name is not mistaken for a new one.
 */
public final class Forgetting {
  private Forgetting() {}

  /**
   * Makes room for one more job.
   *
   * @param name the new job's name
   * @param origin the job from which the new one starts, or null
   * @return null if there are too many jobs that cannot be forgotten
   */
  public static @Nullable ClusterState makeRoom(
      ClusterState state, String name, @Nullable JobId origin) {
    ClusterState next = state;
    while (next.jobs().size() >= next.limits().jobs()) {
      JobState job = choose(next, origin);
      if (job == null) {
        return null;
      }
      next =
          rememberName(next, job)
              .withJobs(next.jobs().minus(job.id()))
              .withHistory(next.history().minusJob(job));
    }
    return withinLimit(next.withNames(next.names().minus(name)));
  }

  private static @Nullable JobState choose(ClusterState state, @Nullable JobId origin) {
    List<JobState> candidates = new ArrayList<>();
    for (JobState job : state.jobs().values()) {
      if (job.status().isEnded()
          && !job.id().equals(origin)
          && job.files().condemned().size() == 0
          && job.checkpoints().live().values().stream()
              .noneMatch(CheckpointState::hasOwnDirectory)) {
        candidates.add(job);
      }
    }
    if (state.hasLevel(RuleLevel.NAME_HISTORY)) {
      Set<JobId> wanted = jobsThatNamesContinueFrom(state);
      candidates.sort(Comparator.comparing(job -> wanted.contains(job.id())));
    }
    return candidates.stream()
        .filter(job -> RestoreRules.user(state, job.id(), any -> true) == null)
        .findFirst()
        .orElse(null);
  }

  /** Returns the last job of each name that has committed output, and the job that it came from. */
  private static Set<JobId> jobsThatNamesContinueFrom(ClusterState state) {
    Map<String, JobState> lastOfName = new TreeMap<>();
    state.jobs().values().forEach(job -> lastOfName.put(job.spec().name(), job));
    Set<JobId> wanted = new TreeSet<>();
    for (JobState last : lastOfName.values()) {
      CommittedOutput output = NameHistory.outputOf(state, last);
      if (output != null && !output.endOfInput() && !state.names().contains(last.spec().name())) {
        wanted.add(last.id());
        if (output.clusterId().equals(state.clusterId())) {
          wanted.add(output.job());
        }
      }
    }
    return wanted;
  }

  private static ClusterState rememberName(ClusterState state, JobState forgotten) {
    String name = forgotten.spec().name();
    NameHistory history = NameHistory.of(state, name);
    JobState last = history.last();
    if (!state.hasLevel(RuleLevel.NAME_HISTORY)
        || last == null
        || !last.id().equals(forgotten.id())) {
      return state;
    }
    boolean hidesOthers =
        state.jobs().entries().values().stream()
                .filter(job -> job.spec().name().equals(name))
                .count()
            > 1;
    return history.output() == null && !hidesOthers
        ? state
        : state.withNames(
            state
                .names()
                .plus(
                    name,
                    new ForgottenName(
                        name, last.id(), history.output(), Pools.stored(last.pool()))));
  }

  /**
   * Drops the names whose last jobs are the oldest. A name stays while the cluster knows an earlier
   * job with that name, because that job would otherwise count as the last one.
   */
  private static ClusterState withinLimit(ClusterState state) {
    int surplus = state.names().size() - state.limits().names();
    if (surplus <= 0) {
      return state;
    }
    Set<String> known = new TreeSet<>();
    state.jobs().values().forEach(job -> known.add(job.spec().name()));
    HashedMap<String, ForgottenName> names = state.names();
    List<ForgottenName> oldest =
        names.entries().values().stream()
            .filter(each -> !known.contains(each.name()))
            .sorted(Comparator.comparing(ForgottenName::job))
            .limit(surplus)
            .toList();
    for (ForgottenName each : oldest) {
      names = names.minus(each.name());
    }
    return state.withNames(names);
  }
}
