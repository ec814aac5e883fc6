package io.cairn.benchmarks.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the results of a benchmark suite, and outputs them as a table or as JSON. This class is
 * not thread-safe.
 *
 * <p>The JSON has these sections:
 *
 * <ul>
 *   <li>{@code figures} holds the measured metrics, and {@code targets} the values that they should
 *       reach.
 *   <li>{@code limits} holds what the machine or a competing system achieved in the same run.
 *   <li>{@code settings} and {@code machine} describe the run.
 *   <li>{@code details} holds distributions and curves.
 * </ul>
 */
public final class BenchReport {
  private final String suite;
  private final Map<String, Double> metrics = new LinkedHashMap<>();
  private final Map<String, Target> targets = new LinkedHashMap<>();
  private final Map<String, Double> limits = new LinkedHashMap<>();
  private final Map<String, Object> settings = new LinkedHashMap<>();
  private final Map<String, Object> details = new LinkedHashMap<>();

  /**
   * Creates an empty report.
   *
   * @param suite the name of the suite on the command line
   */
  public BenchReport(String suite) {
    this.suite = suite;
  }

  /**
   * Adds a metric.
   *
   * @param key the metric's name, which ends with its unit
   * @param target the value that the metric should reach, or null if there is none
   */
  public void metric(String key, double value, @Nullable Target target) {
    metrics.put(key, value);
    if (target != null) {
      targets.put(key, target);
    }
  }

  /** Adds the lowest and the highest value of a metric, if it was measured in several rounds. */
  public void range(String key, List<Double> rounds) {
    if (rounds.size() > 1) {
      metrics.put(key + "Lowest", Collections.min(rounds));
      metrics.put(key + "Highest", Collections.max(rounds));
    }
  }

  /**
   * Adds a baseline from the same run, such as the speed of the raw disk, a bare library or a
   * competing system.
   */
  public void limit(String key, double value) {
    limits.put(key, value);
  }

  /** Adds a setting of the run. */
  public void setting(String key, Object value) {
    settings.put(key, value);
  }

  /** Adds a detail, such as a distribution. The value must be serializable as JSON. */
  public void detail(String key, Object value) {
    details.put(key, value);
  }

  /** Prints the metrics and their targets as a table that fits into 80 columns. */
  public void print(PrintStream out) {
    out.printf(Locale.ROOT, "%nbench %s%n", suite);
    Machine.facts().forEach((key, value) -> out.printf(Locale.ROOT, "  %-18s %s%n", key, value));
    settings.forEach((key, value) -> out.printf(Locale.ROOT, "  %-18s %s%n", key, value));
    out.printf(Locale.ROOT, "%n%-38s %14s  %-14s%n", "metric", "value", "target");
    metrics.forEach(
        (key, value) -> {
          Target target = targets.get(key);
          String judged =
              target == null ? "" : target + (target.reachedBy(value) ? "  reached" : "  MISSED");
          out.printf(Locale.ROOT, "%-38s %14s  %s%n", key, Target.digits(value), judged);
        });
    limits.forEach(
        (key, value) ->
            out.printf(Locale.ROOT, "%-38s %14s  (limit)%n", key, Target.digits(value)));
    out.flush();
  }

  /**
   * Writes the report as JSON, replacing an existing file.
   *
   * @throws IOException if the file cannot be written
   */
  public void write(Path file) throws IOException {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("suite", suite);
    all.put("figures", metrics);
    Map<String, String> bounds = new LinkedHashMap<>();
    targets.forEach((key, target) -> bounds.put(key, target.toString()));
    all.put("targets", bounds);
    all.put("limits", limits);
    all.put("settings", settings);
    all.put("machine", Machine.facts());
    all.put("details", details);
    ObjectMapper mapper = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);
    Files.write(file, mapper.writeValueAsBytes(all));
  }
}
