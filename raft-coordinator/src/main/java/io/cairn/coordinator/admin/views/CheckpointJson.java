package io.cairn.coordinator.admin.views;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.cairn.coordinator.admin.views.JobJson.CountsJson;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.snapshot.SnapshotStats;
import io.cairn.coordinator.checkpoint.snapshot.TaskProgress;
import io.cairn.coordinator.checkpoint.state.AbortCause;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobScale;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobVersions;
import io.cairn.coordinator.checkpoint.state.Placement;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.leader.LiveProgress;
import java.util.ArrayList;
import java.util.List;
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
 * @param flink the same values under Flink's field names
 * @param tasks the number of tasks, if this checkpoint is part of a list. In the answer about a
 *     single checkpoint, it is a list with one {@link TaskJson} per task
 */
public record CheckpointJson(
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
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable CauseJson cause,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String savepoint,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String salvage,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SlowestJson slowest,
    @JsonUnwrapped FlinkNames flink,
    Object tasks) {

  /**
   * The cause of an abort.
   *
   * @param task the task that caused the abort, or null if no single task did
   * @param who the person who aborted the checkpoint; empty if no person did
   */
  record CauseJson(
      String reason,
      String detail,
      @Nullable Integer task,
      @Nullable String operator,
      @Nullable Integer instance,
      String who) {
    static CauseJson of(JobGraph graph, AbortCause cause) {
      boolean named = cause.hasTask() && graph.hasTask(cause.task());
      return new CauseJson(
          cause.reason().name(),
          cause.detail(),
          named ? cause.task() : null,
          named ? graph.operatorOf(cause.task()).id() : null,
          named ? graph.instanceOf(cause.task()) : null,
          cause.who());
    }
  }

  /**
   * One task's progress in the checkpoint.
   *
   * @param since when the task entered its current phase, in milliseconds since 1970 by the
   *     leader's clock; null once the task has acknowledged
   * @param barrierDelayMillis how long the task itself delayed the barrier; see {@link
   *     BarrierDelays}
   * @param aligning which barriers the task is still waiting for. Only the leader knows this
   */
  public record TaskJson(
      int task,
      String operator,
      int instance,
      String agent,
      String phase,
      @Nullable Long since,
      long barrierDelayMillis,
      long alignMillis,
      long localMillis,
      long uploadMillis,
      long uploadedBytes,
      long stateBytes,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable AligningJson aligning,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String trouble) {}

  /**
   * The barrier alignment of a task.
   *
   * @param blockedChannels the input channels whose barrier has arrived; they are not read until
   *     all barriers have arrived
   * @param inputChannels the number of all input channels
   * @param awaited the first upstream task whose barrier is missing, as {@code OPERATOR/INSTANCE}
   */
  record AligningJson(int blockedChannels, int inputChannels, String awaited) {}

  /**
   * The answer of {@code GET /jobs/{job}/checkpoints}.
   *
   * @param checkpoints the checkpoints, newest first. Each element is either a {@link
   *     CheckpointJson} or its serialized form from the cache
   */
  record CheckpointListJson(
      CountsJson counts, CheckpointSummary summary, List<Object> checkpoints) {
    static CheckpointListJson of(
        ClusterState state, JobState job, LiveProgress live, JsonCache kept, int limit) {
      List<Object> rows = new ArrayList<>();
      for (CheckpointState checkpoint : job.checkpoints().descendingValues()) {
        if (rows.size() == limit) {
          break;
        }
        Inputs inputs = Inputs.of(job, checkpoint, false);
        rows.add(
            isSettled(checkpoint)
                ? kept.of(SETTLED, "row of " + checkpoint.id() + " of " + job.id(), inputs)
                : CheckpointJson.of(inputs, state.elapsedMillis(), live));
      }
      return new CheckpointListJson(CountsJson.of(job), CheckpointSummary.of(job), rows);
    }
  }

  /**
   * Returns whether the checkpoint's JSON depends only on the replicated state, and not on the
   * clock or on heartbeats. Such JSON can be cached.
   */
  static boolean isSettled(CheckpointState checkpoint) {
    return !checkpoint.status().isUnfinished() && checkpoint.acks() == checkpoint.taskCount();
  }

  private static final LiveProgress NOTHING_LIVE = new LiveProgress();

  /** Builds the cacheable JSON of a checkpoint for which {@link #isSettled} is true. */
  static final JsonCache.View<Inputs> SETTLED =
      new JsonCache.View<>(inputs -> of(inputs, 0, NOTHING_LIVE));

  /**
   * The objects of the replicated state from which a checkpoint's JSON is built.
   *
   * @param now the job's current graph
   * @param placement the agent of each task in the attempt that took the checkpoint, or null if
   *     that is no longer known
   * @param detailed whether the tasks are listed individually
   */
  record Inputs(
      JobId job,
      JobGraph now,
      JobScale scale,
      JobVersions versions,
      CheckpointState checkpoint,
      @Nullable List<Placement> placement,
      Boolean detailed)
      implements JsonCache.Inputs {
    static Inputs of(JobState job, CheckpointState checkpoint, boolean detailed) {
      AttemptState attempt = job.attempt();
      boolean same = attempt != null && attempt.number().equals(checkpoint.attempt());
      return new Inputs(
          job.id(),
          job.spec().graph(),
          job.scale(),
          job.versions(),
          checkpoint,
          same && attempt != null ? attempt.placement() : null,
          detailed);
    }

    JobGraph graph() {
      return versions.graphOf(checkpoint.attempt(), scale, now);
    }

    String agentOf(int task) {
      return placement == null ? "" : placement.get(task).agent().value();
    }
  }

  /** Returns the current view of a checkpoint. */
  static CheckpointJson of(Inputs inputs, long elapsedMillis, LiveProgress live) {
    CheckpointState checkpoint = inputs.checkpoint();
    boolean unfinished = checkpoint.status().isUnfinished();
    long durationMillis =
        unfinished
            ? elapsedMillis - checkpoint.requestedElapsedMillis()
            : checkpoint.durationMillis();
    long uploadedBytes =
        checkpoint.tally().stats().uploadedBytes()
            + (unfinished ? underWay(inputs.job(), checkpoint, live) : 0);
    SnapshotStats slowest = checkpoint.tally().stats();
    return new CheckpointJson(
        checkpoint.id().value(),
        checkpoint.kind().name(),
        checkpoint.shownStatus().name(),
        checkpoint.attempt().value(),
        checkpoint.base().value(),
        checkpoint.requestedWallMillis(),
        durationMillis,
        checkpoint.acks(),
        checkpoint.tally().local(),
        checkpoint.taskCount(),
        uploadedBytes,
        checkpoint.tally().stateBytes(),
        slowest.alignMillis(),
        slowest.localMillis(),
        slowest.uploadMillis(),
        slowest.overtakenBytes(),
        reason(checkpoint),
        checkpoint.cause() == null ? null : CauseJson.of(inputs.graph(), checkpoint.cause()),
        checkpoint.savepoint() == null ? null : checkpoint.savepoint().name(),
        checkpoint.salvage().isEmpty() ? null : checkpoint.salvage(),
        SlowestJson.of(inputs),
        FlinkNames.of(checkpoint, durationMillis, uploadedBytes, reason(checkpoint)),
        inputs.detailed() ? rows(inputs, live) : checkpoint.taskCount());
  }

  private static String reason(CheckpointState checkpoint) {
    if (checkpoint.abort() == null) {
      return "";
    }
    String name = checkpoint.abort().name();
    return checkpoint.detail().isEmpty() ? name : name + ": " + checkpoint.detail();
  }

  private static long underWay(JobId job, CheckpointState checkpoint, LiveProgress live) {
    long bytes = 0;
    for (int task = 0; task < checkpoint.taskCount(); task++) {
      if (!checkpoint.isAcked(task)) {
        bytes += live.uploaded(job, checkpoint.id(), task);
      }
    }
    return bytes;
  }

  private static List<TaskJson> rows(Inputs inputs, LiveProgress live) {
    JobGraph graph = inputs.graph();
    CheckpointState checkpoint = inputs.checkpoint();
    BarrierDelays delays = new BarrierDelays(graph, checkpoint);
    List<TaskJson> rows = new ArrayList<>();
    for (int task = 0; task < checkpoint.taskCount(); task++) {
      TaskProgress progress = checkpoint.tasks().get(task);
      if (progress != null || checkpoint.status().isUnfinished()) {
        rows.add(row(inputs, graph, task, progress, live, delays));
        // Otherwise the task never reported, or its details have been dropped from the checkpoint
        // history.
      }
    }
    return rows;
  }

  private static TaskJson row(
      Inputs inputs,
      JobGraph graph,
      int task,
      @Nullable TaskProgress progress,
      LiveProgress live,
      BarrierDelays delays) {
    JobId job = inputs.job();
    CheckpointState checkpoint = inputs.checkpoint();
    boolean acked = progress != null && progress.isAcked();
    SnapshotStats stats = progress == null ? SnapshotStats.NONE : progress.stats();
    return new TaskJson(
        task,
        graph.operatorOf(task).id(),
        graph.instanceOf(task),
        inputs.agentOf(task),
        progress == null ? "PENDING" : progress.phase().name(),
        since(checkpoint, progress),
        delays.millis(task),
        stats.alignMillis(),
        stats.localMillis(),
        stats.uploadMillis(),
        acked ? stats.uploadedBytes() : live.uploaded(job, checkpoint.id(), task),
        progress == null || progress.handle() == null ? 0 : progress.handle().stateBytes(),
        progress == null ? aligning(job, graph, checkpoint.id(), task, live) : null,
        acked ? "" : live.trouble(job, checkpoint.id(), task));
  }

  private static @Nullable AligningJson aligning(
      JobId job, JobGraph graph, CheckpointId checkpoint, int task, LiveProgress live) {
    return live.alignment(job, checkpoint, task)
        .filter(alignment -> graph.hasTask(alignment.awaitedTask()))
        .map(
            alignment ->
                new AligningJson(
                    alignment.blockedChannels(),
                    alignment.inputChannels(),
                    graph.taskName(alignment.awaitedTask())))
        .orElse(null);
  }

  /**
   * Returns when the task entered its current phase. The first phase, PENDING, begins when the
   * checkpoint is requested.
   */
  private static @Nullable Long since(CheckpointState checkpoint, @Nullable TaskProgress progress) {
    if (progress == null) {
      return checkpoint.requestedWallMillis();
    }
    return progress.sinceWallMillis() == 0 ? null : (Long) progress.sinceWallMillis();
  }
}
