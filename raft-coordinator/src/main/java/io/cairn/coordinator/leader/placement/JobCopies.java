package io.cairn.coordinator.leader.placement;

import io.cairn.coordinator.leader.agents.TaskCopy;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Move;
import io.cairn.coordinator.leader.plan.NewestSnapshots;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.AgentId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Says which agents the leader has asked to copy one job's state, and how far the copying has come.
 * These agents are said to <em>follow</em> the job.
 *
 * <p>A standby is an agent that keeps a copy of an operator chain's state, so that it can take the
 * chain over.
 *
 * @param copiers for each agent that follows the job, the tasks whose snapshots it copies
 * @param standbys one element for each operator chain. The list is empty unless the job wants
 *     standby copies and is RUNNING
 * @param move the progress of a drain or rescale that is being prepared, or null if there is none
 */
public record JobCopies(
    Map<AgentId, Set<TaskKey>> copiers, List<Standby> standbys, @Nullable MoveProgress move) {
  /** The value for a job that nobody follows. */
  public static final JobCopies NONE = new JobCopies(Map.of(), List.of(), null);

  /**
   * The progress of the copying that precedes a drain or a rescale.
   *
   * @param targets the agents that copy state. The set is empty if {@code fits} is false
   * @param fits false if the move waits for free slots
   * @param missingBytes how much the targets must still download
   * @param totalBytes the size of all state that they need
   * @param trouble why a target cannot copy at the moment; empty if all can
   */
  public record MoveProgress(
      SortedSet<AgentId> targets,
      boolean fits,
      long missingBytes,
      long totalBytes,
      String trouble) {

    /**
     * Describes a move. The argument {@code move} is null if the job does not fit on the agents.
     */
    static MoveProgress of(LeaderView view, JobState job, @Nullable Move move) {
      SortedSet<AgentId> targets = new TreeSet<>();
      if (move == null) {
        return new MoveProgress(targets, false, 0, 0, "");
      }
      NewestSnapshots snapshots = new NewestSnapshots(job);
      long total = 0;
      String trouble = "";
      for (Map.Entry<AgentId, Set<TaskKey>> target : move.copies().entrySet()) {
        Map<TaskKey, TaskCopy> copies = view.copies(target.getKey(), job.id());
        for (TaskKey task : target.getValue()) {
          TaskCopy copy = copies.get(task);
          if (snapshots.toCopy(task) != null) {
            targets.add(target.getKey());
            total += snapshots.bytes(task);
          }
          if (copy != null && !copy.trouble().isEmpty()) {
            trouble = "agent " + target.getKey() + " cannot copy " + task + ": " + copy.trouble();
          }
        }
      }
      long missing = Math.min(total, move.missingBytes(view, job, move.round().goal()));
      return new MoveProgress(targets, true, missing, total, trouble);
    }
  }
}
