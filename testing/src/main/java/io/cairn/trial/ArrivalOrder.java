package io.cairn.trial;

import io.cairn.api.JobPlan;
import io.cairn.api.OperatorCode;
import io.cairn.api.OperatorKind;
import io.cairn.api.Partitioning;
import io.cairn.api.WakingOperator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the operators whose results depend on the order in which their records arrive. That order
 * varies wherever a task reads from several channels: at an operator with two inputs, after a
 * union, and after an operator with several tasks. It also varies after asynchronous calls whose
 * results are emitted as they arrive.
 */
final class ArrivalOrder {
  /** Each late start costs one run of the job. Few jobs have more inputs that meet. */
  private static final int MOST_LATE_STARTS = 8;

  private final Runs runs;
  private final JobPlan plan;
  private final Baseline baseline;

  /**
   * A run without faults whose output differs from that of the baseline.
   *
   * @param wrong describes the difference
   * @param late the operator that was held back in this run, if any
   */
  record Variation(Runs.Outcome outcome, String wrong, Optional<String> late) {}

  ArrivalOrder(Runs runs, Baseline baseline) {
    this.runs = runs;
    this.plan = runs.plan();
    this.baseline = baseline;
  }

  /**
   * Runs the job again without faults, and holds back the first task of each parallel operator.
   * Where several inputs meet, it then runs the job once for each of them, with that input held
   * back.
   */
  Optional<Variation> findVariation() throws Exception {
    Optional<Variation> found = variation(withFirstTasksLate(), Optional.empty());
    for (Iterator<String> late = meetingInputs().iterator(); found.isEmpty() && late.hasNext(); ) {
      String operator = late.next();
      found =
          variation(
              runs.withLateStart(task -> task.operator().equals(operator)), Optional.of(operator));
    }
    return found;
  }

  /**
   * Returns the names of the {@linkplain SerializerProbe.Site sites} that use other keys if the
   * records arrive in another order. An example is the state in which records wait for a join.
   */
  Set<String> sitesWithVaryingKeys() throws Exception {
    UsedKeys used = new UsedKeys();
    var unused = withFirstTasksLate(used);
    Set<String> sites = new TreeSet<>(used.sitesThatDifferFrom(baseline.usedKeys()));
    for (String operator : meetingInputs()) {
      used = new UsedKeys();
      unused = runs.withLateStart(task -> task.operator().equals(operator), used);
      sites.addAll(used.sitesThatDifferFrom(baseline.usedKeys()));
    }
    return sites;
  }

  /** Runs the job without faults, so that the records of parallel tasks arrive in a rare order. */
  private Runs.Outcome withFirstTasksLate(Probe... probes) throws Exception {
    Set<String> parallel =
        plan.nodes().stream()
            .filter(node -> node.parallelism() > 1)
            .map(JobPlan.Node::id)
            .collect(Collectors.toSet());
    return plan.isBare() || parallel.isEmpty()
        ? runs.plain(probes)
        : runs.withLateStart(
            task -> task.instance() == 0 && parallel.contains(task.operator()), probes);
  }

  private Optional<Variation> variation(Runs.Outcome outcome, Optional<String> late) {
    return baseline.wrong(outcome).map(wrong -> new Variation(outcome, wrong, late));
  }

  private List<String> meetingInputs() {
    return IntStream.range(0, plan.isBare() ? 0 : plan.nodes().size())
        .mapToObj(this::sendersOf)
        .filter(senders -> senders.size() > 1)
        .flatMap(List::stream)
        .map(JobPlan.Node::id)
        .distinct()
        .limit(MOST_LATE_STARTS)
        .toList();
  }

  private List<JobPlan.Edge<?>> inputsOf(int node) {
    return plan.edges().stream()
        .filter(edge -> edge.to() == node && !Port.of(plan, edge).isOfDeadLetters())
        .toList();
  }

  private List<JobPlan.Node> sendersOf(int node) {
    return inputsOf(node).stream().map(edge -> plan.nodes().get(edge.from())).toList();
  }

  /** Names the operator at which a run without kills begins to differ, if order can explain it. */
  Optional<String> reason(Runs.Outcome other) {
    if (plan.isBare()) {
      return Optional.empty();
    }
    if (!other.failed().isEmpty()) {
      return other.failedOperator(plan).flatMap(this::explain);
    }
    Optional<Integer> origin = baseline.traffic().originOfDifference(other.traffic());
    if (origin.isPresent()) {
      return explain(origin.get());
    }
    return firstExplained(node -> plan.nodes().get(node).kind() == OperatorKind.SINK);
  }

  /** Names the first operator that may get its records in any order, and depends on that order. */
  Optional<String> reasonByReplay() {
    return firstExplained(this::mattersTo);
  }

  private Optional<String> firstExplained(IntPredicate guilty) {
    return IntStream.range(0, plan.isBare() ? 0 : plan.nodes().size())
        .filter(node -> explain(node).isPresent() && guilty.test(node))
        .mapToObj(this::explain)
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<String> explain(int node) {
    JobPlan.Node operator = plan.nodes().get(node);
    Optional<String> unordered = unorderedCallsBefore(node);
    if (unordered.isPresent()) {
      return Optional.of(
          ("operator '%s' emits its results in the order in which its calls complete, but '%s'"
                  + " depends on the order of its records; call inOrder() on the AsyncCalls")
              .formatted(unordered.get(), operator.id()));
    }
    String cure =
        operator.kind() == OperatorKind.SINK
            ? "let one keyed operator decide which record of a key is written last"
            : "use a window or a join in event time, such as asOf, or keep the records in state"
                + " until an event-time timer fires, and allow so much out-of-orderness that no"
                + " record is late";
    return racersBefore(node)
        .map(
            racers ->
                "operator '%s' depends on how the records of %s interleave, which varies; %s"
                    .formatted(operator.id(), racers, cure));
  }

  /** Returns the nearest operator upstream that does not keep the order of its calls. */
  private Optional<String> unorderedCallsBefore(int node) {
    List<JobPlan.Edge<?>> inputs = inputsOf(node);
    if (inputs.size() != 1) {
      return Optional.empty();
    }
    JobPlan.Node sender = plan.nodes().get(inputs.get(0).from());
    boolean unordered =
        sender.code() instanceof OperatorCode.OfOperator<?, ?> code
            && code.code().get() instanceof WakingOperator<?, ?> calls
            && !calls.keepsOrder();
    return unordered ? Optional.of(sender.id()) : unorderedCallsBefore(inputs.get(0).from());
  }

  /** Describes the nearest place upstream at which the records of several tasks meet. */
  private Optional<String> racersBefore(int node) {
    List<JobPlan.Edge<?>> inputs = inputsOf(node);
    if (inputs.size() != 1) {
      return inputs.stream()
          .map(edge -> "'" + plan.nodes().get(edge.from()).id() + "'")
          .reduce((first, next) -> first + " and " + next);
    }
    JobPlan.Edge<?> edge = inputs.get(0);
    JobPlan.Node sender = plan.nodes().get(edge.from());
    return sender.parallelism() > 1 && edge.partitioning() != Partitioning.FORWARD
        ? Optional.of("the %d tasks of '%s'".formatted(sender.parallelism(), sender.id()))
        : racersBefore(edge.from());
  }

  /** Returns whether an operator emits other records if it is replayed on its reversed input. */
  boolean mattersTo(int node) {
    Optional<OperatorReplay> replay = OperatorReplay.of(runs::plan, node, baseline.samples());
    try {
      return replay.isPresent()
          && !Sample.counts(replay.get().unordered(false).emitted())
              .equals(Sample.counts(replay.get().unordered(true).emitted()));
    } catch (Exception e) {
      return true; // The operator cannot be replayed alone, so the order may matter to it.
    }
  }

  /** Returns whether the order matters to an operator that is downstream of a given one. */
  boolean mattersAfter(int node) {
    Set<Integer> reached = new TreeSet<>(Set.of(node));
    for (JobPlan.Edge<?> edge : plan.edges()) {
      if (reached.contains(edge.from())) {
        reached.add(edge.to());
      }
    }
    return reached.stream().anyMatch(later -> later != node && mattersTo(later));
  }
}
