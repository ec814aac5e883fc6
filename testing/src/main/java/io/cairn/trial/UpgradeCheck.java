package io.cairn.trial;

import io.cairn.api.JobPlan;
import io.cairn.api.OperatorKind;
import io.cairn.local.LocalCheck;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does the runs of an {@link UpgradeTrial}, and explains what has gone wrong in one. */
final class UpgradeCheck {
  private static final Logger log = LoggerFactory.getLogger(UpgradeTrial.class);

  private final Runs runs;
  private final Version old;
  private final Version next;
  private final List<String> dropped;
  private final Optional<UpgradeTrial.Expectation> expectation;
  private final Optional<Baseline> baseline;
  private final Runs.Outcome oldAlone;
  private final Runs.Outcome newAlone;
  private final Set<String> notes = new LinkedHashSet<>();
  private int passed;

  /**
   * Runs each version alone.
   *
   * @throws AssertionError if a version does not even work alone
   */
  UpgradeCheck(
      Runs runs, Version old, List<String> dropped, Optional<UpgradeTrial.Expectation> expectation)
      throws Exception {
    this.runs = runs;
    this.old = old;
    this.next = Version.of(runs.job());
    this.dropped = dropped;
    this.expectation = expectation;
    // Only a comparison needs output that is the same in every run.
    List<String> found = new ArrayList<>();
    baseline = expectation.isEmpty() ? Optional.of(Baseline.find(runs, found)) : Optional.empty();
    notes.addAll(found);
    newAlone = baseline.isPresent() ? baseline.get().outcome() : alone(next, "new");
    try {
      oldAlone = alone(old, "old");
    } catch (NoClassDefFoundError e) {
      throw OldVersion.lacks(e);
    }
  }

  private Runs.Outcome alone(Version version, String name) throws Exception {
    VersionRun.Stage whole =
        new VersionRun.Stage(version, Traffic.sum(List.of()), 1, VersionRun.Start.UNCHANGED);
    Runs.Outcome outcome = new VersionRun(runs, List.of()).through(List.of(whole));
    if (!outcome.failed().isEmpty()) {
      throw new AssertionError(
          "the %s version fails even without an upgrade: %s".formatted(name, outcome.failed()));
    }
    return outcome;
  }

  /**
   * Does one run.
   *
   * @param back whether the job returns to the old version later in the run
   */
  void upgradeAt(double share, boolean back) throws Exception {
    double halfOfRest = (1 + share) / 2;
    List<VersionRun.Stage> stages =
        List.of(
            new VersionRun.Stage(old, oldAlone.traffic(), share, VersionRun.Start.UNCHANGED),
            new VersionRun.Stage(
                next, newAlone.traffic(), halfOfRest, VersionRun.Start.UPGRADE, dropped),
            back
                ? new VersionRun.Stage(old, oldAlone.traffic(), 1, VersionRun.Start.ROLLBACK)
                : new VersionRun.Stage(next, newAlone.traffic(), 1, VersionRun.Start.UNCHANGED));
    VersionRun run = new VersionRun(runs, List.of());
    Runs.Outcome outcome = run.through(stages);
    String upgrade = "the upgrade at %.0f%% of the input".formatted(100 * share);
    String wayBack = "the way back at %.0f%% of the input".formatted(100 * halfOfRest);
    List<String> said = new ArrayList<>();
    for (int i = 0; i < run.checks().size(); i++) {
      LocalCheck check = run.checks().get(i);
      if (!check.refusals().isEmpty()) {
        throw refusal(i == 0 ? upgrade : wayBack, i > 0, check);
      }
      for (String finding : check.findings()) {
        said.add(i == 0 ? finding : "on the way back, " + finding);
      }
    }
    run.droppedByRollback().forEach(name -> said.add("the way back drops " + name));
    String after = back ? "after %s and %s".formatted(upgrade, wayBack) : "after " + upgrade;
    if (!outcome.failed().isEmpty()) {
      String failed =
          switch (run.begun()) {
            case 1 -> "before " + upgrade + ", the old version fails: ";
            case 2 -> "after " + upgrade + ", the new version fails: ";
            default ->
                after
                    + (back
                        ? ", the old version fails: "
                        : " and a restart, the new version fails: ");
          };
      throw withChecks(Finding.of(failed + outcome.failed()), said).error();
    }
    if (expectation.isPresent()) {
      expect(expectation.get(), runOf(share, back, outcome), after, said);
    } else {
      compare(outcome, back, after, said);
    }
    notes.addAll(said);
    passed++;
  }

  private static AssertionError refusal(String what, boolean isWayBack, LocalCheck check) {
    Finding finding = Finding.of(what + " is refused");
    for (String refusal : check.refusals()) {
      finding = finding.with(refusal);
    }
    if (isWayBack) {
      finding = finding.with("cairn job rollback would have to return to the state of the cut");
    } else if (finding.text().contains("--drop-")) {
      finding = finding.with("in this trial, pass the names after --drop-… to drop(…)");
    }
    return finding.error();
  }

  private UpgradeTrial.Run runOf(double share, boolean wentBack, Runs.Outcome outcome) {
    return new UpgradeTrial.Run(
        share, wentBack, sorted(outcome), sorted(oldAlone), sorted(newAlone));
  }

  private static List<String> sorted(Runs.Outcome outcome) {
    return outcome.output().stream().sorted().toList();
  }

  private static void expect(
      UpgradeTrial.Expectation expectation, UpgradeTrial.Run run, String after, List<String> said)
      throws Exception {
    try {
      expectation.check(run);
    } catch (AssertionError e) {
      Finding finding = Finding.of(after + ", the output is not as expected: " + e.getMessage());
      throw new AssertionError(withChecks(finding, said).text(), e);
    }
  }

  private void compare(Runs.Outcome outcome, boolean wentBack, String after, List<String> said)
      throws Exception {
    Runs.Outcome expected = wentBack ? oldAlone : newAlone;
    OutputDifference difference = OutputDifference.between(expected.output(), outcome.output());
    if (difference.isNone()) {
      return;
    }
    // A mistake that every restart shows has nothing to do with the upgrade.
    new Diagnosis(runs, baseline.orElseThrow()).checkRestart();
    Finding finding =
        Finding.of(
            "%s, the output is not that of the %s version alone%s"
                .formatted(after, wentBack ? "old" : "new", difference.describe()));
    throw withChecks(finding, said).because(reason(outcome)).error();
  }

  private static Finding withChecks(Finding finding, List<String> said) {
    Finding all = finding;
    for (String line : said) {
      all = all.with("the check has said: " + line);
    }
    return all;
  }

  /** Only an operator that emits the same in both versions tells where the difference begins. */
  private Optional<String> reason(Runs.Outcome wrong) throws Exception {
    JobPlan plan = runs.plan();
    for (int node = 0; node < plan.nodes().size(); node++) {
      if (!newAlone.traffic().differsAt(node, oldAlone.traffic())
          && newAlone.traffic().differsAt(node, wrong.traffic())) {
        return Optional.of(explain(plan.nodes().get(node)));
      }
    }
    if (!OutputDifference.between(oldAlone.output(), newAlone.output()).isNone()) {
      return Optional.of(
          "the two versions give different output even without an upgrade; if that is intended,"
              + " say what is right with expecting(…), or leave it out with comparing(…)");
    }
    for (JobPlan.Node node : plan.nodes()) {
      if (isNew(node) && newAlone.traffic().differsAt(plan.indexOf(node.id()), wrong.traffic())) {
        return Optional.of("operator '%s' is new, so it starts without state".formatted(node.id()));
      }
    }
    return Optional.empty();
  }

  private boolean isNew(JobPlan.Node node) throws Exception {
    JobPlan before =
        old.within(() -> runs.defined(old.job(), old.argumentsIn(runs.arguments())).plan());
    return before.nodes().stream().noneMatch(any -> any.id().equals(node.id()));
  }

  private String explain(JobPlan.Node node) {
    String id = node.id();
    if (dropped.stream().anyMatch(name -> name.equals(id) || name.startsWith(id + "/"))) {
      return "operator '%s' needs state that the upgrade drops".formatted(id);
    }
    return node.kind() == OperatorKind.SOURCE
        ? "source '%s' does not continue at the position of the other version".formatted(id)
        : ("operator '%s' emits the same in both versions, but not with the state of the other"
                + " one; that state may have another meaning, or other keys")
            .formatted(id);
  }

  UpgradeTrial.Result result() {
    log.info("the output is right in {} runs with an upgrade", passed);
    notes.forEach(note -> log.warn("{}", note));
    return new UpgradeTrial.Result(passed, List.copyOf(notes));
  }
}
