package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.Editable;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.Hash64;
import io.cairn.coordinator.checkpoint.value.Hashed;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.checkpoint.value.NotStored;
import io.cairn.coordinator.checkpoint.value.Reserved;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One job with its newest attempt and its checkpoints.
 *
 * @param id allocated at its submission
 * @param spec what it is
 * @param specHash hash of the specification, computed once
 * @param status where it stands
 * @param reason why it last failed or ended; empty when it never did
 * @param draining whether a person asked for DRAIN
 * @param attempt the newest attempt; null before the first
 * @param budget of restarts
 * @param counters ids allocated, and totals
 * @param newestCompleted the newest COMPLETED checkpoint; it is always retained
 * @param checkpoints unfinished, retained and history, by id
 * @param files needed and condemned segments
 * @param schedule the settings in force; those of the specification are only the first ones
 * @param savepoints the one it is to stop with, the one it began from, and its parallelism
 * @param badRecords what people have chosen for the bad records of its operators, by operator
 */
@Editable
@Field(4)
@Reserved("19 to 21, 23 to 27, 29 to 39, 45 to 49")
public record JobState(
    @Field(1) JobId id,
    @Field(2) JobSpec spec,
    @NotStored("computed from the spec") long specHash,
    @Field(3) JobStatus status,
    @Field(4) String reason,
    @Field(5) boolean draining,
    @NotStored("a record of its own follows") @Nullable AttemptState attempt,
    @Field({6, 7}) RestartBudget budget,
    @Field JobCounters counters,
    @Field(13) CheckpointId newestCompleted,
    @NotStored("records of their own follow") Checkpoints checkpoints,
    @NotStored("computed from the checkpoints and the records of segments") JobFiles files,
    @Field CheckpointSchedule schedule,
    @Field JobSavepoints savepoints,
    @Field(value = 50, level = 7) List<BadRecordOverride> badRecords)
    implements Hashed, JobStateEdit.With {

  public static JobState submitted(JobId id, JobSpec spec) {
    return new JobState(
        id,
        spec,
        spec.computeHash(),
        JobStatus.SUBMITTED,
        "",
        false,
        null,
        RestartBudget.FRESH,
        JobCounters.ZERO,
        CheckpointId.NONE,
        Checkpoints.EMPTY,
        JobFiles.EMPTY,
        CheckpointSchedule.of(spec.policy()),
        JobSavepoints.NONE,
        List.of());
  }

  /** The policy in force now; that of the specification is the one the job was submitted with. */
  public CheckpointPolicy policy() {
    return schedule.policy();
  }

  /** What parallelism it is to have, and had; that of now is in the specification. */
  public JobScale scale() {
    return savepoints.scale();
  }

  /** The graph that a checkpoint was taken with: the job may have been rescaled since. */
  public JobGraph graphOf(CheckpointState checkpoint) {
    return scale().graphOf(checkpoint.attempt(), spec.graph());
  }

  /** Number of the newest attempt; NONE before the first. */
  public Attempt attemptNumber() {
    return counters.lastAttempt();
  }

  /** Whether the number is that of an attempt that is deployed now. */
  public boolean isLiveAttempt(Attempt number) {
    return attempt != null && attempt.status().isLive() && attempt.number().equals(number);
  }

  /** The checkpoint, or null when it never was or its history row is gone. */
  public @Nullable CheckpointState checkpoint(CheckpointId checkpointId) {
    return checkpoints.get(checkpointId);
  }

  /** The checkpoint, which the caller knows to be there. */
  public CheckpointState existing(CheckpointId checkpointId) {
    return Objects.requireNonNull(checkpoints.get(checkpointId));
  }

  /** REQUESTING, EXECUTING and COMMITTING ones, ascending. */
  public List<CheckpointState> unfinished() {
    return withStatus(CheckpointStatus::isUnfinished);
  }

  /** COMPLETED ones, ascending: those that are retained, and the savepoints. */
  public List<CheckpointState> completed() {
    return withStatus(status -> status == CheckpointStatus.COMPLETED);
  }

  /** COMPLETED ones that are no savepoint, ascending: as many as the policy retains. */
  public List<CheckpointState> retained() {
    return completed().stream().filter(checkpoint -> !checkpoint.kind().isSavepoint()).toList();
  }

  /** Number of unfinished ones that count for the policy: all but a SAVEPOINT. */
  public int unfinishedProgress() {
    int count = 0;
    for (CheckpointState open : unfinished()) {
      count += open.kind().isProgress() ? 1 : 0;
    }
    return count;
  }

  /** SUBSUMED and ABORTED ones, ascending: their metadata, if any, is to be deleted. */
  public List<CheckpointState> discardable() {
    return withStatus(
        status -> status == CheckpointStatus.SUBSUMED || status == CheckpointStatus.ABORTED);
  }

  /** Every id up to this one is decided. */
  public CheckpointId settled() {
    List<CheckpointState> open = unfinished();
    return open.isEmpty()
        ? counters.lastCheckpoint()
        : new CheckpointId(open.get(0).id().value() - 1);
  }

  /** None of them DISCARDED. */
  private List<CheckpointState> withStatus(Predicate<CheckpointStatus> wanted) {
    List<CheckpointState> found = new ArrayList<>();
    for (CheckpointState checkpoint : checkpoints.live().values()) {
      if (wanted.test(checkpoint.status())) {
        found.add(checkpoint);
      }
    }
    return found;
  }

  public JobState withScale(JobScale now) {
    return withSavepoints(savepoints.withScale(now));
  }

  /** Returns a copy with another reason, and with the wall-clock time at which it arose. */
  public JobState withReasonAt(String now, long wallMillis) {
    return with()
        .reason(now)
        .counters(counters.withReasonWallMillis(now.isEmpty() ? 0 : wallMillis))
        .done();
  }

  @Override
  public JobState withSpec(JobSpec now) {
    return with().spec(now).specHash(now.computeHash()).done();
  }

  JobState withStatusSince(long wallMillis) {
    return counters.statusSinceWallMillis() == wallMillis
        ? this
        : withCounters(counters.withStatusSinceWallMillis(wallMillis));
  }

  public JobState with(CheckpointState checkpoint) {
    return withCheckpoints(checkpoints.plus(checkpoint));
  }

  @Override
  public long stateHash() {
    Hash64 hash = Hash64.of("job").add(id.value()).add(specHash).add(status.code()).add(reason);
    hash.add(draining).add(attempt == null ? 0 : attempt.stateHash());
    hash.add(budget.failuresInRow()).add(budget.notBeforeElapsedMillis());
    counters.addTo(hash);
    hash.add(newestCompleted.value()).add(checkpoints.sum()).add(files.condemned().sum());
    if (files.missing().size() > 0) {
      hash.add("missing").add(files.missing().sum());
    }
    if (!schedule.equals(CheckpointSchedule.of(spec.policy()))) {
      schedule.addTo(hash);
    }
    savepoints.addTo(hash);
    for (BadRecordOverride override : badRecords) {
      override.addTo(hash);
    }
    return hash.end();
  }
}
