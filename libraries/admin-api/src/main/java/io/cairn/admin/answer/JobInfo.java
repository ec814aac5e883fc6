package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A job as the HTTP API shows it. An <em>attempt</em> is one run of the job, and each restart
 * begins a new attempt. The job's <em>placement</em> says which agent runs each task.
 *
 * @param pool the job's pool; absent for the default pool
 * @param since when the field {@code state} last changed, in milliseconds since 1970; absent if
 *     unknown
 * @param attempt the number of the newest attempt, or 0 before the first
 * @param runningTasks the number of tasks that have reported RUNNING
 * @param reason why the job last failed, restarted or ended; empty if none of this has happened.
 *     The text is kept when the job runs again
 * @param cause the code of {@code reason}; absent if it is unknown
 * @param failing present while a failure keeps the job from working
 * @param failures the recent failures, beginning with the last; only in the answer about a single
 *     job
 * @param waitsFor what the next attempt waits for, and the remedy; absent if it waits for nothing
 * @param deploying the tasks that the job waits for; present while it is DEPLOYING
 * @param lastCompleted the newest completed checkpoint, or 0 if there is none
 * @param lastCompletedAt when that checkpoint completed, in milliseconds since 1970; absent if
 *     there is none
 * @param running the ids of the unfinished checkpoints, ascending
 * @param checkpointing whether periodic checkpoints are ON, OFF or PAUSED
 * @param beginsAgain whether the job takes no checkpoints, so that a restart, a rescale, an upgrade
 *     or a move to other agents makes it begin again without its state
 * @param pace how often periodic checkpoints are due, and why; absent if none are taken
 * @param origin the savepoint or checkpoint that the job started from; absent if the job started
 *     without state. If that checkpoint belongs to another cluster, the origin also names that
 *     cluster's blob store
 * @param rescale the pending rescale; absent if there is none
 * @param stop why the job is about to end; absent if it is not, or if it has ended
 * @param scaling what automatic scaling makes of the job's load; absent if it is switched off
 * @param upgrade the newest upgrade; absent if there has been none
 * @param standby the job's standbys; only in the answer about a single job that wants standbys
 * @param move the progress of a drain or a rescale that is copying state or waiting for slots; only
 *     in the answer about a single job
 * @param operators the operators in graph order, with their current parallelism. An operator can
 *     have a fixed parallelism, which a rescale does not change. Operators that are connected to
 *     such an operator by forward edges are shown as fixed too
 * @param edges the edges of the graph; only in the answer about a single job
 * @param placement the tasks; only in the answer about a single job. The list is empty before the
 *     first attempt
 * @param slots the number of slots that the job needs
 * @param reasonAt when the event in {@code reason} happened, in milliseconds since 1970. It is
 *     absent if there is no reason, or if an older release recorded the reason without a time
 */
public record JobInfo(
    long id,
    String name,
    @JsonInclude(NON_EMPTY) String pool,
    String state,
    @JsonInclude(NON_NULL) @Nullable Long since,
    long attempt,
    int tasks,
    int slots,
    int runningTasks,
    long restarts,
    String reason,
    @JsonInclude(NON_DEFAULT) long reasonAt,
    @JsonInclude(NON_NULL) @Nullable CauseInfo cause,
    @JsonInclude(NON_NULL) FailureInfo.@Nullable Failing failing,
    @JsonInclude(NON_EMPTY) List<FailureInfo> failures,
    @JsonInclude(NON_NULL) @Nullable String waitsFor,
    @JsonInclude(NON_NULL) @Nullable String deploying,
    long lastCompleted,
    @JsonInclude(NON_NULL) @Nullable Long lastCompletedAt,
    List<Long> running,
    CheckpointCounts counts,
    String checkpointing,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean beginsAgain,
    @JsonInclude(NON_NULL) @Nullable Pace pace,
    @JsonInclude(NON_NULL) @Nullable Origin origin,
    @JsonInclude(NON_NULL) @Nullable Rescale rescale,
    @JsonInclude(NON_NULL) @Nullable Stop stop,
    @JsonInclude(NON_NULL) @Nullable Scaling scaling,
    @JsonInclude(NON_NULL) @Nullable Upgrade upgrade,
    @JsonInclude(NON_NULL) @Nullable StandbyInfo standby,
    @JsonInclude(NON_NULL) @Nullable MoveInfo move,
    List<GraphInfo.Operator> operators,
    @JsonInclude(NON_EMPTY) List<GraphInfo.Edge> edges,
    @JsonInclude(NON_EMPTY) List<Task> placement) {

  /** Returns whether the job is FINISHED, CANCELLED or FAILED. */
  public boolean hasEnded() {
    return Set.of("FINISHED", "CANCELLED", "FAILED").contains(state);
  }

  /**
   * Returns whether the job is on its way to its end. Coordinators before 0.5.0 show that only
   * while the job is STOPPING.
   */
  public boolean aboutToEnd() {
    return !hasEnded() && (stop != null || state.equals("STOPPING"));
  }

  /** Returns the parallelism of each operator, in graph order. */
  public Map<String, Integer> parallelism() {
    Map<String, Integer> parallelism = new LinkedHashMap<>();
    operators.forEach(operator -> parallelism.put(operator.id(), operator.parallelism()));
    return parallelism;
  }

  /**
   * The savepoint or checkpoint that a job started from.
   *
   * @param dropped the operators and states that were not restored
   * @param store the root of another cluster's blob store; absent for a checkpoint of this cluster
   */
  public record Origin(
      long jobId,
      long checkpointId,
      List<String> dropped,
      @JsonInclude(NON_NULL) @Nullable String store) {}

  /**
   * How often periodic checkpoints are due, and the consequences of that interval.
   *
   * @param costPercent the share of the job's time that checkpoints cost; absent until a checkpoint
   *     has completed
   * @param replayMillis at most this many milliseconds' worth of input is processed again after a
   *     failure; absent until a checkpoint has completed
   * @param reason a summary in one line
   */
  public record Pace(
      long everyMillis,
      @JsonInclude(NON_NULL) @Nullable Long replayMillis,
      @JsonInclude(NON_NULL) @Nullable Double costPercent,
      String reason) {}

  /**
   * A rescale that has not finished. A rescale first takes a checkpoint, and then deploys the job
   * from that checkpoint with the new parallelism.
   *
   * @param phase CUT until that checkpoint has completed, which includes the time in which state is
   *     copied, and then DEPLOYING
   * @param operators the new parallelism of each operator
   * @param who the user who asked for the rescale; empty in the phase DEPLOYING
   */
  public record Rescale(String phase, SortedMap<String, Integer> operators, String who) {}

  /**
   * Why a job is about to end. The job may be in any state meanwhile: a stop stays in force during
   * a restart, and the job runs between two tries to take its savepoint.
   *
   * @param cause SAVEPOINT or DRAIN if a user has stopped the job in that way, or END_OF_INPUT
   * @param who the user who asked for the savepoint; empty for the other causes
   */
  public record Stop(String cause, String who) {}

  /**
   * The state of automatic scaling.
   *
   * @param reason why the job has its parallelism, or gets another one, in one line
   */
  public record Scaling(
      long minParallelism, long maxParallelism, boolean adviceOnly, String reason) {}

  /**
   * The newest upgrade of a job, as the HTTP API shows it.
   *
   * @param status PREPARING, CUTTING or STARTING, and in the end DONE or ROLLED_BACK
   * @param reason why the upgrade was rolled back; empty in any other status
   * @param cut the checkpoint from which the new version starts; absent until it is complete
   * @param who the user who asked for the upgrade
   * @param returnsTo the previous version to which the upgrade rolls back; absent for a new one
   * @param cutGivenUp whether the old version hung, so that its newest checkpoint became the cut
   * @param probation the work of the new version before its first checkpoint; only if the upgrade
   *     is STARTING or DONE, and has a probation
   * @param toCut whether the previous version starts from its own cut. The field {@code cut} then
   *     is the checkpoint at which the job was left
   * @param waitsFor the unfinished work that keeps the new version from starting, and the remedy;
   *     absent if there is none
   * @param stateUnfit whether it was rolled back because the new version could not take over the
   *     state
   */
  public record Upgrade(
      long id,
      String status,
      String reason,
      @JsonInclude(NON_DEFAULT) long cut,
      String oldJarSha256,
      String newJarSha256,
      String who,
      @JsonInclude(NON_DEFAULT) long returnsTo,
      @JsonInclude(NON_DEFAULT) boolean cutGivenUp,
      @JsonInclude(NON_NULL) @Nullable Probation probation,
      @JsonInclude(NON_DEFAULT) boolean toCut,
      @JsonInclude(NON_NULL) @Nullable String waitsFor,
      @JsonInclude(NON_DEFAULT) boolean stateUnfit) {
    /** Returns whether the upgrade is neither done nor rolled back. */
    public boolean inProgress() {
      return Set.of("PREPARING", "CUTTING", "STARTING").contains(status);
    }
  }

  /**
   * The work that a new version has done before its first checkpoint.
   *
   * @param hadInput whether a record of a source has reached another operator
   * @param untried the operators that have seen no record
   * @param limitMillis how long the running version waits for input at most; absent while it does
   *     not run
   */
  public record Probation(
      boolean hadInput, List<String> untried, @JsonInclude(NON_DEFAULT) long limitMillis) {}

  /** A task, with the agent that runs it. */
  public record Task(int task, String operator, int instance, String agent, String phase) {
    /** Returns the task's name, as {@code OPERATOR/INSTANCE}. */
    public String name() {
      return operator + "/" + instance;
    }
  }
}
