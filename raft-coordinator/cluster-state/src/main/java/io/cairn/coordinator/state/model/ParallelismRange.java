package io.cairn.coordinator.state.model;

import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.setting.Setting;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Turns demands into a parallelism that a job can have. Operators that forward edges connect get
 * the same parallelism, fixed operators keep theirs, and the others stay in the job's range. This
 * class is immutable.
 */
public final class ParallelismRange {
  private final JobGraph graph;
  private final List<List<Integer>> groups = new ArrayList<>();
  private final int[] least;
  private final int[] most;

  public ParallelismRange(JobState job) {
    graph = job.spec().graph();
    List<OperatorNode> operators = graph.operators();
    least = new int[operators.size()];
    most = new int[operators.size()];
    Set<String> fixed = graph.fixedOperators();
    Set<String> grouped = new HashSet<>();
    for (OperatorNode operator : operators) {
      if (grouped.contains(operator.id())) {
        continue;
      }
      Set<String> ids = graph.inStepWith(List.of(operator.id()));
      grouped.addAll(ids);
      List<Integer> group =
          IntStream.range(0, operators.size())
              .filter(i -> ids.contains(operators.get(i).id()))
              .boxed()
              .toList();
      groups.add(group);
      int limit = (int) Math.min(job.policy().get(Setting.MAX_PARALLELISM), graph.keyGroups());
      for (int member : group) {
        int own = operators.get(member).maxParallelism();
        limit = own == 0 ? limit : Math.min(limit, own);
      }
      int floor = (int) Math.min(limit, job.policy().get(Setting.MIN_PARALLELISM));
      for (int member : group) {
        least[member] = fixed.contains(operator.id()) ? operator.parallelism() : floor;
        most[member] = fixed.contains(operator.id()) ? operator.parallelism() : limit;
      }
    }
  }

  /** Returns the highest parallelism that the operator at this place in the graph may have. */
  public int most(int operator) {
    return most[operator];
  }

  /** Returns the parallelism that is allowed and gives each operator at least so many tasks. */
  public List<Integer> atLeast(IntToDoubleFunction tasks) {
    Integer[] parallelism = new Integer[most.length];
    for (List<Integer> group : groups) {
      double wanted = group.stream().mapToDouble(tasks::applyAsDouble).max().orElseThrow();
      for (int member : group) {
        // The small amount keeps a rounding error from costing a whole task.
        int rounded = (int) Math.min(most[member], Math.ceil(wanted - 1e-9));
        parallelism[member] = Math.max(least[member], rounded);
      }
    }
    return List.of(parallelism);
  }

  /** Returns whether the leader may change the job's parallelism by itself. */
  public static boolean isElastic(JobState job) {
    return job.policy().isScaled()
        && job.policy().get(Setting.SCALING_ADVICE_ONLY) == 0
        && !job.spec().graph().beginsAgain();
  }

  /**
   * Returns the job's graph with a share of each operator's tasks, as far as the range allows. No
   * operator grows.
   *
   * @param share from 0, which gives the smallest graph, to 1
   */
  public JobGraph shrunkTo(double share) {
    List<Integer> now = graph.parallelism();
    List<Integer> allowed = atLeast(operator -> Math.floor(share * now.get(operator)));
    return graph.withParallelism(
        IntStream.range(0, now.size())
            .mapToObj(operator -> Math.min(now.get(operator), allowed.get(operator)))
            .toList());
  }

  /** Returns the size of a job with this parallelism, counting only what can be changed. */
  public int total(List<Integer> parallelism) {
    return groups.stream()
        .map(group -> group.get(0))
        .filter(first -> least[first] < most[first])
        .mapToInt(parallelism::get)
        .sum();
  }

  /** Describes a change, as in {@code count 2 → 6, write 1 → 2}. It names one of each group. */
  public String describe(List<Integer> wanted, int preferred) {
    List<String> changes = new ArrayList<>();
    for (List<Integer> group : groups) {
      int named = group.contains(preferred) ? preferred : group.get(0);
      OperatorNode operator = graph.operators().get(named);
      if (operator.parallelism() != wanted.get(named)) {
        changes.add(
            group.contains(preferred) ? 0 : changes.size(),
            operator.id() + " " + operator.parallelism() + " → " + wanted.get(named));
      }
    }
    return changes.size() <= 2
        ? String.join(", ", changes)
        : changes.get(0) + " and " + (changes.size() - 1) + " more";
  }
}
