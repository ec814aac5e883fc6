package io.cairn.trial;

import io.cairn.api.JobPlan;
import io.cairn.api.Partitioning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks that a job commits the same output if it is rescaled in the middle of its input.
 *
 * <p>A difference alone is no mistake, because the output of a correct job may depend on its
 * parallelism. So the check then rescales one <em>group</em> at a time. A group consists of the
 * operators that are connected by forward edges, which can only be rescaled together. If the output
 * also differs when the group has the new parallelism from the start, the check only leaves a note.
 */
final class RescaleCheck {
  /** Each run goes through some changes of parallelism. One scales up, and one up and then down. */
  private static final List<List<Integer>> RUNS = List.of(List.of(1), List.of(2, -1));

  private final Runs runs;
  private final JobPlan plan;
  private final Baseline baseline;
  private final List<Set<Integer>> groups;
  private final List<String> notes = new ArrayList<>();
  private int rescales;

  RescaleCheck(Runs runs, Baseline baseline) {
    this.runs = runs;
    this.plan = runs.plan();
    this.baseline = baseline;
    this.groups = rescalableGroups(plan);
  }

  private static List<Set<Integer>> rescalableGroups(JobPlan plan) {
    List<Set<Integer>> groups = new ArrayList<>();
    for (int node = 0; node < plan.nodes().size() && !plan.isBare(); node++) {
      Set<Integer> joined = new TreeSet<>(Set.of(node));
      for (JobPlan.Edge<?> edge : plan.edges()) {
        if (edge.to() == node && edge.partitioning() == Partitioning.FORWARD) {
          groups.stream().filter(group -> group.contains(edge.from())).forEach(joined::addAll);
        }
      }
      groups.removeIf(joined::containsAll);
      groups.add(joined);
    }
    Predicate<JobPlan.Node> isFixed =
        node ->
            node.traits().keepsParallelism()
                || node.parallelism() >= plan.keyGroups()
                || plan.deadLetterSink().filter(node::equals).isPresent();
    groups.removeIf(group -> group.stream().map(plan.nodes()::get).anyMatch(isFixed));
    return groups;
  }

  /**
   * Runs the check.
   *
   * @throws AssertionError if a rescale makes the output wrong
   */
  void check() throws Exception {
    for (List<Integer> changes : RUNS) {
      Set<Integer> all = new TreeSet<>();
      groups.forEach(all::addAll);
      if (all.isEmpty()) {
        return;
      }
      Runs.Outcome outcome = rescaled(all, changes);
      if (baseline.wrong(outcome).isPresent()) {
        // A single group is also run again, so that no finding rests on one run.
        for (Set<Integer> group : List.copyOf(groups)) {
          checkAlone(group, changes);
        }
      }
    }
  }

  private Runs.Outcome rescaled(Set<Integer> nodes, List<Integer> changes) throws Exception {
    List<List<Integer>> stages = new ArrayList<>(List.of(parallelism(nodes, 0)));
    changes.forEach(change -> stages.add(parallelism(nodes, change)));
    Runs.Outcome outcome = runs.inStages(stages, baseline.traffic(), List.of());
    rescales += baseline.wrong(outcome).isEmpty() ? changes.size() : 0;
    return outcome;
  }

  /** Returns the parallelism of each operator, if that of some is changed by a number of tasks. */
  private List<Integer> parallelism(Set<Integer> nodes, int change) {
    List<Integer> all = new ArrayList<>();
    for (int node = 0; node < plan.nodes().size(); node++) {
      int tasks = plan.nodes().get(node).parallelism();
      all.add(
          nodes.contains(node) ? Math.max(1, Math.min(tasks + change, plan.keyGroups())) : tasks);
    }
    return all;
  }

  private void checkAlone(Set<Integer> group, List<Integer> changes) throws Exception {
    Runs.Outcome outcome = rescaled(group, changes);
    Optional<String> wrong = baseline.wrong(outcome);
    if (wrong.isEmpty()) {
      return;
    }
    if (outcome.failed().startsWith(Runs.REFUSED)) {
      leaveOut(group, "a cluster refuses to rescale %s, because snapshot() cannot be divided");
      return;
    }
    List<Traffic> controls = new ArrayList<>();
    for (int change : changes) {
      List<List<Integer>> fromStart = List.of(parallelism(group, change));
      Runs.Outcome control = runs.inStages(fromStart, baseline.traffic(), List.of());
      if (baseline.wrong(control).isPresent()) {
        leaveOut(group, "the output depends on the parallelism of %s");
        return;
      }
      controls.add(control.traffic());
    }
    new Diagnosis(runs, baseline).checkRestart();
    Optional<String> reason = new RescaleBlame(runs, baseline, group, controls).reason(outcome);
    if (reason.isPresent()) {
      throw Finding.of("after a rescale, " + wrong.get())
          .with(describe(group, changes))
          .because(reason)
          .error();
    }
    leaveOut(group, "a rescale of %s changes the order of records, on which the output depends");
  }

  private String describe(Set<Integer> group, List<Integer> changes) {
    int node = group.iterator().next();
    return "the parallelism of %s goes from %d to %s"
        .formatted(
            names(group),
            plan.nodes().get(node).parallelism(),
            changes.stream()
                .map(change -> parallelism(group, change).get(node).toString())
                .collect(Collectors.joining(", and then to ")));
  }

  private void leaveOut(Set<Integer> group, String why) {
    groups.remove(group);
    notes.add(
        why.formatted(names(group))
            + "; that rescale is not tested, and keepParallelism(…) would rule it out");
  }

  private String names(Set<Integer> group) {
    return group.stream()
        .map(node -> "'" + plan.nodes().get(node).id() + "'")
        .collect(Collectors.joining(", "));
  }

  /** Returns the number of rescales after which the output was the same. */
  int rescales() {
    return rescales;
  }

  /** Returns one sentence for each group that could not be tested. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  /**
   * Returns a new parallelism for the operators that can be rescaled in a cluster without changing
   * the output. More tasks can reorder records, and the runs in this process may have missed that
   * by chance. So a group is left out if the order matters downstream of it.
   */
  Map<String, Integer> safeRescale() {
    ArrivalOrder order = new ArrivalOrder(runs, baseline);
    Map<String, Integer> wanted = new TreeMap<>();
    for (Set<Integer> group : groups) {
      if (group.stream().noneMatch(order::mattersAfter)) {
        List<Integer> next = parallelism(group, 1);
        group.forEach(node -> wanted.put(plan.nodes().get(node).id(), next.get(node)));
      }
    }
    return wanted;
  }
}
