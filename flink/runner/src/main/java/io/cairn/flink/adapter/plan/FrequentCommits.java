package io.cairn.flink.adapter.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;

/** Warns of sinks that harm their systems if the job's checkpoints are frequent. */
public final class FrequentCommits {
  /**
   * A broker keeps an id for a week. At this interval, those of one subtask take 700 MB of its
   * heap.
   */
  private static final long FOR_IDS_MILLIS = 2_000;

  /** At this interval, one subtask fills a directory of HDFS in five days. */
  private static final long FOR_FILES_MILLIS = 400;

  private FrequentCommits() {}

  /** Returns the warnings about a graph with these settings of Cairn. */
  public static List<String> warnings(StreamGraph graph, Map<String, Long> policy) {
    long goal = policy.getOrDefault("commitGoalMillis", 0L);
    long interval = goal > 0 ? goal / 2 : policy.getOrDefault("intervalMillis", 0L);
    if (interval <= 0) {
      return List.of();
    }
    long every = Math.max(interval, policy.getOrDefault("minPauseMillis", 0L));
    long daily = Duration.ofDays(1).toMillis() / every;
    List<String> warnings = new ArrayList<>();
    for (StreamNode node : graph.getStreamNodes()) {
      String name = CairnIds.publicName(node.getOperatorName());
      if (every < FOR_IDS_MILLIS && Sinks.usesUpIds(node)) {
        warnings.add(
            ("each subtask of '%s' may register %d transactional ids a day, which Kafka's brokers"
                    + " keep in memory for a week; to reuse a few, call"
                    + " setTransactionNamingStrategy(POOLING), or in SQL set"
                    + " 'sink.transaction-naming-strategy' = 'POOLING'")
                .formatted(name, daily));
      } else if (every < FOR_FILES_MILLIS && Sinks.continuesFiles(node)) {
        warnings.add(
            ("each subtask of '%s' may write %d files a day, if its format or its rolling policy"
                    + " ends a file at each checkpoint; take checkpoints less often, or write to"
                    + " Kafka or a database")
                .formatted(name, daily));
      }
    }
    return warnings;
  }
}
