package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.JobCopyInfo;
import io.cairn.admin.answer.MoveInfo;
import io.cairn.admin.answer.StandbyInfo;
import io.cairn.coordinator.alarm.CopyStatus;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.placement.Standby;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.PendingRescale;
import io.cairn.coordinator.state.model.PendingUpgrade;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes the standbys and the move of a job for the HTTP API. */
final class CopiesJson {
  private CopiesJson() {}

  /** The maximum length of the lists of chains and of agents. A job may have 10,000 chains. */
  static final int MAX_LISTED = 100;

  private static final List<Standby.State> WORST_FIRST =
      List.of(
          Standby.State.MISSING,
          Standby.State.BEHIND,
          Standby.State.COPYING,
          Standby.State.IN_STEP);

  private static final Comparator<Standby> ORDER =
      Comparator.comparing((Standby standby) -> standby.trouble().isEmpty())
          .thenComparing(standby -> WORST_FIRST.indexOf(standby.state()))
          .thenComparing(standby -> !standby.sameZone());

  static StandbyInfo.Chain chain(ClusterState state, Standby standby) {
    AgentState agent = standby.agent() == null ? null : state.agent(standby.agent());
    return new StandbyInfo.Chain(
        standby.tasks().get(0),
        standby.owner().value(),
        agent == null ? null : agent.id().value(),
        agent == null ? "" : agent.zone(),
        standby.state().name(),
        standby.sameZone(),
        standby.behindMillis(),
        standby.missingBytes(),
        standby.trouble());
  }

  static MoveInfo move(@Nullable JobChange change, JobCopies.MoveProgress move) {
    String kind = change instanceof PendingRescale ? "RESCALE" : "DRAIN";
    return new MoveInfo(
        change instanceof PendingUpgrade ? "UPGRADE" : kind,
        move.fits(),
        move.targets().stream().limit(MAX_LISTED).map(AgentId::value).toList(),
        move.missingBytes(),
        move.totalBytes(),
        move.trouble());
  }

  /** Describes a job, and lists at most the given number of its chains. */
  static JobCopyInfo of(ClusterState state, JobState job, CopyStatus status, int chains) {
    JobCopies.MoveProgress move = status.move();
    return new JobCopyInfo(
        job.id().value(),
        job.spec().name(),
        job.status().name(),
        job.policy().hasStandbys() ? standbys(state, job, status, chains) : null,
        move == null ? null : move(JobChange.nextMove(state, job), move));
  }

  private static StandbyInfo standbys(
      ClusterState state, JobState job, CopyStatus status, int chains) {
    return new StandbyInfo(
        job.policy().get(Setting.STANDBY_COPIES),
        status.inStep(),
        status.known(),
        new StandbyInfo.Counts(
            status.count(Standby.State.IN_STEP),
            status.count(Standby.State.COPYING),
            status.count(Standby.State.BEHIND),
            status.count(Standby.State.MISSING)),
        status.missingBytes(),
        status.behindMillis(),
        status.standbys().stream()
            .sorted(ORDER)
            .limit(chains)
            .map(standby -> chain(state, standby))
            .toList());
  }
}
