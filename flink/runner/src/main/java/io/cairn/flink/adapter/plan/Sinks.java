package io.cairn.flink.adapter.plan;

import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.flink.api.connector.sink2.SupportsCommitter;
import org.apache.flink.streaming.api.functions.sink.legacy.SinkFunction;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.apache.flink.streaming.api.operators.AbstractUdfStreamOperator;
import org.apache.flink.streaming.api.operators.SimpleOperatorFactory;
import org.apache.flink.streaming.api.operators.StreamOperatorFactory;
import org.apache.flink.streaming.runtime.operators.sink.SinkWriterOperatorFactory;

/** Tells the sinks that commit with a checkpoint from those that write at once. */
@SuppressWarnings("deprecation") // a job may use what Flink has deprecated
final class Sinks {
  /** Matches the sinks that write nowhere. Their packages differ between versions of Flink. */
  private static final Pattern DISCARDING =
      Pattern.compile("org\\.apache\\.flink\\..*\\.(DiscardingSink|CollectSinkFunction)");

  /** Matches the sink functions that commit in two phases. */
  private static final Pattern COMMITTING =
      Pattern.compile(
          "org\\.apache\\.flink\\..*\\.(TwoPhaseCommitSinkFunction|StreamingFileSink"
              + "|JdbcXaSinkFunction)");

  /** The types with which connectors let a job switch their transactions off. */
  private static final Set<String> GUARANTEES = Set.of("DeliveryGuarantee", "Semantic");

  /** Matches the file sinks of the DataStream API, and the operator of that of SQL. */
  private static final Pattern FILES =
      Pattern.compile(
          "org\\.apache\\.flink\\..*\\.(FileSink|StreamingFileSink|AbstractStreamingWriter)");

  private static final Pattern KAFKA =
      Pattern.compile("org\\.apache\\.flink\\..*\\.((Dynamic)?Kafka|ReducingUpsert)Sink");

  /** Matches the classes of the table formats, which store checkpoint ids in their tables. */
  private static final Pattern TABLES =
      Pattern.compile("(org\\.apache\\.(iceberg|paimon|hudi)|io\\.delta)\\..*");

  private static final String TIMEOUT = "transaction.timeout.ms";

  private Sinks() {}

  /**
   * Returns whether a job commits to Kafka, and has no operator that might compare checkpoint ids
   * with those in another system. The table formats do so, and an unknown committer may.
   */
  static boolean avoidGaps(Collection<StreamNode> nodes) {
    return walkGaps(nodes)
        && nodes.stream()
            .map(Sinks::mainPart)
            .noneMatch(
                part ->
                    isA(TABLES, part)
                        || (part instanceof SupportsCommitter
                            && !isA(KAFKA, part)
                            && !isA(FILES, part)));
  }

  /** Returns whether a job commits to Kafka, whose sink works for each skipped checkpoint id. */
  static boolean walkGaps(Collection<StreamNode> nodes) {
    return nodes.stream()
        .map(Sinks::mainPart)
        .anyMatch(part -> isA(KAFKA, part) && !writesAtOnce((Serializable) part));
  }

  /**
   * Returns whether a node is a sink for Kafka that uses a new transactional id for each
   * checkpoint.
   */
  static boolean usesUpIds(StreamNode node) {
    Object part = mainPart(node);
    return isA(KAFKA, part)
        && !writesAtOnce((Serializable) part)
        && partsOf((Serializable) part).stream()
            .noneMatch(one -> one instanceof Enum<?> choice && choice.name().equals("POOLING"));
  }

  /** Returns the shortest time after which Kafka aborts a transaction of the job, if it has any. */
  static OptionalLong transactionTimeoutMillis(Collection<StreamNode> nodes) {
    return nodes.stream()
        .map(Sinks::mainPart)
        .filter(part -> isA(KAFKA, part) && !writesAtOnce((Serializable) part))
        .flatMap(sink -> partsOf((Serializable) sink).stream())
        .map(part -> part instanceof Properties settings ? settings.get(TIMEOUT) : null)
        .map(value -> String.valueOf(value).strip())
        .filter(value -> value.matches("\\d{1,10}"))
        .mapToLong(Long::parseLong)
        .min();
  }

  private static List<Object> partsOf(Serializable sink) {
    try {
      return ExactRestore.partsOf(sink);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the sink or the operator of a node, or else its factory. */
  private static Object mainPart(StreamNode node) {
    StreamOperatorFactory<?> factory = node.getOperatorFactory();
    if (factory instanceof SinkWriterOperatorFactory<?, ?> writer) {
      return writer.getSink();
    }
    return factory instanceof SimpleOperatorFactory<?> simple ? simple.getOperator() : factory;
  }

  /** Returns whether an operator writes files that its next attempt may continue. */
  static boolean continuesFiles(StreamNode node) {
    StreamOperatorFactory<?> factory = node.getOperatorFactory();
    if (factory instanceof SinkWriterOperatorFactory<?, ?> writer) {
      return isA(FILES, writer.getSink());
    }
    return factory instanceof SimpleOperatorFactory<?> simple
        && isA(
            FILES,
            simple.getOperator() instanceof AbstractUdfStreamOperator<?, ?> operator
                ? operator.getUserFunction()
                : simple.getOperator());
  }

  private static boolean isA(Pattern classes, Object part) {
    for (Class<?> type = part.getClass(); type != null; type = type.getSuperclass()) {
      if (classes.matcher(type.getName()).matches()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether an operator is a sink that is not known to hold its output back. */
  static boolean writesAtOnce(StreamNode node) {
    StreamOperatorFactory<?> factory = node.getOperatorFactory();
    if (factory instanceof SinkWriterOperatorFactory<?, ?> writer) {
      return writesAtOnce(writer.getSink());
    }
    return factory instanceof SimpleOperatorFactory<?> simple
        && simple.getOperator() instanceof AbstractUdfStreamOperator<?, ?> operator
        && operator.getUserFunction() instanceof SinkFunction<?> function
        && writesAtOnce(function);
  }

  private static boolean writesAtOnce(Serializable sink) {
    return (sink instanceof SupportsCommitter || isA(COMMITTING, sink))
        ? hasWeakerGuarantee(sink)
        : !DISCARDING.matcher(sink.getClass().getName()).matches();
  }

  private static boolean hasWeakerGuarantee(Serializable sink) {
    try {
      return ExactRestore.partsOf(sink).stream()
          .anyMatch(
              part ->
                  part instanceof Enum<?> choice
                      && GUARANTEES.contains(choice.getDeclaringClass().getSimpleName())
                      && !choice.name().equals("EXACTLY_ONCE"));
    } catch (IOException e) {
      return true;
    }
  }
}
