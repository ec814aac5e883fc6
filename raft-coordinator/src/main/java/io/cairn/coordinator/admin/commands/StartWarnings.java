package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CommittedOutput;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.rules.restores.NameHistory;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.Pools;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Says what an accepted submission or restore costs: output that is repeated or lost, and settings
 * that are not carried on. It looks at the job that was really created, so it holds at every format
 * level. It decides nothing.
 */
public final class StartWarnings {
  private final ClusterState before;
  private final JobState started;
  private final NameHistory history;

  /** The known jobs with the name, the newest first. */
  private final List<JobState> earlier;

  /** The checkpoint or savepoint from which a job starts. */
  private record Start(String cluster, JobId job, CheckpointId checkpoint, Attempt attempt) {}

  /**
   * Prepares the warnings about a new job.
   *
   * @param before the state before the job was created
   */
  public StartWarnings(ClusterState before, JobState started) {
    this.before = before;
    this.started = started;
    this.history = NameHistory.of(before, started.spec().name());
    this.earlier = NameHistory.jobs(before, started.spec().name());
  }

  /** Returns the warnings about the state from which the job starts, and about its pool. */
  public List<String> aboutOutput() {
    List<String> warnings = new ArrayList<>();
    Start start = start();
    CommittedOutput output = output();
    if (start != null && isRolledBack(start, output)) {
      warnings.add(
          ("%s restarted after its savepoint %s, and rolled back the transactions in it. That"
                  + " output is lost if the job starts from there, and the job will fail on those"
                  + " transactions. Continue from the checkpoint before the savepoint instead")
              .formatted(start.job(), start.checkpoint()));
    } else if (output != null && (start == null || !continues(start, output))) {
      warnings.add(
          "this name has committed output up to checkpoint %s of %s, so a start %s"
              .formatted(output.checkpoint(), output.job(), consequence(start, output)));
    }
    JobState last = history.last();
    if (last != null && passesOverImport(last)) {
      warnings.add(
          ("%s was restored from an imported savepoint and completed no checkpoint, so this job"
                  + " starts without the imported changes; to keep them, restore that savepoint"
                  + " again")
              .formatted(last.id()));
    }
    if (last != null
        && !last.pool().equals(Pools.DEFAULT)
        && started.pool().equals(Pools.DEFAULT)) {
      warnings.add(
          ("%s ran in the pool %s, and this job is in the default pool; to change that,"
                  + " run 'cairn job move %s %2$s'")
              .formatted(last.id(), last.pool(), history.name()));
    }
    return warnings;
  }

  /**
   * Returns a warning if the job lacks settings that users had changed in the last job of its name.
   *
   * @param named the settings for which the request has a value of its own
   */
  public List<String> aboutSettings(Set<Setting> named) {
    JobState last = history.last();
    if (last == null) {
      return List.of();
    }
    List<String> lacking = new ArrayList<>();
    for (Setting setting : Setting.values()) {
      long value = last.policy().get(setting);
      // A restart or a restore submits the changed value, so an earlier job may show the change.
      if (setting != Setting.JOB_LIST
          && !named.contains(setting)
          && started.policy().get(setting) != value
          && earlier.stream().anyMatch(job -> wasChangedTo(job, setting, value))) {
        lacking.add(setting.shown() + "=" + value);
      }
    }
    return lacking.isEmpty()
        ? List.of()
        : List.of(
            "this job lacks settings that %s had; to keep them, run 'cairn job set %s %s'"
                .formatted(last.id(), history.name(), String.join(" ", lacking)));
  }

  private static boolean wasChangedTo(JobState job, Setting setting, long value) {
    return job.policy().get(setting) == value && job.spec().policy().get(setting) != value;
  }

  private @Nullable Start start() {
    ForeignCheckpoint foreign = started.savepoints().foreign();
    if (foreign != null) {
      return new Start(foreign.clusterId(), foreign.job(), foreign.checkpoint(), foreign.attempt());
    }
    RestoreOrigin origin = started.savepoints().origin();
    if (origin == null) {
      return null;
    }
    JobState source = before.job(origin.job());
    CheckpointState from = source == null ? null : source.checkpoint(origin.savepoint());
    Attempt attempt = from == null ? Attempt.NONE : from.attempt();
    return new Start(before.clusterId(), origin.job(), origin.savepoint(), attempt);
  }

  /**
   * Returns how far the name has really committed output. The rules let the history go on from an
   * accepted start. But until that job completes a checkpoint, the sinks still hold the output of
   * the job before it.
   */
  private @Nullable CommittedOutput output() {
    CommittedOutput output = history.output();
    boolean forgotten =
        output != null && output.clusterId().equals(before.clusterId()) && history.source() == null;
    for (JobState job : history.last() == null ? List.<JobState>of() : earlier) {
      CommittedOutput own = NameHistory.outputOf(before, job);
      if (own != null && own.isOf(before.clusterId(), job.id())) {
        return output != null && forgotten && output.job().compareTo(job.id()) > 0 ? output : own;
      }
    }
    return output;
  }

  /** Returns whether the start's transactions were rolled back, and never written again. */
  private boolean isRolledBack(Start start, @Nullable CommittedOutput output) {
    JobState source = known(start);
    return source != null
        && source.status().isEnded()
        && (output == null || !isEarlier(start, output))
        && start.checkpoint().compareTo(source.newestCompleted()) > 0
        && !start.attempt().isNone()
        && !start.attempt().equals(source.attemptNumber())
        && source.spec().graph().sinks().length > 0;
  }

  private static boolean continues(Start start, CommittedOutput output) {
    return output.isOf(start.cluster(), start.job())
        && start.checkpoint().compareTo(output.checkpoint()) >= 0;
  }

  private String consequence(@Nullable Start start, CommittedOutput output) {
    if (start == null) {
      return "without state repeats output";
    }
    return "from checkpoint %s of %s %s"
        .formatted(
            start.checkpoint(),
            start.job(),
            isEarlier(start, output)
                ? "repeats output"
                : "may repeat or lose output, because that state is not of this name's history");
  }

  /** Returns whether the start precedes the output, in the same job or in an earlier one. */
  private boolean isEarlier(Start start, CommittedOutput output) {
    if (output.isOf(start.cluster(), start.job())) {
      return start.checkpoint().compareTo(output.checkpoint()) < 0;
    }
    JobState source = known(start);
    for (JobState job : earlier) {
      RestoreOrigin origin = job.savepoints().origin();
      ForeignCheckpoint foreign = job.savepoints().foreign();
      boolean isJob = source != null && job.id().equals(start.job());
      boolean isOrigin =
          origin != null
              && source != null
              && origin.job().equals(start.job())
              && origin.savepoint().compareTo(start.checkpoint()) >= 0;
      boolean isForeignOrigin =
          foreign != null
              && foreign.clusterId().equals(start.cluster())
              && foreign.job().equals(start.job())
              && foreign.checkpoint().compareTo(start.checkpoint()) >= 0;
      if (isJob || isOrigin || isForeignOrigin) {
        return true;
      }
    }
    return false;
  }

  private @Nullable JobState known(Start start) {
    return start.cluster().equals(before.clusterId()) ? before.job(start.job()) : null;
  }

  /** An imported savepoint has the ids of its original, and only its directory tells them apart. */
  private boolean passesOverImport(JobState last) {
    ForeignCheckpoint foreign = last.savepoints().foreign();
    RestoreOrigin origin = started.savepoints().origin();
    JobState source = origin == null ? null : before.job(origin.job());
    if (foreign == null
        || origin == null
        || source == null
        || !last.newestCompleted().isNone()
        || !foreign.job().equals(origin.job())
        || !foreign.checkpoint().equals(origin.savepoint())) {
      return false;
    }
    CheckpointState original = source.checkpoint(origin.savepoint());
    SavepointInfo info = original == null ? null : original.savepoint();
    String directory = foreign.directory();
    return directory.contains("/savepoints/")
        && (info == null || !directory.endsWith("/" + info.name() + "-" + origin.savepoint()));
  }
}
