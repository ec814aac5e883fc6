package io.cairn.coordinator.session;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.protocol.v1.JobView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Caches the newest deployment, and two values for each job: its view, and the set of agents on
 * which its tasks are placed. A job's view is the message that tells agents the job's current
 * {@linkplain Attempt attempt} and the progress of its checkpoints.
 *
 * <p>Each term has its own cache. It saves time, because every session needs both values whenever
 * the job changes, and computing the set means scanning all tasks. Only the single thread that runs
 * all sessions may use this class.
 */
final class JobViewCache {
  private record Places(Attempt attempt, Set<Placement> agents) {}

  private record Viewed(Term term, int formatLevel, JobState job, JobView view) {}

  private final Map<JobId, Places> places = new HashMap<>();
  private final Map<JobId, Viewed> views = new HashMap<>();

  /** The deployment that was needed last. Sessions are served job by job, so one is enough. */
  private @Nullable Deployment deployed;

  private final BooleanSupplier isLogTrusted;

  JobViewCache(BooleanSupplier isLogTrusted) {
    this.isLogTrusted = isLogTrusted;
  }

  /**
   * Returns whether deployments may be sent. A log that is restored from a backup may hold the
   * deployment of an attempt that has long ended, whose tasks would process old input again.
   */
  boolean mayDeploy() {
    return isLogTrusted.getAsBoolean();
  }

  /**
   * Returns whether a task of the job's newest attempt is placed on this incarnation of the agent.
   */
  boolean isPlacedOn(JobState job, Placement agent) {
    AttemptState attempt = job.attempt();
    if (attempt == null) {
      return false;
    }
    Places known = places.get(job.id());
    if (known == null || !known.attempt().equals(attempt.number())) {
      known = new Places(attempt.number(), Set.copyOf(attempt.placement()));
      places.put(job.id(), known);
    }
    return known.agents().contains(agent);
  }

  /** Returns the deployment of the job's newest attempt, if there is one. */
  Optional<Deployment> deployment(Term term, ClusterState state, JobState job) {
    if (deployed == null || !deployed.isOf(job)) {
      deployed = Deployment.of(term, state, job).orElse(null);
    }
    return Optional.ofNullable(deployed);
  }

  /** Returns the job's view, which is the same for all agents. */
  // compares by identity, because equals would scan all tasks
  @SuppressWarnings("ReferenceEquality")
  JobView view(Term term, JobState job, int formatLevel) {
    Viewed known = views.get(job.id());
    if (known == null
        || known.job() != job
        || known.formatLevel() != formatLevel
        || !known.term().equals(term)) {
      known = new Viewed(term, formatLevel, job, JobViews.view(term, job, formatLevel));
      views.put(job.id(), known);
    }
    return known.view();
  }

  /** Drops the entries of all other jobs, which would otherwise stay until the term ends. */
  void retain(Predicate<JobId> running) {
    places.keySet().removeIf(running.negate());
    views.keySet().removeIf(running.negate());
    if (deployed != null && !running.test(deployed.job())) {
      deployed = null;
    }
  }
}
