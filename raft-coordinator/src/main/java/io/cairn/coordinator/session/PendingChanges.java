package io.cairn.coordinator.session;

import io.cairn.coordinator.replication.AppliedListener.Applied;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.Change;
import io.cairn.coordinator.state.value.JobId;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects the jobs that newly applied log entries may have changed, and notes whether any agent
 * has changed. The sessions with agents then need to examine only those jobs. The thread that
 * applies the Raft log adds changes, and the thread that runs the sessions takes them.
 */
final class PendingChanges {
  private final Set<JobId> jobs = new HashSet<>();
  private boolean agents;
  private boolean announced;

  /**
   * The collected changes.
   *
   * @param jobs the jobs that changed, ordered by id
   * @param agents whether an agent changed
   */
  record Changes(Set<JobId> jobs, boolean agents) {}

  /**
   * Adds the changes of one applied log entry. Returns true if the caller must now schedule {@link
   * #take} on the sessions' thread.
   */
  synchronized boolean add(Applied applied) {
    for (Change change : applied.step().changes()) {
      Event event = change.event();
      if (event instanceof AgentEvent.RegisterAgent || event instanceof AgentEvent.AgentLost) {
        agents = true;
        addChanged(change.before(), change.after());
      } else if (event instanceof HealthEvent.TasksEvicted evicted) {
        jobs.add(evicted.job());
      } else if (event instanceof OldLogEvent) {
        addChanged(change.before(), change.after());
      } else if (event instanceof OfJob of && !change.isProgress()) {
        // a task's progress within a checkpoint does not change what agents are told about the job
        jobs.add(of.job());
      }
    }
    return announce();
  }

  /** Marks everything as changed. The result has the same meaning as in {@link #add}. */
  synchronized boolean addAll(ClusterState state) {
    agents = true;
    jobs.addAll(state.jobs().entries().keySet());
    return announce();
  }

  synchronized Changes take() {
    Changes changes = new Changes(Collections.unmodifiableSet(new TreeSet<>(jobs)), agents);
    jobs.clear();
    agents = false;
    announced = false;
    return changes;
  }

  private boolean announce() {
    boolean first = !announced && (agents || !jobs.isEmpty());
    announced |= first;
    return first;
  }

  /**
   * Adds all jobs that differ between two states. This comparison is needed because the loss of an
   * agent restarts jobs, but the event does not name those jobs.
   */
  // compares by identity, because equals would scan all tasks
  @SuppressWarnings("ReferenceEquality")
  private void addChanged(ClusterState before, ClusterState after) {
    for (Map.Entry<JobId, JobState> entry : after.jobs().inOrder()) {
      if (entry.getValue() != before.job(entry.getKey())) {
        jobs.add(entry.getKey());
      }
    }
  }
}
