package io.cairn.agent.hosting;

import io.cairn.agent.report.HostedTask;
import io.cairn.agent.snapshot.RescaledTask;
import io.cairn.agent.snapshot.SnapshotHandles;
import io.cairn.agent.snapshot.TaskRestorer;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.api.KeyGroupRange;
import io.cairn.protocol.v1.OperatorRestore;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Restores tasks whose operator had a different parallelism when the checkpoint was taken. Any
 * thread may call this class, and its methods block.
 */
final class OperatorRestores {
  private final JobDefinition definition;
  private final HostServices services;

  OperatorRestores(JobDefinition definition, HostServices services) {
    this.definition = definition;
    this.services = services;
  }

  /**
   * Builds one task's state from the snapshots of all old tasks of its operator.
   *
   * @return the snapshots of the old tasks that owned any of the task's key groups
   * @throws IOException if a snapshot cannot be read or its state cannot be redistributed
   */
  List<StoredSnapshot> restore(
      TaskRestorer.Origin origin, HostedTask task, OperatorRestore restore, Path target)
      throws IOException {
    JobPlan plan = definition.plan();
    JobPlan.Node node = plan.nodes().get(plan.indexOf(task.operator()));
    int parallelism = node.parallelism();
    int then = restore.getHandlesCount();
    List<RescaledTask.OldTask> old = new ArrayList<>();
    for (int instance = 0; instance < then; instance++) {
      old.add(
          new RescaledTask.OldTask(
              restore.getFirstTask() + instance,
              task.operator() + "/" + instance,
              SnapshotHandles.fromWire(restore.getHandles(instance)),
              range(plan, instance, then)));
    }
    KeyGroupRange now = range(plan, task.instance(), parallelism);
    var unused =
        services
            .restorer()
            .rescale(
                new RescaledTask(
                    origin,
                    task.name(),
                    new StateSettings(services.runtime().stateResources(), plan.keyGroups(), now),
                    task.instance(),
                    parallelism,
                    old,
                    target));
    return old.stream()
        .filter(one -> KeyGroups.overlap(one.keyGroups(), now))
        .map(RescaledTask.OldTask::snapshot)
        .toList();
  }

  /**
   * Returns a task's key groups, by the same rule as the runtime. An operator with more tasks than
   * key groups cannot be a keyed operator, so each of its tasks gets the whole range.
   */
  private static KeyGroupRange range(JobPlan plan, int instance, int parallelism) {
    int groups = plan.keyGroups();
    return parallelism <= groups
        ? KeyGroups.rangeOf(instance, groups, parallelism)
        : new KeyGroupRange(0, groups - 1);
  }
}
