package io.cairn.coordinator.session;

import com.google.protobuf.ByteString;
import io.cairn.api.SinceLevel;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.leader.CodeChange;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.graph.RegionAttempts;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.SavepointName;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.rules.checkpoints.FrequentCheckpoints;
import io.cairn.coordinator.state.rules.checkpoints.IdleJobs;
import io.cairn.coordinator.state.rules.checkpoints.ReservationRules;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RegionAttempt;
import io.cairn.protocol.v1.RunningCheckpoint;

/**
 * Builds the view of a job, which tells agents the job's current attempt and the progress of its
 * checkpoints. It depends only on the replicated state.
 */
final class JobViews {
  private JobViews() {}

  /**
   * Returns the job's view, which is the same for every agent. The view does not change with each
   * ack of a checkpoint. It changes only when the last ack arrives.
   */
  static JobView view(Term term, JobState job, int formatLevel) {
    boolean ended = job.status().isEnded();
    JobView.Builder view =
        JobView.newBuilder()
            .setTerm(term.value())
            .setJobId(job.id().value())
            .setAttempt(ended ? 0 : job.attemptNumber().value())
            .setEnded(ended)
            .setFormatLevel(formatLevel)
            .setSettledCheckpoint(job.settled().value())
            .setCompletedCheckpoint(job.continuesFrom().value())
            .setDraining(job.draining() || hasStopped(job))
            .setIdle(IdleJobs.isIdle(job))
            .setHalted(isHalted(job.status()));
    long cancellation = job.policy().get(Setting.CANCELLATION_TIMEOUT_MILLIS);
    if (cancellation != Setting.CANCELLATION_TIMEOUT_MILLIS.usual()) {
      view.setCancellationTimeoutMillis(cancellation);
    }
    if (!ended && job.attempt() != null) {
      addRegions(view, job.attempt());
    }
    Upgrade upgrade = job.versions().pending();
    if (upgrade != null) {
      view.addAllFinishing(CodeChange.operatorsOf(upgrade.request().dropped()));
    }
    for (CheckpointState open : job.unfinished()) {
      view.addRunning(running(job, open, formatLevel));
    }
    if (!job.checkpoints().reserved().isNone()) {
      CheckpointState last = job.existing(job.lastCheckpoint());
      view.addRunning(
          running(job, last, formatLevel)
              .setCheckpointId(job.checkpoints().reserved().value())
              .setBaseCheckpoint(last.id().value())
              .setAcksWanted(true)
              .setBeginAfterMillis(
                  ReservationRules.dueElapsedMillis(job) - last.endedElapsedMillis()));
    }
    return view.build();
  }

  private static RunningCheckpoint.Builder running(
      JobState job, CheckpointState open, int formatLevel) {
    SavepointInfo info = open.savepoint();
    RunningCheckpoint.Builder running =
        RunningCheckpoint.newBuilder()
            .setSavepoint(info == null ? "" : SavepointName.directory(info.name(), open.id()))
            .setCheckpointId(open.id().value())
            .setKindValue(open.kind().code())
            .setBaseCheckpoint(open.base().value())
            .setAppends(FrequentCheckpoints.mayAppend(formatLevel, job, open))
            .setAcksWanted(open.status().wantsAcks());
    long timeout = job.policy().get(Setting.ALIGNMENT_TIMEOUT_MILLIS);
    if (formatLevel >= SinceLevel.UNALIGNED_CHECKPOINTS
        && open.kind().mayBeUnaligned()
        && timeout != JobSettings.NEVER) {
      running.setUnalignAfterMillis(timeout);
    }
    if (open.context().storesAcks()) {
      running.setStoresAcks(true);
      job.retained().forEach(retained -> running.addRetained(retained.id().value()));
    }
    return running;
  }

  /**
   * Returns the view for the agent of task 0, which stores the rest of the metadata with its acks.
   */
  static JobView withTemplates(JobView view, ClusterState state, JobState job) {
    JobView.Builder full = view.toBuilder();
    for (RunningCheckpoint.Builder running : full.getRunningBuilderList()) {
      if (running.getStoresAcks() && running.getAcksWanted()) {
        CheckpointState open =
            running.hasBeginAfterMillis()
                ? ReservationRules.planned(state, job)
                : job.existing(new CheckpointId(running.getCheckpointId()));
        running.setMetadataTemplate(
            ByteString.copyFrom(MetadataCodec.template(state.clusterId(), job, open)));
      }
    }
    return full.build();
  }

  private static void addRegions(JobView.Builder view, AttemptState attempt) {
    RegionAttempts regions = attempt.regions();
    if (!regions.isWhole()) {
      view.setWholeAttempt(regions.whole().value());
      view.setHalted(view.getHalted() && !attempt.isPartlyDown());
      regions
          .apart()
          .forEach(
              (region, one) ->
                  view.addParts(
                      RegionAttempt.newBuilder()
                          .setPart(region)
                          .setAttempt(one.attempt().value())
                          .setHalted(one.down())));
    }
  }

  /**
   * Returns whether the job's tasks must not run in this status. In the status SALVAGING the tasks
   * are stopped too, but the uploads of their snapshots continue.
   */
  private static boolean isHalted(JobStatus status) {
    return status == JobStatus.RESTARTING
        || status == JobStatus.SALVAGING
        || status == JobStatus.HELD;
  }

  /**
   * Returns whether the job is stopping with a savepoint and that savepoint has completed. A new
   * attempt must then not read any input.
   */
  private static boolean hasStopped(JobState job) {
    AttemptState attempt = job.attempt();
    return job.savepoints().stop() != null && attempt != null && !attempt.finalCompleted().isNone();
  }

  /**
   * Returns the view for a job that an agent still runs, although the job is no longer in the
   * replicated state.
   */
  static JobView unknown(Term term, JobId job) {
    return JobView.newBuilder().setTerm(term.value()).setJobId(job.value()).setEnded(true).build();
  }
}
