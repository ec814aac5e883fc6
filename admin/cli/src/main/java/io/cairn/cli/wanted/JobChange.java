package io.cairn.cli.wanted;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.Pools;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What must be done so that the cluster runs the job that a user wants. This class has no side
 * effects.
 *
 * @param graph the job's graph, with the wanted parallelism
 * @param settings the settings that must be sent to the cluster
 * @param kept the operators whose parallelism stays as a rescale has left it
 */
public record JobChange(
    Action action,
    JobVersion version,
    GraphInfo graph,
    SortedMap<String, Long> settings,
    List<JobDifference> differences,
    SortedMap<String, Integer> kept) {

  /**
   * The actions. An upgrade includes a rescale, and both include a move to another pool and changes
   * of settings.
   */
  public enum Action {
    NONE,
    SETTINGS,
    MOVE,
    RESCALE,
    UPGRADE,
    SUBMIT;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Compares the wanted job with the newest job of its name.
   *
   * @param rescaled the operators that were rescaled while that job ran
   * @param dropsState whether the user has asked to drop state, which takes an upgrade
   */
  public static JobChange from(
      DeployedJob old,
      JobVersion version,
      GraphInfo graph,
      SortedMap<String, Long> wantedSettings,
      Map<String, Integer> rescaled,
      boolean dropsState) {
    List<JobDifference> differences = new ArrayList<>(version.since(old.version()));
    boolean newCode =
        !differences.isEmpty()
            || !shape(old.job().operators(), old.job().edges())
                .equals(shape(graph.operators(), graph.edges()));
    Map<String, Integer> before = old.job().parallelism();
    Map<String, Integer> after = WantedParallelism.of(graph);
    differences.addAll(operators(before, after));
    SortedMap<String, Long> settings = new TreeMap<>();
    wantedSettings.forEach(
        (name, value) -> {
          String now = Objects.toString(old.settings().get(name), "");
          if (!now.equals(value.toString())) {
            settings.put(name, value);
            differences.add(new JobDifference("setting", name, now, value.toString()));
          }
        });
    SortedMap<String, Integer> kept = new TreeMap<>(rescaled);
    kept.entrySet().retainAll(after.entrySet());
    JobDifference pool =
        new JobDifference(
            "pool", "", Pools.checked(old.version().pool()), Pools.checked(version.pool()));
    if (!pool.isEmpty()) {
      differences.add(pool);
    }
    Action action;
    if (old.hasEnded()) {
      action = old.inputEnded() && !newCode ? Action.NONE : Action.SUBMIT;
    } else if (newCode || dropsState) {
      action = Action.UPGRADE;
    } else if (!before.equals(after)) {
      action = Action.RESCALE;
    } else if (!pool.isEmpty()) {
      action = Action.MOVE;
    } else {
      action = settings.isEmpty() ? Action.NONE : Action.SETTINGS;
    }
    if (action == Action.NONE) {
      return new JobChange(action, version, graph, new TreeMap<>(), List.of(), kept);
    }
    if (action == Action.SUBMIT) {
      settings.putAll(wantedSettings);
      inherit(old, settings);
    }
    return new JobChange(action, version, graph, settings, differences, kept);
  }

  private static void inherit(DeployedJob old, Map<String, Long> settings) {
    for (Map.Entry<String, Long> setting : old.settings().entrySet()) {
      // A job that was taken off a list does not return to it by being submitted again.
      if (!setting.getKey().equals(Setting.JOB_LIST.shown())) {
        settings.putIfAbsent(setting.getKey(), setting.getValue());
      }
    }
  }

  /** Returns the submission of a job whose name the cluster does not know. */
  static JobChange first(JobVersion version, GraphInfo graph, SortedMap<String, Long> settings) {
    return new JobChange(Action.SUBMIT, version, graph, settings, List.of(), new TreeMap<>());
  }

  /** Returns what a rescale cannot change in a graph. The argument {@code parallelism} may. */
  private static List<String> shape(
      List<GraphInfo.Operator> operators, List<GraphInfo.Edge> edges) {
    List<String> parts = new ArrayList<>(operators.stream().map(GraphInfo.Operator::id).toList());
    for (GraphInfo.Edge edge : edges) {
      parts.add(edge.from() + " " + edge.partitioning() + " " + edge.to());
    }
    return parts;
  }

  private static List<JobDifference> operators(
      Map<String, Integer> before, Map<String, Integer> after) {
    List<JobDifference> differences = new ArrayList<>();
    TreeSet<String> ids = new TreeSet<>(before.keySet());
    ids.addAll(after.keySet());
    for (String id : ids) {
      Integer from = before.get(id);
      Integer to = after.get(id);
      differences.add(
          new JobDifference(
              "parallelism",
              id,
              from == null ? null : from.toString(),
              to == null ? null : to.toString()));
    }
    differences.removeIf(JobDifference::isEmpty);
    return differences;
  }

  /** Returns the action and the differences as JSON. */
  public ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("action", action.word());
    json.putArray("differences");
    for (JobDifference one : differences) {
      json.withArray("differences")
          .addObject()
          .put("what", one.what())
          .put("name", one.name())
          .put("from", JobDifference.shown(one.from()))
          .put("to", JobDifference.shown(one.to()));
    }
    kept.forEach(json.putObject("keptParallelism")::put);
    return json;
  }

  /** Describes the differences, and the parallelism that is kept. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(differences.stream().map(JobDifference::line).toList());
    kept.forEach(
        (id, value) ->
            lines.add("  parallelism %s: stays %d, as it was rescaled".formatted(id, value)));
    return lines;
  }
}
