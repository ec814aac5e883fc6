package io.cairn.coordinator.state;

import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Asked;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.event.TimelineEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.rules.Requests;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.agents.AgentRules;
import io.cairn.coordinator.state.rules.agents.DrainRules;
import io.cairn.coordinator.state.rules.agents.ExclusionRules;
import io.cairn.coordinator.state.rules.agents.KillRules;
import io.cairn.coordinator.state.rules.attempts.AttemptFailures;
import io.cairn.coordinator.state.rules.attempts.AttemptRules;
import io.cairn.coordinator.state.rules.attempts.HoldRules;
import io.cairn.coordinator.state.rules.attempts.TaskRules;
import io.cairn.coordinator.state.rules.changes.ChangeRules;
import io.cairn.coordinator.state.rules.changes.MoveRules;
import io.cairn.coordinator.state.rules.changes.RescaleRules;
import io.cairn.coordinator.state.rules.changes.RollbackRules;
import io.cairn.coordinator.state.rules.changes.SlotRules;
import io.cairn.coordinator.state.rules.changes.StopRules;
import io.cairn.coordinator.state.rules.changes.UpgradeRules;
import io.cairn.coordinator.state.rules.changes.UpgradeSteps;
import io.cairn.coordinator.state.rules.checkpoints.AbortRules;
import io.cairn.coordinator.state.rules.checkpoints.CheckpointRules;
import io.cairn.coordinator.state.rules.checkpoints.CompletionRules;
import io.cairn.coordinator.state.rules.checkpoints.IdleJobs;
import io.cairn.coordinator.state.rules.checkpoints.MissingRules;
import io.cairn.coordinator.state.rules.checkpoints.ReportRules;
import io.cairn.coordinator.state.rules.checkpoints.ReservationRules;
import io.cairn.coordinator.state.rules.jobs.BadRecordRules;
import io.cairn.coordinator.state.rules.jobs.ForeignRules;
import io.cairn.coordinator.state.rules.jobs.SettingsRules;
import io.cairn.coordinator.state.rules.jobs.SinkRules;
import io.cairn.coordinator.state.rules.members.BackupRules;
import io.cairn.coordinator.state.rules.members.MemberRules;
import io.cairn.coordinator.state.rules.oldlog.AdoptionRules;
import io.cairn.coordinator.state.rules.oldlog.OldLogRules;
import io.cairn.coordinator.state.rules.restores.DeletionRules;
import io.cairn.coordinator.state.rules.restores.KeptCuts;
import io.cairn.coordinator.state.rules.restores.RetentionRules;
import io.cairn.coordinator.state.rules.restores.SavepointRules;
import java.util.HashMap;
import java.util.Map;

/**
 * Maps each kind of event to its rule, which is the function that applies the event to the
 * replicated state. Until the event Bootstrap has given the cluster its id, all other events are
 * rejected.
 */
public final class Dispatch {
  private interface Rule<E> {
    Verdict apply(ClusterState state, E event);
  }

  private static final Map<Class<?>, Rule<Event>> RULES = new HashMap<>();

  static {
    on(AgentEvent.RegisterAgent.class, AgentRules::register);
    on(AgentEvent.AgentStopping.class, AgentRules::stopping);
    on(AgentEvent.AgentLost.class, AgentRules::lost);
    on(AgentEvent.UnfencedSinksSeen.class, AgentRules::unfenced);
    on(JobEvent.StartAttempt.class, ofJob(AttemptRules::start));
    on(JobEvent.TaskStatusUpdate.class, Dispatch::report);
    on(CheckpointEvent.CheckpointRequest.class, Dispatch::request);
    on(CheckpointEvent.CheckpointBegun.class, ofJob(ReservationRules::begun));
    on(CheckpointEvent.TaskActive.class, ofJob(IdleJobs::active));
    on(CheckpointEvent.CheckpointComplete.class, ReportRules::acknowledge);
    on(CheckpointEvent.AckRun.class, ReportRules::acknowledge);
    on(CheckpointEvent.MetadataDurable.class, CompletionRules::durable);
    on(CheckpointEvent.AbortCheckpoint.class, Dispatch::abort);
    on(CheckpointEvent.SinkCommitted.class, SinkRules::committed);
    on(CheckpointEvent.FilesDeleted.class, RetentionRules::deleted);
    on(CheckpointEvent.FilesMissing.class, MissingRules::found);
    on(MemberEvent.MemberDescribed.class, MemberRules::describe);
    on(MemberEvent.MemberRemoved.class, MemberRules::remove);
    on(MemberEvent.LeaderStarted.class, MemberRules::lead);
    on(MemberEvent.FormatRaised.class, MemberRules::raise);
    on(
        MemberEvent.LimitsChanged.class,
        (state, event) -> Verdict.accepted(state.withLimits(event.limits())));
    on(MemberEvent.EventsRefused.class, (state, event) -> Verdict.accepted(state));
    on(TimelineEvent.RequestedBy.class, (state, event) -> Verdict.accepted(state));
    on(TimelineEvent.AlarmChanged.class, (state, event) -> Verdict.accepted(state));
    on(CheckpointEvent.BackupEnded.class, BackupRules::ended);
    on(HealthEvent.AgentExcluded.class, ExclusionRules::exclude);
    on(HealthEvent.ExclusionServed.class, ExclusionRules::served);
    on(HealthEvent.TasksEvicted.class, ExclusionRules::evict);
    on(JobEvent.JobHeld.class, HoldRules::killsAgents);
    on(AgentEvent.AgentKilled.class, KillRules::killed);
    on(JobEvent.LoadMeasured.class, ofJob(RescaleRules::measured));
    on(VersionEvent.ChangeOverdue.class, ofJob(ChangeRules::overdue));
    on(VersionEvent.OperatorsTried.class, ofJob(UpgradeSteps::tried));
    on(VersionEvent.CutGivenUp.class, ofJob(UpgradeSteps::cutGivenUp));
    on(VersionEvent.CutExpired.class, ofJob(KeptCuts::expired));
    on(OldLogEvent.OldLogFound.class, OldLogRules::found);
    on(OldLogEvent.CheckpointsAdopted.class, AdoptionRules::adopt);
    on(OldLogEvent.AdoptionEnded.class, OldLogRules::adoptionEnded);
    once(OldLogEvent.JobsContinued.class, "continue", OldLogRules::continued);
    once(VersionEvent.ReturnToCut.class, "rollback", ofJob(RollbackRules::returnToCut));
    once(VersionEvent.UpgradeWithdrawn.class, "withdrawal", ofJob(UpgradeRules::withdraw));
    once(JobEvent.SubmitJob.class, Requests.SUBMIT, RollbackRules::submit);
    once(JobEvent.RestoreJob.class, Requests.RESTORE, ForeignRules::restore);
    once(JobEvent.StopJob.class, "stop", ofJob(StopRules::stop));
    once(JobEvent.MoveJob.class, "move", ofJob(MoveRules::move));
    once(JobEvent.RescaleJob.class, Requests.RESCALE, ofJob(RescaleRules::rescale));
    once(VersionEvent.UpgradeJob.class, "upgrade", ofJob(UpgradeRules::upgrade));
    once(JobEvent.RestartJob.class, Requests.RESTART, ofJob(AttemptFailures::restart));
    once(JobEvent.SettingsChanged.class, "settings", ofJob(SettingsRules::change));
    once(JobEvent.BadRecordsOverridden.class, "bad-records", ofJob(BadRecordRules::override));
    once(
        CheckpointEvent.SavepointDeleted.class,
        "savepoint-deletion",
        ofJob(SavepointRules::delete));
    once(CheckpointEvent.CheckpointsDeleted.class, "checkpoint-deletion", DeletionRules::delete);
    once(AgentEvent.AgentDraining.class, "drain", DrainRules::change);
    once(HealthEvent.AgentReadmitted.class, "readmission", ExclusionRules::readmit);
    once(AgentEvent.AgentRemoved.class, "agent-removal", AgentRules::remove);
    RULES.put(
        MemberEvent.Bootstrap.class,
        (state, event) -> Verdict.ignored(state, "the cluster has an id"));
    checkThatAllHaveOne(Event.class);
  }

  private Dispatch() {}

  public static Verdict apply(ClusterState state, Event event) {
    if (!state.isBootstrapped()) {
      return event instanceof MemberEvent.Bootstrap first
          ? bootstrap(state, first)
          : Verdict.rejected(state, Outcome.Code.NOT_BOOTSTRAPPED, "the cluster has no id yet");
    }
    Rule<Event> rule = RULES.get(event.getClass());
    if (rule == null) {
      throw new IllegalStateException("no rule for " + event.getClass());
    }
    Verdict refusal = OldLogRules.refusal(state, event);
    Verdict verdict = refusal == null ? rule.apply(state, event) : refusal;
    if (!verdict.outcome().isAccepted()) {
      return verdict;
    }
    ClusterState stepped = ReservationRules.after(ChangeRules.after(verdict.next(), event), event);
    return new Verdict(SlotRules.after(state, stepped, event), verdict.outcome());
  }

  private static <E extends Event> void on(Class<E> kind, Rule<E> rule) {
    RULES.put(kind, (state, event) -> rule.apply(state, kind.cast(event)));
  }

  /**
   * Registers a rule for a user's request. A repeated request gets the first outcome and has no
   * further effect.
   */
  private static <E extends Event & Asked> void once(Class<E> kind, String name, Rule<E> rule) {
    on(
        kind,
        (state, event) ->
            Requests.once(state, name, event.requestId(), () -> rule.apply(state, event)));
  }

  /** Wraps a rule that needs the event's job to exist. */
  private static <E extends Event & OfJob> Rule<E> ofJob(Rule<E> rule) {
    return (state, event) ->
        state.job(event.job()) == null
            ? Verdict.notFound(state, "no " + event.job())
            : rule.apply(state, event);
  }

  private static void checkThatAllHaveOne(Class<?> events) {
    for (Class<?> kind : events.getPermittedSubclasses()) {
      if (kind.isSealed()) {
        checkThatAllHaveOne(kind);
      } else if (!RULES.containsKey(kind)) {
        throw new IllegalStateException("no rule for " + kind);
      }
    }
  }

  private static Verdict bootstrap(ClusterState state, MemberEvent.Bootstrap event) {
    return event.clusterId().isEmpty()
        ? Verdict.invalid(state, "the cluster id is empty")
        : Verdict.accepted(state.withClusterId(event.clusterId()));
  }

  private static Verdict report(ClusterState state, JobEvent.TaskStatusUpdate event) {
    return event.phase().isOfCheckpoint()
        ? ReportRules.report(state, event)
        : TaskRules.report(state, event);
  }

  private static Verdict request(ClusterState state, CheckpointEvent.CheckpointRequest event) {
    Rule<CheckpointEvent.CheckpointRequest> rule = ofJob(CheckpointRules::request);
    return switch (event.kind()) {
      case MANUAL ->
          Requests.once(state, "checkpoint", event.requestId(), () -> rule.apply(state, event));
      case SAVEPOINT ->
          Requests.once(state, "savepoint", event.requestId(), () -> rule.apply(state, event));
      default -> rule.apply(state, event);
    };
  }

  private static Verdict abort(ClusterState state, CheckpointEvent.AbortCheckpoint event) {
    Rule<CheckpointEvent.AbortCheckpoint> rule = ofJob(AbortRules::abort);
    return event.requestId().isEmpty()
        ? rule.apply(state, event)
        : Requests.once(state, "abort", event.requestId(), () -> rule.apply(state, event));
  }
}
