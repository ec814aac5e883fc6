package io.cairn.connect;

import java.util.LinkedHashMap;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.MetricValueProvider;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.metrics.Sensor;

/**
 * Holds the metrics that a connector registers. Cairn does not publish them. This class is
 * thread-safe.
 */
final class ConnectorMetrics implements PluginMetrics {
  private final Metrics metrics = new Metrics();

  @Override
  @SuppressWarnings("NonApiType") // Kafka's interface declares this parameter type.
  public MetricName metricName(
      String name, String description, LinkedHashMap<String, String> tags) {
    return metrics.metricName(name, "connector", description, tags);
  }

  @Override
  public void addMetric(MetricName name, MetricValueProvider<?> value) {
    metrics.addMetric(name, null, value);
  }

  @Override
  public void removeMetric(MetricName name) {
    var unused = metrics.removeMetric(name);
  }

  @Override
  public Sensor addSensor(String name) {
    return metrics.sensor(name);
  }

  @Override
  public void removeSensor(String name) {
    metrics.removeSensor(name);
  }
}
