package io.cairn.flink.adapter.metrics;

import io.cairn.api.bare.BareStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.apache.flink.runtime.metrics.groups.JobManagerJobMetricGroup;
import org.jspecify.annotations.Nullable;

/**
 * The metrics that a JobManager has about a job's checkpoints, restarts and uptime. Their values
 * come from the leading coordinator, so they survive restarts. They are registered only while this
 * agent gets those values. Only one thread may call {@link #refresh}.
 */
final class JobGauges {
  /**
   * For each of Flink's times, the states of Cairn in which it runs. Cairn initializes a job while
   * it deploys it, and needs no time to fail or cancel one.
   */
  private static final Map<String, Set<String>> TIMES =
      Map.of(
          "uptime",
          Set.of("RUNNING", "STOPPING"),
          "runningTime",
          Set.of("RUNNING", "STOPPING"),
          "downtime",
          Set.of("SALVAGING", "RESTARTING", "HELD", "DEPLOYING"),
          "restartingTime",
          Set.of("SALVAGING", "RESTARTING", "HELD"),
          "deployingTime",
          Set.of("DEPLOYING"),
          "createdTime",
          Set.of("SUBMITTED"),
          "initializingTime",
          Set.of(),
          "failingTime",
          Set.of(),
          "cancellingTime",
          Set.of());

  private static final String LAST_ID = "lastCompletedCheckpointId";

  /** So many checkpoints may follow the last completed one before its bytes are forgotten. */
  private static final int MOST_ALIGNMENTS = 1_000;

  private final Supplier<Optional<BareStatistics>> source;
  private final Supplier<JobManagerJobMetricGroup> groups;
  private final NavigableMap<Long, Long> alignedBytes = new ConcurrentSkipListMap<>();
  private volatile BareStatistics newest = new BareStatistics("", 0, "", Map.of());
  private @Nullable JobManagerJobMetricGroup group;

  JobGauges(Supplier<Optional<BareStatistics>> source, Supplier<JobManagerJobMetricGroup> groups) {
    this.source = source;
    this.groups = groups;
  }

  void aligned(long checkpointId, long bytes) {
    alignedBytes.merge(checkpointId, bytes, Long::sum);
    alignedBytes.headMap(checkpointId - MOST_ALIGNMENTS).clear();
  }

  void refresh() {
    Optional<BareStatistics> heard = source.get();
    newest = heard.orElse(newest);
    if (heard.isPresent() && group == null) {
      group = groups.get();
      register(group);
    } else if (heard.isEmpty() && group != null) {
      group.parent().close();
      group = null;
    }
  }

  private void register(JobManagerJobMetricGroup job) {
    newest.numbers().keySet().forEach(name -> job.gauge(name, () -> number(name)));
    TIMES.forEach((name, states) -> job.gauge(name, () -> millisIn(states)));
    job.gauge(
        "lastCheckpointExternalPath",
        () -> newest.checkpointPath().isEmpty() ? "n/a" : newest.checkpointPath());
    job.gauge(
        "lastCheckpointProcessedData",
        () -> alignedBytes.getOrDefault(number(LAST_ID), Math.min(0, number(LAST_ID))));
    job.parent().gauge("numRunningJobs", () -> 1);
  }

  private long number(String name) {
    return newest.numbers().getOrDefault(name, -1L);
  }

  private long millisIn(Set<String> states) {
    BareStatistics now = newest;
    return states.contains(now.state())
        ? Math.max(0, System.currentTimeMillis() - now.sinceMillis())
        : 0;
  }
}
