package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.JobInfo;
import io.cairn.coordinator.progress.ShownNames;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Probation;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.rules.changes.UpgradeSteps;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes a job's newest upgrade for the HTTP API. */
final class UpgradeJson {
  private UpgradeJson() {}

  static JobInfo.@Nullable Upgrade of(@Nullable ClusterState state, JobState job) {
    Upgrade upgrade = job.versions().upgrade();
    return upgrade == null
        ? null
        : new JobInfo.Upgrade(
            upgrade.id(),
            upgrade.status().name(),
            ShownNames.in(job, upgrade.reason()),
            upgrade.cut().value(),
            upgrade.before().jarSha256(),
            upgrade.request().spec().jarSha256(),
            upgrade.request().who(),
            upgrade.request().step().returnsTo(),
            upgrade.cutGivenUp(),
            probation(upgrade),
            upgrade.toCut() != null,
            state == null ? null : UpgradeSteps.waitsFor(state, job),
            upgrade.stateUnfit());
  }

  private static JobInfo.@Nullable Probation probation(Upgrade upgrade) {
    boolean begun =
        upgrade.status() == UpgradeStatus.STARTING || upgrade.status() == UpgradeStatus.DONE;
    if (!begun || upgrade.request().probationMillis() == 0) {
      return null;
    }
    List<String> untried =
        upgrade.request().spec().graph().operators().stream()
            .map(OperatorNode::id)
            .filter(id -> !upgrade.probation().tried().contains(id))
            .toList();
    long running = upgrade.runningElapsedMillis();
    long limit = upgrade.withProbation(Probation.UNTRIED).firstCheckpointElapsedMillis() - running;
    return new JobInfo.Probation(upgrade.probation().hadInput(), untried, running == 0 ? 0 : limit);
  }
}
