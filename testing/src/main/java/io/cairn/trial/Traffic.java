package io.cairn.trial;

import io.cairn.api.JobPlan;
import io.cairn.api.OperatorKind;
import io.cairn.api.Serializer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the records that each output of each operator emits in one run, and keeps a checksum of
 * them that ignores their order. Comparing two runs shows where their difference begins. That works
 * only for runs without kills, in which no record is processed twice.
 */
final class Traffic implements Probe {
  private final JobPlan plan;
  private final Map<Port, Serializer<?>> serializers;
  private final Map<Port, Long> checksums = new ConcurrentHashMap<>();
  private final Map<String, Long> counts = new ConcurrentHashMap<>();

  Traffic(JobPlan plan) {
    this.plan = plan;
    this.serializers = Port.serializers(plan);
  }

  /** Adds up the traffic of the stages of a run. The sum has the plan of the last stage. */
  static Traffic sum(List<Traffic> stages) {
    JobPlan none = new JobPlan(List.of(), List.of(), 1, false);
    Traffic sum = new Traffic(stages.isEmpty() ? none : stages.get(stages.size() - 1).plan);
    for (Traffic stage : stages) {
      stage.checksums.forEach((port, value) -> sum.checksums.merge(port, value, Long::sum));
      stage.counts.forEach((operator, count) -> sum.counts.merge(operator, count, Long::sum));
    }
    return sum;
  }

  @Override
  public void emitting(Task task, Port port, Object record) {
    counts.merge(port.operator(), 1L, Long::sum);
    Serializer<?> serializer = serializers.get(port);
    if (serializer != null) {
      // The text of a dead letter may contain an identity hash code, so dead letters only count.
      long hash = port.isOfDeadLetters() ? 1 : mixed(Sample.of(record, serializer).hashCode());
      checksums.merge(port, hash, Long::sum);
    }
  }

  /**
   * Spreads a hash over 64 bits. The hash of bytes is linear, so a plain sum would not change if
   * two records swapped a value.
   */
  private static long mixed(int hash) {
    return new SplittableRandom(hash).nextLong();
  }

  /** Returns how many records all tasks of an operator have emitted. */
  long countOf(String operator) {
    return counts.getOrDefault(operator, 0L);
  }

  /** Returns whether an operator has emitted other records in the other run. */
  boolean differsAt(int node, Traffic other) {
    return plan.edges().stream().anyMatch(edge -> edge.from() == node && differsOn(edge, other));
  }

  private boolean differsOn(JobPlan.Edge<?> edge, Traffic other) {
    Port port = Port.of(plan, edge);
    return !Objects.equals(checksums.get(port), other.checksums.get(port));
  }

  /**
   * Returns the first operator whose difference between two runs reaches a sink. A difference that
   * a later operator removes does not count, such as one between partial sums.
   *
   * @return the index of the operator, or nothing if all sinks have received the same records
   */
  Optional<Integer> originOfDifference(Traffic other) {
    TreeSet<Integer> differing = new TreeSet<>();
    // Edges are in the order of their receivers, and each sender comes before its receiver.
    for (int index = plan.edges().size() - 1; index >= 0; index--) {
      JobPlan.Edge<?> edge = plan.edges().get(index);
      boolean matters =
          plan.nodes().get(edge.to()).kind() == OperatorKind.SINK || differing.contains(edge.to());
      if (matters && differsOn(edge, other)) {
        differing.add(edge.from());
      }
    }
    return differing.stream().findFirst();
  }
}
