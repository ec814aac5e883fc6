package io.cairn.trial;

import io.cairn.api.JobPlan;
import io.cairn.api.OperatorCode;
import io.cairn.api.OperatorKind;
import io.cairn.api.Partitioning;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the operator that makes the output wrong after a rescale. It blames none if the cause may
 * be that the rescale has changed the order of the records.
 *
 * @param group the operators that were rescaled
 * @param controls the traffic of the runs in which the group had a new parallelism from the start;
 *     their output was right
 */
record RescaleBlame(Runs runs, Baseline baseline, Set<Integer> group, List<Traffic> controls) {

  /** Names the operator, what a rescale does to its state, and the cure. */
  Optional<String> reason(Runs.Outcome rescaled) {
    JobPlan plan = runs.plan();
    if (!rescaled.failed().isEmpty()) {
      return rescaled
          .failedOperator(plan)
          .filter(group::contains)
          .or(() -> group.stream().filter(node -> hasState(plan, node)).findFirst())
          .map(node -> explain(plan.nodes().get(node), "fails"));
    }
    boolean hasSource = group.stream().anyMatch(node -> is(plan, node, OperatorKind.SOURCE));
    if (baseline.traffic().originOfDifference(rescaled.traffic()).isEmpty()) {
      // The sinks have received the same records. Their order cannot change how many are written.
      boolean sameCount = rescaled.output().size() == baseline.outcome().output().size();
      return group.stream()
          .filter(node -> is(plan, node, OperatorKind.SINK) && !(hasSource && sameCount))
          .findFirst()
          .map(node -> explain(plan.nodes().get(node), "commits other records"));
    }
    return group.stream()
        .filter(node -> baseline.traffic().differsAt(node, rescaled.traffic()))
        .filter(node -> isGuilty(plan, node, hasSource))
        .findFirst()
        .map(node -> explain(plan.nodes().get(node), "emits other records"));
  }

  private boolean isGuilty(JobPlan plan, int node, boolean hasSource) {
    boolean sameAtEachParallelism =
        controls.stream().noneMatch(control -> baseline.traffic().differsAt(node, control));
    if (is(plan, node, OperatorKind.SOURCE)) {
      return sameAtEachParallelism;
    }
    // An operator that reads only keyed edges gets the records of each key in the same order.
    boolean keepsOrder =
        plan.edges().stream()
            .filter(edge -> edge.to() == node)
            .allMatch(edge -> edge.partitioning() == Partitioning.HASH);
    if (sameAtEachParallelism && keepsOrder) {
      return true;
    }
    ArrivalOrder order = new ArrivalOrder(runs, baseline);
    return hasState(plan, node)
        && !(hasSource && order.mattersTo(node))
        && (sameAtEachParallelism || !order.mattersAfter(node));
  }

  private static boolean is(JobPlan plan, int node, OperatorKind kind) {
    return plan.nodes().get(node).kind() == kind;
  }

  private boolean hasState(JobPlan plan, int node) {
    return baseline.states().of(plan.nodes().get(node).id()).isPresent();
  }

  private String explain(JobPlan.Node node, String symptom) {
    String kind = "operator";
    String cure = "keep it in operator state whose redistribution fits, and restore all elements";
    if (node.kind() == OperatorKind.SOURCE) {
      kind = "source";
      cure = "keep the positions in the splits of a SplitSource, and continue each restored split";
    } else if (node.kind() == OperatorKind.SINK) {
      kind = "sink";
      cure = "commit each restored transaction, whichever task has prepared it";
    } else if (node.code() instanceof OperatorCode.OfKeyed<?, ?, ?>) {
      cure = "keep what belongs to a key in keyed state";
    }
    return "%s '%s' %s after a rescale%s; %s, or call keepParallelism(\"%s\")"
        .formatted(
            kind,
            node.id(),
            symptom,
            baseline.states().of(node.id()).map(state -> ": " + state).orElse(""),
            cure,
            node.id());
  }
}
