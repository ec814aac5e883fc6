package io.cairn.coordinator.leader.placement;

import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the leader's decisions about which agents copy the state of which tasks. An agent that
 * copies a job's snapshots is said to <em>follow</em> the job. The leader's loop writes this board.
 * The sessions read the board to tell agents what to follow, and the HTTP API reads it to show the
 * standbys. This class is thread-safe.
 *
 * <p>The page docs/internals/words.md defines standbys and moves.
 */
public final class CopyBoard {
  private volatile @Nullable Map<JobId, JobCopies> jobs;
  private volatile Runnable listener = () -> {};

  /**
   * Returns the copies of a job. The result is empty if this coordinator is not the leader, or has
   * not heard from all agents yet. Agents then keep following what an earlier leader has named.
   */
  public Optional<JobCopies> of(JobId job) {
    Map<JobId, JobCopies> known = jobs;
    return known == null ? Optional.empty() : Optional.of(known.getOrDefault(job, JobCopies.NONE));
  }

  /** Sets the only listener. It runs when the copiers of a job have changed, and must not block. */
  public void onNewCopiers(Runnable changed) {
    listener = changed;
  }

  /** Returns the jobs that have copiers, standbys or a move. */
  public Set<JobId> jobs() {
    Map<JobId, JobCopies> known = jobs;
    return known == null ? Set.of() : known.keySet();
  }

  /** Replaces the content of the board. Only one thread may call this method. */
  public void publish(Map<JobId, JobCopies> now) {
    Map<JobId, JobCopies> before = jobs;
    jobs = Collections.unmodifiableMap(new TreeMap<>(now));
    if (before == null || !copiers(before).equals(copiers(now))) {
      listener.run();
    }
  }

  public void clear() {
    jobs = null;
  }

  private static Map<JobId, Map<AgentId, Set<TaskKey>>> copiers(Map<JobId, JobCopies> all) {
    Map<JobId, Map<AgentId, Set<TaskKey>>> copiers = new HashMap<>();
    all.forEach((job, copies) -> copiers.put(job, copies.copiers()));
    return copiers;
  }
}
