package io.cairn.cli.wanted;

import io.cairn.admin.answer.GraphInfo;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Decides the parallelism of each operator when a job is applied. The first of these rules that
 * applies to an operator decides:
 *
 * <ol>
 *   <li>The user has named the operator's parallelism.
 *   <li>The job's code has fixed it.
 *   <li>The user has named the parallelism of the whole job, and the code does not read it.
 *   <li>The operator was rescaled while the job ran.
 *   <li>The job's code says it.
 * </ol>
 *
 * <p>Operators that forward edges connect must have the same parallelism, so a rule that applies to
 * one of them applies to all. This class has no side effects.
 *
 * @param named the values of the first rule
 * @param all the value of the third rule
 * @param rescaled the values of the fourth rule
 */
public record WantedParallelism(
    Map<String, Integer> named, OptionalInt all, Map<String, Integer> rescaled) {

  /** Returns the parallelism of each operator of a graph . */
  public static Map<String, Integer> of(GraphInfo graph) {
    Map<String, Integer> parallelism = new LinkedHashMap<>();
    for (GraphInfo.Operator operator : graph.operators()) {
      parallelism.put(operator.id(), operator.parallelism());
    }
    return parallelism;
  }

  /** Returns the operators that run with another parallelism than their code says. */
  static Map<String, Integer> rescaled(Map<String, Integer> running, GraphInfo defined) {
    Map<String, Integer> rescaled = new LinkedHashMap<>(running);
    rescaled.entrySet().removeAll(of(defined).entrySet());
    return rescaled;
  }

  /**
   * Returns a copy of the graph that the job's code has defined, with the wanted parallelism.
   *
   * @throws CliException if the user has named an operator that is missing or fixed
   */
  public GraphInfo applyTo(GraphInfo defined) {
    Map<String, Integer> ofCode = of(defined);
    for (String id : named.keySet()) {
      if (!ofCode.containsKey(id)) {
        throw new CliException(
            ExitCode.USAGE,
            "the job has no operator '%s'; it has %s"
                .formatted(id, String.join(", ", ofCode.keySet())));
      }
    }
    Set<String> fixed = new HashSet<>();
    for (GraphInfo.Operator operator : defined.operators()) {
      if (operator.fixed()) {
        fixed.add(operator.id());
      }
    }
    Map<String, Set<String>> groups = forwardGroups(defined);
    List<GraphInfo.Operator> operators = new ArrayList<>();
    for (GraphInfo.Operator operator : defined.operators()) {
      String id = operator.id();
      Set<String> group = groups.getOrDefault(id, Set.of(id));
      int usual = operator.parallelism();
      boolean isFixed = group.stream().anyMatch(fixed::contains);
      int otherwise = isFixed ? usual : all.orElse(highest(rescaled, group).orElse(usual));
      int wanted = named.getOrDefault(id, highest(named, group).orElse(otherwise));
      if (isFixed && wanted != usual) {
        throw new CliException(
            ExitCode.USAGE,
            "the job's code fixes the parallelism of %s at %d; name no other".formatted(id, usual));
      }
      operators.add(operator.withParallelism(wanted));
    }
    return defined.withOperators(operators);
  }

  private static OptionalInt highest(Map<String, Integer> values, Set<String> group) {
    return group.stream()
        .filter(values::containsKey)
        .mapToInt(id -> values.getOrDefault(id, 0))
        .max();
  }

  /**
   * Maps each operator that has a forward edge to all operators that such edges connect it with.
   */
  private static Map<String, Set<String>> forwardGroups(GraphInfo graph) {
    Map<String, Set<String>> groups = new HashMap<>();
    for (GraphInfo.Edge edge : graph.edges()) {
      if (edge.partitioning().equals("FORWARD")) {
        String from = edge.from();
        String to = edge.to();
        Set<String> joined = new HashSet<>(groups.getOrDefault(from, Set.of(from)));
        joined.addAll(groups.getOrDefault(to, Set.of(to)));
        joined.forEach(id -> groups.put(id, joined));
      }
    }
    return groups;
  }
}
