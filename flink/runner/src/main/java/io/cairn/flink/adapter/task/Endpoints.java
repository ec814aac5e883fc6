package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareEndpoint;
import io.cairn.flink.adapter.plan.CairnIds;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.groups.OperatorMetricGroup;
import org.apache.flink.streaming.api.operators.SourceOperator;
import org.apache.flink.streaming.api.operators.StreamOperator;
import org.apache.flink.streaming.api.operators.StreamSource;

/** The sources and sinks of one chain, with Flink's counters of their records. */
final class Endpoints {

  /**
   * Matches the classes of operators that write to another system. They have no common type,
   * because the sinks for files in SQL, for Iceberg and for Paimon bring operators of their own.
   */
  private static final Pattern SINK =
      Pattern.compile(".*(Sink|SinkOperator|Writer|Write(r)?Operator)");

  /** The operator with which Flink's SQL ends a sink that has operators of its own. */
  private static final Pattern PLACEHOLDER = Pattern.compile("(Sink: )?end(: Writer)?");

  private record Counted(String name, boolean isSink, Counter records) {}

  private final List<Counted> all = new ArrayList<>();

  /** Includes an operator that has been set up, if it is a source or a sink. */
  @SuppressWarnings("deprecation") // Jobs still use source functions.
  void watch(StreamOperator<?> operator) {
    OperatorMetricGroup metrics = operator.getMetricGroup();
    String name =
        CairnIds.publicName(metrics.getAllVariables().getOrDefault("<operator_name>", ""));
    if (operator instanceof SourceOperator || operator instanceof StreamSource) {
      all.add(new Counted(name, false, metrics.getIOMetricGroup().getNumRecordsOutCounter()));
    } else if (SINK.matcher(operator.getClass().getName()).matches()
        && !PLACEHOLDER.matcher(name).matches()) {
      all.add(new Counted(name, true, metrics.getIOMetricGroup().getNumRecordsInCounter()));
    }
  }

  /** Returns the counts. Once the chain is open, any thread may call this method. */
  List<BareEndpoint> counts() {
    // The agent asks after each step, so this avoids the cost of a stream.
    List<BareEndpoint> counts = new ArrayList<>(all.size());
    for (Counted one : all) {
      counts.add(new BareEndpoint(one.name(), one.isSink(), one.records().getCount()));
    }
    return counts;
  }

  /** Returns the records of all sinks, or of all sources. */
  long total(boolean ofSinks) {
    return all.stream()
        .filter(one -> one.isSink() == ofSinks)
        .mapToLong(one -> one.records().getCount())
        .sum();
  }
}
