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
 * The progress of a job, as {@code GET /jobs/{job}/movement} shows it.
 *
 * @param told one line that names the bottleneck, the lag and the time to catch up; empty while
 *     these are unknown
 * @param slowest the task that causes backpressure; absent if the job keeps up
 * @param input how much input all sources together have read and how much is left; absent if no
 *     source reports this
 * @param caughtUpInMillis the time until the job has caught up; absent if it is unknown or the job
 *     will never catch up
 * @param time one line that gives the watermark and the task that holds it back; absent without
 *     event time
 * @param recordsPerSecond the rate at which the job's sources emit records; absent while unknown
 * @param flow the rates of each operator and each edge
 * @param health how well the sinks deliver their output, and how many records the job drops
 * @param troubles the problems that delay the job's output or make it incomplete, and those of its
 *     standbys and its move; each is also an alarm
 * @param recent the recent history, for charts
 * @param tasks the tasks that have reported recently, in task order. The request may restrict the
 *     list to one operator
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

  /** The problems of a job's output, and those of its standbys and its move. */
  record Troubles(List<Trouble> ofOutput, List<JobTroubles.TroubleJson> ofCopies) {
    private List<JobTroubles.TroubleJson> all(JobState job) {
      List<JobTroubles.TroubleJson> all = new ArrayList<>();
      ofOutput.forEach(trouble -> all.add(JobTroubles.TroubleJson.of(job, trouble)));
      all.addAll(ofCopies);
      return all;
    }
  }

  /**
   * The progress of one task. The busy, blocked and idle percentages are shares of the task's time.
   * All rates and shares cover about the last ten seconds.
   *
   * @param readPerSecond the records read per second
   * @param stillMillis how long the task's thread has neither read nor emitted a record
   * @param input how much input the task has read and how much is left; absent unless the task is a
   *     source that reports this
   * @param timeMillis the task's watermark, in milliseconds since 1970; absent if it has none
   * @param queuePercent how full the task's input buffers are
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
      TaskPace.Recent recent = pace.recent();
      return new TaskJson(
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
          now.input(),
          now.time() == null || !now.time().isTime() ? null : now.time().millis(),
          now.queuePercent());
    }
  }

  static ProgressJson of(
      JobState state,
      JobProgress job,
      Troubles troubles,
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
        ProgressText.of(job, troubles.ofOutput()),
        job.slowest().map(slowest -> job.graph().taskName(slowest.task())).orElse(null),
        job.input(),
        job.caughtUpInMillis().isPresent() ? job.caughtUpInMillis().getAsLong() : null,
        time.isEmpty() ? null : time,
        rate.isPresent() ? TaskPace.rounded(rate.getAsDouble()) : null,
        JobFlow.of(job),
        JobHealth.of(job),
        troubles.all(state),
        recent,
        tasks);
  }
}
