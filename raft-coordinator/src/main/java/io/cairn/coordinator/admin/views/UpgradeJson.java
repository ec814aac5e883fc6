package io.cairn.coordinator.admin.views;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Upgrade;
import org.jspecify.annotations.Nullable;

/**
 * The newest upgrade of a job, as the HTTP API shows it.
 *
 * @param status PREPARING, CUTTING or STARTING, and in the end DONE or ROLLED_BACK
 * @param reason why the upgrade was rolled back; empty in any other status
 * @param cut the checkpoint from which the new version starts; absent until it is complete
 * @param who the user who asked for the upgrade
 */
record UpgradeJson(
    long id,
    String status,
    String reason,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) long cut,
    String oldJarSha256,
    String newJarSha256,
    String who) {

  static @Nullable UpgradeJson of(JobState job) {
    Upgrade upgrade = job.versions().upgrade();
    return upgrade == null
        ? null
        : new UpgradeJson(
            upgrade.id(),
            upgrade.status().name(),
            upgrade.reason(),
            upgrade.cut().value(),
            upgrade.before().jarSha256(),
            upgrade.request().spec().jarSha256(),
            upgrade.request().who());
  }
}
