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
 * What the code of jobs counts, in Prometheus' text format 0.0.4. Apart from the agent's own
 * figures, as jobs choose the names: one's counter may be another's gauge. Such a name is shown for
 * both, and has no type. Any thread.
 */
public final class UserMetrics {
  private final Set<TaskMeters> tasks = ConcurrentHashMap.newKeySet();

  /**
   * A line of the page.
   *
   * @param family the name that has the type; a summary's lines add to it
   * @param type as the format calls it
   * @param labels in braces
   */
  record Sample(String family, String type, String name, String labels, String value) {
    String use() {
      return type + " " + family;
    }
  }

  void add(TaskMeters task) {
    tasks.add(task);
  }

  void remove(TaskMeters task) {
    tasks.remove(task);
  }

  /** All figures as they are now; empty when there are none. */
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

  /** The uses that share a name with another one: the format has one type for each name. */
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
