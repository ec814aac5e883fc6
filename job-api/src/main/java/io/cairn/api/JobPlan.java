package io.cairn.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/**
 * A defined job, in the form that the runtime reads. Each operator is a {@link Node}, and each
 * connection between two operators is an {@link Edge}. This class is immutable.
 *
 * <p>Tasks are numbered from 0 without gaps: first all tasks of the first node, then those of the
 * second, and so on.
 *
 * @param nodes the operators in the order of their definition, so each comes after those that feed
 *     it
 * @param edges the edges in the order of their definition
 * @param keyGroups the number of key groups of each keyed operator
 * @param recordsNeverChange whether records may be passed along an operator chain without being
 *     copied
 */
@Internal
public record JobPlan(
    List<Node> nodes, List<Edge<?>> edges, int keyGroups, boolean recordsNeverChange) {

  /** The maximum number of tasks in a job. */
  public static final int MAX_TASKS = 10_000;

  /** One operator of the job. */
  public record Node(
      String id, OperatorKind kind, int parallelism, OperatorCode code, Traits traits) {
    Node with(int otherParallelism) {
      return new Node(id, kind, otherParallelism, code, traits);
    }

    Node with(OperatorCode otherCode) {
      return new Node(id, kind, parallelism, otherCode, traits);
    }
  }

  /**
   * The properties of an operator that are known only when the whole job has been defined.
   *
   * @param keepsParallelism whether a rescale leaves the operator unchanged
   * @param time the event time settings, if the operator is a source with watermarks
   * @param isTimed whether the operator has a watermark
   */
  public record Traits(boolean keepsParallelism, Optional<EventTime<?>> time, boolean isTimed) {}

  /**
   * Describes how records flow from one operator to another.
   *
   * @param from the index of the sender in {@link JobPlan#nodes}
   * @param to the index of the receiver
   * @param keyBy the key, which is present exactly if the partitioning is {@link Partitioning#HASH}
   * @param side the id of the side output at which the edge begins, or empty for the main output
   * @param isChained whether the receiver may share the sender's thread
   * @param entry how the records are handed to the receiver's code
   * @param step the last of the stateless steps, such as {@code map} or {@code filter}, that the
   *     sender applies to the records; empty if there are none
   * @param timestamp the function that gets the timestamp from a record; present only if the
   *     receiver needs timestamps
   */
  public record Edge<T>(
      int from,
      int to,
      Partitioning partitioning,
      Serializer<T> serializer,
      Optional<KeyBy<T, ?>> keyBy,
      String side,
      boolean isChained,
      Entry<T> entry,
      Optional<Step<?, T>> step,
      Optional<ToLongFunction<? super T>> timestamp) {

    /** Returns whether every task of the receiver gets every record. */
    public boolean isBroadcast() {
      return partitioning == Partitioning.BROADCAST;
    }

    /** Returns whether the receivers can send messages back to the senders. */
    public boolean hasFeedback() {
      return partitioning == Partitioning.ADDRESSED_WITH_FEEDBACK;
    }

    /**
     * Returns the partitioning that is reported to the coordinators. The coordinators do not know
     * broadcast and pointwise edges, so those are reported as round robin. The edges of bare
     * operators are reported as keyed, because each receiver must own a key group.
     */
    public Partitioning coordinatorPartitioning() {
      if (partitioning == Partitioning.ADDRESSED || hasFeedback()) {
        return Partitioning.HASH;
      }
      return isBroadcast() || partitioning == Partitioning.POINTWISE
          ? Partitioning.REBALANCE
          : partitioning;
    }
  }

  /**
   * Describes how the records of an edge are handed to the receiving operator.
   *
   * @param input 1 for the second of two input streams, and 0 otherwise
   * @param as converts a record to the value that the operator's code receives
   * @param aheadMillis the limit for watermark alignment. The operator does not read the edge while
   *     the edge's watermark is this far ahead of the slowest input. {@link Long#MAX_VALUE} means
   *     that there is no limit.
   */
  public record Entry<T>(int input, Function<? super T, ?> as, long aheadMillis) {
    private static final Function<Object, Object> ITSELF = Function.identity();

    /** Returns the entry of an operator that reads one stream. */
    static <T> Entry<T> only() {
      return new Entry<>(0, ITSELF, Long.MAX_VALUE);
    }

    /** Returns whether the operator's code receives the record unconverted. */
    public boolean isPlain() {
      return as == ITSELF;
    }

    Entry<T> later(long millis) {
      return aheadMillis == Long.MAX_VALUE ? this : new Entry<>(input, as, aheadMillis + millis);
    }
  }

  /** Copies the lists. */
  public JobPlan {
    nodes = List.copyOf(nodes);
    edges = List.copyOf(edges);
  }

  /** Returns the sink that reads {@link DeadLetter#OUTPUT}, if the job has one. */
  public Optional<Node> deadLetterSink() {
    return edges.stream()
        .filter(edge -> edge.side().equals(DeadLetter.OUTPUT.id()))
        .map(edge -> nodes.get(edge.to()))
        .findFirst();
  }

  /** Returns whether the job consists of bare operators. No job mixes them with other operators. */
  public boolean isBare() {
    return nodes.get(0).code() instanceof OperatorCode.OfBare;
  }

  /**
   * Returns whether an operator must process all records before a barrier, because they could not
   * be restored in the order of their keys at another parallelism.
   */
  public boolean needsAlignedInput(int node) {
    return KeyOrder.needsAlignedInput(this, node);
  }

  /** Returns the number of tasks in the job. */
  public int tasks() {
    return firstTask(nodes.size());
  }

  /** Returns the number of the first task of a node. */
  public int firstTask(int node) {
    return nodes.subList(0, node).stream().mapToInt(Node::parallelism).sum();
  }

  /** Returns the index in {@link #nodes} of the operator that a task belongs to. */
  public int nodeOf(int task) {
    int first = 0;
    for (int node = 0; node < nodes.size(); node++) {
      first += nodes.get(node).parallelism();
      if (task >= 0 && task < first) {
        return node;
      }
    }
    throw new IllegalArgumentException(
        "task " + task + " is out of range; the task count is " + first);
  }

  /** Returns the index in {@link #nodes} of the operator with this id. */
  public int indexOf(String operatorId) {
    for (int node = 0; node < nodes.size(); node++) {
      if (nodes.get(node).id().equals(operatorId)) {
        return node;
      }
    }
    throw new IllegalArgumentException("no operator '" + operatorId + "'");
  }

  /**
   * Returns the sources whose watermarks reach a node. If the node is itself a source with
   * watermarks, the result contains just that node.
   */
  public List<Node> timedSourcesOf(int node) {
    boolean[] reaches = new boolean[node + 1];
    reaches[node] = true;
    // Edges are in the order of their receivers, and each sender comes before its receiver.
    for (int i = edges.size() - 1; i >= 0; i--) {
      Edge<?> edge = edges.get(i);
      if (edge.to() <= node && reaches[edge.to()] && !edge.isBroadcast()) {
        reaches[edge.from()] = true;
      }
    }
    List<Node> sources = new ArrayList<>();
    for (int each = 0; each <= node; each++) {
      if (reaches[each] && nodes.get(each).traits().time().isPresent()) {
        sources.add(nodes.get(each));
      }
    }
    return sources;
  }

  /**
   * Returns the same job with changed nodes and the same edges.
   *
   * @param change is applied to each node
   */
  JobPlan with(UnaryOperator<Node> change) {
    List<Node> changed = new ArrayList<>();
    nodes.forEach(node -> changed.add(change.apply(node)));
    return new JobPlan(changed, edges, keyGroups, recordsNeverChange);
  }
}
