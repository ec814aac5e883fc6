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
import io.cairn.coordinator.checkpoint.state.Placement;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.leader.LiveProgress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint in an answer.
 *
 * @param base the checkpoint it builds on; 0: it is full
 * @param requestedAt milliseconds since 1970, by the leader's clock
 * @param durationMillis from the request to the end, or to now, in time that a leader measured
 * @param acks tasks that have acknowledged
 * @param local tasks whose snapshot is on their agent's disk
 * @param taskCount tasks of the job
 * @param uploadedBytes those of the acks, and on the leader those of uploads under way
 * @param maxAlignMillis longest alignment of a task that has acknowledged; so the next two
 * @param maxLocalMillis longest local stage, from the barrier on
 * @param maxUploadMillis longest upload, beside the processing
 * @param overtakenBytes of records that barriers have overtaken: part of the state
 * @param reason of an abort in words, else empty
 * @param cause of an abort in fields, else absent
 * @param savepoint its name, when it is a savepoint, else absent
 * @param salvage why its attempt was over before all of its acks were in, if it was, else absent
 * @param slowest the task that it waits or waited for; absent when not known
 * @param flink the same under Flink's names
 * @param tasks in a list the number of tasks again; in the answer about one checkpoint a row per
 *     task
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
   * Why it was aborted.
   *
   * @param task null when no single task caused it
   * @param who a person, else empty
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
   * A task's part.
   *
   * @param since it is in this phase, in milliseconds since 1970 by the leader's clock; null when
   *     it has acknowledged
   * @param aligning the barriers that it waits for, when it was heard to wait; on the leader only
   */
  public record TaskJson(
      int task,
      String operator,
      int instance,
      String agent,
      String phase,
      @Nullable Long since,
      long alignMillis,
      long localMillis,
      long uploadMillis,
      long uploadedBytes,
      long stateBytes,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable AligningJson aligning,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String trouble) {}

  /**
   * What a task waits for.
   *
   * @param blockedChannels of its inputs: the barrier has come, they are not read until all have
   * @param inputChannels that it has
   * @param awaited the first that has not sent its barrier, as {@code OPERATOR/INSTANCE}
   */
  record AligningJson(int blockedChannels, int inputChannels, String awaited) {}

  /**
   * The answer of {@code GET /jobs/{job}/checkpoints}.
   *
   * @param checkpoints newest first: views, or such as JSON that is kept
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
        Parts parts = Parts.of(job, checkpoint, false);
        rows.add(
            isSettled(checkpoint)
                ? kept.of(SETTLED, "row of " + checkpoint.id() + " of " + job.id(), parts)
                : CheckpointJson.of(parts, state.elapsedMillis(), live));
      }
      return new CheckpointListJson(CountsJson.of(job), CheckpointSummary.of(job), rows);
    }
  }

  /** Whether nothing but parts of the state has a say: no clock, and nothing that lives. */
  static boolean isSettled(CheckpointState checkpoint) {
    return !checkpoint.status().isUnfinished() && checkpoint.acks() == checkpoint.taskCount();
  }

  private static final LiveProgress NOTHING_LIVE = new LiveProgress();

  /** A checkpoint that {@link #isSettled}. */
  static final JsonCache.View<Parts> SETTLED =
      new JsonCache.View<>(parts -> of(parts, 0, NOTHING_LIVE));

  /**
   * All of the state that the view is made of.
   *
   * @param now the job's graph
   * @param placement of the attempt that took it; null when it is not kept
   * @param detailed whether the tasks are shown
   */
  record Parts(
      JobId job,
      JobGraph now,
      JobScale scale,
      CheckpointState checkpoint,
      @Nullable List<Placement> placement,
      Boolean detailed)
      implements JsonCache.Parts {
    static Parts of(JobState job, CheckpointState checkpoint, boolean detailed) {
      AttemptState attempt = job.attempt();
      boolean same = attempt != null && attempt.number().equals(checkpoint.attempt());
      return new Parts(
          job.id(),
          job.spec().graph(),
          job.scale(),
          checkpoint,
          same && attempt != null ? attempt.placement() : null,
          detailed);
    }

    JobGraph graph() {
      return scale.graphOf(checkpoint.attempt(), now);
    }

    String agentOf(int task) {
      return placement == null ? "" : placement.get(task).agent().value();
    }
  }

  /** As it is now. */
  static CheckpointJson of(Parts parts, long elapsedMillis, LiveProgress live) {
    CheckpointState checkpoint = parts.checkpoint();
    boolean unfinished = checkpoint.status().isUnfinished();
    long durationMillis =
        unfinished
            ? elapsedMillis - checkpoint.requestedElapsedMillis()
            : checkpoint.durationMillis();
    long uploadedBytes =
        checkpoint.tally().stats().uploadedBytes()
            + (unfinished ? underWay(parts.job(), checkpoint, live) : 0);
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
        checkpoint.cause() == null ? null : CauseJson.of(parts.graph(), checkpoint.cause()),
        checkpoint.savepoint() == null ? null : checkpoint.savepoint().name(),
        checkpoint.salvage().isEmpty() ? null : checkpoint.salvage(),
        SlowestJson.of(parts),
        FlinkNames.of(checkpoint, durationMillis, uploadedBytes, reason(checkpoint)),
        parts.detailed() ? rows(parts, live) : checkpoint.taskCount());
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

  private static List<TaskJson> rows(Parts parts, LiveProgress live) {
    JobGraph graph = parts.graph();
    CheckpointState checkpoint = parts.checkpoint();
    List<TaskJson> rows = new ArrayList<>();
    for (int task = 0; task < checkpoint.taskCount(); task++) {
      TaskProgress progress = checkpoint.tasks().get(task);
      if (progress != null || checkpoint.status().isUnfinished()) {
        rows.add(row(parts, graph, task, progress, live));
      } // else it never reported, or its row was dropped with age
    }
    return rows;
  }

  private static TaskJson row(
      Parts parts, JobGraph graph, int task, @Nullable TaskProgress progress, LiveProgress live) {
    JobId job = parts.job();
    CheckpointState checkpoint = parts.checkpoint();
    boolean acked = progress != null && progress.isAcked();
    SnapshotStats stats = progress == null ? SnapshotStats.NONE : progress.stats();
    return new TaskJson(
        task,
        graph.operatorOf(task).id(),
        graph.instanceOf(task),
        parts.agentOf(task),
        progress == null ? "PENDING" : progress.phase().name(),
        since(checkpoint, progress),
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

  /** PENDING it is from the request on. */
  private static @Nullable Long since(CheckpointState checkpoint, @Nullable TaskProgress progress) {
    if (progress == null) {
      return checkpoint.requestedWallMillis();
    }
    return progress.sinceWallMillis() == 0 ? null : (Long) progress.sinceWallMillis();
  }
}
