package io.cairn.agent.runtime;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Renders the metrics of all jobs' user code in the Prometheus text format 0.0.4. This class is
 * thread-safe.
 *
 * <p>These metrics are kept apart from the agent's own metrics because the names that different
 * jobs choose may collide. One job may use a name for a counter, and another job may use the same
 * name for a gauge. Both metrics are then shown with the type {@code untyped}.
 */
public final class UserMetrics {
  private final Set<TaskMeters> tasks = ConcurrentHashMap.newKeySet();
  private final WatchedJobs watched = new WatchedJobs(System::nanoTime);

  /**
   * One line of the metrics page.
   *
   * @param family the metric's name in its {@code # TYPE} line; the lines of a summary add suffixes
   *     to this name
   * @param type the Prometheus type, such as {@code counter}
   * @param labels the labels, with their braces
   */
  record Sample(String family, String type, String name, String labels, String value) {
    String use() {
      return type + " " + family;
    }
  }

  /** Returns the jobs that report the leader's statistics among their own metrics. */
  public WatchedJobs watched() {
    return watched;
  }

  void add(TaskMeters task) {
    tasks.add(task);
  }

  void remove(TaskMeters task) {
    tasks.remove(task);
  }

  /** Returns the current values of all metrics, or an empty string if there are none. */
  public String page() {
    return page(tasks.stream().map(TaskMeters::samples).flatMap(Collection::stream).toList());
  }

  private static String page(List<Sample> samples) {
    Set<String> mixed = mixed(samples);
    Map<String, Map<String, String>> groups = new TreeMap<>();
    for (Sample sample : samples) {
      String head =
          mixed.contains(sample.use())
              ? sample.name() + " untyped"
              : sample.family() + " " + sample.type();
      groups
          .computeIfAbsent(head, unused -> new TreeMap<>())
          .putIfAbsent(
              sample.labels() + sample.name(),
              sample.name() + sample.labels() + " " + sample.value() + "\n");
    }
    StringBuilder page = new StringBuilder();
    groups.forEach(
        (head, lines) -> {
          page.append("# TYPE ").append(head).append('\n');
          lines.values().forEach(page::append);
        });
    return page.toString();
  }

  /** Returns the metrics whose names collide. The format allows only one type for each name. */
  private static Set<String> mixed(List<Sample> samples) {
    Map<String, Set<String>> uses = new HashMap<>();
    for (Sample sample : samples) {
      for (String name : List.of(sample.family(), sample.name())) {
        uses.computeIfAbsent(name, unused -> new HashSet<>()).add(sample.use());
      }
    }
    Set<String> mixed = new HashSet<>();
    uses.values().stream().filter(of -> of.size() > 1).forEach(mixed::addAll);
    return mixed;
  }
}
