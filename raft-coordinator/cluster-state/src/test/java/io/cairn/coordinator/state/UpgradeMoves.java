package io.cairn.coordinator.state;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.model.VersionStep;
import io.cairn.coordinator.state.rules.restores.KeptCuts;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What users and the leader would plausibly do next about the upgrade of a job. */
final class UpgradeMoves {
  private final Random random;

  /** Whether the cluster has the format level of probations and rollbacks. */
  private boolean versions;

  UpgradeMoves(Random random) {
    this.random = random;
  }

  /** Returns an event about the job, or null if nothing happens now. */
  @Nullable Event next(ClusterState state, JobState job, String requestId) {
    versions = state.hasLevel(RuleLevel.ROLLBACK);
    Upgrade upgrade = job.versions().inProgress();
    if (upgrade != null && random.nextInt(12) == 0) {
      return new VersionEvent.ChangeOverdue(job.id());
    }
    if (upgrade != null && upgrade.status() == UpgradeStatus.PREPARING && random.nextInt(6) == 0) {
      return Samples.request(job.id().value(), CheckpointKind.UPGRADE, "");
    }
    if (state.hasLevel(RuleLevel.COMMITTED_CUTS) && JobChange.committing(state, job) != null) {
      return new VersionEvent.ChangeOverdue(job.id());
    }
    if (KeptCuts.dueElapsedMillis(state, job) <= state.elapsedMillis()) {
      return new VersionEvent.CutExpired(job.id());
    }
    if (upgrade != null && state.hasLevel(RuleLevel.SAFE_CHANGES) && random.nextInt(60) == 0) {
      return new VersionEvent.UpgradeWithdrawn(
          requestId, job.id(), upgrade.id() - random.nextInt(2), "ada");
    }
    Event other = ofVersions(job, requestId);
    if (other != null) {
      return other;
    }
    if (random.nextInt(job.status() == JobStatus.HELD ? 5 : 30) != 0) {
      return null;
    }
    String name = job.spec().name();
    int parallelism = 1 + random.nextInt(2);
    JobGraph like =
        (random.nextBoolean()
                ? Samples.pipeline(name, parallelism)
                : Samples.apart(name, parallelism))
            .graph();
    JobGraph graph = new JobGraph(like.operators(), like.edges(), job.spec().graph().keyGroups());
    List<String> dropped = new ArrayList<>();
    for (OperatorNode node : job.spec().graph().operators()) {
      if (random.nextInt(10) < (graph.operator(node.id()) == null ? 9 : 2)) {
        dropped.add(node.id() + (random.nextInt(8) == 0 ? "/some" : ""));
      }
    }
    JobSpec to = Samples.withJar(job.spec().withGraph(graph), (char) ('0' + random.nextInt(10)));
    Map<Setting, Long> settings =
        random.nextInt(3) == 0 ? Map.of(Setting.RETAINED, (long) random.nextInt(4)) : Map.of();
    if (versions && random.nextInt(4) == 0) {
      settings = Map.of(Setting.RETAINED, 1L, Setting.ROLLBACK_WINDOW_MILLIS, 1_000L);
    }
    long probation = versions && random.nextBoolean() ? random.nextInt(3_000) : 0;
    VersionStep step =
        versions && random.nextInt(4) == 0
            ? new VersionStep(random.nextInt(4), random.nextBoolean())
            : VersionStep.FORWARD;
    return new VersionEvent.UpgradeJob(
        requestId,
        job.id(),
        new UpgradeRequest(to, dropped, new TreeMap<>(settings), 20_000, "ada", probation, step));
  }

  private @Nullable Event ofVersions(JobState job, String requestId) {
    VersionHistory history = job.versions().history();
    if (!versions || random.nextInt(8) != 0) {
      return null;
    }
    if (job.versions().starting() != null) {
      List<String> tried =
          job.spec().graph().operators().stream()
              .map(OperatorNode::id)
              .filter(id -> random.nextInt(4) != 0)
              .toList();
      return new VersionEvent.OperatorsTried(job.id(), job.attemptNumber(), tried);
    }
    if (job.versions().pending() != null && random.nextBoolean()) {
      return new VersionEvent.CutGivenUp(job.id(), job.attemptNumber());
    }
    if (history.previous().isEmpty() || random.nextBoolean()) {
      return null;
    }
    return switch (random.nextInt(4)) {
      case 0 -> new VersionEvent.CutExpired(job.id());
      case 1 ->
          new JobEvent.SettingsChanged(
              requestId,
              job.id(),
              "ada",
              0,
              new TreeMap<>(Map.of(Setting.ROLLBACK_WINDOW_MILLIS, 2_000L * random.nextInt(4))));
      default ->
          new VersionEvent.ReturnToCut(
              requestId, job.id(), history.present() - 1 - random.nextInt(4) / 3, "ada");
    };
  }
}
