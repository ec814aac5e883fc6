package io.cairn.coordinator.state.rules;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.Recovery;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.protocol.Taking;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;

/**
 * The cluster's only way into the {@linkplain io.cairn.coordinator.protocol checkpoint protocol}.
 * It gives a command to a job's checkpoints, and does the bookkeeping that every step needs: it
 * counts the aborted checkpoints, and adds the ended ones to the cluster's history.
 */
public final class ProtocolSteps {
  private ProtocolSteps() {}

  /**
   * Returns what a command would do. Nothing changes until the step is {@linkplain #take taken}.
   */
  public static StepResult of(ClusterState state, JobState job, Command command) {
    return command.step(job.checkpoints(), state.elapsedMillis());
  }

  /** Applies a command. A command that the protocol refuses changes nothing. */
  public static ClusterState apply(ClusterState state, JobId id, Command command) {
    JobState job = state.existing(id);
    return take(state, job, of(state, job, command));
  }

  /** Aborts some of the job's unfinished checkpoints, without consequences for the job. */
  public static ClusterState abortAll(
      ClusterState state, JobState job, Decision.Which which, AbortCause cause) {
    return apply(state, job.id(), new Decision.AbortAll(which, cause));
  }

  /** Returns the job with later checkpoint ids than {@code used}. */
  public static JobState skipIds(JobState job, CheckpointId used) {
    return job.withCheckpoints(new Recovery.SkipIds(used).step(job.checkpoints(), 0).next());
  }

  /** Returns the job whose reserved checkpoint has begun. */
  public static JobState begin(ClusterState state, JobState job, Taking.Begin begin) {
    return job.withCheckpoints(of(state, job, begin).next());
  }

  /** Returns the job with the stored checkpoints instead of its own. */
  public static JobState adopt(ClusterState state, JobState job, List<Recovery.Stored> stored) {
    return job.withCheckpoints(of(state, job, new Recovery.Adopt(stored)).next());
  }

  /** Puts the job into the cluster's state, with the checkpoints that the step has left. */
  public static ClusterState take(ClusterState state, JobState job, StepResult step) {
    if (step.refusal() != null) {
      return state;
    }
    List<StepResult.Effect> effects = step.effects();
    JobState stepped = job.withCheckpoints(step.next());
    for (StepResult.Effect effect : effects) {
      if (effect instanceof StepResult.Aborted) {
        stepped = stepped.withCounters(stepped.counters().plusAborted());
      }
    }
    ClusterState next = state.with(stepped);
    for (int i = 0; i < effects.size(); i++) {
      if (HistoryRules.isEnd(effects.get(i))) {
        List<StepResult.Effect> later = effects.subList(i + 1, effects.size());
        next = HistoryRules.remember(next, job.id(), effects.get(i).checkpoint(), later);
      }
    }
    return next;
  }

  /**
   * Makes an older checkpoint the job's newest completed checkpoint. The checkpoints after it get
   * the status SUBSUMED, so their files will be deleted.
   */
  public static ClusterState goBack(ClusterState state, JobState job, CheckpointId to) {
    return take(state, job, of(state, job, new Recovery.GoBack(to)));
  }
}
