package io.cairn.coordinator.checkpoint;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.checkpoint.state.CheckpointKind;
import io.cairn.coordinator.checkpoint.state.JobSpec;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Setting;
import io.cairn.coordinator.checkpoint.state.Upgrade;
import io.cairn.coordinator.checkpoint.state.UpgradeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** What users and the leader would plausibly do next about the upgrade of a job. */
final class UpgradeMoves {
  private final Random random;

  UpgradeMoves(Random random) {
    this.random = random;
  }

  /** Returns an event about the job, or null if nothing happens now. */
  @Nullable Event next(JobState job, String requestId) {
    Upgrade upgrade = job.versions().inProgress();
    if (upgrade != null && random.nextInt(12) == 0) {
      return new Event.UpgradeOverdue(job.id());
    }
    if (upgrade != null && upgrade.status() == UpgradeStatus.PREPARING && random.nextInt(6) == 0) {
      return Samples.request(job.id().value(), CheckpointKind.UPGRADE, "");
    }
    if (random.nextInt(30) != 0) {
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
    return Samples.upgrade(job.id().value(), requestId, to, dropped, settings);
  }
}
