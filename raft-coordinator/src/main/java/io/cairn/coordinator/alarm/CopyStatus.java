package io.cairn.coordinator.alarm;

import io.cairn.coordinator.leader.placement.CopyBoard;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.placement.Standby;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PendingRescale;
import io.cairn.coordinator.state.model.PendingUpgrade;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the leader knows about the standbys of one job, and about its move. The page
 * docs/internals/words.md defines standbys and moves. The API, the alarms and the metrics all read
 * this class, so that they agree.
 *
 * <p>The leader renews the {@link CopyBoard} a moment after the replicated state has changed. So
 * the board may still describe the time before a takeover or a drain. The standbys on an outdated
 * board count as unknown here, because they could make an unprotected job look protected.
 *
 * @param known whether the leader can describe the standbys. It is false unless the job is RUNNING
 * @param standbys one element for each operator chain, or none if they are not known or not wanted
 * @param move the progress of the move, or null if no move is copying state or waiting for slots
 */
public record CopyStatus(
    boolean known, List<Standby> standbys, JobCopies.@Nullable MoveProgress move) {
  /** The status of a job about which this coordinator knows nothing. */
  public static final CopyStatus UNKNOWN = new CopyStatus(false, List.of(), null);

  /** Returns whether a job may have standbys or a move, judging by the replicated state alone. */
  public static boolean concerns(ClusterState state, JobState job) {
    return !job.status().isEnded()
        && (job.policy().hasStandbys() || JobChange.nextMove(state, job) != null);
  }

  /** Reads a job's status from the board, which is empty unless this coordinator is the leader. */
  public static CopyStatus of(ClusterState state, JobState job, CopyBoard board) {
    JobCopies copies = board.of(job.id()).orElse(null);
    if (copies == null || job.status() != JobStatus.RUNNING) {
      return UNKNOWN;
    }
    JobCopies.MoveProgress move = moveOf(state, job, copies);
    if (!job.policy().hasStandbys()) {
      return new CopyStatus(true, List.of(), move);
    }
    boolean current = areCurrent(state, job, copies.standbys());
    return new CopyStatus(current, current ? copies.standbys() : List.of(), move);
  }

  private static JobCopies.@Nullable MoveProgress moveOf(
      ClusterState state, JobState job, JobCopies copies) {
    JobChange change = JobChange.nextMove(state, job);
    if (change == null) {
      return null;
    }
    if (copies.move() != null) {
      // Most upgrades leave all state where it is.
      boolean stays =
          change instanceof PendingUpgrade
              && copies.move().fits()
              && copies.move().targets().isEmpty();
      return stays ? null : copies.move();
    }
    // A job with little state copies nothing and is not on the board, but it needs free slots too.
    boolean waits =
        !(change instanceof PendingRescale) && Slots.lack(state, job, job.spec().graph()) != null;
    return waits ? new JobCopies.MoveProgress(new TreeSet<>(), false, 0, 0, "") : null;
  }

  private static boolean areCurrent(ClusterState state, JobState job, List<Standby> standbys) {
    List<Placement> owners = Slots.taken(Slots.chains(state, job.spec().graph()), Slots.of(job));
    if (owners.size() != standbys.size()) {
      return false;
    }
    for (int chain = 0; chain < owners.size(); chain++) {
      Standby standby = standbys.get(chain);
      if (!standby.owner().equals(owners.get(chain).agent()) || hasLeft(state, standby.agent())) {
        return false;
      }
    }
    return true;
  }

  private static boolean hasLeft(ClusterState state, @Nullable AgentId standby) {
    AgentState agent = standby == null ? null : state.agent(standby);
    return standby != null && (agent == null || !agent.mayHostMore());
  }

  /** Returns whether the job has standbys, and all of them are in step. */
  public boolean inStep() {
    return !standbys.isEmpty() && count(Standby.State.IN_STEP) == standbys.size();
  }

  /** Returns the number of chains whose standby is in this state. */
  public int count(Standby.State state) {
    return (int) standbys.stream().filter(standby -> standby.state() == state).count();
  }

  /** Returns how much the standbys must still download. Chains without a standby do not count. */
  public long missingBytes() {
    return standbys.stream()
        .filter(standby -> standby.agent() != null)
        .mapToLong(Standby::missingBytes)
        .sum();
  }

  /** Returns the largest lag of any standby behind the completed checkpoints. */
  public long behindMillis() {
    return standbys.stream().mapToLong(Standby::behindMillis).max().orElse(0);
  }
}
