package io.cairn.coordinator.admin.views;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.health.JobTroubles;
import io.cairn.coordinator.progress.JobFlow;
import io.cairn.coordinator.progress.JobHealth;
import io.cairn.coordinator.progress.JobProgress;
import io.cairn.coordinator.progress.ProgressText;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskPace;
import io.cairn.coordinator.progress.Trouble;
import io.cairn.coordinator.progress.WatermarkText;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How a job gets on.
 *
 * @param told why it is not faster, how far behind it is, and when it will have caught up, in a
 *     line; empty while that is not known
 * @param slowest the task that the others wait for; absent when the job keeps up
 * @param input of all sources together; absent when none says it
 * @param caughtUpInMillis absent when that is not known, and when it never will have
 * @param time how far the time of the streams has come, and who holds it up, in a line; absent
 *     where they have none
 * @param recordsPerSecond that its sources emit; absent while not known
 * @param flow what its operators do together, and what flows between them
 * @param health what arrives at its stores, and which records it leaves out
 * @param troubles what keeps its output from arriving or from being complete; each is an alarm
 * @param recent for curves
 * @param tasks those that were heard of lately, by their number; only of the operators asked for
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ProgressJson(
    String told,
    @Nullable String slowest,
    TaskCounters.@Nullable Input input,
    @Nullable Long caughtUpInMillis,
    @Nullable String time,
    @Nullable Double recordsPerSecond,
    JobFlow flow,
    JobHealth health,
    List<JobTroubles.TroubleJson> troubles,
    RecentJson recent,
    List<TaskJson> tasks) {

  /**
   * A task. The percentages are parts of its time.
   *
   * @param readPerSecond records, over the last ten seconds or so, as the next ones
   * @param stillMillis for how long its thread has read and emitted nothing
   * @param input of a source that says it; absent for others
   * @param timeMillis how far the time of its stream has come, since 1970; absent where it has none
   * @param queuePercent of the buffers that may wait for it, so many do
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record TaskJson(
      int task,
      String operator,
      int instance,
      long read,
      long emitted,
      double readPerSecond,
      double emittedPerSecond,
      int busyPercent,
      int blockedPercent,
      int idlePercent,
      long stillMillis,
      TaskCounters.@Nullable Input input,
      @Nullable Long timeMillis,
      int queuePercent) {
    private static TaskJson of(JobGraph graph, int task, TaskPace pace) {
      TaskCounters now = pace.now();
      TaskPace.Lately lately = pace.lately();
      return new TaskJson(
          task,
          graph.operatorOf(task).id(),
          graph.instanceOf(task),
          now.read(),
          now.emitted(),
          TaskPace.rounded(lately.readPerSecond()),
          TaskPace.rounded(lately.emittedPerSecond()),
          lately.busyPercent(),
          lately.blockedPercent(),
          pace.idlePercent(),
          now.still().millis(),
          now.input(),
          now.time() == null || !now.time().isTime() ? null : now.time().millis(),
          now.queuePercent());
    }
  }

  static ProgressJson of(
      JobState state,
      JobProgress job,
      List<Trouble> troubles,
      Predicate<OperatorNode> shown,
      RecentJson recent,
      long nowMillis) {
    String time = WatermarkText.of(job, nowMillis);
    List<TaskJson> tasks = new ArrayList<>();
    int first = 0;
    for (OperatorNode node : job.graph().operators()) {
      int next = first + node.parallelism();
      if (shown.test(node)) {
        job.tasks()
            .subMap(first, next)
            .forEach((task, pace) -> tasks.add(TaskJson.of(job.graph(), task, pace)));
      }
      first = next;
    }
    OptionalDouble rate = job.recordsPerSecond();
    return new ProgressJson(
        ProgressText.of(job, troubles),
        job.slowest().map(slowest -> job.graph().taskName(slowest.task())).orElse(null),
        job.input(),
        job.caughtUpInMillis().isPresent() ? job.caughtUpInMillis().getAsLong() : null,
        time.isEmpty() ? null : time,
        rate.isPresent() ? TaskPace.rounded(rate.getAsDouble()) : null,
        JobFlow.of(job),
        JobHealth.of(job),
        troubles.stream().map(trouble -> JobTroubles.TroubleJson.of(state, trouble)).toList(),
        recent,
        tasks);
  }
}
