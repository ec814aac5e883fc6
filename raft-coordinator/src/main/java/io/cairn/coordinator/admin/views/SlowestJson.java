package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.state.graph.JobGraph;
import java.util.EnumSet;
import org.jspecify.annotations.Nullable;

/** Finds the task that a checkpoint is waiting for, or that took longest. */
final class SlowestJson {
  private SlowestJson() {}

  /** The stages of a task's snapshot, in order. */
  enum Stage {
    /** The task is still waiting for a barrier. */
    BARRIER,
    /** The task aligns its inputs, from the first barrier to the last. */
    ALIGNMENT,
    /** The snapshot is written to the agent's disk. */
    LOCAL,
    /** The snapshot is uploaded to the blob store. */
    UPLOAD
  }

  /**
   * Returns the slowest task, or null if nothing is known about the checkpoint's tasks any more.
   */
  static CheckpointInfo.@Nullable Slowest of(CheckpointJson.Inputs inputs) {
    CheckpointState checkpoint = inputs.checkpoint();
    boolean unfinished = checkpoint.status().isUnfinished();
    int slowest = -1;
    long most = -1;
    for (int task = 0; task < checkpoint.taskCount(); task++) {
      TaskProgress progress = checkpoint.tasks().get(task);
      long weight = unfinished ? missing(progress) : spent(progress);
      if (weight > most) {
        slowest = task;
        most = weight;
      }
    }
    JobGraph graph = inputs.graph();
    if (most <= 0 || !graph.hasTask(slowest)) {
      return null;
    }
    TaskProgress progress = checkpoint.tasks().get(slowest);
    Stage part = unfinished ? doing(progress) : longest(progress);
    return new CheckpointInfo.Slowest(
        slowest,
        graph.operatorOf(slowest).id(),
        graph.instanceOf(slowest),
        inputs.agentOf(slowest),
        part.name(),
        unfinished || progress == null ? 0 : millis(progress.stats(), part));
  }

  /** Returns how many stages the task has yet to finish. */
  private static long missing(@Nullable TaskProgress progress) {
    return progress == null
        ? Stage.values().length
        : progress.isAcked() ? 0 : EnumSet.range(doing(progress), Stage.UPLOAD).size();
  }

  private static Stage doing(@Nullable TaskProgress progress) {
    if (progress == null) {
      return Stage.BARRIER;
    }
    return switch (progress.phase()) {
      case STARTED -> Stage.LOCAL;
      default -> Stage.UPLOAD;
    };
  }

  private static long spent(@Nullable TaskProgress progress) {
    SnapshotStats stats = progress == null ? SnapshotStats.NONE : progress.stats();
    return stats.alignMillis() + stats.localMillis() + stats.uploadMillis();
  }

  private static Stage longest(@Nullable TaskProgress progress) {
    Stage longest = Stage.UPLOAD;
    SnapshotStats stats = progress == null ? SnapshotStats.NONE : progress.stats();
    for (Stage part : Stage.values()) {
      longest = millis(stats, part) > millis(stats, longest) ? part : longest;
    }
    return longest;
  }

  private static long millis(SnapshotStats stats, Stage part) {
    return switch (part) {
      case BARRIER -> 0;
      case ALIGNMENT -> stats.alignMillis();
      case LOCAL -> stats.localMillis();
      case UPLOAD -> stats.uploadMillis();
    };
  }
}
