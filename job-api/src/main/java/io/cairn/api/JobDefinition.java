package io.cairn.api;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A defined job. The runtime reads its {@link #plan}; the other methods show parts of that as the
 * first releases did. Immutable.
 */
@Internal
public final class JobDefinition {
  private final JobPlan plan;

  /**
   * The code of an edge.
   *
   * @param serializer of the records that flow over it
   * @param keyBy present if and only if the edge partitions by {@link Partitioning#HASH}
   */
  public record Link<T>(
      EdgeDescription edge, Serializer<T> serializer, Optional<KeyBy<T, ?>> keyBy) {}

  JobDefinition(JobPlan plan) {
    this.plan = plan;
  }

  /**
   * Runs a job's definition.
   *
   * @throws JobDefinitionException if it is not acceptable
   */
  public static JobDefinition of(Job job, JobArguments arguments) {
    JobBuilder builder = new JobBuilder(arguments);
    job.define(builder, arguments);
    return builder.build();
  }

  /** All that is known of the job. */
  public JobPlan plan() {
    return plan;
  }

  /** Its shape as plain data. */
  public GraphDescription graph() {
    return new GraphDescription(
        plan.nodes().stream()
            .map(node -> new OperatorDescription(node.id(), node.kind(), node.parallelism()))
            .toList(),
        plan.edges().stream().map(this::edge).toList(),
        plan.keyGroups());
  }

  private EdgeDescription edge(JobPlan.Edge<?> way) {
    return new EdgeDescription(
        plan.nodes().get(way.from()).id(), plan.nodes().get(way.to()).id(), way.partitioning());
  }

  /**
   * The same job at another parallelism: that with which it was defined is only its first one.
   *
   * @param parallelism for each operator, in the order of {@link GraphDescription#operators}
   */
  public JobDefinition withParallelism(List<Integer> parallelism) {
    Iterator<Integer> next = parallelism.iterator();
    return new JobDefinition(plan.with(node -> node.with(next.next().intValue())));
  }

  /**
   * The same job with other code, of the same types: for tests that watch it.
   *
   * @param change given the id of each operator and its code
   */
  public JobDefinition withCode(BiFunction<String, OperatorCode, OperatorCode> change) {
    return new JobDefinition(plan.with(node -> node.with(change.apply(node.id(), node.code()))));
  }

  /** The user code of an operator, by its place in {@link GraphDescription#operators}. */
  public OperatorCode code(int operator) {
    return plan.nodes().get(operator).code();
  }

  /** The code of an edge, by its place in {@link GraphDescription#edges}. */
  public Link<?> link(int edge) {
    return link(plan.edges().get(edge));
  }

  private <T> Link<T> link(JobPlan.Edge<T> way) {
    return new Link<>(edge(way), way.serializer(), way.keyBy());
  }

  /** Whether the reader of an edge may share the thread of the operator that feeds it. */
  public boolean isChained(int edge) {
    return plan.edges().get(edge).isChained();
  }

  /** Whether a rescale leaves this operator as it is; see {@link JobBuilder#keepParallelism}. */
  public boolean keepsParallelism(String operatorId) {
    return plan.nodes().get(plan.indexOf(operatorId)).traits().keepsParallelism();
  }

  /** Whether the job promises what {@link JobBuilder#recordsNeverChange} says. */
  public boolean recordsNeverChange() {
    return plan.recordsNeverChange();
  }

  /** The side output at which an edge begins; empty: the operator's usual one. */
  public String sideOf(int edge) {
    return plan.edges().get(edge).side();
  }
}
