package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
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
@JsonInclude(NON_NULL)
public record ProgressInfo(
    String told,
    @Nullable String slowest,
    @Nullable Input input,
    @Nullable Long caughtUpInMillis,
    @Nullable String time,
    @Nullable Double recordsPerSecond,
    JobFlow flow,
    JobHealth health,
    List<JobTrouble> troubles,
    RecentProgress recent,
    List<Task> tasks) {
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
  @JsonInclude(NON_NULL)
  public record Task(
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
      @Nullable Input input,
      @Nullable Long timeMillis,
      int queuePercent) {}

  /** How much input a source has read and how much is left, in a unit that the source chooses. */
  public record Input(long read, long left) {}
}
