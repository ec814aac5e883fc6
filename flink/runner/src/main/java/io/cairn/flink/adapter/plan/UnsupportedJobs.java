package io.cairn.flink.adapter.plan;

import io.cairn.api.JobDefinitionException;
import io.cairn.flink.adapter.version.FlinkApi;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.flink.core.memory.ManagedMemoryUseCase;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.JobType;
import org.apache.flink.runtime.jobgraph.JobVertex;
import org.apache.flink.runtime.jobgraph.JobVertexID;
import org.apache.flink.runtime.jobmanager.scheduler.CoLocationGroup;
import org.apache.flink.streaming.api.checkpoint.WithMasterCheckpointHook;
import org.apache.flink.streaming.api.graph.StreamConfig;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.apache.flink.streaming.api.operators.InputSelectable;
import org.apache.flink.streaming.api.operators.UdfStreamOperatorFactory;
import org.apache.flink.streaming.runtime.operators.GenericWriteAheadSink;
import org.apache.flink.streaming.runtime.operators.windowing.WindowOperator;
import org.apache.flink.streaming.runtime.tasks.MultipleInputStreamTask;
import org.apache.flink.streaming.runtime.tasks.OneInputStreamTask;
import org.apache.flink.streaming.runtime.tasks.SourceOperatorStreamTask;
import org.apache.flink.streaming.runtime.tasks.SourceStreamTask;
import org.apache.flink.streaming.runtime.tasks.TwoInputStreamTask;

/**
 * Refuses the jobs that cannot run on Cairn with the result that they have on Flink. Each message
 * names the operator, the cause and the way out.
 */
@SuppressWarnings("deprecation") // a job may use what Flink has deprecated
final class UnsupportedJobs {
  /**
   * The maximum number of operator chains. Cairn allows 256 operators in a job, and uses one of
   * them for the task that stands in for Flink's JobManager.
   */
  static final int MAX_VERTICES = 255;

  private static final String STAY = "run this job on Flink";

  private static final String SQL_SORT =
      "org.apache.flink.table.runtime.operators.sort.StreamSortOperator";

  private static final Set<Class<?>> TASKS =
      Set.of(
          SourceOperatorStreamTask.class,
          SourceStreamTask.class,
          OneInputStreamTask.class,
          TwoInputStreamTask.class,
          MultipleInputStreamTask.class);

  private UnsupportedJobs() {}

  /** Checks a job before its operators are chained. */
  static void check(StreamGraph graph, ClassLoader loader) {
    String job = "job '" + graph.getJobName() + "'";
    refuseIf(
        graph.getJobType() != JobType.STREAMING,
        job,
        "it is in batch mode",
        "set execution.runtime-mode to STREAMING, which also reads bounded input");
    refuseIf(
        !graph.getUserArtifacts().isEmpty(),
        job,
        "it puts " + new TreeSet<>(FlinkApi.cachedFiles(graph)) + " in the distributed cache",
        "read the files from a shared file system, or pack them into the job's jar");
    refuseIf(
        !graph.getJobStatusHooks().isEmpty(),
        job,
        "it has a hook on the job's status, as an atomic CREATE TABLE AS has",
        "create the table first, and fill it with INSERT");
    List<StreamNode> nodes =
        graph.getStreamNodes().stream().sorted(Comparator.comparing(StreamNode::getId)).toList();
    for (StreamNode node : nodes) {
      String operator = operator(node.getOperatorName());
      refuseIf(
          !TASKS.contains(node.getJobVertexClass()),
          operator,
          "it needs a " + node.getJobVertexClass().getSimpleName() + ", as a loop does",
          STAY);
      Class<?> code = node.getOperatorFactory().getStreamOperatorClass(loader);
      checkInputs(node, code, operator);
      checkServices(node, code, operator);
      checkCheckpoints(node, code, operator);
      checkWatermarks(graph, node, code, operator);
    }
  }

  private static void checkInputs(StreamNode node, Class<?> code, String operator) {
    refuseIf(
        node.getInputRequirements().containsValue(StreamConfig.InputRequirement.SORTED),
        operator,
        "it needs sorted input",
        STAY);
    refuseIf(
        InputSelectable.class.isAssignableFrom(code),
        operator,
        "it chooses which input it reads, so it cannot take part in checkpoints",
        "keep the records of the other input in state instead");
    // Among the operators that emit only at the end of their input, windows and SQL's sort keep
    // their records in state. The others keep their records only in memory.
    boolean usesState =
        WindowOperator.class.isAssignableFrom(code) || code.getName().equals(SQL_SORT);
    refuseIf(
        node.isOutputOnlyAfterEndOfStream() && !usesState,
        operator,
        "it keeps its whole input outside of checkpoints",
        "keep the records in keyed state instead, or run the job on Flink");
  }

  private static void checkServices(StreamNode node, Class<?> code, String operator) {
    refuseIf(
        node.getManagedMemorySlotScopeUseCases().contains(ManagedMemoryUseCase.PYTHON),
        operator,
        "it runs Python",
        "write the function in Java");
    refuseIf(
        code.getPackageName().equals("org.apache.flink.streaming.api.functions.query"),
        operator,
        "it offers queryable state",
        "write the values to a sink instead");
  }

  private static void checkCheckpoints(StreamNode node, Class<?> code, String operator) {
    refuseIf(
        node.getOperatorFactory() instanceof UdfStreamOperatorFactory<?> factory
            && factory.getUserFunction() instanceof WithMasterCheckpointHook,
        operator,
        "it has a hook in Flink's checkpoint coordinator",
        "use a connector that is built on Flink's Source or Sink interface");
    refuseIf(
        GenericWriteAheadSink.class.isAssignableFrom(code),
        operator,
        "it writes a log to Flink's checkpoint storage",
        "use the connector without its write-ahead log");
  }

  private static void checkWatermarks(
      StreamGraph graph, StreamNode node, Class<?> code, String operator) {
    refuseIf(
        FlinkApi.usesV2Watermarks(graph, node, code),
        operator,
        "its job uses the watermarks of the DataStream V2 API",
        "use a WatermarkStrategy of the DataStream API instead");
  }

  /** Checks a job after its operators have been chained. */
  static void check(JobGraph job, ClassLoader loader) {
    refuseIf(
        job.getNumberOfVertices() > MAX_VERTICES,
        "job '" + job.getName() + "'",
        "it has %d operator chains, and Cairn allows %d"
            .formatted(job.getNumberOfVertices(), MAX_VERTICES),
        "enable operator chaining, or divide the job");
    for (JobVertex vertex : job.getVerticesSortedTopologicallyFromSources()) {
      String operator = operator(vertex.getName());
      refuseIf(
          Arrays.stream(new StreamConfig(vertex.getConfiguration()).getInputs(loader))
              .anyMatch(StreamConfig.SourceInputConfig.class::isInstance),
          operator,
          "a source is chained into it",
          "give it the chaining strategy HEAD");
      refuseIf(
          vertex.getMaxParallelism() > 0 && vertex.getParallelism() > vertex.getMaxParallelism(),
          operator,
          "its parallelism %d exceeds its maximum parallelism %d"
              .formatted(vertex.getParallelism(), vertex.getMaxParallelism()),
          "lower the parallelism");
      checkCoLocation(job, vertex);
    }
  }

  /** Subtasks with the same index share a slot only if their chains are equally wide. */
  private static void checkCoLocation(JobGraph job, JobVertex vertex) {
    CoLocationGroup group = vertex.getCoLocationGroup();
    if (group == null) {
      return;
    }
    for (JobVertexID member : group.getVertexIds()) {
      refuseIf(
          Math.max(1, job.findVertexByID(member).getParallelism())
              != Math.max(1, vertex.getParallelism()),
          operator(vertex.getName()),
          "it must share a process with " + operator(job.findVertexByID(member).getName()),
          "give both the same parallelism");
    }
  }

  private static String operator(String name) {
    return "operator '" + name + "'";
  }

  private static void refuseIf(boolean condition, String subject, String cause, String wayOut) {
    if (condition) {
      throw new JobDefinitionException(subject + " cannot run on Cairn: " + cause + "; " + wayOut);
    }
  }
}
