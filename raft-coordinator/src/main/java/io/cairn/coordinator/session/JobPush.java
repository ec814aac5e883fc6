package io.cairn.coordinator.session;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.protocol.channel.FramedConnection;
import io.cairn.protocol.v1.CoordinatorMessage;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.JobView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one agent informed about the jobs that concern it. There are two messages for each job. The
 * deployment tells the agent which tasks to start. The view tells it the job's current attempt and
 * the progress of the job's checkpoints.
 *
 * <p>A view is sent only if it differs from the last one that was sent in this session. Nothing is
 * sent while the connection is not writable. When the connection becomes writable again, only the
 * newest view is sent. Only the single thread that runs all sessions may use this class.
 */
final class JobPush {
  private final FramedConnection<CoordinatorMessage> connection;
  private final Term term;
  private final Placement self;
  private final Map<JobId, JobView> sent = new HashMap<>();
  private final Map<JobId, Attempt> deployed = new HashMap<>();
  private final Set<JobId> postponed = new HashSet<>();

  /** The jobs whose deployment waits until the log is trusted. Each heartbeat tries again. */
  private final Set<JobId> withheld = new TreeSet<>();

  private Set<JobId> hosted = Set.of();

  JobPush(FramedConnection<CoordinatorMessage> connection, Term term, Placement self) {
    this.connection = connection;
    this.term = term;
    this.self = self;
  }

  /**
   * Records the jobs that the agent says it is hosting. The agent gets the views of these jobs even
   * if their tasks are now placed on other agents.
   */
  void hosts(Set<JobId> jobs, ClusterState state, JobViewCache cache) {
    hosted = jobs;
    for (JobId job : List.copyOf(withheld)) {
      withheld.remove(job);
      sync(job, state, cache);
    }
    sent.values().removeIf(view -> view.getEnded() && !jobs.contains(new JobId(view.getJobId())));
    deployed.keySet().retainAll(sent.keySet());
    for (JobId job : jobs) {
      if (!sent.containsKey(job)) {
        sync(job, state, cache);
      }
    }
  }

  /** Sends the deployment and the view of a job, if they have changed. */
  void sync(JobId id, ClusterState state, JobViewCache cache) {
    JobState job = state.job(id);
    boolean here = job != null && cache.isPlacedOn(job, self);
    boolean placedNow = here && job != null && !job.status().isEnded();
    if (!placedNow && !sent.containsKey(id) && !hosted.contains(id)) {
      return;
    }
    if (!connection.isWritable()) {
      postponed.add(id);
      return;
    }
    if (placedNow && !deploy(state, job, cache)) {
      withheld.add(id);
      return;
    }
    JobView view =
        job == null ? JobViews.unknown(term, id) : cache.view(term, job, state.members().format());
    if (!view.equals(sent.put(id, view))) {
      AttemptState attempt = job == null ? null : job.attempt();
      JobView own =
          job != null && attempt != null && attempt.placement().get(0).equals(self)
              ? JobViews.withTemplates(view, state, job)
              : view;
      connection.send(CoordinatorMessage.newBuilder().setView(own).build());
    }
  }

  /** Sends the postponed updates of jobs, because the connection is writable again. */
  void resume(ClusterState state, JobViewCache cache) {
    for (JobId job : List.copyOf(postponed)) {
      postponed.remove(job);
      sync(job, state, cache);
    }
  }

  /**
   * Sends the deployment, unless all tasks run already. Every agent must have had it then, so a new
   * leader need not send it again. It can be large, because it lists all tasks of the job.
   *
   * @return false if the deployment must wait
   */
  private boolean deploy(ClusterState state, @Nullable JobState job, JobViewCache cache) {
    if (job == null
        || job.attemptNumber().equals(deployed.get(job.id()))
        || Slots.running(job) == job.spec().graph().taskCount()) {
      return true;
    }
    Optional<Deploy> deploy =
        cache.deployment(term, state, job).flatMap(all -> all.to(self, state, job));
    if (deploy.isPresent()) {
      if (!cache.mayDeploy()) {
        return false;
      }
      deployed.put(job.id(), job.attemptNumber());
      connection.send(CoordinatorMessage.newBuilder().setDeploy(deploy.get()).build());
    }
    return true;
  }
}
