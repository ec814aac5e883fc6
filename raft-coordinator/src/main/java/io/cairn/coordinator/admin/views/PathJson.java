package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.coordinator.progress.StepTexts;
import io.cairn.coordinator.state.model.CriticalPath;
import io.cairn.coordinator.state.model.PathStep;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint's {@link CriticalPath} in the forms of the HTTP API.
 *
 * @param blamed the longest step, or the one that the checkpoint lacks
 * @param slowest the same among the steps of single tasks
 */
record PathJson(
    List<CheckpointInfo.Step> steps,
    CheckpointInfo.@Nullable Step blamed,
    CheckpointInfo.@Nullable Slowest slowest) {

  /**
   * Describes a path.
   *
   * @param awaited the step that the checkpoint lacks, if it has not completed
   * @param names replaces the ids of operators in a text by the names that users know
   */
  static PathJson of(List<PathStep> path, Optional<PathStep> awaited, UnaryOperator<String> names) {
    Function<PathStep, CheckpointInfo.Step> ended =
        step -> view(step, names.apply(StepTexts.of(step)));
    List<PathStep> ofTasks =
        Stream.concat(awaited.stream(), path.stream()).filter(PathStep::hasTask).toList();
    return new PathJson(
        path.stream().map(ended).toList(),
        awaited
            .map(step -> view(step, names.apply(StepTexts.ofAwaited(step))))
            .or(() -> CriticalPath.longest(path).map(ended))
            .orElse(null),
        CriticalPath.longest(ofTasks).map(PathJson::slowest).orElse(null));
  }

  private static CheckpointInfo.Step view(PathStep step, String what) {
    String phase = step.phase().name();
    return step.hasTask()
        ? new CheckpointInfo.Step(
            phase, what, step.millis(), step.task(), step.operator(), step.instance(), step.agent())
        : new CheckpointInfo.Step(phase, what, step.millis(), null, null, null, null);
  }

  private static CheckpointInfo.Slowest slowest(PathStep step) {
    return new CheckpointInfo.Slowest(
        step.task(),
        step.operator(),
        step.instance(),
        step.agent(),
        step.phase().name(),
        step.millis());
  }
}
