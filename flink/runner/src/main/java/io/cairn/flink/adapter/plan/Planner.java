package io.cairn.flink.adapter.plan;

import io.cairn.api.JobDefinitionException;
import io.cairn.flink.adapter.savepoint.FlinkSavepoint;
import io.cairn.flink.adapter.savepoint.SavepointRefusedException;
import io.cairn.flink.adapter.version.FlinkApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.StateBackendOptions;
import org.apache.flink.runtime.OperatorIDPair;
import org.apache.flink.runtime.jobgraph.DistributionPattern;
import org.apache.flink.runtime.jobgraph.InputOutputFormatVertex;
import org.apache.flink.runtime.jobgraph.JobEdge;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.JobVertex;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.jobgraph.SavepointRestoreSettings;
import org.apache.flink.streaming.api.graph.NonChainedOutput;
import org.apache.flink.streaming.api.graph.StreamConfig;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.apache.flink.util.TemporaryClassLoaderContext;

/**
 * Makes the {@link Plan} of a Flink program. Flink's own generator chains the operators and gives
 * them their ids, so the state of a savepoint finds the same operators as on Flink.
 */
public final class Planner {
  private final List<JobVertex> sorted;
  private final ClassLoader loader;
  private final FormerChains former;
  private final StreamGraph graph;

  private Planner(StreamGraph graph, JobGraph job, ClassLoader loader, FormerChains former) {
    this.graph = graph;
    this.former = former;
    this.sorted = job.getVerticesSortedTopologicallyFromSources();
    this.loader = loader;
  }

  /**
   * Makes a plan from what Flink hands to a {@code PipelineExecutor}. This method changes the
   * graph, so the caller must not execute it elsewhere.
   *
   * @param loader the loader of the job's classes
   * @throws JobDefinitionException if the job cannot run on Cairn with the result that it has on
   *     Flink. The message names the operator, the cause and the way out.
   */
  public static Plan plan(StreamGraph graph, Configuration configuration, ClassLoader loader) {
    return plan(graph, configuration, loader, FormerChains.NONE);
  }

  /** Makes the plan of a job that takes over the state of a job on Cairn. */
  public static Plan plan(
      StreamGraph graph, Configuration configuration, ClassLoader loader, FormerChains former) {
    TemporaryClassLoaderContext context = TemporaryClassLoaderContext.of(loader);
    try (context) {
      return make(graph, configuration, loader, former);
    } catch (SavepointRefusedException e) {
      var refusal = new JobDefinitionException(String.valueOf(e.getMessage()));
      refusal.initCause(e);
      throw refusal;
    }
  }

  private static Plan make(
      StreamGraph graph, Configuration configuration, ClassLoader loader, FormerChains former)
      throws SavepointRefusedException {
    String flinkVersion = FlinkVersions.current();
    Configuration given = new Configuration(configuration);
    given.addAll(FlinkApi.settingsOf(graph));
    // Up to Flink 1.20, a program can set its backend as an object.
    Optional.ofNullable(graph.getStateBackend())
        .ifPresent(
            backend -> given.set(StateBackendOptions.STATE_BACKEND, backend.getClass().getName()));
    FlinkSettings settings = new FlinkSettings(given, () -> DefaultCheckpoints.of(graph));
    UnsupportedJobs.check(graph, loader);
    Sinks.transactionTimeoutMillis(graph.getStreamNodes()).ifPresent(settings::restartWithin);
    GraphChanges.apply(graph, settings.takesCheckpoints());
    Configuration forOperators = settings.forOperators();
    JobGraph job = FlinkApi.jobGraph(graph, forOperators, loader);
    UnsupportedJobs.check(job, loader);

    SavepointRestoreSettings restore = SavepointRestoreSettings.fromConfiguration(given);
    if (!restore.restoreSavepoint()) {
      restore = graph.getSavepointRestoreSettings();
    }
    boolean mayDropState = restore.allowNonRestoredState() || settings.allowsNonRestoredState();
    Optional<Plan.Savepoint> origin = Optional.empty();
    List<String> dropped = List.of();
    if (restore.restoreSavepoint()) {
      FlinkSavepoint savepoint = FlinkSavepoint.read(restore.getRestorePath(), loader);
      dropped = savepoint.applyTo(job, mayDropState);
      savepoint.requireTimers(given);
      origin = Optional.of(new Plan.Savepoint(savepoint.location()));
    }

    GraphTraits.addTo(forOperators, graph, job, loader);
    forOperators.setString(Plan.KEY_GROUPS, Integer.toString(former.keyGroups()));
    Planner planner = new Planner(graph, job, loader, former);
    List<Edge> edges = planner.edges();
    Plan plan =
        new Plan(
            flinkVersion,
            job.getName(),
            planner.vertices(edges),
            edges,
            forOperators,
            job.getSerializedExecutionConfig(),
            origin,
            mayDropState,
            new Plan.Submission(
                CairnIds.jobName(job.getName()), settings.policy(), settings.ignored(), dropped));
    // This call refuses maximum parallelisms that do not fit together.
    var unused = plan.keyGroups();
    return plan;
  }

  private List<Edge> edges() {
    List<List<NonChainedOutput>> outputs =
        sorted.stream().map(from -> configOf(from).getVertexNonChainedOutputs(loader)).toList();
    int[] defined = new int[sorted.size()];
    List<Edge> edges = new ArrayList<>();
    for (int to = 0; to < sorted.size(); to++) {
      List<JobEdge> inputs = sorted.get(to).getInputs();
      for (int gate = 0; gate < inputs.size(); gate++) {
        JobEdge input = inputs.get(gate);
        int from = sorted.indexOf(input.getSource().getProducer());
        int partition =
            outputs.get(from).stream()
                .map(NonChainedOutput::getDataSetId)
                .toList()
                .indexOf(input.getSourceId());
        boolean pointwise = input.getDistributionPattern() == DistributionPattern.POINTWISE;
        edges.add(
            new Edge(from, to, partition, defined[from]++, gate, pointwise, input.isForward()));
      }
    }
    return edges;
  }

  private List<Vertex> vertices(List<Edge> edges) {
    boolean[] fixed = fixedParallelisms(edges);
    List<Vertex> vertices = new ArrayList<>();
    for (JobVertex vertex : sorted) {
      List<ChainedOperator> operators = operatorsOf(vertex);
      int parallelism = Math.max(1, vertex.getParallelism());
      vertices.add(
          new Vertex(
              vertices.size(),
              CairnIds.vertexId(operators, former),
              vertex.getName(),
              vertex.getID(),
              vertex.getInvokableClassName(),
              vertex.getConfiguration(),
              operators,
              vertex.getOperatorCoordinators(),
              vertex instanceof InputOutputFormatVertex,
              parallelism,
              fixed[vertices.size()],
              vertex.getMaxParallelism() > 0
                  ? vertex.getMaxParallelism()
                  : former.maxParallelism(operators, parallelism)));
    }
    return vertices;
  }

  /**
   * Decides which vertices a rescale leaves alone. They are those that {@code flink run -p} leaves
   * alone, because the program has set their parallelism. Both ends of a forward edge must keep the
   * same parallelism, or records would change their order. So must co-located vertices.
   */
  private boolean[] fixedParallelisms(List<Edge> edges) {
    boolean[] fixed = new boolean[sorted.size()];
    for (int index = 0; index < fixed.length; index++) {
      JobVertex vertex = sorted.get(index);
      fixed[index] = vertex.isParallelismConfigured() || vertex.getMaxParallelism() == 1;
    }
    boolean spreading = true;
    while (spreading) {
      spreading = false;
      for (int one = 0; one < fixed.length; one++) {
        for (int other = 0; fixed[one] && other < fixed.length; other++) {
          if (!fixed[other] && CoLocation.binds(sorted.get(one), sorted.get(other))) {
            fixed[other] = true;
            spreading = true;
          }
        }
      }
      for (Edge edge : edges) {
        if (edge.forward() && fixed[edge.from()] != fixed[edge.to()]) {
          fixed[edge.from()] = true;
          fixed[edge.to()] = true;
          spreading = true;
        }
      }
    }
    return fixed;
  }

  /**
   * Returns the operators of a chain, beginning with the head. Flink lists them in the reverse
   * order.
   */
  private List<ChainedOperator> operatorsOf(JobVertex vertex) {
    Map<OperatorID, StreamNode> nodes = GraphTraits.nodesOf(vertex, graph, loader);
    List<ChainedOperator> operators = new ArrayList<>();
    for (OperatorIDPair ids : vertex.getOperatorIDs()) {
      Optional<StreamNode> node = Optional.ofNullable(nodes.get(ids.getGeneratedOperatorID()));
      operators.add(
          0,
          new ChainedOperator(
              ids.getGeneratedOperatorID(),
              ids.getUserDefinedOperatorID(),
              node.map(StreamNode::getTransformationUID).filter(uid -> !uid.isEmpty()),
              node.map(StreamNode::getOperatorName)
                  .filter(name -> !name.isEmpty())
                  .orElse(vertex.getName())));
    }
    return operators;
  }

  private static StreamConfig configOf(JobVertex vertex) {
    return new StreamConfig(vertex.getConfiguration());
  }
}
