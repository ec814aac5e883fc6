package io.cairn.coordinator.leader.loop;

import io.cairn.coordinator.leader.placement.Preparer;
import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.LeaderMemory;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.leader.sickness.Examiner;
import io.cairn.coordinator.leader.sickness.HealthBoard;
import io.cairn.coordinator.leader.store.FileDuties;
import io.cairn.coordinator.leader.store.RefusedDeletions;
import io.cairn.coordinator.leader.store.StoreWork;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.rules.checkpoints.FrequentCheckpoints;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.logging.LogFields;
import io.cairn.process.threads.Futures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the leader's actions during one Raft term, and holds the {@link LeaderMemory} of that term.
 * An action is one piece of work, such as proposing an event or deleting files. Only the leader's
 * thread may use this class. Results from other threads are posted to that thread, and are ignored
 * once the term is over.
 */
public final class LeaderTerm implements Action.Cases<CompletableFuture<List<Outcome>>> {
  private static final Logger log = LoggerFactory.getLogger(LeaderTerm.class);
  private static final long HOUSEKEEPING_MILLIS = 10_000;

  private final Term term;

  private final SharedEntries entries;
  private final StoreWork work;
  private final LeaderViewBuilder views;
  private final Examiner examiner;
  private final HealthBoard health;
  private final Preparer preparer;
  private final RefusedDeletions deletions;
  private final LeadershipTransfers transfers;
  private final Mailbox mailbox;
  private final OldLogCheck oldLog;

  private LeaderMemory memory = LeaderMemory.EMPTY;

  /** For each job, the highest id that this leader or a former one may have published. */
  private final Map<JobId, CheckpointId> lastWithFile = new HashMap<>();

  private long leaseMillis;
  private boolean hasReachedAgents;
  private ClusterState planned = ClusterState.empty();
  private long lastHousekeepingMillis;
  private volatile boolean stopped;

  /** The sources of what the leader knows besides the replicated state. */
  public record Sources(
      LeaderViewBuilder views,
      Examiner examiner,
      Preparer preparer,
      RefusedDeletions deletions,
      HealthBoard health) {}

  public LeaderTerm(
      Term term,
      ReplicatedState replicated,
      StoreWork work,
      Sources sources,
      LeadershipTransfers transfers,
      Mailbox mailbox) {
    this.term = term;

    this.entries = new SharedEntries(replicated, term);
    this.work = work;
    this.views = sources.views();
    this.examiner = sources.examiner();
    this.health = sources.health();
    this.preparer = sources.preparer();
    this.deletions = sources.deletions();
    this.transfers = transfers;
    this.mailbox = mailbox;
    this.oldLog = new OldLogCheck(term, replicated, work, mailbox);
  }

  Term term() {
    return term;
  }

  /** Ends this term. */
  void stop() {
    stopped = true;
  }

  /** Returns the length of the agents' lease at the last step. */
  long leaseMillis() {
    return leaseMillis;
  }

  /**
   * Begins all actions that are due. Returns the maximum number of milliseconds that the caller may
   * wait before the next step.
   */
  public long step(LeaderLoop.Latest latest) {
    keepHouse(latest.state());
    LeaderView seen = views.look(latest, transfers.mayTry());
    leaseMillis = seen.leaseMillis();
    LeaderView judged = seen.with(examiner.update(seen));
    health.publish(judged.diagnosis());
    hasReachedAgents |=
        2 * seen.agents().values().stream().filter(LeaderView.Seen::connected).count()
            > seen.agents().size();
    LeaderView view = judged.with(preparer.update(judged));
    memory = memory.withGraces(view);
    Plan plan = Reconciler.plan(view, memory);
    planned = view.state();
    for (JobState job : planned.jobs().values()) {
      lastWithFile.putIfAbsent(job.id(), job.lastCheckpoint());
    }
    for (Action action : plan.actions()) {
      if (!oldLog.holdsBack(planned, action)) {
        begin(action);
      }
    }
    entries.proposeOverdue(view.nowMillis());
    long wakeInMillis = Math.min(plan.wakeInMillis(), oldLog.step(view.nowMillis()));
    return Math.min(wakeInMillis, views.longestWaitMillis());
  }

  private void begin(Action action) {
    memory = memory.begun(action.key());
    var unused =
        action
            .match(this)
            .whenComplete((outcomes, error) -> mailbox.post(() -> ended(action, outcomes, error)));
  }

  private void ended(Action action, @Nullable List<Outcome> outcomes, @Nullable Throwable thrown) {
    if (stopped) {
      return;
    }
    ActionKey key = action.key();
    String trouble = thrown == null ? refusal(outcomes) : Futures.unwrap(thrown).toString();
    if (!trouble.isEmpty()) {
      // The agents may begin a reserved checkpoint just as the leader asks for it.
      boolean raced = thrown == null && key.kind() == ActionKey.Kind.REQUEST;
      key.about((raced ? log.atDebug() : log.atWarn()).addKeyValue(LogFields.TERM, term.value()))
          .log("{} of {} failed and will be retried: {}", key.kind(), key.subject(), trouble);
      memory = memory.failed(key, views.nowMillis(), trouble);
      return;
    }
    memory = memory.succeeded(key);
    if (action instanceof Action.Publish publish) {
      memory = memory.publishedToo(publish.job(), publish.checkpoint());
    } else if (action instanceof Action.Mark mark) {
      memory = memory.markedToo(mark.job(), mark.ids());
    }
  }

  private static String refusal(@Nullable List<Outcome> outcomes) {
    return outcomes == null || outcomes.isEmpty() ? "" : outcomes.get(0).reason();
  }

  private void keepHouse(ClusterState state) {
    long now = views.nowMillis();
    if (now - lastHousekeepingMillis >= HOUSEKEEPING_MILLIS) {
      lastHousekeepingMillis = now;
      lastWithFile.keySet().removeIf(job -> state.job(job) == null);
      memory =
          memory
              .withoutOldFailures(now)
              .withoutOldMarks(state)
              .keepPublished(
                  (jobId, id) -> {
                    JobState job = state.job(jobId);
                    var checkpoint = job == null ? null : job.checkpoint(id);
                    return checkpoint != null && checkpoint.status() == CheckpointStatus.COMPLETED;
                  });
    }
  }

  private boolean leads() {
    return !stopped;
  }

  @Override
  public CompletableFuture<List<Outcome>> propose(Action.Propose action) {
    if (action.event() instanceof HealthEvent.AgentExcluded sick) {
      log.warn("excluding agent {}: {}", sick.agent(), sick.evidence());
    } else if (action.event() instanceof HealthEvent.ExclusionServed served) {
      log.info("readmitting agent {}", served.agent());
    }
    if (action.event() instanceof CheckpointEvent.CheckpointRequest request
        && request.kind() == CheckpointKind.PERIODIC) {
      JobState job = planned.existing(request.job());
      if (FrequentCheckpoints.mayStoreAcks(planned, job) && work.paysToStoreAcks(job)) {
        return entries.propose(request.storingAcks());
      }
    }
    return entries.propose(action.event());
  }

  @Override
  public CompletableFuture<List<Outcome>> tick(Action.Tick action) {
    return entries.tick();
  }

  @Override
  public CompletableFuture<List<Outcome>> writePending(Action.WritePending action) {
    ClusterState state = planned;
    return oldLog
        .before(state.existing(action.job()), List.of(action.checkpoint()))
        .thenCompose(
            current -> work.writePending(state, action.job(), action.checkpoint(), this::leads))
        .thenCompose(entries::propose);
  }

  @Override
  public CompletableFuture<List<Outcome>> publish(Action.Publish action) {
    lastWithFile.merge(
        action.job(), action.checkpoint(), BinaryOperator.maxBy(CheckpointId::compareTo));
    return work.publish(planned, action.job(), action.checkpoint(), this::leads)
        .thenApply(done -> List.of());
  }

  @Override
  public CompletableFuture<List<Outcome>> delete(Action.Delete action) {
    ClusterState state = planned;
    CheckpointId withFile = lastWithFile.getOrDefault(action.job(), CheckpointId.NONE);
    Event deleted =
        new CheckpointEvent.FilesDeleted(action.job(), action.segments(), action.checkpoints());
    return oldLog
        .before(state.existing(action.job()), action.checkpoints())
        .thenCompose(current -> work.delete(state, action, withFile))
        .whenComplete(
            (done, error) ->
                deletions.ended(action.job(), error == null ? null : Futures.unwrap(error)))
        // The job's next deletion waits for this event, so a backlog must not wait for another
        // entry.
        .thenCompose(
            done ->
                FileDuties.isFull(action)
                    ? entries.propose(deleted)
                    : entries.proposeLater(deleted));
  }

  @Override
  public CompletableFuture<List<Outcome>> mark(Action.Mark action) {
    ClusterState state = planned;
    return oldLog
        .before(state.existing(action.job()), List.of(action.ids().last()))
        .thenCompose(current -> work.mark(state, action))
        .thenApply(done -> List.of());
  }

  @Override
  public CompletableFuture<List<Outcome>> handOver(Action.HandOver action) {
    log.atWarn()
        .addKeyValue(LogFields.TERM, term.value())
        .log(
            "term {}: fewer than half of the agents are in contact; transferring the leadership",
            term);
    if (transfers.handOver(hasReachedAgents)) {
      views.handsOver();
      return CompletableFuture.completedFuture(List.of());
    }
    return CompletableFuture.failedFuture(
        new IllegalStateException("no other coordinator can take over"));
  }
}
