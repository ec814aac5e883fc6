package io.cairn.flink.adapter.version;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.metrics.Metric;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.runtime.OperatorIDPair;
import org.apache.flink.runtime.checkpoint.FullyFinishedOperatorState;
import org.apache.flink.runtime.checkpoint.OperatorState;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.metrics.filter.DefaultReporterFilters;
import org.apache.flink.runtime.metrics.groups.AbstractMetricGroup;
import org.apache.flink.runtime.metrics.groups.FrontMetricGroup;
import org.apache.flink.runtime.metrics.groups.ReporterScopedSettings;
import org.apache.flink.runtime.scheduler.CoordinatorNotExistException;
import org.apache.flink.streaming.api.functions.source.legacy.SourceFunction;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.apache.flink.streaming.api.operators.OperatorSnapshotFinalizer;
import org.apache.flink.streaming.api.operators.OperatorSnapshotFutures;
import org.apache.flink.streaming.api.operators.Output;
import org.apache.flink.streaming.api.operators.SourceOperatorFactory;
import org.apache.flink.streaming.api.operators.StreamSource;
import org.apache.flink.streaming.api.operators.StreamSourceContexts;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.util.FlinkException;
import org.apache.flink.util.function.TriFunction;
import org.jspecify.annotations.Nullable;

/** The calls of Flink whose signatures depend on its version. */
@SuppressWarnings("deprecation") // SourceFunction is deprecated, but jobs and SQL still use it
public final class FlinkApi {
  private static final long NO_IDLE_TIMEOUT = -1;

  private FlinkApi() {}

  /** Returns the settings that a program has made in its environment. */
  public static Configuration settingsOf(StreamGraph graph) {
    return graph.getJobConfiguration();
  }

  /**
   * Chains the operators of a graph.
   *
   * @param settings the job's settings as its operators will see them
   */
  public static JobGraph jobGraph(StreamGraph graph, Configuration settings, ClassLoader loader) {
    return graph.getJobGraph(loader);
  }

  /** Returns the names of a job's files in the distributed cache. */
  public static Set<String> cachedFiles(StreamGraph graph) {
    return graph.getUserArtifacts().keySet();
  }

  /** Returns whether an operator takes part in the watermarks of the DataStream V2 API. */
  public static boolean usesV2Watermarks(StreamGraph graph, StreamNode node, Class<?> code) {
    return graph.getSerializedWatermarkDeclarations() != null
        && (node.getOperatorFactory() instanceof SourceOperatorFactory<?> source
            ? !source.getSourceWatermarkDeclarations().isEmpty()
            : code.getPackageName().startsWith("org.apache.flink.datastream."));
  }

  /** Returns an operator's generated id and its uid hash as a pair. */
  public static OperatorIDPair idPair(OperatorID id, Optional<OperatorID> uidHash) {
    return OperatorIDPair.of(id, uidHash.orElse(null), null, null);
  }

  /** Returns the empty state of an operator for a savepoint. */
  public static OperatorState operatorState(
      @Nullable String name,
      @Nullable String uid,
      OperatorID id,
      int parallelism,
      int maxParallelism,
      boolean finished) {
    return finished
        ? new FullyFinishedOperatorState(name, uid, id, parallelism, maxParallelism)
        : new OperatorState(name, uid, id, parallelism, maxParallelism);
  }

  /** Returns an operator's name, if its savepoint has it. */
  public static Optional<String> nameOf(OperatorState state) {
    return state.getOperatorName();
  }

  /** Returns an operator's uid, if its savepoint has it. */
  public static Optional<String> uidOf(OperatorState state) {
    return state.getOperatorUid();
  }

  /** Completes an operator's snapshot. Flink 2.1 has a constructor in place of the factory. */
  public static OperatorSubtaskState complete(OperatorSnapshotFutures snapshot) throws Exception {
    Class<OperatorSnapshotFinalizer> type = OperatorSnapshotFinalizer.class;
    if (Arrays.stream(type.getMethods()).map(Method::getName).anyMatch("create"::equals)) {
      return OperatorSnapshotFinalizer.create(snapshot).getJobManagerOwnedState();
    }
    try {
      return type.getConstructor(OperatorSnapshotFutures.class)
          .newInstance(snapshot)
          .getJobManagerOwnedState();
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  /** Returns the context that Flink's operator would give to its {@code SourceFunction}. */
  public static SourceFunction.SourceContext<Object> sourceContext(
      StreamSource<Object, ?> source, Object lock, Output<StreamRecord<Object>> output) {
    return StreamSourceContexts.getSourceContext(
        source.getProcessingTimeService(),
        lock,
        output,
        source.getExecutionConfig().getAutoWatermarkInterval(),
        NO_IDLE_TIMEOUT,
        source.emitsProgressiveWatermarks());
  }

  /** Returns the exception after which Flink's client quietly asks again for collected rows. */
  public static FlinkException notListening(OperatorID operator) {
    return new CoordinatorNotExistException(operator);
  }

  /** Returns how a metric reporter sees groups, given its delimiter and its variables. */
  public static Function<AbstractMetricGroup<?>, MetricGroup> reporterView(
      char delimiter, UnaryOperator<Map<String, String>> variables) {
    // The index selects a cache of names, which the groups do not have.
    var settings =
        new ReporterScopedSettings<>(
            0,
            delimiter,
            DefaultReporterFilters.metricsFromConfiguration(new Configuration()),
            Set.of(),
            Map.of());
    return group ->
        new FrontMetricGroup<AbstractMetricGroup<?>>(settings, group) {
          @Override
          public Map<String, String> getAllVariables() {
            return variables.apply(group.getAllVariables());
          }
        };
  }

  /** Returns whether a reporter wants a metric, given its name and its logical scope. */
  public static TriFunction<Metric, String, String, Boolean> reporterFilter(
      Configuration settings) {
    return DefaultReporterFilters.metricsFromConfiguration(settings)::filter;
  }
}
