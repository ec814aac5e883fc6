package io.cairn.coordinator.scaling;

import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobLoad;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Scaling;
import io.cairn.coordinator.state.setting.Setting;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Explains why a job cannot follow its load. This class has no side effects. */
final class ScalingTexts {
  /** The busiest task has a hot key if it works this many times as much as the others do. */
  private static final double SKEW = 1.5;

  private ScalingTexts() {}

  /**
   * Explains why more tasks have not made the job faster. For a hot key, it names the task. The key
   * itself is a user's data, which only an admin may see, and every viewer sees this text.
   */
  static Scaling.Trouble useless(JobState job, JobLoad load, int bottleneck) {
    JobGraph graph = job.spec().graph();
    OperatorNode operator = graph.operators().get(bottleneck);
    JobLoad.OfOperator busy = load.operators().get(bottleneck);
    int tasks = operator.parallelism();
    double others = (double) (tasks * busy.mean() - busy.busiest()) / Math.max(1, tasks - 1);
    String task = operator.id() + "/" + busy.instance();
    String prefix = "more tasks did not help: ";
    if (tasks > 1 && busy.busiest() > SKEW * others) {
      String shares =
          " (%d %% busy, the others %d %%)".formatted(busy.busiest() / 10, Math.round(others / 10));
      return keyedInput(graph, operator)
          .map(
              from ->
                  new Scaling.Trouble(
                      prefix + task + " has a hot key" + shares,
                      "find the key with 'cairn job tap " + job.spec().name() + " " + from + "'"))
          .orElseGet(
              () ->
                  new Scaling.Trouble(
                      prefix + task + " has most of the input" + shares,
                      "give the input more partitions, or spread its records over them"));
    }
    return operator.kind() == OperatorNode.Kind.SINK
        ? new Scaling.Trouble(
            prefix + "the sink " + operator.id() + " is slow",
            "make the store behind the sink faster")
        : new Scaling.Trouble(
            prefix + "all tasks of " + operator.id() + " became slower",
            "give the agents more processors, or check what the operator waits for");
  }

  /** Returns the operator whose records reach this operator, or one in step with it, by key. */
  private static Optional<String> keyedInput(JobGraph graph, OperatorNode operator) {
    Set<String> group = graph.inStepWith(List.of(operator.id()));
    return graph.edges().stream()
        .filter(edge -> group.contains(edge.to()) && edge.partitioning() == Edge.Partitioning.HASH)
        .map(Edge::from)
        .findFirst();
  }

  /** Explains that the bottleneck cannot grow, or that another operator which cannot holds it. */
  static Scaling.Trouble limited(JobState job, int bottleneck, int most) {
    OperatorNode operator = job.spec().graph().operators().get(bottleneck);
    boolean bySetting = most == job.policy().get(Setting.MAX_PARALLELISM);
    return new Scaling.Trouble(
        "%s needs more than its %d tasks, but cannot grow"
            .formatted(operator.id(), operator.parallelism()),
        bySetting
            ? "raise maxParallelism with 'cairn job set " + job.spec().name() + "'"
            : "change the job's code, which limits that parallelism");
  }

  static Scaling.Trouble noSlots(String change, int slots, int spare) {
    String ofWhich = spare == 0 ? "" : ", with " + spare + " that stay spare";
    return new Scaling.Trouble(
        "waits for slots: " + change + " takes " + slots + " in all" + ofWhich,
        "start another agent");
  }
}
