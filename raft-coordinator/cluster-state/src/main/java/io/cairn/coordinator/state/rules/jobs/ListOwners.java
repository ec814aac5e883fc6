package io.cairn.coordinator.state.rules.jobs;

import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.RuleLevel;

/**
 * The rules for the owner of a job that is on a list. Whoever names the setting {@code jobList}
 * becomes the owner. A job that only inherits that setting, as in a restart, inherits the owner
 * too. The owner restricts nobody: {@code cairn job apply --prune} uses it to find its own jobs.
 */
final class ListOwners {
  private ListOwners() {}

  /** Returns a new job with the owner of its name's last job. */
  static JobState inheriting(ClusterState before, JobState submitted) {
    JobState last = before.jobNamed(submitted.spec().name());
    return last == null ? submitted : owned(submitted, last.listOwner());
  }

  /** Gives the job that a submission has created the owner whom it names. */
  static Verdict after(Verdict verdict, JobEvent.SubmitJob event) {
    return event.listOwner().isEmpty()
        ? verdict
        : assign(verdict, event.spec().name(), event.listOwner());
  }

  /** Changes the owner if the event names the list, even if that is the job's present list. */
  static Verdict after(Verdict verdict, JobState job, JobEvent.SettingsChanged event) {
    return event.values().containsKey(Setting.JOB_LIST)
        ? assign(verdict, job.spec().name(), event.who())
        : verdict;
  }

  private static Verdict assign(Verdict verdict, String name, String owner) {
    ClusterState state = verdict.next();
    JobState job = state.jobNamed(name);
    return job != null && verdict.outcome().isAccepted() && state.hasLevel(RuleLevel.LIST_OWNERS)
        ? new Verdict(state.with(owned(job, owner)), verdict.outcome())
        : verdict;
  }

  private static JobState owned(JobState job, String owner) {
    return job.withListOwner(job.policy().get(Setting.JOB_LIST) == 0 ? "" : owner);
  }
}
