package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.RestoreWish;
import io.cairn.coordinator.checkpoint.state.SavepointInfo;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.ProblemException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The field {@code restore} in a request to submit a job. It says which state the job starts with.
 * By default, the job continues from the last job with the same name.
 *
 * @param fresh whether the job starts without state
 * @param savepoint the savepoint to start from, or empty if none was given. It is given either as
 *     {@code JOB/NAME} or as the savepoint's directory below the blob store's root
 * @param dropState the state to discard. Each element names either a whole operator, or one of its
 *     states as {@code OPERATOR/STATE}
 */
record RestoreRequest(
    boolean fresh, @OptionalField String savepoint, @OptionalField List<String> dropState) {
  private static final Pattern NAMED = Pattern.compile("([^/]+)/([a-z0-9][a-z0-9-]{0,63})");
  private static final Pattern PATH =
      Pattern.compile("/?jobs/([0-9]{1,18})/savepoints/([a-z0-9-]{1,64})-([0-9]{1,18})/?");

  /**
   * Resolves the request against the leader's state. Returns null if the job starts without state.
   */
  @Nullable RestoreWish find(ClusterState state) {
    if (fresh && (!savepoint.isEmpty() || !dropState.isEmpty())) {
      throw Body.wrong(
          "restore.fresh", "cannot be combined with restore.savepoint or restore.dropState");
    }
    if (fresh) {
      return null;
    }
    if (savepoint.isEmpty()) {
      return RestoreWish.continuing(dropState);
    }
    Matcher path = PATH.matcher(savepoint);
    Matcher named = NAMED.matcher(savepoint);
    if (path.matches()) {
      JobState job = JobLookup.find(state, JobLookup.ID + path.group(1));
      return new RestoreWish(job.id(), nameAt(job, path), dropState, true);
    } else if (named.matches()) {
      JobState job = withSavepoint(state, named.group(1), named.group(2));
      return new RestoreWish(job.id(), named.group(2), dropState, true);
    }
    throw Body.wrong(
        "restore.savepoint",
        "should be JOB/NAME, or jobs/<id>/savepoints/<directory> below the blob store's root,"
            + " but the value is '%s'".formatted(savepoint));
  }

  /**
   * Returns the job that has the savepoint. Several jobs may have had the same name one after
   * another. If the user typed a name and the current job of that name lacks the savepoint, the
   * result is the newest earlier job that has both that name and the savepoint.
   */
  private static JobState withSavepoint(ClusterState state, String typed, String savepoint) {
    JobState found = JobLookup.find(state, typed);
    if (has(found, savepoint) || !JobLookup.isName(typed, found)) {
      return found;
    }
    JobState newest = null;
    for (JobState job : state.jobs().values()) {
      if (job.spec().name().equals(found.spec().name())
          && has(job, savepoint)
          && (newest == null || job.id().compareTo(newest.id()) > 0)) {
        newest = job;
      }
    }
    return newest == null ? found : newest;
  }

  private static boolean has(JobState job, String savepoint) {
    return job.completed().stream()
        .map(CheckpointState::savepoint)
        .anyMatch(info -> info != null && info.name().equals(savepoint));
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
