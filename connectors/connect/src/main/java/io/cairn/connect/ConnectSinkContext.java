package io.cairn.connect;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.sink.SinkConnectorContext;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.jspecify.annotations.Nullable;

/**
 * The context that a sink connector and its task are given. It records their requests, such as to
 * pause or to rewind, for the {@link Writer}. This class is thread-safe.
 */
final class ConnectSinkContext implements SinkTaskContext, SinkConnectorContext {
  private final ConnectorMetrics metrics = new ConnectorMetrics();
  private final Set<TopicPartition> assignment = ConcurrentHashMap.newKeySet();
  private final Set<TopicPartition> paused = ConcurrentHashMap.newKeySet();

  /**
   * The offsets from which the task has asked to receive records. An entry is removed when the
   * {@link Writer} reads it.
   */
  private final Map<TopicPartition, Long> requested = new ConcurrentHashMap<>();

  private volatile Map<String, String> configs = Map.of();
  private volatile @Nullable Exception failure;
  private volatile long pauseMillis = -1;

  void configure(Map<String, String> ofTask) {
    configs = ofTask;
  }

  /** Assigns a partition to the task, and returns whether it was not assigned before. */
  boolean assign(TopicPartition partition) {
    return assignment.add(partition);
  }

  boolean isPaused(TopicPartition partition) {
    return paused.contains(partition);
  }

  /**
   * Returns the offset that the task has requested since the last call, or null if there is none.
   */
  @Nullable Long takeRequestedOffset(TopicPartition partition) {
    return requested.remove(partition);
  }

  /** Returns the error that the connector has raised, or null if there is none. */
  @Nullable Exception failure() {
    return failure;
  }

  /**
   * Returns how long to wait before the next retry. That is the time that the task has requested,
   * or {@code usual} if it has requested none. A request applies only once.
   */
  long takePauseMillis(long usual) {
    long asked = pauseMillis;
    pauseMillis = -1;
    return asked < 0 ? usual : asked;
  }

  @Override
  public Map<String, String> configs() {
    return configs;
  }

  @Override
  public void offset(Map<TopicPartition, Long> offsets) {
    offsets.forEach(
        (partition, offset) -> {
          if (offset != null) {
            offset(partition, offset);
          }
        });
  }

  @Override
  public void offset(TopicPartition partition, long offset) {
    if (offset >= 0) { // Connectors pass -1 when they have no offset.
      requested.put(partition, offset);
    }
  }

  @Override
  public void timeout(long timeoutMillis) {
    pauseMillis = timeoutMillis;
  }

  @Override
  public Set<TopicPartition> assignment() {
    return Set.copyOf(assignment);
  }

  @Override
  public void pause(TopicPartition... partitions) {
    paused.addAll(List.of(partitions));
  }

  @Override
  public void resume(TopicPartition... partitions) {
    List.of(partitions).forEach(paused::remove);
  }

  /** Does nothing, because every checkpoint commits anyway. */
  @Override
  public void requestCommit() {}

  @Override
  public PluginMetrics pluginMetrics() {
    return metrics;
  }

  /** Does nothing, because each instance of the sink always runs exactly one task. */
  @Override
  public void requestTaskReconfiguration() {}

  @Override
  public void raiseError(Exception e) {
    failure = e;
  }
}
