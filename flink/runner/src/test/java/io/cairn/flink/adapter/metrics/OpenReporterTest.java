package io.cairn.flink.adapter.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.metrics.Metric;
import org.apache.flink.metrics.MetricConfig;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.metrics.SimpleCounter;
import org.apache.flink.metrics.reporter.MetricReporter;
import org.apache.flink.runtime.metrics.NoOpMetricRegistry;
import org.apache.flink.runtime.metrics.groups.AbstractMetricGroup;
import org.apache.flink.runtime.metrics.groups.GenericMetricGroup;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OpenReporterTest {
  private static final Map<String, String> ALL = Map.of("<shop>", "7", "<till>", "2");

  /** Like Cairn's registries, this one says that it has no reporters. */
  private final AbstractMetricGroup<?> group =
      (AbstractMetricGroup<?>)
          new GenericMetricGroup(NoOpMetricRegistry.INSTANCE, null, "root")
              .addGroup("shop", "7")
              .addGroup("till", "2");

  private static final class Reporter implements MetricReporter {
    final Map<String, String> variables = new HashMap<>();

    @Override
    public void open(MetricConfig config) {}

    @Override
    public void notifyOfAddedMetric(Metric metric, String name, MetricGroup group) {
      variables.putAll(group.getAllVariables());
    }

    @Override
    public void notifyOfRemovedMetric(Metric metric, String name, MetricGroup group) {}

    @Override
    public void close() {}
  }

  private Map<String, String> seenBy(String excludes, String additional) {
    Configuration settings = new Configuration();
    settings.setString("scope.variables.excludes", excludes);
    settings.setString("scope.variables.additional", additional);
    Reporter reporter = new Reporter();
    new OpenReporter(properties -> reporter, settings, ".")
        .notifyOf(new Registration(new SimpleCounter(), "sales", group), true);
    return reporter.variables;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eachReporterHasItsOwnVariablesWhoeverAsksFirst(boolean cairnAsksFirst) {
    if (cairnAsksFirst) {
      assertEquals(ALL, group.getAllVariables());
    }
    assertEquals(Map.of("<till>", "2", "<team>", "a"), seenBy("shop", "team:a"));
    assertEquals(Map.of("<till>", "any"), seenBy("shop;till", "till:any"));
    assertEquals(ALL, group.getAllVariables());
  }
}
