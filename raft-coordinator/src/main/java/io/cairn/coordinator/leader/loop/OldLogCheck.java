package io.cairn.coordinator.leader.loop;

import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.leader.store.NewerCheckpoints;
import io.cairn.coordinator.leader.store.StoreWork;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.LogTrust;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.OldLog;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.process.threads.Futures;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the leader of one term from acting on a log that is older than the blob store. Unless the
 * log is {@linkplain LogTrust trusted}, it compares the two, and holds back all work on jobs
 * meanwhile. If the log is older, it has the jobs held and their stored checkpoints adopted. See
 * docs/decisions/restored-logs.md. Only the leader's thread may use this class.
 */
final class OldLogCheck {

  private static final Logger log = LoggerFactory.getLogger(OldLogCheck.class);

  /** The pause after a failed step doubles between these two. */
  private static final long FIRST_PAUSE_MILLIS = 50;

  private static final long LAST_PAUSE_MILLIS = 2_000;

  private final Term term;
  private final ReplicatedState replicated;
  private final StoreWork work;
  private final Mailbox mailbox;
  private boolean busy;
  private long notBeforeMillis;
  private long pauseMillis = FIRST_PAUSE_MILLIS;
  private long lastAdoptedJob;
  private String lastTrouble = "";

  OldLogCheck(Term term, ReplicatedState replicated, StoreWork work, Mailbox mailbox) {
    this.term = term;
    this.replicated = replicated;
    this.work = work;
    this.mailbox = mailbox;
  }

  /** Returns whether the log is known to match the store. */
  boolean isCurrent(ClusterState state) {
    return state.oldLog() == null && replicated.trust().isGranted();
  }

  /** Returns whether an action that was planned for this state must not begin yet. */
  boolean holdsBack(ClusterState state, Action action) {
    return !isCurrent(state)
        && (action instanceof Action.WritePending
            || action instanceof Action.Publish
            || action instanceof Action.Delete
            || action instanceof Action.Mark
            || (action instanceof Action.Propose propose && propose.event() instanceof OfJob));
  }

  /** Begins the next step if one is due. Returns the milliseconds until it wants to be called. */
  long step(long nowMillis) {
    OldLog old = replicated.state().oldLog();
    if (old == null) {
      lastAdoptedJob = 0;
    }
    if (busy || (replicated.trust().isGranted() && (old == null || old.caughtUp()))) {
      return Plan.MAX_WAKE_MILLIS;
    }
    if (nowMillis < notBeforeMillis) {
      return notBeforeMillis - nowMillis;
    }
    busy = true;
    var unused =
        (old == null || old.caughtUp() ? compare() : adopt())
            .whenComplete((done, error) -> mailbox.post(() -> ended(nowMillis, error)));
    return Plan.MAX_WAKE_MILLIS;
  }

  private CompletableFuture<Void> compare() {
    return work.search(replicated::state, NewerCheckpoints::evidence)
        .thenCompose(
            evidence -> {
              if (evidence.isEmpty()) {
                return logStoredAcks().thenRun(replicated.trust()::grant);
              }
              ClusterState state = replicated.state();
              if (!state.hasLevel(RuleLevel.OLD_LOGS) || state.oldLog() != null) {
                return CompletableFuture.failedFuture(new IOException(evidence.get()));
              }
              // The entry commits only if this coordinator still leads, so its state was not just
              // lagging.
              return propose(new OldLogEvent.OldLogFound(evidence.get()))
                  .thenRun(
                      () -> log.error("the log is older than the blob store: {}", evidence.get()));
            });
  }

  private CompletableFuture<Void> logStoredAcks() {
    return work.search(replicated::state, NewerCheckpoints::storedAcks)
        .thenCompose(
            events -> {
              // One entry for each event is within the limits of any job.
              CompletableFuture<?> logged = CompletableFuture.completedFuture(null);
              for (Event event : events) {
                logged = logged.thenCompose(before -> replicated.propose(term, List.of(event)));
              }
              return logged.thenRun(() -> {});
            });
  }

  private CompletableFuture<Void> adopt() {
    long after = lastAdoptedJob;
    return work.search(replicated::state, newer -> newer.nextAdoption(after))
        .thenCompose(event -> propose(event).thenRun(() -> mailbox.post(() -> adopted(event))));
  }

  private void adopted(OldLogEvent event) {
    if (event instanceof OldLogEvent.CheckpointsAdopted adoption) {
      lastAdoptedJob = adoption.job().value();
    }
  }

  private CompletableFuture<Void> propose(Event event) {
    return replicated
        .propose(term, List.of(event))
        .thenAccept(
            outcomes -> {
              if (outcomes.get(0) instanceof Outcome.Rejected rejected) {
                throw new IllegalStateException(rejected.reason());
              }
            });
  }

  private void ended(long begunMillis, @Nullable Throwable error) {
    busy = false;
    notBeforeMillis = error == null ? 0 : begunMillis + pauseMillis;
    pauseMillis = error == null ? FIRST_PAUSE_MILLIS : Math.min(LAST_PAUSE_MILLIS, 2 * pauseMillis);
    String trouble = error == null ? "" : String.valueOf(Futures.unwrap(error).getMessage());
    if (error != null && !trouble.equals(lastTrouble)) {
      log.warn("jobs wait until the log is known to match the blob store: {}", trouble);
      if (replicated.state().oldLog() != null) {
        String obstacle = "the store cannot be read: " + trouble;
        var unused = propose(new OldLogEvent.AdoptionEnded(obstacle, List.of()));
      }
    }
    lastTrouble = trouble;
  }

  /**
   * Returns a future that fails if the store has a newer checkpoint of the job. A machine that is
   * restored with its memory still trusts its log. But the tasks have moved on, so such a leader
   * can do harm only by completing a checkpoint of a new attempt, or by deleting one that it has
   * aborted. The store is read only before these two.
   */
  CompletableFuture<Void> before(JobState job, List<CheckpointId> checkpoints) {
    if (checkpoints.stream().map(job::existing).noneMatch(each -> followsBreak(job, each))) {
      return CompletableFuture.completedFuture(null);
    }
    return work.search(replicated::state, newer -> newer.evidence(job.id()))
        .thenAccept(
            evidence -> {
              if (evidence.isPresent()) {
                replicated.trust().doubt();
                throw new IllegalStateException(evidence.get());
              }
            });
  }

  private static boolean followsBreak(JobState job, CheckpointState checkpoint) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return !checkpoint.wasCompleted()
        && (checkpoint.abort() != null
            || newest == null
            || !newest.attempt().equals(checkpoint.attempt()));
  }
}
