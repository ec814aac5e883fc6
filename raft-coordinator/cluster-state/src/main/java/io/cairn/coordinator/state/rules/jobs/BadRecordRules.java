package io.cairn.coordinator.state.rules.jobs;

import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.BadRecordOverride;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The rules for a user's override of what an operator does with bad records, which are records that
 * it fails to process.
 *
 * <p>A job that is stuck on a bad record has often FAILED before a user looks at it, and submitting
 * it again creates a job with a new id. So a failed or cancelled job also accepts an override. The
 * next job with the same name inherits the overrides, if it has the same code and arguments. A job
 * with different code inherits no overrides, so that an old override cannot skip records which the
 * new code would keep.
 */
public final class BadRecordRules {
  private BadRecordRules() {}

  public static Verdict override(ClusterState state, JobEvent.BadRecordsOverridden event) {
    JobState job = state.existing(event.job());
    BadRecordOverride wanted = event.override();
    if (job.status().isEnded() && !endedBadly(job)) {
      return Verdict.conflict(state, job.id() + " has ended: " + job.status());
    }
    Verdict upgrading = JobRules.mustWaitForUpgrade(state, job);
    if (upgrading != null) {
      return upgrading;
    }
    if (job.spec().graph().operator(wanted.operator()) == null) {
      List<String> known = job.spec().graph().operators().stream().map(OperatorNode::id).toList();
      return Verdict.invalid(
          state, "the job has no operator " + wanted.operator() + ", but " + known);
    }
    List<BadRecordOverride> all = new ArrayList<>(job.badRecords());
    all.removeIf(earlier -> earlier.operator().equals(wanted.operator()));
    if (wanted.action() != BadRecordOverride.Action.DEFAULT) {
      all.add(wanted);
    }
    all.sort(Comparator.comparing(BadRecordOverride::operator));
    return Verdict.accepted(state.with(job.withBadRecords(List.copyOf(all))));
  }

  /**
   * Returns the new job with any overrides that it inherits. It inherits them if the last job with
   * the same name has failed or was cancelled, and had the same specification.
   */
  static JobState inheriting(ClusterState before, JobState submitted) {
    JobState former = before.jobNamed(submitted.spec().name());
    if (former == null || !endedBadly(former)) {
      return submitted;
    }
    // A restart of an ended job submits the settings that were in force, not the initial ones.
    JobSpec spec = submitted.spec();
    boolean same =
        former.spec().equals(spec)
            || (before.hasLevel(RuleLevel.NAME_HISTORY)
                && former.spec().withPolicy(former.policy()).equals(spec));
    return same ? submitted.withBadRecords(former.badRecords()) : submitted;
  }

  private static boolean endedBadly(JobState job) {
    return job.status() == JobStatus.FAILED || job.status() == JobStatus.CANCELLED;
  }
}
