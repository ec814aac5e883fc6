package io.cairn.flink.adapter.metrics;

import io.cairn.flink.adapter.version.FlinkApi;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.MetricOptions;
import org.apache.flink.metrics.CharacterFilter;
import org.apache.flink.metrics.Metric;
import org.apache.flink.metrics.MetricConfig;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.metrics.reporter.MetricReporter;
import org.apache.flink.metrics.reporter.MetricReporterFactory;
import org.apache.flink.metrics.reporter.Scheduled;
import org.apache.flink.runtime.metrics.groups.AbstractMetricGroup;
import org.apache.flink.runtime.metrics.scope.ScopeFormat;
import org.apache.flink.util.IOUtils;
import org.apache.flink.util.function.TriFunction;

/** A reporter with its filters and variables. Only its {@link ReporterThread} may use it. */
final class OpenReporter {
  private final TriFunction<Metric, String, String, Boolean> filter;
  private final Function<AbstractMetricGroup<?>, MetricGroup> view;
  private final Duration interval;
  private final MetricReporter reporter;

  /** Creates and opens the reporter. Its settings have their secrets resolved. */
  OpenReporter(MetricReporterFactory factory, Configuration own, String jobDelimiter) {
    String delimiter = own.getOptional(MetricOptions.REPORTER_SCOPE_DELIMITER).orElse(jobDelimiter);
    view =
        FlinkApi.reporterView(delimiter.length() == 1 ? delimiter.charAt(0) : '.', variables(own));
    filter = FlinkApi.reporterFilter(own);
    interval = own.get(MetricOptions.REPORTER_INTERVAL);
    if (interval.toMillis() < 1) {
      throw new IllegalArgumentException("its interval must be 1 ms or more");
    }
    MetricConfig config = new MetricConfig();
    config.putAll(own.toMap());
    reporter = factory.createMetricReporter(config);
    try {
      reporter.open(config);
    } catch (RuntimeException | Error e) {
      IOUtils.closeQuietly(reporter::close);
      throw e;
    }
  }

  /**
   * Returns the function that gives the reporter's variables for those of a group. Flink would
   * cache the result in the group, in a place for each reporter. Cairn's groups have only one such
   * place, so the first caller would decide what all others see.
   */
  private static UnaryOperator<Map<String, String>> variables(Configuration own) {
    Set<String> excluded = new HashSet<>();
    for (String name : own.get(MetricOptions.REPORTER_EXCLUDED_VARIABLES).split(";", -1)) {
      excluded.add(ScopeFormat.asVariable(name));
    }
    Map<String, String> added = new HashMap<>();
    own.get(MetricOptions.REPORTER_ADDITIONAL_VARIABLES)
        .forEach((name, value) -> added.put(ScopeFormat.asVariable(name), value));
    return all -> {
      Map<String, String> shown = new HashMap<>(all);
      shown.keySet().removeAll(excluded);
      shown.putAll(added);
      return shown;
    };
  }

  Duration interval() {
    return interval;
  }

  void notifyOf(Registration one, boolean added) {
    if (!filter.apply(
        one.metric, one.name, one.group.getLogicalScope(CharacterFilter.NO_OP_FILTER))) {
      return;
    }
    if (added) {
      reporter.notifyOfAddedMetric(one.metric, one.name, view.apply(one.group));
    } else {
      reporter.notifyOfRemovedMetric(one.metric, one.name, view.apply(one.group));
    }
  }

  void report() {
    if (reporter instanceof Scheduled scheduled) {
      scheduled.report();
    }
  }

  void close() {
    reporter.close();
  }
}
