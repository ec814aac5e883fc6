package io.cairn.coordinator.state.model;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.JobFiles;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.HashedWithTexts;
import io.cairn.coordinator.state.failure.RestartBudget;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.Editable;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.NotStored;
import io.cairn.coordinator.state.value.Reserved;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One job with its newest {@linkplain Attempt attempt} and its checkpoints.
 *
 * @param id the id that it got at its submission
 * @param spec the job's specification
 * @param specHash the hash of the specification, which is computed once
 * @param status the job's status
 * @param reason why it last failed, restarted or ended; empty if it has never done so
 * @param draining whether a user has asked the job to stop as if its input had ended
 * @param attempt the newest attempt, or null before the first
 * @param budget how many attempts have failed in a row, and when the next attempt is due
 * @param counters the newest attempt number and the totals
 * @param checkpoints the checkpoints and their files, which only the protocol changes
 * @param schedule the checkpoint settings in force; the specification holds only the initial ones
 * @param savepoints the savepoint or checkpoint that the job started from, any request to stop with
 *     a savepoint, and the state of its rescaling
 * @param badRecords the users' overrides of what operators do with records that they fail to
 *     process. The list is sorted by operator
 * @param versions the upgrades of the job, and the specifications that it had before them
 * @param scaling what automatic scaling remembers
 * @param listOwner who has last set the job's list; empty if that is unknown, or there is no list
 * @param timings the interval for its commit goal, and its slowest checkpoints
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
    @Field RestartBudget budget,
    @Field JobCounters counters,
    @Field JobCheckpoints checkpoints,
    @Field CheckpointSchedule schedule,
    @Field JobSavepoints savepoints,
    @Field(value = 50, level = 7) List<BadRecordOverride> badRecords,
    @Field(value = 52, level = 11, sparse = true) JobVersions versions,
    @Field(value = 53, level = 12, sparse = true) Scaling scaling,
    @Field(value = 61, level = RuleLevel.LIST_OWNERS) String listOwner,
    @Field(value = 65, level = SinceLevel.CRITICAL_PATHS, sparse = true) CheckpointTimings timings)
    implements HashedWithTexts, JobStateEdit.With {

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
        JobCheckpoints.EMPTY,
        CheckpointSchedule.of(spec.policy()),
        JobSavepoints.NONE,
        List.of(),
        JobVersions.NONE,
        Scaling.NONE,
        "",
        CheckpointTimings.NONE);
  }

  /**
   * Returns the policy in force. The specification has the policy with which the job was submitted.
   */
  public JobSettings policy() {
    return schedule.policy();
  }

  /** Returns the newest checkpoint id that was allocated. */
  public CheckpointId lastCheckpoint() {
    return checkpoints.lastId();
  }

  /** Returns the newest COMPLETED checkpoint. It is always retained. */
  public CheckpointId newestCompleted() {
    return checkpoints.newestCompleted();
  }

  /** Returns the snapshot files that are needed, and those that are waiting to be deleted. */
  public JobFiles files() {
    return checkpoints.files();
  }

  /** Returns the cluster's elapsed time at which a checkpoint times out. */
  public long deadlineElapsedMillis(CheckpointState open) {
    long deadline = open.requestedElapsedMillis() + policy().get(Setting.TIMEOUT_MILLIS);
    return deadline < 0 ? Long.MAX_VALUE : deadline;
  }

  /** Returns the pool in which the job's tasks are placed. */
  public String pool() {
    return policy().pool();
  }

  /**
   * Returns the parallelism that a user has requested, and the parallelisms that the job had
   * earlier.
   */
  public JobScale scale() {
    return savepoints.scale();
  }

  /** Returns the graph with which a checkpoint was taken. The job may have another one by now. */
  public JobGraph graphOf(CheckpointState checkpoint) {
    return graphOf(checkpoint.attempt());
  }

  /**
   * Returns the graph of the newest attempt, or of an attempt whose checkpoints are still known.
   */
  public JobGraph graphOf(Attempt number) {
    return versions.graphOf(number, scale(), spec.graph());
  }

  /** Returns false for a checkpoint that has only served to move or end a job that begins again. */
  public boolean holdsState(CheckpointState checkpoint) {
    FormerVersion version = versions.of(checkpoint.attempt());
    return checkpoint.kind().isSavepoint()
        || !(version == null ? spec : version.spec()).graph().beginsAgain();
  }

  /** Returns the newest completed checkpoint as users see it, which is NONE if it holds nothing. */
  public CheckpointId newestWithState() {
    CheckpointState newest = checkpoint(newestCompleted());
    return newest == null || holdsState(newest) ? newestCompleted() : CheckpointId.NONE;
  }

  /** Returns the specification of the version that took a checkpoint, with the parallelism then. */
  public JobSpec specOf(CheckpointState checkpoint) {
    FormerVersion version = versions.of(checkpoint.attempt());
    return version == null
        ? spec.withGraph(graphOf(checkpoint))
        : version.specOf(checkpoint.attempt());
  }

  /**
   * Returns the specifications whose jars may still be needed. Besides the present one, these are
   * the two sides of an upgrade in progress, those to which the job can be rolled back, and those
   * of checkpoints whose metadata still exists.
   */
  public List<JobSpec> specsInUse() {
    List<JobSpec> specs = new ArrayList<>(List.of(spec));
    Upgrade upgrade = versions.inProgress();
    if (upgrade != null) {
      specs.addAll(List.of(upgrade.before(), upgrade.request().spec()));
    }
    versions.history().previous().forEach(version -> specs.add(version.spec()));
    for (CheckpointState checkpoint : checkpoints.live().values()) {
      FormerVersion version = versions.of(checkpoint.attempt());
      if (version != null) {
        specs.add(version.spec());
      }
    }
    return specs;
  }

  /** Returns a copy that runs another version from its next attempt on. No task may be running. */
  public JobState withVersion(JobSpec next) {
    return withVersions(versions.leaving(this)).withSpec(next).withScale(JobScale.NONE);
  }

  /**
   * Returns the checkpoint of this job that its tasks restore and build on. That is the newest
   * completed one, except during the probation of a return to a cut.
   */
  public CheckpointId continuesFrom() {
    CutReturn back = versions.starting() == null ? null : versions.returning();
    return back == null ? newestCompleted() : back.checkpointOf(id);
  }

  /** Returns the number of the newest attempt, or NONE before the first. */
  public Attempt attemptNumber() {
    return counters.lastAttempt();
  }

  /** Returns whether the attempt with this number is being deployed or is running. */
  public boolean isLiveAttempt(Attempt number) {
    return attempt != null && attempt.status().isLive() && attempt.number().equals(number);
  }

  /** Returns the checkpoint, or null if it never existed or has been dropped from the history. */
  public @Nullable CheckpointState checkpoint(CheckpointId checkpointId) {
    return checkpoints.get(checkpointId);
  }

  /** Returns the checkpoint, which must exist. */
  public CheckpointState existing(CheckpointId checkpointId) {
    return checkpoints.existing(checkpointId);
  }

  /** Returns the checkpoints that are REQUESTING, EXECUTING or COMMITTING, oldest first. */
  public List<CheckpointState> unfinished() {
    return checkpoints.unfinished();
  }

  /** Returns the COMPLETED checkpoints, including savepoints, oldest first. */
  public List<CheckpointState> completed() {
    return checkpoints.completed();
  }

  /**
   * Returns the COMPLETED checkpoints that are not savepoints, oldest first. The policy limits
   * their number, apart from the cuts that are kept for a rollback.
   */
  public List<CheckpointState> retained() {
    return checkpoints.retained();
  }

  /**
   * Returns the number of unfinished checkpoints of every kind except SAVEPOINT. The policy limits
   * this number.
   */
  public int unfinishedProgress() {
    int count = 0;
    for (CheckpointState open : unfinished()) {
      count += open.kind().isProgress() ? 1 : 0;
    }
    return count;
  }

  /**
   * Returns the SUBSUMED and ABORTED checkpoints, oldest first. Their metadata, if any, is to be
   * deleted.
   */
  public List<CheckpointState> discardable() {
    return checkpoints.discardable();
  }

  /** Returns the highest id up to which every checkpoint has been completed or aborted. */
  public CheckpointId settled() {
    List<CheckpointState> open = unfinished();
    return open.isEmpty() ? lastCheckpoint() : new CheckpointId(open.get(0).id().value() - 1);
  }

  public JobState withScale(JobScale now) {
    return withSavepoints(savepoints.withScale(now));
  }

  /**
   * Returns a copy with a new {@link #reason}, and records the wall-clock time at which that reason
   * was set.
   */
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

  JobState withStatusSince(long wallMillis, long elapsedMillis) {
    return counters.statusSinceWallMillis() == wallMillis
            && counters.statusSinceElapsedMillis() == elapsedMillis
        ? this
        : withCounters(
            counters
                .with()
                .statusSinceWallMillis(wallMillis)
                .statusSinceElapsedMillis(elapsedMillis)
                .done());
  }

  @Override
  public boolean mayHaveTexts() {
    return !reason.isEmpty()
        || checkpoints.all().sum(true) != checkpoints.all().sum(false)
        || versions.upgrade() != null
        || !scaling.equals(Scaling.NONE);
  }

  @Override
  public long hash(boolean withTexts) {
    Hash64 hash =
        Hash64.of("job")
            .add(id.value())
            .add(specHash)
            .add(status.code())
            .addText(reason, withTexts);
    hash.add(draining).add(attempt == null ? 0 : attempt.stateHash());
    hash.add(budget.failuresInRow()).add(budget.notBeforeElapsedMillis());
    if (budget.killsAgents()) {
      hash.add("kills agents");
    }
    if (budget.excused() > 0) {
      hash.add("excused").add(budget.excused());
    }
    counters.addTo(hash.add(lastCheckpoint().value()));
    hash.add(newestCompleted().value())
        .add(checkpoints.all().sum(withTexts))
        .add(files().condemned().sum());
    if (files().missing().size() > 0) {
      hash.add("missing").add(files().missing().sum());
    }
    if (!schedule.equals(CheckpointSchedule.of(spec.policy()))) {
      schedule.addTo(hash);
    }
    savepoints.addTo(hash);
    versions.addTo(hash, withTexts);
    scaling.addTo(hash, withTexts);
    for (BadRecordOverride override : badRecords) {
      override.addTo(hash);
    }
    if (!listOwner.isEmpty()) {
      hash.add("list owner").add(listOwner);
    }
    return hash.end();
  }

  /** Returns the newest checkpoint if it is a cut of the attempt that still runs, or else null. */
  public @Nullable CheckpointState completedCut() {
    CheckpointState newest = status == JobStatus.RUNNING ? checkpoint(newestCompleted()) : null;
    return newest != null && newest.kind().isCut() && newest.attempt().equals(attemptNumber())
        ? newest
        : null;
  }

  /** Returns whether the job is on its way to its end, or a user has asked it to stop. */
  public boolean isStopping() {
    CheckpointState newest = checkpoint(newestCompleted());
    return draining
        || status == JobStatus.STOPPING
        || savepoints.stop() != null
        || (newest != null && newest.kind().endsJob());
  }

  /** Returns whether the job has, or has ever had, a checkpoint of its own in any state. */
  public boolean hasRequestedCheckpoints() {
    return counters.completed() + counters.aborted() > 0 || checkpoints.live().size() > 0;
  }
}
