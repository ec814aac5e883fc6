package io.cairn.coordinator.state.model;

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
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What explains an aborted or slow checkpoint after the {@link History} has dropped it. It does not
 * depend on the job, whose graph may change.
 *
 * @param tasks the task that caused an abort, and those that took longest in some way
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
    @Field({12, 13, 14, 15}) @Nullable AbortCause cause,
    @Field(16) List<NotableTask> tasks) {

  /** The numbers of a digest, or those of one of its tasks, take at most this in a snapshot. */
  private static final int FIXED_BYTES = 180;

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
  }

  /**
   * Describes a checkpoint that has just ended.
   *
   * @param job the job before that, when it still had the checkpoint's rows and placement
   */
  public static CheckpointDigest of(JobState job, CheckpointState ended) {
    CheckpointState open = job.existing(ended.id());
    JobGraph graph = job.graphOf(open);
    BarrierDelays delays = new BarrierDelays(graph, open);
    IntFunction<SnapshotStats> stats =
        task -> {
          TaskProgress row = open.tasks().get(task);
          return row == null ? SnapshotStats.NONE : row.stats();
        };
    int guilty = ended.cause() == null ? AbortCause.NO_TASK : ended.cause().task();
    List<NotableTask> tasks =
        IntStream.of(
                guilty,
                highest(open, delays::millis),
                highest(open, task -> stats.apply(task).alignMillis()),
                highest(
                    open,
                    task -> stats.apply(task).localMillis() + stats.apply(task).uploadMillis()))
            .filter(graph::hasTask)
            .distinct()
            .mapToObj(task -> describe(job, open, task, delays.millis(task)))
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
        tasks);
  }

  private static int highest(CheckpointState checkpoint, IntToLongFunction millis) {
    int highest = AbortCause.NO_TASK;
    long most = 0;
    for (int task = 0; task < checkpoint.taskCount(); task++) {
      long own = millis.applyAsLong(task);
      highest = own > most ? task : highest;
      most = Math.max(most, own);
    }
    return highest;
  }

  private static NotableTask describe(
      JobState job, CheckpointState open, int task, long delayMillis) {
    JobGraph graph = job.graphOf(open);
    AttemptState attempt = job.attempt();
    TaskProgress row = open.tasks().get(task);
    return new NotableTask(
        task,
        graph.operatorOf(task).id(),
        graph.instanceOf(task),
        attempt != null
                && attempt.number().equals(open.attempt())
                && task < attempt.placement().size()
            ? attempt.placement().get(task).agent().value()
            : "",
        row == null ? "PENDING" : row.phase().name(),
        delayMillis,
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
    return bytes;
  }
}
