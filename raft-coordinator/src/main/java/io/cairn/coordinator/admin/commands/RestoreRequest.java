package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.VersionStep;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The field {@code restore} in a request to submit a job. It says which state the job starts with.
 * By default, the job continues from the last job with the same name.
 *
 * @param fresh whether the job starts without state
 * @param older whether the job may continue from an older state, and so repeat output, if the state
 *     that matches the name's committed output has been deleted
 * @param savepoint the savepoint to start from, or empty if none was given. It is given either as
 *     {@code JOB/NAME} or as the savepoint's directory below the blob store's root
 * @param dropState the state to discard. Each element names either a whole operator, or one of its
 *     states as {@code OPERATOR/STATE}
 * @param returnsTo the number of the previous version to which the job is rolled back, or 0
 * @param irreversible whether the check has found that the old code cannot use the new state
 * @param urgent whether an upgrade may start from a recent checkpoint if its cut is slow
 */
record RestoreRequest(
    boolean fresh,
    boolean older,
    @OptionalField String savepoint,
    @OptionalField List<String> dropState,
    @OptionalField long returnsTo,
    boolean irreversible,
    boolean urgent) {
  private static final Pattern NAMED = Pattern.compile("([^/]+)/([a-z0-9][a-z0-9-]{0,63})");
  private static final Pattern PATH =
      Pattern.compile("/?jobs/([0-9]{1,18})/savepoints/([a-z0-9-]{1,64})-([0-9]{1,18})/?");

  /** Returns the step. A cluster that keeps no versions needs no mark of an irreversible change. */
  VersionStep step(ClusterState state) {
    return new VersionStep(
        returnsTo,
        irreversible && state.hasLevel(RuleLevel.ROLLBACK),
        urgent && state.hasLevel(RuleLevel.SAFE_CHANGES));
  }

  /**
   * Resolves the request against the leader's state. Returns null if the job starts without state.
   */
  @Nullable RestoreWish find(ClusterState state) {
    if (fresh && (!savepoint.isEmpty() || !dropState.isEmpty())) {
      throw Body.wrong(
          "restore.fresh", "cannot be combined with restore.savepoint or restore.dropState");
    }
    if (older && (fresh || !savepoint.isEmpty())) {
      throw Body.wrong(
          "restore.older", "cannot be combined with restore.fresh or restore.savepoint");
    }
    if (fresh) {
      return null;
    }
    if (savepoint.isEmpty()) {
      return RestoreWish.continuing(dropState).withOlder(older).withStep(step(state));
    }
    Matcher path = PATH.matcher(savepoint);
    Matcher named = NAMED.matcher(savepoint);
    if (path.matches()) {
      JobState job = JobLookup.find(state, JobLookup.ID + path.group(1));
      return new RestoreWish(job.id(), nameAt(job, path), dropState, true);
    } else if (named.matches()) {
      JobState job = JobLookup.withSavepoint(state, named.group(1), named.group(2));
      return new RestoreWish(job.id(), named.group(2), dropState, true);
    }
    throw Body.wrong(
        "restore.savepoint",
        "should be JOB/NAME, or jobs/<id>/savepoints/<directory> below the blob store's root,"
            + " but the value is '%s'".formatted(savepoint));
  }

  private String nameAt(JobState job, Matcher path) {
    CheckpointState found = job.checkpoint(new CheckpointId(Long.parseLong(path.group(3))));
    SavepointInfo info = found == null ? null : found.savepoint();
    if (info == null || !info.name().equals(path.group(2))) {
      throw ProblemException.of(
          404, "no-such-savepoint", "this cluster has no savepoint in '" + savepoint + "'");
    }
    return info.name();
  }
}
