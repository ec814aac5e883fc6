package io.cairn.api.bare;

import io.cairn.api.Internal;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.JobPlan;
import io.cairn.api.OperatorCode;
import io.cairn.api.OperatorKind;
import io.cairn.api.Partitioning;
import io.cairn.api.Serializers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Defines a job of bare operators. A bare operator is a low-level operator that exchanges raw bytes
 * and handles keys, timers and watermarks itself. Cairn runs Flink's operators inside bare
 * operators. A job cannot mix bare operators with other operators.
 *
 * <pre>{@code
 * BareGraph graph = job.keyGroups(128).bareGraph();
 * BareGraph.Node control = graph.add("control", 1, Control::new).keepParallelism();
 * BareGraph.Node worker = graph.add("worker", 4, Worker::new).maxParallelism(64);
 * graph.connectWithFeedback(control, worker);
 * }</pre>
 *
 * <p>An operator without input edges is a source. The coordinators regard any other operator
 * without output edges as a sink. Each edge but a forward edge connects every task of the sender to
 * every task of the receiver, and each task has a thread of its own.
 */
@Internal
public final class BareGraph {
  private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");

  private final List<Node> nodes = new ArrayList<>();
  private final List<JobPlan.Edge<?>> edges = new ArrayList<>();
  private int tasks;

  /** An operator that has been added to a graph. */
  public static final class Node {
    private final int index;
    private final String id;
    private final int parallelism;
    private final Supplier<? extends BareOperator> code;
    private int maxParallelism = JobPlan.MAX_TASKS;
    private boolean keepsParallelism;
    private BareTraits traits = BareTraits.NONE;

    private Node(int index, String id, int parallelism, Supplier<? extends BareOperator> code) {
      this.index = index;
      this.id = id;
      this.parallelism = parallelism;
      this.code = code;
    }

    /** Sets what the coordinators know about the operator. */
    public Node traits(BareTraits all) {
      traits = all;
      return this;
    }

    /** Excludes the operator from rescales. */
    public Node keepParallelism() {
      keepsParallelism = true;
      return this;
    }

    /**
     * Sets the highest parallelism that a rescale may give to the operator. An operator with input
     * edges is also limited by the job's number of key groups.
     */
    public Node maxParallelism(int limit) {
      check(
          parallelism <= limit,
          "operator '%s': parallelism %d exceeds its maximum parallelism %d"
              .formatted(id, parallelism, limit));
      maxParallelism = limit;
      return this;
    }
  }

  /** Makes an empty graph. A job gets its graph from {@code JobBuilder.bareGraph}. */
  public BareGraph() {}

  /**
   * Adds an operator.
   *
   * @param id the id under which checkpoints store the operator's state. It matches {@code
   *     [a-z0-9][a-z0-9_-]{0,63}}.
   * @param code makes one instance for each task, on that task's thread
   */
  public Node add(String id, int parallelism, Supplier<? extends BareOperator> code) {
    check(
        ID.matcher(id).matches(),
        "operator id '" + id + "': use 1 to 64 of a-z 0-9 _ - and begin with a letter or a digit");
    check(
        nodes.stream().noneMatch(node -> node.id.equals(id)),
        "operator id '" + id + "' is given twice");
    check(parallelism >= 1, "operator '" + id + "': parallelism " + parallelism + " is below 1");
    check(
        parallelism <= JobPlan.MAX_TASKS - tasks,
        "operator '%s': adding its %d tasks to the existing %d exceeds the limit of %d per job"
            .formatted(id, parallelism, tasks, JobPlan.MAX_TASKS));
    tasks += parallelism;
    Node node = new Node(nodes.size(), id, parallelism, code);
    nodes.add(node);
    return node;
  }

  /**
   * Adds an edge. It gets the sender's next output number and the receiver's next input number. Two
   * operators may be connected by several edges.
   *
   * @param from an operator that was added before {@code to}
   */
  public void connect(Node from, Node to) {
    connect(from, to, Partitioning.ADDRESSED);
  }

  /**
   * Adds an edge that connects task i only to task i. The sender has one receiver there, and both
   * operators always have the same parallelism.
   */
  public void connectForward(Node from, Node to) {
    connect(from, to, Partitioning.FORWARD);
  }

  /** Adds an edge on which the receivers may also {@linkplain BareContext#sendFeedback answer}. */
  public void connectWithFeedback(Node from, Node to) {
    connect(from, to, Partitioning.ADDRESSED_WITH_FEEDBACK);
  }

  private void connect(Node from, Node to, Partitioning partitioning) {
    String edge = "edge from '" + from.id + "' to '" + to.id + "': ";
    check(nodes.contains(from) && nodes.contains(to), edge + "an operator is of another job");
    check(from.index < to.index, edge + "the sender must be added before the receiver");
    edges.add(
        new JobPlan.Edge<>(
            from.index,
            to.index,
            partitioning,
            Serializers.bytes(),
            Optional.empty(),
            "",
            false,
            new JobPlan.Entry<>(0, Function.identity(), Long.MAX_VALUE),
            Optional.empty(),
            Optional.empty()));
  }

  /**
   * Returns the plan of the job.
   *
   * @throws JobDefinitionException if the graph is empty, if an operator has no edge, or if an
   *     operator with input edges has more tasks than there are key groups
   */
  public JobPlan plan(int keyGroups) {
    check(!nodes.isEmpty(), "the job has no source");
    List<JobPlan.Node> planned = new ArrayList<>();
    for (Node node : nodes) {
      boolean reads = edges.stream().anyMatch(edge -> edge.to() == node.index);
      boolean sends = edges.stream().anyMatch(edge -> edge.from() == node.index);
      check(reads || sends, "source '" + node.id + "': nothing reads it; add an edge");
      check(
          !reads || node.parallelism <= keyGroups,
          "operator '%s': parallelism %d exceeds the %d key groups"
              .formatted(node.id, node.parallelism, keyGroups));
      OperatorKind kind =
          !reads ? OperatorKind.SOURCE : sends ? OperatorKind.TRANSFORM : OperatorKind.SINK;
      planned.add(
          new JobPlan.Node(
              node.id,
              kind,
              node.parallelism,
              new OperatorCode.OfBare(node.code, node.maxParallelism, node.traits),
              new JobPlan.Traits(node.keepsParallelism, Optional.empty(), false)));
    }
    return new JobPlan(planned, edges, keyGroups, false);
  }

  private static void check(boolean holds, String otherwise) {
    if (!holds) {
      throw new JobDefinitionException(otherwise);
    }
  }
}
