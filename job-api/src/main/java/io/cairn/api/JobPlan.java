package io.cairn.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/**
 * A defined job as the runtime reads it: all that is known of an operator is in its {@link Node},
 * all that is known of what flows between two in its {@link Edge}. Immutable.
 *
 * <p>Tasks have a dense number: nodes in the order of the list, instances in order.
 *
 * @param nodes in the order in which they were defined: behind those that feed them
 * @param edges in the order in which they were defined
 * @param keyGroups how many key groups each keyed operator has
 * @param recordsNeverChange whether a neighbour may get the record itself
 */
@Internal
public record JobPlan(
    List<Node> nodes, List<Edge<?>> edges, int keyGroups, boolean recordsNeverChange) {

  /** An operator. */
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
   * What is known of an operator only when the whole job is defined.
   *
   * @param keepsParallelism whether a rescale leaves it as it is
   * @param time how the records of a source tell when they happened
   * @param isTimed whether what it reads, or a source emits, has a time
   */
  public record Traits(boolean keepsParallelism, Optional<EventTime<?>> time, boolean isTimed) {}

  /**
   * How records go from one operator to another.
   *
   * @param from the place of the sender in {@link JobPlan#nodes}
   * @param to that of the receiver
   * @param keyBy present if and only if they are shared out by {@link Partitioning#HASH}
   * @param side the side output at which it begins; empty: the usual one
   * @param isChained whether the receiver may share the sender's thread
   * @param entry how the receiver's code takes the records
   * @param step the last of the stateless steps that the sender applies, if there are any
   * @param timestamp gets the timestamp from a record; present only if the receiver needs it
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

    /** Whether every instance of the receiver gets every record. */
    public boolean isBroadcast() {
      return partitioning == Partitioning.BROADCAST;
    }

    /**
     * What is said to coordinators. For them it makes no difference whether records go round robin,
     * to a fixed instance or to all, and they know only the first.
     */
    public Partitioning told() {
      return isBroadcast() || partitioning == Partitioning.POINTWISE
          ? Partitioning.REBALANCE
          : partitioning;
    }
  }

  /**
   * How an operator takes what comes to it.
   *
   * @param input 1 for the second of two streams that it reads, else 0
   * @param as makes of a record what the operator's code gets
   * @param aheadMillis records wait that are so much ahead of the time of the slowest input; {@link
   *     Long#MAX_VALUE}: they never do
   */
  public record Entry<T>(int input, Function<? super T, ?> as, long aheadMillis) {
    private static final Function<Object, Object> ITSELF = Function.identity();

    /** Of an operator that reads one stream. */
    static <T> Entry<T> only() {
      return new Entry<>(0, ITSELF, Long.MAX_VALUE);
    }

    /** Whether the operator's code gets the record itself. */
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

  /** How many tasks the job has. */
  public int tasks() {
    return firstTask(nodes.size());
  }

  /** The number of the first task of a node. */
  public int firstTask(int node) {
    return nodes.subList(0, node).stream().mapToInt(Node::parallelism).sum();
  }

  /** Where in {@link #nodes} the operator of this task stands. */
  public int nodeOf(int task) {
    int first = 0;
    for (int node = 0; node < nodes.size(); node++) {
      first += nodes.get(node).parallelism();
      if (task >= 0 && task < first) {
        return node;
      }
    }
    throw new IllegalArgumentException("task " + task + " of " + first);
  }

  /** Where in {@link #nodes} the operator with this id stands. */
  public int indexOf(String operatorId) {
    for (int node = 0; node < nodes.size(); node++) {
      if (nodes.get(node).id().equals(operatorId)) {
        return node;
      }
    }
    throw new IllegalArgumentException("no operator '" + operatorId + "'");
  }

  /** The sources whose watermarks reach a node; of a source with event time, that source. */
  public List<Node> timedSourcesOf(int node) {
    boolean[] reaches = new boolean[node + 1];
    reaches[node] = true;
    // Edges are in the order of their receivers, and each sender stands before its receiver.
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
   * The same job with other nodes, which have the same edges.
   *
   * @param change given each one
   */
  JobPlan with(UnaryOperator<Node> change) {
    List<Node> changed = new ArrayList<>();
    nodes.forEach(node -> changed.add(change.apply(node)));
    return new JobPlan(changed, edges, keyGroups, recordsNeverChange);
  }

  /**
   * The former name of {@link #edges}.
   *
   * @deprecated use {@link #edges}
   */
  @Deprecated(since = "0.4.0")
  public List<Way<?>> ways() {
    return edges.stream().<Way<?>>map(Way::of).toList();
  }

  /**
   * The former name of {@link Edge}.
   *
   * @deprecated use {@link Edge}
   */
  @Deprecated(since = "0.4.0")
  public record Way<T>(
      int from,
      int to,
      Partitioning partitioning,
      Serializer<T> serializer,
      Optional<KeyBy<T, ?>> keyBy,
      String side,
      boolean isChained,
      Entry<T> entry) {
    private static <T> Way<T> of(Edge<T> e) {
      return new Way<>(
          e.from(),
          e.to(),
          e.partitioning(),
          e.serializer(),
          e.keyBy(),
          e.side(),
          e.isChained(),
          e.entry());
    }

    /** Returns whether every instance of the receiver gets every record. */
    public boolean isBroadcast() {
      return partitioning == Partitioning.BROADCAST;
    }

    /** Returns the partitioning as the coordinators know it. */
    public Partitioning told() {
      return isBroadcast() || partitioning == Partitioning.POINTWISE
          ? Partitioning.REBALANCE
          : partitioning;
    }
  }
}
