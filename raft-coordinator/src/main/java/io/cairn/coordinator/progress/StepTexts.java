package io.cairn.coordinator.progress;

import io.cairn.coordinator.state.model.PathStep;

/**
 * Words the steps of a checkpoint for people. Alarms, commands and the dashboard all use these
 * texts.
 */
public final class StepTexts {
  private StepTexts() {}

  /** Returns a noun phrase, such as {@code the snapshot of count/1}. */
  public static String of(PathStep step) {
    String task = step.hasTask() ? step.operator() + "/" + step.instance() : "other tasks";
    return switch (step.phase()) {
      case LOG -> "the coordinators' Raft log";
      case BARRIER -> "the records before the barrier at " + task;
      case LOCAL -> "the snapshot of " + task;
      case UPLOAD -> "the upload of " + task + " to the blob store";
      case METADATA -> "the write of the metadata to the blob store";
      case COMMIT -> "the commit of " + task;
    };
  }

  /**
   * Returns the phrase for a step that has not ended. A task reports nothing before its snapshot.
   */
  public static String ofAwaited(PathStep step) {
    return step.phase() == PathStep.Phase.BARRIER
        ? "the barrier or the snapshot of " + step.operator() + "/" + step.instance()
        : of(step);
  }

  /** Returns what would make a phase shorter. */
  static String cure(PathStep.Phase phase) {
    return switch (phase) {
      case LOG -> "give the coordinators faster disks or more processor time";
      case BARRIER -> "make that operator chain faster or raise its parallelism";
      case LOCAL -> "make that operator's snapshot faster or its operator state smaller";
      case UPLOAD, METADATA -> "use a blob store with faster writes, such as HDFS";
      case COMMIT -> "look at the load of that sink's store";
    };
  }
}
