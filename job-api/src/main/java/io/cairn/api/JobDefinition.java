package io.cairn.api;

import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * The result of running a job's definition. The runtime reads its {@link #plan}. The other
 * accessors are views of that plan, kept for compatibility with the first releases. This class is
 * immutable.
 */
@Internal
public final class JobDefinition {
  private final JobPlan plan;

  JobDefinition(JobPlan plan) {
    this.plan = plan;
  }

  /**
   * Runs a job's definition.
   *
   * @throws JobDefinitionException if the definition or an argument is not acceptable
   */
  public static JobDefinition of(Job job, JobArguments arguments) {
    JobBuilder builder = new JobBuilder(arguments);
    job.define(builder, arguments);
    return builder.build();
  }

  /** Returns the complete plan of the job. */
  public JobPlan plan() {
    return plan;
  }

  /** Returns the graph of the job as plain data. */
  public GraphDescription graph() {
    return new GraphDescription(
        plan.nodes().stream()
            .map(node -> new OperatorDescription(node.id(), node.kind(), node.parallelism()))
            .toList(),
        plan.edges().stream().map(this::edge).toList(),
        plan.keyGroups());
  }

  private EdgeDescription edge(JobPlan.Edge<?> edge) {
    return new EdgeDescription(
        plan.nodes().get(edge.from()).id(), plan.nodes().get(edge.to()).id(), edge.partitioning());
  }

  /**
   * Returns the same job with other parallelisms, as after a rescale.
   *
   * @param parallelism one number for each operator, in the order of {@link
   *     GraphDescription#operators}
   */
  public JobDefinition withParallelism(List<Integer> parallelism) {
    Iterator<Integer> next = parallelism.iterator();
    return new JobDefinition(plan.with(node -> node.with(next.next().intValue())));
  }

  /**
   * Returns the same job with the operators' code replaced. The new code must have the same record
   * types. Tests use this method to observe operators.
   *
   * @param change takes the id and the code of each operator, and returns the new code
   */
  public JobDefinition withCode(BiFunction<String, OperatorCode, OperatorCode> change) {
    return new JobDefinition(plan.with(node -> node.with(change.apply(node.id(), node.code()))));
  }

  /**
   * Returns the same job with a changed plan. The new plan must have the same graph and the same
   * record types. Tests use this method to observe serializers.
   */
  public JobDefinition withPlan(UnaryOperator<JobPlan> change) {
    return new JobDefinition(change.apply(plan));
  }

  /**
   * Returns the user code of the operator with this index in {@link GraphDescription#operators}.
   */
  public OperatorCode code(int operator) {
    return plan.nodes().get(operator).code();
  }

  /** Returns whether the receiver of an edge may join the operator chain of the sender. */
  public boolean isChained(int edge) {
    return plan.edges().get(edge).isChained();
  }

  /**
   * Returns whether a rescale leaves this operator unchanged; see {@link
   * JobBuilder#keepParallelism}.
   */
  public boolean keepsParallelism(String operatorId) {
    return plan.nodes().get(plan.indexOf(operatorId)).traits().keepsParallelism();
  }

  /** Returns whether the job has called {@link JobBuilder#recordsNeverChange}. */
  public boolean recordsNeverChange() {
    return plan.recordsNeverChange();
  }
}
