package io.cairn.flink.adapter.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.flink.runtime.state.KeyGroupRangeAssignment;

/**
 * What the cluster knows of the version whose state a job takes over. A new version keeps the
 * maximum parallelisms of that state unless it sets others, as it does with a savepoint of Flink.
 *
 * @param maxParallelisms the maximum parallelism of each chain by its id. The entry of the control
 *     task has the job's number of key groups.
 */
public record FormerChains(Map<String, Integer> maxParallelisms) {
  /** The chains of a job that takes over no state. */
  public static final FormerChains NONE = new FormerChains(Map.of());

  boolean has(String chainId) {
    return maxParallelisms.containsKey(chainId);
  }

  int keyGroups() {
    return maxParallelisms.getOrDefault(Plan.CONTROL_ID, 0);
  }

  /** Returns the maximum parallelism for a chain whose program sets none. */
  int maxParallelism(List<ChainedOperator> operators, int parallelism) {
    Map<String, Integer> chains = new TreeMap<>(maxParallelisms);
    chains.remove(Plan.CONTROL_ID);
    // An operator that cannot be parallel has the maximum 1, which says nothing about the others.
    chains.values().removeIf(max -> max < Math.max(2, parallelism));
    for (Map.Entry<String, Integer> chain : chains.entrySet()) {
      if (operators.stream()
          .anyMatch(operator -> CairnIds.isNamedAfter(chain.getKey(), operator))) {
        return chain.getValue();
      }
    }
    Set<Integer> all = Set.copyOf(chains.values());
    return all.size() == 1
        ? all.iterator().next()
        : KeyGroupRangeAssignment.computeDefaultMaxParallelism(parallelism);
  }
}
