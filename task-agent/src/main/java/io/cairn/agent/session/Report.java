package io.cairn.agent.session;

import io.cairn.agent.uploads.JobAttempts;
import io.cairn.protocol.v1.AgentReport;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import io.cairn.protocol.v1.SinkCommitted;
import io.cairn.protocol.v1.TaskActive;
import io.cairn.protocol.v1.TaskPhase;
import io.cairn.protocol.v1.TaskStatusUpdate;
import java.util.Optional;

/**
 * An event that the agent reports and that the coordinators must write to their Raft log. Reports
 * are immutable.
 */
public sealed interface Report {

  /** Reports that a task has entered another phase. */
  record Status(TaskStatusUpdate update) implements Report {
    @Override
    public void addTo(AgentReport.Builder batch) {
      batch.addStatuses(update);
    }

    @Override
    public boolean isVoidUnder(JobView view) {
      if (isOfEndedAttempt(view, update.getJobId(), update.getAttempt())) {
        return true;
      }
      long checkpoint = update.getCheckpointId();
      return view.getJobId() == update.getJobId()
          && checkpoint > 0
          && (checkpoint <= view.getSettledCheckpoint() || isComplete(view, checkpoint));
    }

    @Override
    public int serializedSize() {
      return update.getSerializedSize();
    }

    @Override
    public boolean canWait() {
      return update.getPhase() == TaskPhase.TASK_PHASE_STARTED;
    }

    @Override
    public Optional<Stage> stage() {
      return update.getPhase() == TaskPhase.TASK_PHASE_LOCAL
          ? Optional.of(
              new Stage(
                  update.getJobId(),
                  update.getAttempt(),
                  update.getCheckpointId(),
                  Stage.Kind.LOCAL))
          : Optional.empty();
    }

    boolean isFailure() {
      return update.getPhase() == TaskPhase.TASK_PHASE_FAILED;
    }
  }

  /** Reports that a snapshot is durable in the blob store. */
  record Ack(CheckpointComplete ack) implements Report {
    @Override
    public void addTo(AgentReport.Builder batch) {
      batch.addAcks(ack);
    }

    @Override
    public boolean isVoidUnder(JobView view) {
      return isOfEndedAttempt(view, ack.getJobId(), ack.getAttempt())
          || (view.getJobId() == ack.getJobId()
              && (ack.getCheckpointId() <= view.getSettledCheckpoint()
                  || isComplete(view, ack.getCheckpointId())));
    }

    @Override
    public int serializedSize() {
      return ack.getSerializedSize();
    }

    @Override
    public Optional<Stage> stage() {
      return Optional.of(
          new Stage(ack.getJobId(), ack.getAttempt(), ack.getCheckpointId(), Stage.Kind.ACKED));
    }
  }

  /** Reports that a sink task has committed. */
  record Commit(SinkCommitted commit) implements Report {
    @Override
    public void addTo(AgentReport.Builder batch) {
      batch.addCommits(commit);
    }

    @Override
    public boolean isVoidUnder(JobView view) {
      return isOfEndedAttempt(view, commit.getJobId(), commit.getAttempt());
    }

    @Override
    public int serializedSize() {
      return commit.getSerializedSize();
    }
  }

  /** Reports that a task is no longer idle. It is urgent only while the whole job is idle. */
  record Active(TaskActive active) implements Report {
    @Override
    public void addTo(AgentReport.Builder batch) {
      batch.addActivity(active);
    }

    @Override
    public boolean isVoidUnder(JobView view) {
      return view.getJobId() == active.getJobId()
          && (view.getEnded() || active.getCheckpointId() < view.getCompletedCheckpoint());
    }

    @Override
    public int serializedSize() {
      return active.getSerializedSize();
    }
  }

  /** Adds this report to a batch. */
  void addTo(AgentReport.Builder batch);

  /**
   * Returns whether this report is obsolete, given the job's newest view. A job view is the message
   * in which the leading coordinator tells the agents the current state of a job.
   */
  boolean isVoidUnder(JobView view);

  /** Returns the size of this report on the wire, in bytes. */
  int serializedSize();

  /**
   * Returns whether this report is only informative, and can wait for the next report or heartbeat.
   * Sending reports together saves Raft log entries, and the cost of an entry hardly depends on its
   * size.
   */
  default boolean canWait() {
    return false;
  }

  /** If this report says that a task has reached a stage of a checkpoint, returns that stage. */
  default Optional<Stage> stage() {
    return Optional.empty();
  }

  /**
   * A stage in taking a checkpoint. Every task of the job's current run (attempt) must reach it.
   * LOCAL means that the snapshot is complete on the agent's disk. ACKED means that it is durable
   * in the blob store.
   */
  record Stage(long jobId, long attempt, long checkpointId, Kind kind) {

    /** The stages, in the order in which a task reaches them. */
    enum Kind {
      LOCAL,
      ACKED
    }
  }

  private static boolean isOfEndedAttempt(JobView view, long jobId, long attempt) {
    return view.getJobId() == jobId && JobAttempts.isOver(view, attempt);
  }

  /**
   * Returns whether all acks of a checkpoint are in the coordinators' log, so that no more acks
   * need to be sent.
   */
  private static boolean isComplete(JobView view, long checkpoint) {
    for (RunningCheckpoint running : view.getRunningList()) {
      if (running.getCheckpointId() == checkpoint) {
        return !running.getAcksWanted();
      }
    }
    return false;
  }
}
