package io.cairn.coordinator.progress;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.CriticalPath;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.PathStep;
import io.cairn.coordinator.state.setting.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * Finds the sinks that keep missing their job's commit goal, and the cause. This class has no side
 * effects.
 */
public final class MissedGoals {
  /**
   * So many slices in a row must miss the goal. One stall, such as an election, spoils only two.
   */
  private static final int SLICES_TO_RAISE = 3;

  private static final int SLICES_TO_CLEAR = 2;

  /** The slowest tenth of so many checkpoints shows where the late records have waited. */
  private static final int COMPARED = 100;

  private MissedGoals() {}

  /**
   * Returns a trouble for each such sink.
   *
   * @param known the troubles that the previous check found
   */
  public static List<Trouble> of(JobState job, List<SinkWait> sinks, List<Trouble> known) {
    long goal = job.policy().get(Setting.COMMIT_GOAL_MILLIS);
    List<Trouble> found = new ArrayList<>();
    for (SinkWait sink : sinks) {
      boolean had =
          known.stream().anyMatch(old -> old.is(Trouble.Kind.COMMIT_GOAL, sink.operator()));
      boolean current =
          sink.goalMillis() == goal && sink.agoMillis() < TroubleRules.RECENT_MILLIS + 2 * goal;
      if (goal > 0
          && current
          && (had
              ? misses(sink, SLICES_TO_CLEAR) > 0
              : misses(sink, SLICES_TO_RAISE) == SLICES_TO_RAISE)) {
        found.add(trouble(job, sink));
      }
    }
    return found;
  }

  private static long misses(SinkWait sink, int ofLast) {
    return sink.slices().stream()
        .skip(Math.max(0, sink.slices().size() - ofLast))
        .filter(slice -> slice.quantileMillis(0.99) > sink.goalMillis())
        .count();
  }

  private static Trouble trouble(JobState job, SinkWait sink) {
    String what = sink.operator() + " misses the commit goal of " + millis(sink.goalMillis());
    long p99 = Math.round(sink.recent().quantileMillis(0.99));
    String why = "1 % of its records wait longer than " + millis(p99);
    String cure = "look at 'cairn checkpoint list " + job.spec().name() + " --slowest'";
    long pause = job.policy().get(Setting.MIN_PAUSE_MILLIS);
    Optional<PathStep> largest = largestShare(job);
    if (pause > Math.max(sink.goalMillis() / 2, largest.map(PathStep::millis).orElse(0L))) {
      why += "; the largest share is the pause between checkpoints, with " + millis(pause);
      cure = "lower minPauseMillis";
    } else if (largest.isPresent()) {
      why +=
          "; the largest share is "
              + StepTexts.of(largest.get())
              + ", with "
              + millis(largest.get().millis());
      cure = StepTexts.cure(largest.get().phase());
    }
    long step = p99 < 500 ? 50 : 500;
    String raise = ", or raise commitGoalMillis to " + (p99 * 5 / 4 / step + 1) * step;
    return new Trouble(
        Trouble.Kind.COMMIT_GOAL, sink.operator(), false, what, why, 0, cure + raise);
  }

  /** Returns the phase with the largest mean time in the slow checkpoints, and its worst task. */
  private static Optional<PathStep> largestShare(JobState job) {
    List<CheckpointState> recent =
        StreamSupport.stream(job.checkpoints().all().descendingValues().spliterator(), false)
            .filter(checkpoint -> checkpoint.wasCompleted() && checkpoint.kind().isProgress())
            .limit(COMPARED)
            .sorted(Comparator.comparingLong(CriticalPath::totalMillis).reversed())
            .toList();
    List<CheckpointState> slow = recent.subList(0, (recent.size() + 9) / 10);
    Map<PathStep.Phase, List<PathStep>> phases = new EnumMap<>(PathStep.Phase.class);
    for (CheckpointState checkpoint : slow) {
      for (PathStep step : CriticalPath.of(job, checkpoint).steps()) {
        phases.computeIfAbsent(step.phase(), any -> new ArrayList<>()).add(step);
      }
    }
    return CriticalPath.longest(
        phases.values().stream().map(steps -> mean(steps, slow.size())).toList());
  }

  private static PathStep mean(List<PathStep> steps, int checkpoints) {
    PathStep worst = CriticalPath.longest(steps).orElseThrow();
    long mean = steps.stream().mapToLong(PathStep::millis).sum() / checkpoints;
    return new PathStep(
        worst.phase(), mean, worst.task(), worst.operator(), worst.instance(), worst.agent());
  }

  private static String millis(long millis) {
    return millis < 10_000 ? millis + " ms" : Spans.format(millis);
  }
}
