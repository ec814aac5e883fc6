package io.cairn.flink.adapter.version;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.restartstrategy.RestartStrategies;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.core.execution.CheckpointingMode;
import org.apache.flink.metrics.Metric;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.runtime.OperatorIDPair;
import org.apache.flink.runtime.checkpoint.FullyFinishedOperatorState;
import org.apache.flink.runtime.checkpoint.OperatorState;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.messages.FlinkJobNotFoundException;
import org.apache.flink.runtime.metrics.filter.DefaultMetricFilter;
import org.apache.flink.runtime.metrics.groups.AbstractMetricGroup;
import org.apache.flink.runtime.metrics.groups.FrontMetricGroup;
import org.apache.flink.runtime.metrics.groups.ReporterScopedSettings;
import org.apache.flink.streaming.api.environment.CheckpointConfig;
import org.apache.flink.streaming.api.functions.source.SourceFunction;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.apache.flink.streaming.api.operators.OperatorSnapshotFinalizer;
import org.apache.flink.streaming.api.operators.OperatorSnapshotFutures;
import org.apache.flink.streaming.api.operators.Output;
import org.apache.flink.streaming.api.operators.StreamSource;
import org.apache.flink.streaming.api.operators.StreamSourceContexts;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.util.FlinkException;
import org.apache.flink.util.function.TriFunction;
import org.jspecify.annotations.Nullable;

/** The calls of Flink whose signatures depend on its version. */
@SuppressWarnings("deprecation") // Jobs for Flink 1.20 use much that it has deprecated.
public final class FlinkApi {
  private static final long NO_IDLE_TIMEOUT = -1;

  private FlinkApi() {}

  /**
   * Returns the settings of a program, including a restart strategy that it has set as an object.
   */
  public static Configuration settingsOf(StreamGraph graph) {
    Configuration all = new Configuration(graph.getJobConfiguration());
    var strategy = graph.getExecutionConfig().getRestartStrategy();
    if (strategy instanceof RestartStrategies.NoRestartStrategyConfiguration) {
      all.set(RestartStrategyOptions.RESTART_STRATEGY, "none");
    } else if (strategy instanceof RestartStrategies.FixedDelayRestartStrategyConfiguration fixed) {
      all.set(RestartStrategyOptions.RESTART_STRATEGY, "fixed-delay")
          .set(
              RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_ATTEMPTS,
              fixed.getRestartAttempts())
          .set(
              RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_DELAY,
              fixed.getDurationBetweenAttempts());
    } else if (strategy instanceof RestartStrategies.FailureRateRestartStrategyConfiguration rate) {
      all.set(RestartStrategyOptions.RESTART_STRATEGY, "failure-rate")
          .set(
              RestartStrategyOptions.RESTART_STRATEGY_FAILURE_RATE_MAX_FAILURES_PER_INTERVAL,
              rate.getMaxFailureRate())
          .set(
              RestartStrategyOptions.RESTART_STRATEGY_FAILURE_RATE_DELAY,
              rate.getDurationBetweenAttempts());
    } else if (strategy
        instanceof RestartStrategies.ExponentialDelayRestartStrategyConfiguration growing) {
      all.set(RestartStrategyOptions.RESTART_STRATEGY, "exponential-delay")
          .set(
              RestartStrategyOptions.RESTART_STRATEGY_EXPONENTIAL_DELAY_INITIAL_BACKOFF,
              growing.getInitialBackoffDuration())
          .set(
              RestartStrategyOptions.RESTART_STRATEGY_EXPONENTIAL_DELAY_MAX_BACKOFF,
              growing.getMaxBackoffDuration());
    }
    return all;
  }

  /** Chains the operators. Flink 1.20 copies the checkpoint settings into each of them. */
  public static JobGraph jobGraph(StreamGraph graph, Configuration settings, ClassLoader loader) {
    CheckpointConfig checkpoints = graph.getCheckpointConfig();
    settings
        .getOptional(CheckpointingOptions.CHECKPOINTING_INTERVAL)
        .map(Duration::toMillis)
        .ifPresent(checkpoints::setCheckpointInterval);
    checkpoints.setCheckpointingConsistencyMode(CheckpointingMode.EXACTLY_ONCE);
    checkpoints.enableUnalignedCheckpoints(false);
    graph.setEnableCheckpointsAfterTasksFinish(true);
    return graph.getJobGraph(loader, null);
  }

  /** Returns the names of a job's files in the distributed cache. */
  public static Set<String> cachedFiles(StreamGraph graph) {
    return graph.getUserArtifacts().stream().map(file -> file.f0).collect(Collectors.toSet());
  }

  /** Returns false, because Flink 1.20 has no such watermarks. */
  public static boolean usesV2Watermarks(StreamGraph graph, StreamNode node, Class<?> code) {
    return false;
  }

  /** Returns an operator's generated id and its uid hash as a pair. */
  public static OperatorIDPair idPair(OperatorID id, Optional<OperatorID> uidHash) {
    return OperatorIDPair.of(id, uidHash.orElse(null));
  }

  /** Returns the empty state of an operator for a savepoint, which has no names or uids. */
  public static OperatorState operatorState(
      @Nullable String name,
      @Nullable String uid,
      OperatorID id,
      int parallelism,
      int maxParallelism,
      boolean finished) {
    return finished
        ? new FullyFinishedOperatorState(id, parallelism, maxParallelism)
        : new OperatorState(id, parallelism, maxParallelism);
  }

  /** Returns nothing. */
  public static Optional<String> nameOf(OperatorState state) {
    return Optional.empty();
  }

  /** Returns nothing. */
  public static Optional<String> uidOf(OperatorState state) {
    return Optional.empty();
  }

  /** Completes an operator's snapshot. */
  public static OperatorSubtaskState complete(OperatorSnapshotFutures snapshot) throws Exception {
    return new OperatorSnapshotFinalizer(snapshot).getJobManagerOwnedState();
  }

  /** Returns the context that Flink's operator would give to its {@code SourceFunction}. */
  public static SourceFunction.SourceContext<Object> sourceContext(
      StreamSource<Object, ?> source, Object lock, Output<StreamRecord<Object>> output) {
    return StreamSourceContexts.getSourceContext(
        source.getOperatorConfig().getTimeCharacteristic(),
        source.getProcessingTimeService(),
        lock,
        output,
        source.getExecutionConfig().getAutoWatermarkInterval(),
        NO_IDLE_TIMEOUT,
        source.emitsProgressiveWatermarks());
  }

  /** Returns the exception after which Flink's client quietly asks again for collected rows. */
  public static FlinkException notListening(OperatorID operator) {
    return new FlinkJobNotFoundException(new JobID(0, 0));
  }

  /** Returns how a metric reporter sees groups, given its delimiter and its variables. */
  public static Function<AbstractMetricGroup<?>, MetricGroup> reporterView(
      char delimiter, UnaryOperator<Map<String, String>> variables) {
    // The index selects a cache of names, which the groups do not have.
    var settings =
        new ReporterScopedSettings(
            0,
            delimiter,
            DefaultMetricFilter.fromConfiguration(new Configuration()),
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
    return DefaultMetricFilter.fromConfiguration(settings)::filter;
  }
}
