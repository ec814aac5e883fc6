package io.cairn.flink.adapter.plan;

import java.util.List;

/**
 * The keys of the settings for those parts of Flink that do not run. Each entry stands for a key,
 * and for all keys that begin with it and a dot. {@link FlinkSettings} knows the exceptions.
 */
final class IgnoredKeys {
  /** These are kept from the operators, where Flink's code might act on them. */
  private static final List<String> REMOVED =
      words(
          """
          blob classloader cluster env execution.batch execution.checkpointing
          execution.job-status-changed-listeners execution.savepoint-restore-mode
          execution.state-recovery external-resources heartbeat high-availability historyserver
          jobmanager kubernetes metrics pekko pipeline.jobvertex-parallelism-overrides
          queryable-state resourcemanager rest restart-strategy scheduler-mode security slot
          slotmanager state taskmanager traces web yarn containerized
          """);

  /** These stay in the job's settings, because the job's own code may read them. */
  private static final List<String> KEPT =
      words(
          """
          $internal.execution.batch $internal.pipeline.job-id akka application-result-store
          cleanup-strategy client.heartbeat client.retry-period compiler.delimited-informat
          completed-application-store dstl events.reporter events.reporters
          execution.batch-shuffle-mode execution.batch-state-backend
          execution.shutdown-on-application-finish execution.sort-keyed-partition
          execution.sort-partition execution.sorted-inputs
          execution.submit-failed-job-on-application-error
          execution.terminate-application-on-any-job-terminated-exceptionally external-resource
          fine-grained.shuffle-mode internal.taskmanager io.tmp.dirs jmx.server job-event.store
          job-manager job-result-store jobstore library-cache-manager
          local.number-resourcemanager local.number-taskmanager minicluster process.jobmanager
          process.taskmanager process.working-dir python query.client query.proxy query.server
          recovery.job recovery.jobmanager recovery.mode recovery.zookeeper savepoints.state
          shuffle-service-factory slow-task-detector task.cancellation-interval
          task.cancellation.interval user.artifacts zookeeper.sasl
          """);

  private IgnoredKeys() {}

  static boolean contains(String key) {
    return isRemoved(key) || matches(KEPT, key);
  }

  static boolean isRemoved(String key) {
    return matches(REMOVED, key);
  }

  private static boolean matches(List<String> entries, String key) {
    return entries.stream().anyMatch(entry -> (key + ".").startsWith(entry + "."));
  }

  private static List<String> words(String text) {
    return List.of(text.strip().split("\\s+"));
  }
}
