package io.cairn.coordinator.session;

import io.cairn.coordinator.checkpoint.graph.FailoverRegions;
import io.cairn.coordinator.checkpoint.graph.RegionAttempts;
import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.BadRecordOverride;
import io.cairn.coordinator.checkpoint.state.CheckpointPolicy;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.Placement;
import io.cairn.coordinator.checkpoint.state.SavepointInfo;
import io.cairn.coordinator.checkpoint.state.SavepointName;
import io.cairn.coordinator.checkpoint.state.Setting;
import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.codec.RecordCodec;
import io.cairn.coordinator.replication.Term;
import io.cairn.protocol.FormatLevel;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.JobSpec;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.OperatorBadRecords;
import io.cairn.protocol.v1.RegionAttempt;
import io.cairn.protocol.v1.RunningCheckpoint;
import io.cairn.protocol.v1.TaskPlace;
import java.util.List;
import java.util.Optional;

/**
 * Builds the two messages that tell agents about a job. The deployment tells an agent which tasks
 * to start. The view tells it the job's current attempt and the progress of the job's checkpoints.
 * An attempt is one deployment of a job, and each restart begins a new one. Both messages depend
 * only on the replicated state.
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
            .setSettledCheckpoint(job.settled().value())
            .setCompletedCheckpoint(job.newestCompleted().value())
            .setDraining(job.draining() || hasStopped(job))
            .setHeld(isHeld(job.status()));
    if (!ended && job.attempt() != null) {
      addRegions(view, job.attempt());
    }
    for (CheckpointState open : job.unfinished()) {
      SavepointInfo info = open.savepoint();
      RunningCheckpoint.Builder running =
          RunningCheckpoint.newBuilder()
              .setSavepoint(info == null ? "" : SavepointName.directory(info.name(), open.id()))
              .setCheckpointId(open.id().value())
              .setKindValue(open.kind().code())
              .setBaseCheckpoint(open.base().value())
              .setAcksWanted(open.status().wantsAcks());
      long timeout = job.policy().get(Setting.ALIGNMENT_TIMEOUT_MILLIS);
      if (formatLevel >= FormatLevel.UNALIGNED_CHECKPOINTS
          && open.kind().mayBeUnaligned()
          && timeout != CheckpointPolicy.NEVER) {
        running.setUnalignAfterMillis(timeout);
      }
      view.addRunning(running);
    }
    return view.build();
  }

  private static void addRegions(JobView.Builder view, AttemptState attempt) {
    RegionAttempts regions = attempt.regions();
    if (!regions.isWhole()) {
      view.setWholeAttempt(regions.whole().value());
      view.setHeld(view.getHeld() && !attempt.isPartlyDown());
      regions
          .apart()
          .forEach(
              (region, one) ->
                  view.addParts(
                      RegionAttempt.newBuilder()
                          .setPart(region)
                          .setAttempt(one.attempt().value())
                          .setHeld(one.down())));
    }
  }

  /**
   * Returns whether the job's tasks must not run in this status. In the status SALVAGING the tasks
   * are stopped too, but the uploads of their snapshots continue.
   */
  private static boolean isHeld(JobStatus status) {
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

  /**
   * Returns the deployment message for one agent.
   *
   * @return an empty result in two cases. The first is that the job has no attempt that is
   *     deploying or running. The second is that the checkpoint from which the attempt started no
   *     longer exists. In that case every agent received its deployment long ago
   */
  static Optional<Deploy> deploy(Term term, ClusterState state, JobState job, Placement to) {
    return common(term, state, job).flatMap(common -> deploy(common, state, job, to));
  }

  /** Adds one agent's snapshots to the part of a deployment that is the same for all agents. */
  static Optional<Deploy> deploy(Deploy common, ClusterState state, JobState job, Placement to) {
    AttemptState attempt = job.attempt();
    Deploy.Builder deploy = common.toBuilder();
    return attempt != null && TaskRestores.add(deploy, state, job, attempt, to)
        ? Optional.of(deploy.build())
        : Optional.empty();
  }

  /** Returns the part of a deployment that is the same for all agents, if there is a deployment. */
  static Optional<Deploy> common(Term term, ClusterState state, JobState job) {
    AttemptState attempt = job.attempt();
    if (attempt == null || !job.status().hasLiveAttempt()) {
      return Optional.empty();
    }
    Deploy.Builder deploy =
        Deploy.newBuilder()
            .setTerm(term.value())
            .setJobId(job.id().value())
            .setAttempt(attempt.number().value())
            .setSpec(RecordCodec.encode(job.spec(), JobSpec.parser()))
            .setFormatLevel(state.members().format());
    // The overrides were meant for the old version's code, and apply again after a rollback.
    List<BadRecordOverride> overrides =
        job.versions().starting() == null ? job.badRecords() : List.of();
    for (BadRecordOverride override : overrides) {
      deploy.addBadRecords(
          OperatorBadRecords.newBuilder()
              .setOperator(override.operator())
              .setActionValue(override.action().code())
              .setLimit(override.limit()));
    }
    return addPlaces(deploy, state, job, attempt) ? Optional.of(deploy.build()) : Optional.empty();
  }

  private static boolean addPlaces(
      Deploy.Builder deploy, ClusterState state, JobState job, AttemptState attempt) {
    FailoverRegions regions = new FailoverRegions(job.spec().graph());
    for (Placement place : attempt.placement()) {
      int region = regions.of(deploy.getPlacesCount());
      Attempt began = attempt.regions().attempt(region);
      AgentState agent = state.agent(place.agent());
      if (agent == null || !agent.incarnation().equals(place.incarnation())) {
        return false;
      }
      deploy.addPlaces(
          TaskPlace.newBuilder()
              .setAgentId(place.agent().value())
              .setIncarnation(place.incarnation().value())
              .setPart(region)
              .setAttempt(began.equals(attempt.number()) ? 0 : began.value())
              .setHost(agent.dataHost())
              .setPort(agent.dataPort()));
    }
    return true;
  }
}
