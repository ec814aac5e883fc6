package io.cairn.coordinator.admin.commands;

import io.cairn.admin.answer.Accepted;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.rules.Requests;
import io.cairn.coordinator.state.rules.jobs.SubmitRules;
import io.cairn.coordinator.state.rules.restores.Continuation;
import io.cairn.coordinator.state.rules.restores.NameHistory;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.process.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the events that create a job, and tells the user what they mean for the {@link
 * NameHistory} of its name. Every route that creates a job goes through this class.
 *
 * <p>Below format level {@value RuleLevel#NAME_HISTORY}, the replicas apply the rules of earlier
 * releases, which accept a start that repeats output. There the leader refuses such a request
 * before it reaches the log, and keeps the user's acceptance out of the event.
 */
public final class JobStarts {
  private final String store;

  /**
   * Creates an instance for a cluster.
   *
   * @param store the root of the cluster's blob store, or empty if it must not be shown
   */
  public JobStarts(String store) {
    this.store = store.replaceFirst("/+$", "");
  }

  /**
   * A submission as the user has made it.
   *
   * @param wish the state to start from, or null to start without state
   * @param named the settings for which the user has given a value
   */
  record Wanted(String requestId, JobSpec spec, @Nullable RestoreWish wish, Set<Setting> named) {
    JobEvent.SubmitJob event(ClusterState state) {
      boolean known = state.hasLevel(RuleLevel.NAME_HISTORY);
      return new JobEvent.SubmitJob(
          requestId, spec, wish == null || known ? wish : wish.withOlder(false));
    }

    /** Adds what depends on the format level: the defaults, and the owner of a listed job. */
    Event completed(Event event, ClusterState state, Principal sender) {
      boolean lists = named.contains(Setting.JOB_LIST) && state.hasLevel(RuleLevel.LIST_OWNERS);
      return event instanceof JobEvent.SubmitJob submit
          ? new JobEvent.SubmitJob(
              requestId,
              JobStarts.withDefaults(submit.spec(), named, state.members().format()),
              submit.restore(),
              lists ? sender.name() : "")
          : event;
    }

    List<String> warnings(ClusterState before, JobState started) {
      StartWarnings about = new StartWarnings(before, started);
      List<String> warnings = new ArrayList<>(about.aboutOutput());
      if (wish != null) {
        warnings.addAll(about.aboutSettings(named));
      }

      return warnings;
    }
  }

  /**
   * Adds the defaults that depend on the cluster's format level. A user who limits the failed
   * checkpoints has already chosen when a stuck job restarts.
   */
  static JobSpec withDefaults(JobSpec spec, Set<Setting> named, int level) {
    Setting stuck = Setting.RESTART_STUCK_TASKS;
    return level < stuck.level()
            || named.contains(stuck)
            || named.contains(Setting.TOLERABLE_FAILURES)
        ? spec
        : spec.withPolicy(spec.policy().with(stuck, 1));
  }

  CompletableFuture<Reply> submit(Command command, Wanted wanted) {
    return FormatGate.fitted(command.replica(), wanted.event(command.replica().state()))
        .thenApply(
            event ->
                wanted.completed(
                    event, command.replica().state(), command.call().caller().principal()))
        .thenCompose(
            event ->
                propose(
                    command, event, refusal(command.replica().state(), wanted), wanted::warnings));
  }

  /**
   * Proposes a restore, whose field {@code mismatchAccepted} says what the user has accepted.
   *
   * @param pool the pool that the user has named, or empty if the job keeps its pool
   */
  CompletableFuture<Reply> restore(Command command, JobEvent.RestoreJob wanted, String pool) {
    ClusterState state = command.replica().state();
    NameHistory history = NameHistory.of(state, wanted.spec().name());
    JobState last = history.last();
    boolean own = wanted.from().clusterId().equals(state.clusterId());
    JobSpec spec = own && last != null ? wanted.spec().withPolicy(last.policy()) : wanted.spec();
    boolean known = state.hasLevel(RuleLevel.NAME_HISTORY);
    String mismatch = Continuation.mismatch(history, wanted.from());
    boolean refused =
        mismatch != null
            && !known
            && !wanted.mismatchAccepted()
            && !isRunning(history)
            && !Requests.isRestoreAnswered(state, wanted.requestId());
    return propose(
        command,
        new JobEvent.RestoreJob(
            wanted.requestId(),
            pool.isEmpty() ? spec : spec.withPool(pool),
            wanted.from(),
            known && wanted.mismatchAccepted()),
        refused ? mismatch + "; to accept that, add --older" : null,
        (before, started) -> new StartWarnings(before, started).aboutOutput());
  }

  /** Returns why the leader keeps a submission out of the log, or null if it does not. */
  static @Nullable String refusal(ClusterState state, Wanted wanted) {
    RestoreWish wish = wanted.wish();
    if (wish == null
        || state.hasLevel(RuleLevel.NAME_HISTORY)
        || Requests.isSubmissionAnswered(state, wanted.requestId())) {
      return null;
    }
    NameHistory history = NameHistory.of(state, wanted.spec().name());
    if (wish.job() == null && !isRunning(history)) {
      boolean tooFar = needsNewRulesForOlder(history);
      String refusal = Continuation.refusal(history, wish.older() && !tooFar);
      if (refusal != null) {
        return tooFar ? refusal + ". For --older, first finish the cluster's upgrade" : refusal;
      }
    }
    return SubmitRules.haltsOlderReleases(state, wanted.event(state))
        ? "the cluster would forget the job from which this one continues, and that halts"
            + " coordinators before 0.5.0; finish the cluster's upgrade, or start without state"
            + " with --fresh"
        : null;
  }

  /** The old rules look only at the last job's checkpoints, and at the state that it began from. */
  private static boolean needsNewRulesForOlder(NameHistory history) {
    JobState last = history.last();
    return last != null
        && last.completed().isEmpty()
        && last.newestCompleted().isNone()
        && history.matching().isEmpty()
        && history.newestOlder() != null;
  }

  private static boolean isRunning(NameHistory history) {
    JobState last = history.last();
    return last != null && !last.status().isEnded();
  }

  private CompletableFuture<Reply> propose(
      Command command,
      Event event,
      @Nullable String refusal,
      BiFunction<ClusterState, JobState, List<String>> warnings) {
    if (refusal != null) {
      return CompletableFuture.completedFuture(refuse(refusal));
    }
    ClusterState before = command.replica().state();
    return command
        .outcomeOf(event)
        .thenApply(
            outcome -> {
              if (!(outcome instanceof Outcome.Accepted accepted)) {
                return refuse(outcome);
              }
              JobId id = new JobId(accepted.id());
              JobState started = command.replica().state().job(id);
              return Reply.ok(
                  new Accepted.Job(
                      id.value(),
                      started == null
                          ? List.of()
                          : withBill(warnings.apply(without(before, id), started), started),
                      command.operation()));
            });
  }

  /** Adds the warning of what a new job's checkpoints cost, if that is much. */
  List<String> withBill(List<String> warnings, JobState started) {
    List<String> all = new ArrayList<>(warnings);
    StoreBill.warning(store, started.policy()).ifPresent(all::add);
    return all;
  }

  /** A repeated request meets the job that it has created, which must not count as history. */
  private static ClusterState without(ClusterState state, JobId first) {
    ClusterState earlier = state;
    for (JobState job : state.jobs().values()) {
      if (job.id().compareTo(first) >= 0) {
        earlier = earlier.withJobs(earlier.jobs().minus(job.id()));
      }
    }
    return earlier;
  }

  Reply refuse(String reason) {
    return refuse(new Outcome.Rejected(Outcome.Code.CONFLICT, reason));
  }

  /** Returns the reply to an event that was not accepted, with the store's root filled in. */
  Reply refuse(Outcome outcome) {
    String placeholder = Continuation.STORE + "/jobs/";
    Outcome shown = outcome;
    if (outcome instanceof Outcome.Rejected rejected && rejected.reason().contains(placeholder)) {
      shown =
          new Outcome.Rejected(
              rejected.code(),
              store.isEmpty()
                  ? rejected.reason()
                      + ". "
                      + Continuation.STORE
                      + " is the coordinators' blobStore"
                  : rejected.reason().replace(placeholder, store + "/jobs/"));
    }
    return Command.reply(shown, id -> new Accepted(0));
  }
}
