package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.coordinator.http.EmbeddedList;
import io.cairn.coordinator.progress.ShownNames;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.state.model.AbortTexts;
import io.cairn.coordinator.state.model.CheckpointDigest;
import io.cairn.coordinator.state.model.JobState;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Describes a checkpoint of which only a {@link CheckpointDigest} is left. */
final class DigestJson {
  private DigestJson() {}

  /** Describes one of the job's slowest checkpoints, with its notable tasks. */
  static CheckpointInfo of(JobState job, CheckpointDigest digest) {
    return of(digest, text -> ShownNames.in(job, text));
  }

  /** Describes it for a list, where the field of the tasks has their number. */
  static CheckpointInfo row(JobState job, CheckpointDigest digest) {
    CheckpointState known = job.checkpoint(digest.id());
    return of(
        digest,
        known == null ? digest.summary() : known,
        text -> ShownNames.in(job, text),
        new EmbeddedList<>(digest.taskCount()));
  }

  static CheckpointInfo of(CheckpointDigest digest, UnaryOperator<String> names) {
    return of(digest, digest.summary(), names, tasks(digest));
  }

  private static CheckpointInfo of(
      CheckpointDigest digest,
      CheckpointState summary,
      UnaryOperator<String> names,
      List<CheckpointInfo.Task> tasks) {
    SnapshotStats stats = digest.stats();
    AbortCause cause = digest.cause();
    PathJson path = PathJson.of(digest.path(), Optional.empty(), names);
    String reason = cause == null ? "" : names.apply(AbortTexts.of(cause));
    return new CheckpointInfo(
        digest.id().value(),
        digest.kind().name(),
        summary.shownStatus().name(),
        digest.attempt().value(),
        digest.base().value(),
        digest.requestedWallMillis(),
        digest.durationMillis(),
        digest.acks(),
        digest.local(),
        digest.taskCount(),
        stats.uploadedBytes(),
        digest.stateBytes(),
        stats.alignMillis(),
        stats.localMillis(),
        stats.uploadMillis(),
        stats.overtakenBytes(),
        reason,
        cause == null ? null : cause(digest, cause, names.apply(cause.detail())),
        null,
        null,
        path.slowest(),
        path.steps(),
        path.blamed(),
        FlinkNames.of(summary, digest.durationMillis(), stats.uploadedBytes(), reason),
        tasks);
  }

  private static CheckpointInfo.Cause cause(
      CheckpointDigest digest, AbortCause cause, String detail) {
    return digest.tasks().stream()
        .filter(task -> task.task() == cause.task())
        .findFirst()
        .map(
            task ->
                new CheckpointInfo.Cause(
                    cause.reason().name(),
                    detail,
                    task.task(),
                    task.operator(),
                    task.instance(),
                    cause.who()))
        .orElse(
            new CheckpointInfo.Cause(cause.reason().name(), detail, null, null, null, cause.who()));
  }

  private static List<CheckpointInfo.Task> tasks(CheckpointDigest digest) {
    return digest.tasks().stream()
        .map(
            task ->
                new CheckpointInfo.Task(
                    task.task(),
                    task.operator(),
                    task.instance(),
                    task.agent(),
                    task.phase(),
                    digest.tasks().indexOf(task),
                    null,
                    task.barrierDelayMillis(),
                    task.stats().alignMillis(),
                    task.stats().localMillis(),
                    task.stats().uploadMillis(),
                    task.stats().uploadedBytes(),
                    task.stateBytes(),
                    null,
                    ""))
        .toList();
  }
}
