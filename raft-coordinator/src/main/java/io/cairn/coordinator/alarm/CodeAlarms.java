package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.JobTrouble;
import io.cairn.coordinator.leader.agents.CodeWarnings;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import java.util.stream.Stream;

/**
 * Words the alarms about jobs whose code harms an agent's process. Such a job may have ended long
 * ago. This class has no side effects.
 */
public final class CodeAlarms {
  private CodeAlarms() {}

  /** Returns the other troubles of jobs, followed by those that the warnings describe. */
  public static List<JobTrouble> after(
      List<JobTrouble> others, CodeWarnings warnings, ClusterState state) {
    return Stream.concat(
            others.stream(),
            warnings.all().stream()
                .limit(RankedAlarms.MAX_ALARMS)
                .map(warning -> describe(warning, state)))
        .toList();
  }

  private static JobTrouble describe(CodeWarnings.Warning warning, ClusterState state) {
    String restart = "restart agent " + warning.agent();
    String what =
        switch (warning.kind()) {
          case TASK_NOT_STOPPED -> "a cancelled task still runs on agent %s";
          case JVM_DEFAULTS_CHANGED -> "has changed a default for the other jobs on agent %s";
          case THREADS_LEFT -> "has left threads running on agent %s";
        };
    String next =
        switch (warning.kind()) {
          case TASK_NOT_STOPPED ->
              "make that code end when it is interrupted; "
                  + (warning.exits()
                      ? "the agent restarts after cancellationTimeoutMillis"
                      : restart + " to end the task now");
          case JVM_DEFAULTS_CHANGED ->
              "give the job a pool of its own, " + restart + ", and check the other jobs' output";
          case THREADS_LEFT -> "stop them when the job closes; " + restart + " to end them now";
        };
    return new JobTrouble(
        nameOf(warning.job(), state),
        AlarmKind.valueOf(warning.kind().name()).word(),
        "",
        Severity.WARNING.word(),
        what.formatted(warning.agent()),
        warning.why(),
        warning.forMillis(),
        next);
  }

  private static String nameOf(long id, ClusterState state) {
    if (id <= 0) {
      return "an unknown job";
    }
    JobState job = state.job(new JobId(id));
    return job == null ? new JobId(id).toString() : job.spec().name();
  }
}
