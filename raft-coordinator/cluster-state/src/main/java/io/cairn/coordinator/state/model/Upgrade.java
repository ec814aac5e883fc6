package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Editable;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;
import org.jspecify.annotations.Nullable;

/**
 * The newest upgrade of a job. Times are by the clock in the replicated state, which stands still
 * while there is no leader. This class is immutable.
 *
 * @param id the upgrade's number within its job, from 1
 * @param before the specification of the old version
 * @param cut the checkpoint from which the new version starts. It is NONE until that checkpoint is
 *     known and complete, and for a job that has no checkpoint
 * @param sinceElapsedMillis the time from which the present step's limit counts, or the time of the
 *     rollback
 * @param runningElapsedMillis since when all tasks of the new version run, or 0 if they do not
 * @param reason why the upgrade was rolled back; empty in any other status
 * @param waiting whether a PREPARING upgrade waits for slots or for the job to run. Its time limit
 *     counts only then, and not while state is copied
 * @param probation the work that the running attempt of the new version has done
 * @param cutGivenUp whether the old version hung, so that its newest checkpoint became the cut
 * @param requestedElapsedMillis when the upgrade was accepted
 * @param toCut present if the new version starts from an older state, and not from {@code cut}
 * @param stateUnfit whether the upgrade was rolled back because the new version could not take over
 *     the state, or the unfinished work in it
 * @param wasEnded whether the job was created to roll an ended one back, and ends if that fails
 */
@Editable
public record Upgrade(
    @Field(1) long id,
    @Field(2) UpgradeStatus status,
    @Field(3) UpgradeRequest request,
    @Field(4) JobSpec before,
    @Field(5) CheckpointId cut,
    @Field(6) long sinceElapsedMillis,
    @Field(7) long runningElapsedMillis,
    @Field(8) String reason,
    @Field(value = 9, level = RuleLevel.KEPT_SLOTS) boolean waiting,
    @Field(value = 10, level = RuleLevel.PROBATION, sparse = true) Probation probation,
    @Field(value = 11, level = RuleLevel.CUT_GIVEN_UP) boolean cutGivenUp,
    @Field(value = 12, level = RuleLevel.SAFE_CHANGES) long requestedElapsedMillis,
    @Field(value = 13, level = RuleLevel.SAFE_CHANGES) @Nullable CutReturn toCut,
    @Field(value = 14, level = RuleLevel.SAFE_CHANGES) boolean stateUnfit,
    @Field(value = 15, level = RuleLevel.SAFE_CHANGES) boolean wasEnded)
    implements UpgradeEdit.With {

  /**
   * How long the new version runs at least before its first checkpoint begins. That checkpoint
   * makes the upgrade final, so code that fails on its first records must get the time to fail. The
   * output pauses meanwhile, so the time is short.
   */
  public static final long TRIAL_MILLIS = 500;

  /** How long the first input gets to reach the other operators, if it comes late. */
  private static final long INPUT_MILLIS = 250;

  /** Shortens the reason to its limit. */
  public Upgrade {
    reason = Text.reason(reason);
  }

  /** Returns the next upgrade of a job, as it is when it has just been accepted. */
  public static Upgrade requested(ClusterState state, JobState job, UpgradeRequest request) {
    Upgrade last = job.versions().upgrade();
    return new Upgrade(
        last == null ? 1 : last.id() + 1,
        UpgradeStatus.PREPARING,
        request,
        job.spec(),
        CheckpointId.NONE,
        state.elapsedMillis(),
        0,
        "",
        false,
        Probation.UNTRIED,
        false,
        state.hasLevel(RuleLevel.SAFE_CHANGES) ? state.elapsedMillis() : 0,
        null,
        false,
        false);
  }

  /** Returns whether the upgrade is in progress, and the job still has the old version. */
  public boolean isBeforeSwitch() {
    return status == UpgradeStatus.PREPARING || status == UpgradeStatus.CUTTING;
  }

  /**
   * Returns when the first checkpoint of the running new version is due. Without input, the
   * probation takes at most half of the time that is left until the time limit.
   */
  public long firstCheckpointElapsedMillis() {
    long left = sinceElapsedMillis + request.timeoutMillis() - runningElapsedMillis;
    long end = runningElapsedMillis + Math.min(request.probationMillis(), left / 2);
    if (probation.hadInput()) {
      end = Math.min(end, probation.inputElapsedMillis() + INPUT_MILLIS);
    }
    return Math.max(end, runningElapsedMillis + TRIAL_MILLIS);
  }

  /** Returns whether the new version must wait for input, or for the end of its probation. */
  public boolean isOnProbation(long elapsedMillis) {
    return status == UpgradeStatus.STARTING
        && request.probationMillis() > 0
        && elapsedMillis < firstCheckpointElapsedMillis();
  }

  void addTo(Hash64 hash, boolean withTexts) {
    request.addTo(hash.add(id).add(status.code()));
    hash.add(before.computeHash()).add(cut.value());
    hash.add(sinceElapsedMillis).add(runningElapsedMillis).addText(reason, withTexts);
    if (waiting) {
      hash.add("waiting");
    }
    probation.addTo(hash);
    if (cutGivenUp) {
      hash.add("cutGivenUp");
    }
    if (requestedElapsedMillis != 0 || stateUnfit || wasEnded) {
      hash.add("requested").add(requestedElapsedMillis).add(stateUnfit).add(wasEnded);
    }
    if (toCut != null) {
      toCut.addTo(hash);
    }
  }
}
