package io.cairn.flink;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.Gauge;
import org.apache.flink.metrics.Metric;
import org.apache.flink.metrics.MetricConfig;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.metrics.reporter.MetricReporter;
import org.apache.flink.metrics.reporter.MetricReporterFactory;
import org.apache.flink.metrics.reporter.Scheduled;

/** A reporter that keeps the current counters and gauges in a file, one in each line. */
public final class FileReporter implements MetricReporter, MetricReporterFactory, Scheduled {
  private final Map<String, Metric> metrics = new TreeMap<>();
  private String file = "";

  @Override
  public MetricReporter createMetricReporter(Properties properties) {
    return this;
  }

  @Override
  public void open(MetricConfig config) {
    file = config.getProperty("file");
  }

  @Override
  public void notifyOfAddedMetric(Metric metric, String name, MetricGroup group) {
    metrics.put(group.getMetricIdentifier(name), metric);
  }

  @Override
  public void notifyOfRemovedMetric(Metric metric, String name, MetricGroup group) {
    metrics.remove(group.getMetricIdentifier(name));
  }

  @Override
  public void report() {
    List<String> lines = new ArrayList<>();
    metrics.forEach(
        (name, metric) -> {
          if (metric instanceof Counter counter) {
            lines.add(name + "=" + counter.getCount());
          } else if (metric instanceof Gauge<?> gauge) {
            lines.add(name + "=" + gauge.getValue());
          }
        });
    write(lines);
  }

  @Override
  public void close() {
    write(List.of("closed with " + metrics.size() + " metrics"));
  }

  private void write(List<String> lines) {
    try {
      Files.move(
          Files.write(Path.of(file + ".new"), lines),
          Path.of(file),
          StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
