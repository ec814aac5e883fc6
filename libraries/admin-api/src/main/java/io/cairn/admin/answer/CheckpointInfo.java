package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint as the HTTP API shows it. An <em>attempt</em> is one run of a job, and each restart
 * begins a new attempt.
 *
 * @param base the earlier checkpoint that this incremental checkpoint builds on, or 0 for a full
 *     checkpoint
 * @param requestedAt the time of the request, in milliseconds since 1970 by the leader's clock
 * @param durationMillis the time from the request to the end of the checkpoint. For an unfinished
 *     checkpoint, it is the time so far
 * @param acks the number of tasks that have acknowledged
 * @param local the number of tasks whose snapshot is on their agent's disk
 * @param taskCount the number of tasks of the job
 * @param uploadedBytes the bytes that were uploaded by the tasks that have acknowledged. If the
 *     leader answers, the bytes of running uploads are included too
 * @param maxAlignMillis the longest barrier alignment among the tasks that have acknowledged
 * @param maxLocalMillis the longest time that one of those tasks needed from the barrier until its
 *     snapshot was on the local disk
 * @param maxUploadMillis the longest upload among those tasks
 * @param overtakenBytes the size of the in-flight records that an unaligned checkpoint stores with
 *     the state
 * @param reason why the checkpoint was aborted, as text; empty if it was not aborted
 * @param cause why the checkpoint was aborted, as separate fields; absent if it was not aborted
 * @param savepoint the savepoint's name; absent if the checkpoint is not a savepoint
 * @param salvage why the job's attempt ended before all acks had arrived; absent if that did not
 *     happen. The cluster then tries to finish the checkpoint from the snapshots that the tasks had
 *     already taken
 * @param slowest the task that the checkpoint is waiting for, or waited for longest; absent if
 *     unknown
 * @param path the critical path of a completed checkpoint, from its request to the commits of its
 *     sinks; empty if the details are no longer kept
 * @param blamed the longest step of that path, or the step that the checkpoint lacks; absent if
 *     unknown
 * @param flink the same values under Flink's field names
 * @param tasks the tasks in the order of their numbers, or only the notable ones by rank if the
 *     history has dropped the others; empty if the checkpoint is part of a list
 */
public record CheckpointInfo(
    long id,
    String kind,
    String state,
    long attempt,
    long base,
    long requestedAt,
    long durationMillis,
    int acks,
    int local,
    int taskCount,
    long uploadedBytes,
    long stateBytes,
    long maxAlignMillis,
    long maxLocalMillis,
    long maxUploadMillis,
    long overtakenBytes,
    String reason,
    @JsonInclude(NON_NULL) @Nullable Cause cause,
    @JsonInclude(NON_NULL) @Nullable String savepoint,
    @JsonInclude(NON_NULL) @Nullable String salvage,
    @JsonInclude(NON_NULL) @Nullable Slowest slowest,
    List<Step> path,
    @JsonInclude(NON_NULL) @Nullable Step blamed,
    @JsonUnwrapped FlinkNames flink,
    List<Task> tasks) {

  /** Returns whether the checkpoint has completed or was aborted. */
  public boolean hasEnded() {
    return !Set.of("", "REQUESTING", "EXECUTING", "COMMITTING").contains(state);
  }

  /** Returns whether the checkpoint has completed, even if it is not retained any more. */
  public boolean hasSucceeded() {
    return hasEnded() && !state.equals("ABORTED") && reason.isEmpty();
  }

  /** Returns the time from the request until the slowest sink had committed. */
  public long totalMillis() {
    return durationMillis
        + path.stream().filter(step -> step.phase().equals("COMMIT")).mapToLong(Step::millis).sum();
  }

  /**
   * A step that a checkpoint has had to wait for. The fields about a task are absent unless one
   * task took the time.
   *
   * @param phase LOG, BARRIER, LOCAL, UPLOAD, METADATA or COMMIT
   * @param what the step in words, with its task
   * @param millis how long it took, or 0 if it has not ended
   * @param agent the task's agent; empty if the placement is no longer known
   */
  @JsonInclude(NON_NULL)
  public record Step(
      String phase,
      String what,
      long millis,
      @Nullable Integer task,
      @Nullable String operator,
      @Nullable Integer instance,
      @Nullable String agent) {}

  /**
   * The cause of an abort.
   *
   * @param task the task that caused the abort, or null if no single task did
   * @param who the person who aborted the checkpoint; empty if no person did
   */
  public record Cause(
      String reason,
      String detail,
      @Nullable Integer task,
      @Nullable String operator,
      @Nullable Integer instance,
      String who) {}

  /**
   * One task's progress in the checkpoint.
   *
   * @param rank the place among the slowest tasks, from 0. Those that the checkpoint lacks lead
   * @param since when the task entered its current phase, in milliseconds since 1970 by the
   *     leader's clock; null once the task has acknowledged
   * @param barrierDelayMillis how long the task itself delayed the barrier after its last input had
   *     sent it
   * @param aligning which barriers the task is still waiting for. Only the leader knows this
   */
  public record Task(
      int task,
      String operator,
      int instance,
      String agent,
      String phase,
      int rank,
      @Nullable Long since,
      long barrierDelayMillis,
      long alignMillis,
      long localMillis,
      long uploadMillis,
      long uploadedBytes,
      long stateBytes,
      @JsonInclude(NON_NULL) @Nullable Aligning aligning,
      @JsonInclude(NON_EMPTY) String trouble) {
    /** Returns the task's name, as {@code OPERATOR/INSTANCE}. */
    public String name() {
      return operator + "/" + instance;
    }
  }

  /**
   * The barrier alignment of a task.
   *
   * @param blockedChannels the input channels whose barrier has arrived; they are not read until
   *     all barriers have arrived
   * @param inputChannels the number of all input channels
   * @param awaited the first upstream task whose barrier is missing, as {@code OPERATOR/INSTANCE}
   */
  public record Aligning(int blockedChannels, int inputChannels, String awaited) {}

  /**
   * The task that a checkpoint is waiting for. For a finished checkpoint, it is the task of the
   * longest step on the critical path that has one.
   *
   * @param agent the task's agent; empty if the placement is no longer known
   * @param part the stage that the task is in, or the stage that took longest: BARRIER, LOCAL,
   *     UPLOAD or COMMIT
   * @param millis how long that stage took, or 0 while it is still running
   */
  public record Slowest(
      int task, String operator, int instance, String agent, String part, long millis) {}

  /**
   * The fields of a checkpoint under the names of Flink's REST API, so that tools written for Flink
   * can read them.
   *
   * @param status IN_PROGRESS, COMPLETED or FAILED
   * @param failureTimestamp the time of the failure, in milliseconds since 1970; absent if it did
   *     not fail
   */
  public record FlinkNames(
      String status,
      @JsonProperty("checkpoint_type") String checkpointType,
      @JsonProperty("is_savepoint") boolean isSavepoint,
      @JsonProperty("trigger_timestamp") long triggerTimestamp,
      @JsonProperty("end_to_end_duration") long endToEndDuration,
      @JsonProperty("checkpointed_size") long checkpointedSize,
      @JsonProperty("state_size") long stateSize,
      @JsonProperty("num_subtasks") int numSubtasks,
      @JsonProperty("num_acknowledged_subtasks") int numAcknowledgedSubtasks,
      @JsonProperty("failure_timestamp") @JsonInclude(NON_NULL) @Nullable Long failureTimestamp,
      @JsonProperty("failure_message") @JsonInclude(NON_NULL) @Nullable String failureMessage) {}
}
