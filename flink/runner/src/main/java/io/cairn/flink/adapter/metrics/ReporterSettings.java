package io.cairn.flink.adapter.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.MetricOptions;

/**
 * The settings of one metric reporter.
 *
 * @param own the settings below {@code metrics.reporter.NAME}, with references to secrets
 */
public record ReporterSettings(String name, Configuration own) {
  private static final Pattern KEY = Pattern.compile("metrics\\.reporter\\.([^.]+)\\.(.+)");

  private static final String PROMETHEUS =
      "org.apache.flink.metrics.prometheus.PrometheusReporterFactory";

  /** The ports begin with Flink's default, and leave room for the other jobs of a machine. */
  private static final String PROMETHEUS_PORTS = "9249-9348";

  /** Returns the reporters that a job's settings enable. */
  public static List<ReporterSettings> of(Configuration job) {
    Map<String, String> all = job.toMap();
    Map<String, Configuration> byName = new TreeMap<>();
    all.forEach(
        (key, value) -> {
          Matcher parts = KEY.matcher(key);
          if (parts.matches()) {
            byName
                .computeIfAbsent(parts.group(1), any -> new Configuration())
                .setString(parts.group(2), value);
          }
        });
    String chosen = all.getOrDefault(MetricOptions.REPORTERS_LIST.key(), "");
    if (!chosen.isBlank()) {
      byName.keySet().retainAll(List.of(chosen.split("[\\[\\],\\s]+")));
    }
    List<ReporterSettings> enabled = new ArrayList<>();
    byName.forEach(
        (name, own) -> {
          ReporterSettings one = new ReporterSettings(name, own);
          if (one.factory().equals(PROMETHEUS) && !own.containsKey("port")) {
            own.setString("port", PROMETHEUS_PORTS);
          }
          enabled.add(one);
        });
    return enabled;
  }

  /** Returns the class of the reporter's factory, or an empty string if none is named. */
  public String factory() {
    return own.getString("factory.class", "");
  }

  /** Returns the warning for a reporter whose factory is not found. */
  public String missing() {
    return "the metric reporter '%s' does not run: %s"
        .formatted(
            name,
            factory().isEmpty()
                ? "set metrics.reporter." + name + ".factory.class"
                : factory() + " was not found; put its jar into a directory below Flink's plugins");
  }

  @Override
  public String toString() {
    return name;
  }
}
