package io.cairn.simulation;

import io.cairn.agent.snapshot.CopyId;
import io.cairn.coordinator.leader.placement.CopyBoard;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.placement.Standby;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that one leader gives the chain of a lost agent to the standby that it has shown as in
 * step. Another agent may get the chain only if its copy is as good, or if it is asked for one.
 */
final class TakeoverCheck {
  private final Cluster cluster;
  private final CopyBoard board;
  private final List<Expected> expected = new ArrayList<>();

  /**
   * A chain whose owner is being declared lost.
   *
   * @param job the job at that moment
   * @param checkpoint the checkpoint that the standby has on its disk
   */
  private record Expected(
      JobState job, CopyId copy, AgentState owner, AgentState standby, long checkpoint) {}

  TakeoverCheck(Cluster cluster, CopyBoard board) {
    this.cluster = cluster;
    this.board = board;
  }

  void elected() {
    expected.clear();
  }

  /** The leader proposes the loss of this agent. */
  void declaresLost(ClusterState state, AgentState owner) {
    expected.removeIf(chain -> chain.owner().id().equals(owner.id()));
    for (JobState job : state.jobs().values()) {
      for (Standby standby : board.of(job.id()).orElse(JobCopies.NONE).standbys()) {
        CopyId copy = Standbys.copyOf(job, standby);
        if (copy != null
            && job.status() == JobStatus.RUNNING
            && standby.state() == Standby.State.IN_STEP
            && Slots.of(job).get(Standbys.taskOf(job, copy)).agent().equals(owner.id())) {
          long checkpoint = cluster.agent(standby.agent()).copies().checkpoint(copy);
          expected.add(new Expected(job, copy, owner, state.agent(standby.agent()), checkpoint));
        }
      }
    }
  }

  /** The leader proposes the next attempt of a job. */
  void starts(ClusterState state, JobEvent.StartAttempt start) {
    for (Expected chain : expected) {
      if (chain.job().id().equals(start.job()) && stillHolds(state, chain)) {
        AgentId heir = start.placement().get(Standbys.taskOf(chain.job(), chain.copy())).agent();
        SimAgent agent = cluster.agent(heir);
        if (heir.equals(chain.standby().id())) {
          cluster.world().count("standby takes over");
        } else {
          Violation.unless(
              agent.copies().checkpoint(chain.copy()) >= chain.checkpoint()
                  || Standbys.isAskedFor(board, heir, chain.copy()),
              "%s takes %s over, though %s was in step",
              heir,
              chain.copy(),
              chain.standby().id());
        }
      }
    }
  }

  /** Returns whether nothing has happened since the loss that would justify another choice. */
  private boolean stillHolds(ClusterState state, Expected chain) {
    JobState job = state.job(chain.job().id());
    AgentState standby = state.agent(chain.standby().id());
    return chain.checkpoint() > 0
        && job.attemptNumber().equals(chain.job().attemptNumber())
        && job.spec().graph().equals(chain.job().spec().graph())
        && job.budget().failuresInRow() > 0
        && job.policy().hasStandbys()
        && state.agent(chain.owner().id()).status() == AgentStatus.LOST
        && standby.isRegisteredAs(chain.standby().incarnation())
        && Standbys.surelyHasRoom(state, standby);
  }
}
