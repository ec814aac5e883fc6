package io.cairn.flink.adapter.plan;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.flink.api.common.functions.Function;
import org.apache.flink.api.common.state.CheckpointListener;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.sink2.SupportsCommitter;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.checkpoint.ListCheckpointed;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.apache.flink.streaming.api.operators.StreamOperator;
import org.apache.flink.streaming.api.operators.StreamOperatorFactory;

/**
 * Says which checkpoints a job gets that has not enabled any. They must not change its result, and
 * they could do so in three ways:
 *
 * <ul>
 *   <li>A sink {@linkplain Overwrites overwrites} its table at each of them.
 *   <li>A restore is {@linkplain ExactRestore not exact}.
 *   <li>They publish parts of a <em>load</em>, which is a pipeline whose sources all {@linkplain
 *       BoundedSources end}. On Flink, a load commits at its end, or not at all if it fails.
 * </ul>
 *
 * <p>A job with a load still gets them if it also has an endless pipeline that commits, because
 * that pipeline would otherwise never publish anything.
 *
 * @param objection why the job gets no periodic checkpoints. It is empty only for {@link Kind#ALL}.
 */
@SuppressWarnings("deprecation") // a job may use what Flink has deprecated
record DefaultCheckpoints(Kind kind, Optional<String> objection) {
  static final DefaultCheckpoints ALL = new DefaultCheckpoints(Kind.ALL, Optional.empty());

  /** The packages of Flink's own operators, which write nothing to other systems. */
  private static final Pattern ENGINE =
      Pattern.compile(
          "org\\.apache\\.flink\\.(api|cep|datastream\\.impl|runtime|streaming\\.(api|runtime|util)"
              + "|table\\.runtime)\\..*");

  /** The sources and sinks that change nothing outside the job at a checkpoint. */
  private static final Pattern UNAFFECTED =
      Pattern.compile(
          "org\\.apache\\.flink\\..*\\.(NumberSequenceSource|DataGeneratorSource|FileSource"
              + "|DiscardingSink|PrintSink)");

  enum Kind {
    ALL,

    /**
     * Only the checkpoint at the end of the input. A load then commits once, as on Flink, and a
     * failure during that commit repeats nothing.
     */
    LAST,

    NONE,

    /** None, and the job must not continue from state, because its table would lose rows. */
    NONE_FOR_OVERWRITE
  }

  private DefaultCheckpoints(Kind kind, String objection) {
    this(kind, Optional.of(objection));
  }

  static DefaultCheckpoints of(StreamGraph graph) {
    List<OperatorParts> operators = new ArrayList<>();
    for (StreamNode node :
        graph.getStreamNodes().stream().sorted(Comparator.comparing(StreamNode::getId)).toList()) {
      try {
        operators.add(OperatorParts.of(node));
      } catch (IOException e) {
        return new DefaultCheckpoints(
            Kind.NONE, new OperatorParts(node, List.of()).describe("cannot be examined"));
      }
    }
    return first(operators, Overwrites::overwrites, "overwrites its table")
        .map(why -> new DefaultCheckpoints(Kind.NONE_FOR_OVERWRITE, why))
        .or(
            () ->
                ExactRestore.doubt(graph, operators)
                    .or(() -> first(operators, Overwrites::isUnknown, "may overwrite its table"))
                    .map(why -> new DefaultCheckpoints(Kind.NONE, why)))
        .orElseGet(() -> ofLoads(graph, operators));
  }

  private static Optional<String> first(
      List<OperatorParts> operators, Predicate<OperatorParts> test, String predicate) {
    return operators.stream().filter(test).findFirst().map(one -> one.describe(predicate));
  }

  private static DefaultCheckpoints ofLoads(StreamGraph graph, List<OperatorParts> operators) {
    Set<StreamNode> endless =
        reachable(
            operators.stream()
                .filter(one -> one.node().getInEdges().isEmpty() && !BoundedSources.ends(one))
                .map(OperatorParts::node),
            node -> node.getOutEdges().stream().map(graph::getTargetVertex));
    // A bounded source that only feeds an endless pipeline is not part of a load.
    Set<StreamNode> loads =
        reachable(
            graph.getStreamNodes().stream()
                .filter(node -> node.getOutEdges().isEmpty() && !endless.contains(node)),
            node -> node.getInEdges().stream().map(graph::getSourceVertex));
    List<OperatorParts> publishing =
        operators.stream()
            .filter(one -> one.parts().stream().anyMatch(DefaultCheckpoints::mayPublish))
            .toList();
    if (publishing.stream()
        .map(OperatorParts::node)
        .filter(endless::contains)
        .anyMatch(node -> !node.getInEdges().isEmpty() && !Sinks.writesAtOnce(node))) {
      return ALL;
    }
    // Other operators commit when their input ends, or would do what they never do on Flink.
    boolean onlyCommitters =
        publishing.stream()
            .flatMap(one -> one.parts().stream())
            .allMatch(part -> part instanceof SupportsCommitter || !mayPublish(part));
    Kind kind = endless.isEmpty() && onlyCommitters ? Kind.LAST : Kind.NONE;
    return first(
            publishing,
            one -> loads.contains(one.node()),
            "could commit a part of its bounded input")
        .map(why -> new DefaultCheckpoints(kind, why))
        .orElse(ALL);
  }

  /** Returns false if a checkpoint is known to make this part change nothing outside the job. */
  private static boolean mayPublish(Object part) {
    String type = part.getClass().getName();
    if (part instanceof Source || part instanceof Sink) {
      return !UNAFFECTED.matcher(type).matches();
    }
    if (part instanceof Function && part instanceof CheckpointListener) {
      return true;
    }
    return (part instanceof StreamOperator
            || part instanceof StreamOperatorFactory
            || part instanceof CheckpointedFunction
            || part instanceof ListCheckpointed)
        && !ENGINE.matcher(type).matches();
  }

  private interface Neighbours {
    Stream<StreamNode> of(StreamNode node);
  }

  private static Set<StreamNode> reachable(Stream<StreamNode> from, Neighbours neighbours) {
    Deque<StreamNode> unvisited = new ArrayDeque<>(from.toList());
    Set<StreamNode> seen = new HashSet<>(unvisited);
    while (!unvisited.isEmpty()) {
      neighbours.of(unvisited.remove()).filter(seen::add).forEach(unvisited::add);
    }
    return seen;
  }
}
