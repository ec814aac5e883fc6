package io.cairn.coordinator.state.model;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.CheckpointTally;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentSet;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.snapshot.TaskRows;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.value.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What explains an aborted or slow checkpoint after the {@link History} has dropped it. It does not
 * depend on the job, whose graph may change.
 *
 * @param tasks the task that caused an abort, and those that were most to blame
 * @param path the critical path of a completed checkpoint
 */
public record CheckpointDigest(
    @Field(1) CheckpointId id,
    @Field(2) CheckpointKind kind,
    @Field(3) Attempt attempt,
    @Field(4) CheckpointId base,
    @Field(5) long requestedWallMillis,
    @Field(6) long durationMillis,
    @Field(7) int taskCount,
    @Field(8) int acks,
    @Field(9) int local,
    @Field(10) long stateBytes,
    @Field(11) SnapshotStats stats,
    @Field({12, 13, 14, 15, 18}) @Nullable AbortCause cause,
    @Field(16) List<NotableTask> tasks,
    @Field(value = 17, level = SinceLevel.CRITICAL_PATHS) List<PathStep> path) {

  /** The numbers of a digest, or those of one of its tasks, take at most this in a snapshot. */
  private static final int FIXED_BYTES = 190;

  private static final int STEP_BYTES = 40;

  /** The digest keeps the rows of so many of the slowest tasks. */
  private static final int SLOWEST_TASKS = 2;

  /** Returns the time from the request until the slowest sink had committed. */
  public long totalMillis() {
    boolean commits = !path.isEmpty() && path.get(path.size() - 1).phase() == PathStep.Phase.COMMIT;
    return durationMillis + (commits ? path.get(path.size() - 1).millis() : 0);
  }

  /** Returns a copy whose last step is the longest commit of the checkpoint so far. */
  CheckpointDigest withCommitOf(JobState job, CheckpointState checkpoint) {
    List<PathStep> steps = new ArrayList<>(path);
    steps.removeIf(step -> step.phase() == PathStep.Phase.COMMIT);
    steps.add(CriticalPath.of(job, checkpoint).commit());
    return new CheckpointDigest(
        id,
        kind,
        attempt,
        base,
        requestedWallMillis,
        durationMillis,
        taskCount,
        acks,
        local,
        stateBytes,
        stats,
        cause,
        tasks,
        steps);
  }

  /** Returns the step that took at least half of a completed checkpoint's time, if there is one. */
  String slowStep() {
    long half = cause == null ? durationMillis / 2 : Long.MAX_VALUE;
    if (stats.alignMillis() > half) {
      return "alignment";
    }
    return stats.localMillis() > half ? "snapshot" : stats.uploadMillis() > half ? "upload" : "";
  }

  /**
   * One task of the checkpoint.
   *
   * @param phase the name of its snapshot's phase, or PENDING if it has not reported
   */
  public record NotableTask(
      @Field(1) int task,
      @Field(2) String operator,
      @Field(3) int instance,
      @Field(4) String agent,
      @Field(5) String phase,
      @Field(6) long barrierDelayMillis,
      @Field(7) SnapshotStats stats,
      @Field(8) long stateBytes) {}

  /** Copies the list. */
  public CheckpointDigest {
    tasks = List.copyOf(tasks);
    path = List.copyOf(path);
  }

  /**
   * Describes a checkpoint that has just ended.
   *
   * @param job the job before that, when it still had the checkpoint's rows and placement
   * @param withPath whether the cluster's format level can store the path
   */
  public static CheckpointDigest of(JobState job, CheckpointState ended, boolean withPath) {
    CheckpointState open = job.existing(ended.id());
    JobGraph graph = job.graphOf(open);
    BarrierFlow flow = new BarrierFlow(graph, open);
    CriticalPath path = CriticalPath.of(job, ended);
    int guilty = ended.cause() == null ? AbortCause.NO_TASK : ended.cause().task();
    List<NotableTask> tasks =
        Stream.concat(Stream.of(guilty), flow.slowestFirst().stream().limit(SLOWEST_TASKS))
            .filter(graph::hasTask)
            .distinct()
            .map(
                task ->
                    describe(path.step(PathStep.Phase.BARRIER, task, flow.delayMillis(task)), open))
            .toList();
    CheckpointTally tally = ended.tally();
    return new CheckpointDigest(
        ended.id(),
        ended.kind(),
        ended.attempt(),
        ended.base(),
        ended.requestedWallMillis(),
        ended.durationMillis(),
        ended.taskCount(),
        tally.acks(),
        tally.local(),
        tally.stateBytes(),
        tally.stats(),
        ended.cause(),
        tasks,
        withPath ? path.steps() : List.of());
  }

  private static NotableTask describe(PathStep delay, CheckpointState open) {
    TaskProgress row = open.tasks().get(delay.task());
    return new NotableTask(
        delay.task(),
        delay.operator(),
        delay.instance(),
        delay.agent(),
        row == null ? "PENDING" : row.phase().name(),
        delay.millis(),
        row == null ? SnapshotStats.NONE : row.stats(),
        row == null || row.handle() == null ? 0 : row.handle().stateBytes());
  }

  /** Returns the checkpoint as one whose rows and files are gone. */
  public CheckpointState summary() {
    return new CheckpointState(
        id,
        kind,
        attempt,
        base,
        0,
        requestedWallMillis,
        taskCount,
        new RequestContext(new CounterFloors(0, 0), null, false),
        CheckpointStatus.DISCARDED,
        durationMillis,
        cause,
        new CheckpointTally(acks, local, acks, stateBytes, stats),
        TaskRows.empty(),
        SegmentSet.EMPTY,
        new MetadataStamp(cause == null ? 1 : 0, 0),
        null,
        "");
  }

  long bytes() {
    long bytes =
        FIXED_BYTES + (cause == null ? 0L : TimelineEntry.bytesOf(cause.detail(), cause.who()));
    for (NotableTask task : tasks) {
      bytes += FIXED_BYTES + TimelineEntry.bytesOf(task.operator(), task.agent());
    }
    for (PathStep step : path) {
      bytes += STEP_BYTES + TimelineEntry.bytesOf(step.operator(), step.agent());
    }
    return bytes;
  }
}
