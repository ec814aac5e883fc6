package io.cairn.coordinator.state.model;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.failure.FailureGap;
import io.cairn.coordinator.state.failure.FailureHistory;
import io.cairn.coordinator.state.failure.JobCause;
import io.cairn.coordinator.state.failure.Restores;
import io.cairn.coordinator.state.value.Editable;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The attempt counter and the totals of a job. The totals cover the job's whole life, including
 * checkpoints that are no longer remembered.
 *
 * <p>A value that is "not hashed" is left out of the hash by which replicas compare their states.
 *
 * @param lastAttempt newest {@linkplain Attempt attempt} number allocated
 * @param completed the number of completed checkpoints
 * @param aborted the number of aborted checkpoints
 * @param restarts the number of failed attempts
 * @param restores the attempts that started from a checkpoint; not hashed
 * @param failures the estimated time between failures; not hashed
 * @param statusSinceWallMillis when the job's status last changed; only displayed, and not hashed
 * @param reasonWallMillis when {@link JobState#reason} was set, or 0 if that is unknown; only
 *     displayed, and not hashed
 * @param backups the times of the newest backups; not hashed
 * @param history the recent failures; not hashed
 * @param cause the code of {@link JobState#reason}, or null if it is unknown; not hashed
 * @param places where earlier attempts ran; not hashed
 * @param statusSinceElapsedMillis the elapsed time at the last change of the status, or 0; not
 *     hashed
 */
@Editable
public record JobCounters(
    @Field(9) Attempt lastAttempt,
    @Field(10) long completed,
    @Field(11) long aborted,
    @Field(12) long restarts,
    @Field({40, 41}) Restores restores,
    @Field(
            value = {43, 44},
            level = 5,
            ignorable = true)
        FailureGap failures,
    @Field(42) long statusSinceWallMillis,
    @Field(value = 51, level = 8, ignorable = true) long reasonWallMillis,
    @Field(
            value = {54, 55},
            level = 13)
        Backups backups,
    @Field(value = 59, level = SinceLevel.FAILURE_HISTORY, sparse = true) FailureHistory history,
    @Field(value = 63, level = RuleLevel.CORRECTED_CLOCKS) long statusSinceElapsedMillis,
    @Field(value = 66, level = SinceLevel.OUTCOMES) @Nullable JobCause cause,
    @Field(value = 67, level = SinceLevel.OUTCOMES, sparse = true) PastPlaces places)
    implements JobCountersEdit.With {
  /** The counters of a new job. */
  public static final JobCounters ZERO =
      new JobCounters(
          Attempt.NONE,
          0,
          0,
          0,
          Restores.NONE,
          FailureGap.NONE,
          0,
          0,
          Backups.NONE,
          FailureHistory.NONE,
          0,
          null,
          PastPlaces.NONE);

  public JobCounters plusCompleted() {
    return with().completed(completed + 1).done();
  }

  public JobCounters plusAborted() {
    return with().aborted(aborted + 1).done();
  }

  public JobCounters plusRestart(long elapsedMillis) {
    return with().restarts(restarts + 1).failures(failures.plus(elapsedMillis)).done();
  }

  public JobCounters plusRestore(long wallMillis) {
    return with().restores(restores.plus(wallMillis)).done();
  }

  /** Returns a copy with other dates. */
  public JobCounters redated(LongUnaryOperator date) {
    return with()
        .restores(new Restores(restores.count(), date.applyAsLong(restores.lastWallMillis())))
        .statusSinceWallMillis(date.applyAsLong(statusSinceWallMillis))
        .reasonWallMillis(date.applyAsLong(reasonWallMillis))
        .backups(
            new Backups(
                date.applyAsLong(backups.goodWallMillis()),
                date.applyAsLong(backups.failedWallMillis())))
        .history(
            new FailureHistory(history.groups().stream().map(one -> one.redated(date)).toList()))
        .done();
  }

  void addTo(Hash64 hash) {
    hash.add(lastAttempt.value());
    hash.add(completed).add(aborted).add(restarts);
  }
}
