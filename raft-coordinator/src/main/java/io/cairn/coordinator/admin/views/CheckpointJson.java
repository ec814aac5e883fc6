package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.CheckpointHistory;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.coordinator.http.EmbeddedList;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.progress.ShownNames;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.BarrierFlow;
import io.cairn.coordinator.state.model.CheckpointDigest;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CriticalPath;
import io.cairn.coordinator.state.model.JobScale;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobVersions;
import io.cairn.coordinator.state.model.PastPlaces;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Describes checkpoints for the HTTP API. */
final class CheckpointJson {
  private CheckpointJson() {}

  private static CheckpointInfo.Cause cause(JobGraph graph, AbortCause cause) {
    boolean named = cause.hasTask() && graph.hasTask(cause.task());
    return new CheckpointInfo.Cause(
        cause.reason().name(),
        ShownNames.in(graph, cause.detail()),
        named ? cause.task() : null,
        named ? graph.operatorOf(cause.task()).id() : null,
        named ? graph.instanceOf(cause.task()) : null,
        cause.who());
  }

  static CheckpointHistory history(
      ClusterState state,
      JobState job,
      LiveProgress live,
      JsonCache kept,
      int limit,
      boolean onlyAborted) {
    List<Object> rows = new ArrayList<>();
    for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
      if (rows.size() == limit) {
        break;
      }
      if (onlyAborted
          ? checkpoint.abort() == null
          : checkpoint.wasCompleted() && !job.holdsState(checkpoint)) {
        continue;
      }
      Inputs inputs = Inputs.of(job, checkpoint, false);
      rows.add(
          isSettled(checkpoint)
              ? kept.of(SETTLED, "row of " + checkpoint.id() + " of " + job.id(), inputs)
              : CheckpointJson.of(inputs, state.elapsedMillis(), live));
    }
    return new CheckpointHistory(
        JobJson.counts(job), CheckpointSummary.of(job), new EmbeddedList<>(rows));
  }

  /** Returns the slowest checkpoint of each recent period, the slowest of all first. */
  static CheckpointHistory slowest(JobState job, int limit) {
    return new CheckpointHistory(
        JobJson.counts(job),
        CheckpointSummary.of(job),
        job.timings().slowest().stream()
            .sorted(Comparator.comparingLong(CheckpointDigest::totalMillis).reversed())
            .limit(limit)
            .map(digest -> DigestJson.row(job, digest))
            .toList());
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
   * @param past the same for an attempt that has been replaced, or null
   * @param detailed whether the tasks are listed individually
   */
  record Inputs(
      JobId job,
      JobGraph now,
      JobScale scale,
      JobVersions versions,
      CheckpointState checkpoint,
      @Nullable List<Placement> placement,
      PastPlaces.@Nullable OfAttempt past,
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
          job.counters().places().of(checkpoint.attempt()),
          detailed);
    }

    JobGraph graph() {
      return versions.graphOf(checkpoint.attempt(), scale, now);
    }

    String agentOf(int task) {
      if (placement != null) {
        return placement.get(task).agent().value();
      }
      return past == null ? "" : past.agentOf(task);
    }
  }

  /** Returns the current view of a checkpoint. */
  static CheckpointInfo of(Inputs inputs, long elapsedMillis, LiveProgress live) {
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
    JobGraph graph = inputs.graph();
    CriticalPath critical = new CriticalPath(graph, checkpoint, inputs::agentOf);
    PathJson path =
        PathJson.of(critical.steps(), critical.awaited(), text -> ShownNames.in(graph, text));
    return new CheckpointInfo(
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
        reason(inputs),
        checkpoint.cause() == null ? null : cause(inputs.graph(), checkpoint.cause()),
        checkpoint.savepoint() == null ? null : checkpoint.savepoint().name(),
        checkpoint.salvage().isEmpty() ? null : checkpoint.salvage(),
        path.slowest(),
        path.steps(),
        path.blamed(),
        FlinkNames.of(checkpoint, durationMillis, uploadedBytes, reason(inputs)),
        // In a list of checkpoints, the field has the number of tasks instead of the tasks.
        inputs.detailed() ? rows(inputs, live) : new EmbeddedList<>(checkpoint.taskCount()));
  }

  private static String reason(Inputs inputs) {
    CheckpointState checkpoint = inputs.checkpoint();
    if (checkpoint.abort() == null) {
      return "";
    }
    String name = checkpoint.abort().name();
    return checkpoint.detail().isEmpty()
        ? name
        : name + ": " + ShownNames.in(inputs.graph(), checkpoint.detail());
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

  private static List<CheckpointInfo.Task> rows(Inputs inputs, LiveProgress live) {
    JobGraph graph = inputs.graph();
    CheckpointState checkpoint = inputs.checkpoint();
    if (checkpoint.tasks().size() < checkpoint.acks()) {
      return List.of(); // The history has dropped the rows.
    }
    BarrierFlow flow = new BarrierFlow(graph, checkpoint);
    List<Integer> slowest = flow.slowestFirst();
    return IntStream.range(0, slowest.size())
        .mapToObj(rank -> row(inputs, graph, slowest.get(rank), rank, live, flow))
        .sorted(Comparator.comparingInt(CheckpointInfo.Task::task))
        .toList();
  }

  private static CheckpointInfo.Task row(
      Inputs inputs, JobGraph graph, int task, int rank, LiveProgress live, BarrierFlow flow) {
    JobId job = inputs.job();
    CheckpointState checkpoint = inputs.checkpoint();
    TaskProgress progress = checkpoint.tasks().get(task);
    boolean acked = progress != null && progress.isAcked();
    SnapshotStats stats = progress == null ? SnapshotStats.NONE : progress.stats();
    return new CheckpointInfo.Task(
        task,
        graph.operatorOf(task).id(),
        graph.instanceOf(task),
        inputs.agentOf(task),
        progress == null ? "PENDING" : progress.phase().name(),
        rank,
        since(checkpoint, progress),
        flow.delayMillis(task),
        stats.alignMillis(),
        stats.localMillis(),
        stats.uploadMillis(),
        acked ? stats.uploadedBytes() : live.uploaded(job, checkpoint.id(), task),
        progress == null || progress.handle() == null ? 0 : progress.handle().stateBytes(),
        progress == null ? aligning(job, graph, checkpoint.id(), task, live) : null,
        acked ? "" : live.trouble(job, checkpoint.id(), task));
  }

  private static CheckpointInfo.@Nullable Aligning aligning(
      JobId job, JobGraph graph, CheckpointId checkpoint, int task, LiveProgress live) {
    return live.alignment(job, checkpoint, task)
        .filter(alignment -> graph.hasTask(alignment.awaitedTask()))
        .map(
            alignment ->
                new CheckpointInfo.Aligning(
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
