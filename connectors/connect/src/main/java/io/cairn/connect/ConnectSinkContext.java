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

/** What a sink connector and its task are told, and what they ask for. Any thread. */
final class ConnectSinkContext implements SinkTaskContext, SinkConnectorContext {
  private final Figures figures = new Figures();
  private final Set<TopicPartition> assignment = ConcurrentHashMap.newKeySet();
  private final Set<TopicPartition> paused = ConcurrentHashMap.newKeySet();

  /** The offsets from which the task wants records, until the writer has taken note of them. */
  private final Map<TopicPartition, Long> requested = new ConcurrentHashMap<>();

  private volatile Map<String, String> configs = Map.of();
  private volatile @Nullable Exception failure;
  private volatile long pauseMillis = -1;

  void configure(Map<String, String> ofTask) {
    configs = ofTask;
  }

  /** Returns whether the partition is new to the task. */
  boolean assign(TopicPartition partition) {
    return assignment.add(partition);
  }

  boolean isPaused(TopicPartition partition) {
    return paused.contains(partition);
  }

  /** The offset that the task has asked for since the last call, if it has. */
  @Nullable Long takeRequestedOffset(TopicPartition partition) {
    return requested.remove(partition);
  }

  /** The error that the connector has raised, if it has. */
  @Nullable Exception failure() {
    return failure;
  }

  /** How long the task wants to be left alone this time. */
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
    if (offset >= 0) { // -1 stands for none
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

  /** Each checkpoint does. */
  @Override
  public void requestCommit() {}

  @Override
  public PluginMetrics pluginMetrics() {
    return figures;
  }

  /** There is one task for each instance, whatever it would like. */
  @Override
  public void requestTaskReconfiguration() {}

  @Override
  public void raiseError(Exception e) {
    failure = e;
  }
}
