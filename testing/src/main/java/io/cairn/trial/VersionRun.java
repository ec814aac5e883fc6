package io.cairn.trial;

import io.cairn.agent.task.InheritedStates;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.local.LocalAttempt;
import io.cairn.local.LocalCheck;
import io.cairn.local.LocalJobException;
import io.cairn.local.LocalSavepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One run in which versions of a job take turns. Each turn ends as the old version does in an
 * upgrade: the sources stop at a checkpoint, and the sinks commit up to it.
 */
final class VersionRun {
  private final Runs runs;
  private final Runs.Started run;
  private final SourceGate gate = new SourceGate();
  private final List<Traffic> traffic = new ArrayList<>();
  private final List<LocalCheck> checks = new ArrayList<>();
  private final Set<String> droppedByRollback = new TreeSet<>();
  private @Nullable LocalSavepoint cut;

  /**
   * The turn of one version.
   *
   * @param alone the traffic of this version in a run of its own, which tells how long the input is
   * @param upTo the share of the input at which the turn ends; it is 1 for the last turn
   * @param dropped the states and operators that an upgrade drops
   */
  record Stage(Version version, Traffic alone, double upTo, Start start, List<String> dropped) {
    Stage(Version version, Traffic alone, double upTo, Start start) {
      this(version, alone, upTo, start, List.of());
    }
  }

  /** How a turn begins. */
  enum Start {
    /** The turn is the first one, or the same version restarts. */
    UNCHANGED,
    UPGRADE,
    ROLLBACK
  }

  VersionRun(Runs runs, List<Probe> probes) {
    this.runs = runs;
    this.run = runs.start(probes);
  }

  /** Runs the stages, up to the first one that is refused or fails. */
  Runs.Outcome through(List<Stage> stages) throws Exception {
    String failed = "";
    try {
      for (Stage stage : stages) {
        if (!stage.version().within(() -> run(stage))) {
          failed = "the check refuses the version";
          break;
        }
      }
    } catch (LocalJobException e) {
      failed = String.valueOf(e.getMessage());
    }
    List<String> output = runs.output(run);
    return new Runs.Outcome(output, List.of(), Map.of(), failed, Traffic.sum(traffic));
  }

  /** Returns the results of the checks before the upgrades, in their order. */
  List<LocalCheck> checks() {
    return List.copyOf(checks);
  }

  /** Returns the operators and states that a rollback has dropped. */
  List<String> droppedByRollback() {
    return List.copyOf(droppedByRollback);
  }

  /** Returns how many stages have begun. */
  int begun() {
    return traffic.size();
  }

  /** Runs a stage, unless the check before its upgrade refuses it. */
  private boolean run(Stage stage) throws Exception {
    JobArguments arguments = stage.version().argumentsIn(run.arguments().asMap());
    InheritedStates inherited = InheritedStates.KEPT;
    if (cut != null && stage.start() != Start.UNCHANGED) {
      LocalAttempt.Run checked =
          run.unwatched(runs.defined(stage.version().job(), arguments), arguments);
      inherited =
          new InheritedStates(
                  true,
                  stage.start() == Start.ROLLBACK
                      ? LocalCheck.onlyInLater(checked, cut)
                      : Set.copyOf(stage.dropped()))
              .inRollback(stage.start() == Start.ROLLBACK);
      if (stage.start() == Start.ROLLBACK) {
        droppedByRollback.addAll(inherited.dropped());
      }
      LocalCheck check = LocalCheck.of(checked, cut, inherited);
      checks.add(check);
      if (!check.refusals().isEmpty()) {
        return false;
      }
    }
    JobDefinition job = runs.defined(stage.version().job(), arguments);
    Traffic own = new Traffic(job.plan());
    traffic.add(own);
    run.probes().forEach(probe -> probe.starting(begun()));
    gate.expect(job.plan(), stage.alone());
    gate.openUpTo(stage.upTo(), 0);
    LocalAttempt.Run next = run.of(job, arguments, List.of(gate, own));
    try (LocalAttempt attempt =
        cut == null ? new LocalAttempt(next, 1, 0) : new LocalAttempt(next, cut, inherited)) {
      attempt.start();
      if (stage.upTo() < 1) {
        cut = attempt.stopWhen(gate::isReached, Runs.TIME_LIMIT);
      } else {
        attempt.awaitEnd(Runs.TIME_LIMIT);
      }
    }
    return true;
  }
}
