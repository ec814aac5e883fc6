package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.JobInfo;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Upgrade;
import org.jspecify.annotations.Nullable;

/** Describes a job's newest upgrade for the HTTP API. */
final class UpgradeJson {
  private UpgradeJson() {}

  static JobInfo.@Nullable Upgrade of(JobState job) {
    Upgrade upgrade = job.versions().upgrade();
    return upgrade == null
        ? null
        : new JobInfo.Upgrade(
            upgrade.id(),
            upgrade.status().name(),
            upgrade.reason(),
            upgrade.cut().value(),
            upgrade.before().jarSha256(),
            upgrade.request().spec().jarSha256(),
            upgrade.request().who());
  }
}
