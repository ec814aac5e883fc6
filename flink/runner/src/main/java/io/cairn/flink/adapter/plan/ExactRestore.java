package io.cairn.flink.adapter.plan;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.flink.api.common.functions.Function;
import org.apache.flink.api.common.io.InputFormat;
import org.apache.flink.api.common.io.OutputFormat;
import org.apache.flink.api.common.state.State;
import org.apache.flink.api.common.state.StateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.metrics.Metric;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.checkpoint.ListCheckpointed;
import org.apache.flink.streaming.api.functions.source.legacy.InputFormatSourceFunction;
import org.apache.flink.streaming.api.functions.source.legacy.SourceFunction;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.apache.flink.streaming.api.operators.StreamOperator;
import org.apache.flink.streaming.api.operators.StreamOperatorFactory;
import org.apache.flink.streaming.api.operators.collect.CollectSinkOperatorFactory;
import org.apache.flink.streaming.runtime.operators.sink.CommitterOperatorFactory;
import org.apache.flink.streaming.runtime.operators.sink.GlobalCommitterOperator;
import org.apache.flink.util.OutputTag;

/**
 * Decides whether a job that has not enabled checkpoints can be restored from one. Its author has
 * never needed to keep its data in state, so a restore could lose or repeat data. A restore counts
 * as exact only if all the job's code is known to support checkpoints, or has no field that could
 * hold data. That is one of the conditions for {@link DefaultCheckpoints}.
 */
@SuppressWarnings("deprecation") // a job may use what Flink has deprecated
public final class ExactRestore {
  /** The format that reads the rows of SQL's {@code VALUES}. No barrier falls between them. */
  public static final String VALUES_FORMAT =
      "org.apache.flink.table.runtime.operators.values.ValuesInputFormat";

  /** The packages of the operators and connectors that keep their data in state. */
  private static final Pattern SUPPORTING =
      Pattern.compile(
          "org\\.apache\\.(iceberg|paimon)\\..*|org\\.apache\\.flink\\.(api|cdc|cep|connector"
              + "|datastream\\.impl|formats|runtime|streaming\\.(api|connectors|runtime|util)"
              + "|table\\.(connector|runtime))\\..*");

  /** A final field of these types cannot collect data. */
  private static final List<Class<?>> CONSTANT =
      List.of(
          String.class,
          Boolean.class,
          Character.class,
          Integer.class,
          Long.class,
          Double.class,
          Enum.class,
          Duration.class,
          OutputTag.class,
          StateDescriptor.class,
          TypeInformation.class,
          TypeSerializer.class);

  private ExactRestore() {}

  /** Returns whether the job returns records to its client, as {@code collect()} does. */
  public static boolean collects(StreamGraph graph) {
    return graph.getStreamNodes().stream()
        .anyMatch(node -> node.getOperatorFactory() instanceof CollectSinkOperatorFactory);
  }

  /** Returns why restoring a checkpoint may change the job's result, if it may. */
  static Optional<String> doubt(StreamGraph graph, List<OperatorParts> operators) {
    if (collects(graph)) {
      return Optional.of("its client cannot follow a restart");
    }
    return operators.stream()
        .flatMap(one -> doubt(graph, one.node(), one.parts()).map(one::describe).stream())
        .findFirst();
  }

  private static Optional<String> doubt(StreamGraph graph, StreamNode node, List<Object> parts) {
    if (parts.stream().anyMatch(GlobalCommitterOperator.class::isInstance)
        && !followsCommitter(graph, node)) {
      return Optional.of("was built to commit without waiting for checkpoints");
    }
    return parts.stream()
        .filter(part -> !(part instanceof Enum))
        .flatMap(part -> doubtAbout(part).stream())
        .findFirst();
  }

  /**
   * Returns the objects of which an operator consists, except for plain values other than enums.
   */
  static List<Object> partsOf(Serializable operator) throws IOException {
    List<Object> parts = new ArrayList<>();
    try (ObjectOutputStream walk = new Walk(parts)) {
      walk.writeObject(operator);
    }
    return parts;
  }

  private static final class Walk extends ObjectOutputStream {
    private final List<Object> parts;

    Walk(List<Object> parts) throws IOException {
      super(OutputStream.nullOutputStream());
      this.parts = parts;
      enableReplaceObject(true);
    }

    @Override
    protected Object replaceObject(Object part) {
      if (part instanceof Enum || !isConstant(part.getClass())) {
        parts.add(part);
      }
      return part;
    }
  }

  private static Optional<String> doubtAbout(Object part) {
    String type = part.getClass().getName();
    boolean checkpointed = part instanceof CheckpointedFunction || part instanceof ListCheckpointed;
    if ((part instanceof InputFormat && !type.equals(VALUES_FORMAT))
        || (part instanceof SourceFunction
            && !(part instanceof InputFormatSourceFunction)
            && !checkpointed)) {
      return Optional.of("does not store its position");
    }
    if (part instanceof OutputFormat) {
      return Optional.of("does not flush its output at a checkpoint");
    }
    boolean doubtful;
    if (part instanceof SerializedLambda lambda) {
      doubtful = !supports(lambda.getCapturingClass().replace('/', '.')) && capturesData(lambda);
    } else if (part instanceof Source
        || part instanceof Sink
        || part instanceof StreamOperator
        || part instanceof StreamOperatorFactory) {
      doubtful = !supports(type);
    } else {
      doubtful = part instanceof Function && hasData(part.getClass());
    }
    return doubtful ? Optional.of("may keep data outside of state") : Optional.empty();
  }

  private static boolean supports(String className) {
    return SUPPORTING.matcher(className).matches();
  }

  private static boolean capturesData(SerializedLambda lambda) {
    return IntStream.range(0, lambda.getCapturedArgCount())
        .mapToObj(lambda::getCapturedArg)
        .anyMatch(value -> value != null && !isConstant(value.getClass()));
  }

  private static boolean hasData(Class<?> function) {
    for (Class<?> type = function;
        type != null && !supports(type.getName());
        type = type.getSuperclass()) {
      if (Arrays.stream(type.getDeclaredFields()).anyMatch(ExactRestore::mayHoldData)) {
        return true;
      }
    }
    return false;
  }

  private static boolean mayHoldData(Field field) {
    Class<?> type = field.getType();
    return !field.getName().startsWith("this$") // Flink clears the reference to an outer object.
        && !Modifier.isStatic(field.getModifiers())
        && !State.class.isAssignableFrom(type)
        && !Metric.class.isAssignableFrom(type)
        && !(Modifier.isFinal(field.getModifiers()) && isConstant(type));
  }

  private static boolean isConstant(Class<?> type) {
    return type.isPrimitive() || CONSTANT.stream().anyMatch(known -> known.isAssignableFrom(type));
  }

  private static boolean followsCommitter(StreamGraph graph, StreamNode node) {
    Set<StreamNode> seen = new HashSet<>();
    Deque<StreamNode> unvisited = new ArrayDeque<>(List.of(node));
    while (!unvisited.isEmpty()) {
      StreamNode next = unvisited.remove();
      if (next.getOperatorFactory() instanceof CommitterOperatorFactory) {
        return true;
      }
      next.getInEdges().stream()
          .map(graph::getSourceVertex)
          .filter(seen::add)
          .forEach(unvisited::add);
    }
    return false;
  }
}
