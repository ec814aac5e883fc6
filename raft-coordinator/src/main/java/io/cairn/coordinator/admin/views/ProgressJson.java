package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.JobTrouble;
import io.cairn.admin.answer.ProgressInfo;
import io.cairn.admin.answer.RecentProgress;
import io.cairn.coordinator.alarm.JobTroubles;
import io.cairn.coordinator.progress.FailingJob;
import io.cairn.coordinator.progress.FlowRates;
import io.cairn.coordinator.progress.HealthFigures;
import io.cairn.coordinator.progress.JobProgress;
import io.cairn.coordinator.progress.ProgressText;
import io.cairn.coordinator.progress.ShownNames;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskPace;
import io.cairn.coordinator.progress.Trouble;
import io.cairn.coordinator.progress.WatermarkText;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobState;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Describes the progress of a job for the HTTP API. */
final class ProgressJson {
  private ProgressJson() {}

  /** The problems of a job's output, and those of its standbys and its move. */
  record Troubles(List<Trouble> ofOutput, List<JobTrouble> ofCopies) {
    private List<JobTrouble> all(JobState job) {
      List<JobTrouble> all = new ArrayList<>();
      ofOutput.forEach(trouble -> all.add(JobTroubles.describe(job, trouble)));
      all.addAll(ofCopies);
      return all.stream().map(trouble -> named(job, trouble)).toList();
    }

    private static JobTrouble named(JobState job, JobTrouble trouble) {
      return new JobTrouble(
          trouble.job(),
          trouble.kind(),
          trouble.operator(),
          trouble.severity(),
          ShownNames.in(job, trouble.what()),
          ShownNames.in(job, trouble.why()),
          trouble.forMillis(),
          ShownNames.in(job, trouble.next()));
    }
  }

  private static ProgressInfo.Task task(JobGraph graph, int task, TaskPace pace, boolean steady) {
    TaskCounters now = pace.now();
    TaskPace.Recent recent = pace.recent();
    return new ProgressInfo.Task(
        task,
        graph.operatorOf(task).id(),
        graph.instanceOf(task),
        now.read(),
        now.emitted(),
        TaskPace.rounded(recent.readPerSecond()),
        TaskPace.rounded(recent.emittedPerSecond()),
        recent.busyPercent(),
        recent.blockedPercent(),
        pace.idlePercent(),
        now.still().millis(),
        steady ? input(now.input()) : null,
        now.time() == null || !now.time().isTime() ? null : now.time().millis(),
        now.queuePercent());
  }

  static ProgressInfo of(
      JobState state,
      JobProgress job,
      Troubles troubles,
      Predicate<OperatorNode> shown,
      RecentProgress recent,
      long nowMillis) {
    FailingJob failing = FailingJob.of(state, nowMillis);
    // What a failing job has read is read again after the restart, so its lag would mislead.
    boolean steady = failing == FailingJob.NO;
    String time = ShownNames.in(state, WatermarkText.of(job, nowMillis));
    List<ProgressInfo.Task> tasks = new ArrayList<>();
    int first = 0;
    for (OperatorNode node : job.graph().operators()) {
      int next = first + node.parallelism();
      if (shown.test(node)) {
        job.tasks()
            .subMap(first, next)
            .forEach((task, pace) -> tasks.add(task(job.graph(), task, pace, steady)));
      }
      first = next;
    }
    OptionalDouble rate = job.recordsPerSecond();
    return new ProgressInfo(
        ShownNames.in(
            state, steady ? ProgressText.of(job, troubles.ofOutput()) : failing.text(state)),
        job.slowest().map(slowest -> job.graph().taskName(slowest.task())).orElse(null),
        steady ? input(job.input()) : null,
        steady && job.caughtUpInMillis().isPresent() ? job.caughtUpInMillis().getAsLong() : null,
        time.isEmpty() ? null : time,
        rate.isPresent() ? TaskPace.rounded(rate.getAsDouble()) : null,
        FlowRates.of(job),
        HealthFigures.of(job),
        troubles.all(state),
        recent,
        tasks);
  }

  private static ProgressInfo.@Nullable Input input(TaskCounters.@Nullable Input input) {
    return input == null ? null : new ProgressInfo.Input(input.read(), input.left());
  }
}
