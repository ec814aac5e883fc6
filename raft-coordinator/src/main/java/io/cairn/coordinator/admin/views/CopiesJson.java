package io.cairn.coordinator.admin.views;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Setting;
import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.health.CopyStatus;
import io.cairn.coordinator.leader.JobCopies;
import io.cairn.coordinator.leader.Standby;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The standbys and the move of one job, as a row in the answer of {@code GET /copies}. The answer
 * about a single job has the same two fields.
 *
 * <p>A standby is an agent that keeps a copy of an operator chain's state, so that it can take the
 * chain over. A move is the relocation of tasks for a rescale or for the drain of an agent.
 *
 * @param standby absent if the job wants no standbys or has ended
 * @param move absent unless a drain or a rescale is copying state or waiting for slots
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CopiesJson(
    long id, String name, String state, @Nullable StandbysJson standby, @Nullable MoveJson move) {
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

  /**
   * The standbys of a job.
   *
   * @param copies the job's setting {@code standbyCopies}
   * @param inStep whether the job is RUNNING and the standby of every chain is in step
   * @param known false if the job is not RUNNING, or the leader cannot describe its standbys now.
   *     All counts are then 0
   * @param missingBytes how much all standbys must still download
   * @param behindMillis the longest time for which any standby has lacked a completed checkpoint
   * @param tasks the standbys of at most {@link #MAX_LISTED} chains, those with problems first
   */
  record StandbysJson(
      long copies,
      boolean inStep,
      boolean known,
      CountsJson counts,
      long missingBytes,
      long behindMillis,
      List<ChainJson> tasks) {}

  /** The number of operator chains whose standby is in each state. */
  record CountsJson(int inStep, int copying, int behind, int missing) {}

  /**
   * The standby of one operator chain.
   *
   * @param task the first task of the chain
   * @param agent the standby; absent if it is MISSING
   * @param zone the zone of the standby agent; absent if that agent has declared no zone
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ChainJson(
      String task,
      String owner,
      @Nullable String agent,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String zone,
      String state,
      boolean sameZone,
      long behindMillis,
      long missingBytes,
      String trouble) {
    static ChainJson of(ClusterState state, Standby standby) {
      AgentState agent = standby.agent() == null ? null : state.agent(standby.agent());
      return new ChainJson(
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
  }

  /**
   * The progress of a move.
   *
   * @param kind DRAIN, RESCALE or UPGRADE
   * @param fits false while the move waits for free slots
   * @param targets at most {@link #MAX_LISTED} of the agents that copy state
   */
  record MoveJson(
      String kind,
      boolean fits,
      List<String> targets,
      long missingBytes,
      long totalBytes,
      String trouble) {
    static MoveJson of(JobState job, JobCopies.MoveProgress move) {
      String kind = job.scale().wish() == null ? "DRAIN" : "RESCALE";
      return new MoveJson(
          job.versions().pending() == null ? kind : "UPGRADE",
          move.fits(),
          move.targets().stream().limit(MAX_LISTED).map(AgentId::value).toList(),
          move.missingBytes(),
          move.totalBytes(),
          move.trouble());
    }
  }

  /** Describes a job, and lists at most the given number of its chains. */
  static CopiesJson of(ClusterState state, JobState job, CopyStatus status, int chains) {
    JobCopies.MoveProgress move = status.move();
    return new CopiesJson(
        job.id().value(),
        job.spec().name(),
        job.status().name(),
        job.policy().hasStandbys() ? standbys(state, job, status, chains) : null,
        move == null ? null : MoveJson.of(job, move));
  }

  private static StandbysJson standbys(
      ClusterState state, JobState job, CopyStatus status, int chains) {
    return new StandbysJson(
        job.policy().get(Setting.STANDBY_COPIES),
        status.inStep(),
        status.known(),
        new CountsJson(
            status.count(Standby.State.IN_STEP),
            status.count(Standby.State.COPYING),
            status.count(Standby.State.BEHIND),
            status.count(Standby.State.MISSING)),
        status.missingBytes(),
        status.behindMillis(),
        status.standbys().stream()
            .sorted(ORDER)
            .limit(chains)
            .map(standby -> ChainJson.of(state, standby))
            .toList());
  }
}
