package io.cairn.trial;

import io.cairn.api.JobPlan;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Finds out why the output of a {@link JobTrial} run is wrong, and explains it to the author of the
 * job.
 */
final class Diagnosis {
  private final Runs runs;
  private final Baseline baseline;

  Diagnosis(Runs runs, Baseline baseline) {
    this.runs = runs;
    this.baseline = baseline;
  }

  /** Adds the kills that cause the wrong output of a run, and the likely reason if one is found. */
  Finding explain(Finding finding, Runs.Outcome wrong) throws Exception {
    Runs.Outcome again = runs.plain();
    if (baseline.wrong(again).isPresent()) {
      return finding
          .with("the output sometimes differs even without failures")
          .because(reasonWithoutFailures(again));
    }
    Optional<String> reason = runs.reasonOfFailure(wrong);
    if (reason.isEmpty()) {
      reason = reasonAfterRestart(restarted(List.of()));
    }
    return finding.with(failures(wrong, reason)).because(reason);
  }

  /** Adds the likely reason why two runs without failures differ. */
  Finding explain(Finding finding, ArrivalOrder.Variation variation) {
    Optional<String> reason = reasonWithoutFailures(variation.outcome());
    Finding varies =
        finding.with(
            variation
                .late()
                .map("no failure is needed: it is enough that '%s' starts late"::formatted)
                .orElse("the output differs from one run to the next even without failures"));
    return reason.isPresent()
        ? varies.because(reason)
        : varies.with(
            "the job may read the clock, draw random numbers, or depend on the order in which"
                + " the records of several inputs arrive");
  }

  /**
   * Checks that the job survives restarts in the middle of its input. A mistake that this check
   * finds has nothing to do with a rescale, although a rescale shows it too.
   *
   * @throws AssertionError if it does not
   */
  void checkRestart() throws Exception {
    Runs.Outcome restarted = restarted(List.of());
    Optional<String> wrong = baseline.wrong(restarted);
    if (wrong.isPresent()) {
      throw Finding.of("after a restart, " + wrong.get())
          .because(reasonAfterRestart(restarted))
          .error();
    }
  }

  /**
   * Says which kills make the output wrong. All tasks restart after a kill, so the killed task is
   * usually innocent. It is named only if it is the culprit, or if no culprit is known.
   */
  private String failures(Runs.Outcome wrong, Optional<String> reason) throws Exception {
    String hint = "; all tasks restart then, so the mistake may be in any operator";
    for (Kill kill : wrong.killed()) {
      if (baseline.wrong(runs.run(List.of(kill), List.of())).isPresent()) {
        if (reason.isEmpty()) {
          return "one failure is enough: " + kill + hint;
        }
        boolean isCulprit = reason.get().contains("'" + kill.call().operator() + "'");
        return "one failure is enough" + (isCulprit ? ": " + kill : "");
      }
    }
    List<String> kills = wrong.killed().stream().map(Kill::toString).toList();
    if (kills.isEmpty()) {
      return "no fault struck in that run, so the output sometimes differs even without failures";
    }
    return reason.isPresent()
        ? "failures in that run: " + kills.size()
        : "failures: " + String.join(", then ", kills) + hint;
  }

  /** Restarts the job twice from a checkpoint at which its sources stop, so nothing is replayed. */
  private Runs.Outcome restarted(List<Probe> probes) throws Exception {
    JobPlan plan = runs.plan();
    List<Integer> same = plan.nodes().stream().map(JobPlan.Node::parallelism).toList();
    // The messages of bare operators are not counted, so the middle of their input is not known.
    return runs.inStages(
        Collections.nCopies(plan.isBare() ? 1 : 3, same), baseline.traffic(), probes);
  }

  private Optional<String> reasonWithoutFailures(Runs.Outcome other) {
    Optional<Integer> origin =
        other.failed().isEmpty()
            ? baseline.traffic().originOfDifference(other.traffic())
            : Optional.empty();
    return suspects()
        .reason(origin)
        .or(() -> new ArrivalOrder(runs, baseline).reason(other))
        .or(() -> origin.map(this::unexplained));
  }

  private String unexplained(int node) {
    return ("operator '%s' or a step before it gives different results from run to run, and no"
            + " replay has shown why; it may depend on when its records, watermarks and timers"
            + " arrive, or on something outside the job")
        .formatted(idOf(node));
  }

  private Optional<String> reasonAfterRestart(Runs.Outcome restarted) throws Exception {
    boolean wrong = baseline.wrong(restarted).isPresent();
    for (SerializerProbe.Site site : baseline.roundTrips().doubts()) {
      if (wrong && baseline.wrong(restarted(List.of(new RepairedSerializer(site)))).isEmpty()) {
        return Optional.of(baseline.roundTrips().explain(site));
      }
    }
    Optional<Integer> origin = Optional.empty();
    if (wrong) {
      origin =
          restarted.failed().isEmpty()
              ? baseline.traffic().originOfDifference(restarted.traffic())
              : restarted.failedOperator(runs.plan());
    }
    Optional<Integer> begins = origin;
    Optional<String> reason = runs.reasonOfFailure(restarted).or(() -> suspects().reason(begins));
    if (reason.isEmpty()) {
      reason = sinkThatShowsRecordsEarly();
    }
    Optional<String> forgetful =
        origin.map(
            node ->
                ("operator '%s' gives different results after a restart; if it keeps something in"
                        + " a field, such as a deadline or whether a timer is set, declare that as"
                        + " state")
                    .formatted(idOf(node)));
    return reason
        .or(baseline.changedRecords()::mistake)
        .or(() -> forgetful)
        .or(() -> new ArrivalOrder(runs, baseline).reasonByReplay());
  }

  private Suspects suspects() {
    return new Suspects(runs::plan, runs.jobClass(), baseline.samples());
  }

  private String idOf(int node) {
    return runs.plan().nodes().get(node).id();
  }

  /** Looks for a sink that makes records visible before their checkpoint has completed. */
  private Optional<String> sinkThatShowsRecordsEarly() throws Exception {
    for (Kill.Call call : baseline.outcome().calls().keySet()) {
      if (call.method().equals("prepare")) {
        List<String> early = runs.withoutCheckpoint(new Kill(call, 1, false));
        if (!early.isEmpty()) {
          return Optional.of(
              "sink '%s' shows records before their checkpoint is complete, such as %s"
                  .formatted(call.operator(), OutputDifference.quote(early.get(0))));
        }
      }
    }
    return Optional.empty();
  }
}
