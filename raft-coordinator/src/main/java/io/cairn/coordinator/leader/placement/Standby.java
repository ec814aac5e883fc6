package io.cairn.coordinator.leader.placement;

import io.cairn.coordinator.leader.agents.TaskCopy;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.NewestSnapshots;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.AgentId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The standby of one operator chain, as the leader sees it.
 *
 * <p>A standby is an agent that keeps a copy of an operator chain's state, so that it can take the
 * chain over.
 *
 * @param tasks the chain's tasks, each as {@code operator/instance}
 * @param owner the agent that runs the chain
 * @param agent the standby, or null if it is MISSING
 * @param sameZone whether the standby is in the owner's zone, because no other zone has room
 * @param behindMillis for how long the standby has lacked a completed checkpoint
 * @param missingBytes how much the standby would have to download to take the chain over
 * @param trouble why the standby cannot copy at the moment; empty if it can
 */
public record Standby(
    List<String> tasks,
    AgentId owner,
    @Nullable AgentId agent,
    State state,
    boolean sameZone,
    long behindMillis,
    long missingBytes,
    String trouble) {

  /**
   * A standby is BEHIND when it has lacked a checkpoint for this long. Copying a checkpoint takes
   * about as long as its upload, which is normally a few seconds at most.
   */
  public static final long BEHIND_MILLIS = 10_000;

  /** How well the chain is protected. */
  public enum State {
    /** The standby has the newest completed checkpoint, or is about to have it. */
    IN_STEP,
    /** The standby is downloading the chain's state for the first time. */
    COPYING,
    /**
     * The standby has a copy, but the copy has been outdated for too long or lacks too many bytes.
     */
    BEHIND,
    /** No other agent has a free slot and free disk space. */
    MISSING
  }

  /** Copies the list. */
  public Standby {
    tasks = List.copyOf(tasks);
  }

  /** Describes a chain's standby from that agent's last heartbeat. */
  static Standby of(
      LeaderView view,
      JobState job,
      List<TaskKey> chain,
      AgentState owner,
      @Nullable AgentState standby) {
    NewestSnapshots snapshots = new NewestSnapshots(job);
    Map<TaskKey, TaskCopy> copies =
        standby == null ? Map.of() : view.copies(standby.id(), job.id());
    // Right after a rescale, the newest checkpoint still has the old tasks.
    boolean first = !snapshots.graph().equals(job.spec().graph());
    long behind = 0;
    long missing = 0;
    String trouble = "";
    for (TaskKey task : chain) {
      if (snapshots.toCopy(task) == null) {
        continue;
      }
      TaskCopy copy = copies.get(task);
      first |= copy == null || copy.checkpoint().isNone();
      missing += copy == null ? snapshots.bytes(task) : copy.missingBytes();
      if (copy != null) {
        behind = Math.max(behind, copy.behindMillis());
        trouble = trouble.isEmpty() ? copy.trouble() : trouble;
      }
    }
    List<String> names = chain.stream().map(TaskKey::toString).toList();
    if (standby == null) {
      return new Standby(names, owner.id(), null, State.MISSING, false, 0, missing, "");
    }
    boolean lags = behind >= BEHIND_MILLIS || missing >= RestartPause.WORTH_WAITING_BYTES;
    State state = first ? State.COPYING : lags ? State.BEHIND : State.IN_STEP;
    boolean sameZone = standby.zoneOrHost().equals(owner.zoneOrHost());
    return new Standby(names, owner.id(), standby.id(), state, sameZone, behind, missing, trouble);
  }
}
