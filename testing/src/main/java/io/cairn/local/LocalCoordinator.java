package io.cairn.local;

import io.cairn.agent.runtime.Orders;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.api.Internal;
import io.cairn.api.bare.BarrierKind;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.Acknowledge;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.Recovery;
import io.cairn.coordinator.protocol.Refusal;
import io.cairn.coordinator.protocol.Retention;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.protocol.Taking;
import io.cairn.coordinator.protocol.TaskAttempts;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the coordinators' checkpoint protocol for a job in this process, without a log or a store.
 * The protocol allocates the ids, counts the acks, and decides what a restart restores. The caller
 * keeps the snapshots, and decides when something is due. This class is thread-safe.
 */
@Internal
public final class LocalCoordinator {
  private static final SnapshotHandle KEPT_BY_CALLER = SnapshotHandle.inline(new byte[0], 0);
  private static final MetadataStamp METADATA = new MetadataStamp(1, 0);
  private static final CheckpointState.Context CONTEXT = (checkpoint, withTexts) -> 0;
  private static final Retention NEWEST = new Retention(1, id -> false);
  private static final AbortCause CAUSE = AbortCause.of(AbortReason.PERSON, "");

  private JobCheckpoints state = JobCheckpoints.EMPTY;
  private Attempt attempt;

  /** Creates the coordinator of a job in its first attempt. */
  public LocalCoordinator() {
    this(1, 0, 0);
  }

  /**
   * Creates the coordinator of a job that continues.
   *
   * @param restored the checkpoint that the tasks restore, or 0 if there is none
   * @param last the highest checkpoint id that has been used
   */
  LocalCoordinator(long attempt, long restored, long last) {
    this.attempt = new Attempt(attempt);
    if (restored > 0) {
      Recovery.Stored stored =
          new Recovery.Stored(
              new CheckpointId(restored),
              CheckpointKind.PERIODIC,
              this.attempt,
              List.of(ack(0)),
              0,
              METADATA,
              null,
              CONTEXT);
      state = new Recovery.Adopt(List.of(stored)).step(state, 0).next();
    }
    state = new Recovery.SkipIds(new CheckpointId(last)).step(state, 0).next();
  }

  private static Ack ack(int task) {
    return new Ack(task, KEPT_BY_CALLER, SnapshotStats.NONE);
  }

  /** Begins a checkpoint, and returns its id. It aborts an earlier one that is unfinished. */
  public synchronized long request(BarrierKind barrier, boolean savepoint, int tasks) {
    abort();
    CheckpointKind kind =
        switch (barrier) {
          case END_OF_INPUT -> CheckpointKind.FINAL;
          case SUSPEND -> savepoint ? CheckpointKind.FINAL_SAVEPOINT : CheckpointKind.RESCALE;
          case CONTINUE -> savepoint ? CheckpointKind.SAVEPOINT : CheckpointKind.PERIODIC;
        };
    SavepointInfo info = kind.isSavepoint() ? new SavepointInfo("local", "", "") : null;
    require(new Taking.Request(kind, attempt, tasks, state.newestCompleted(), 0, info, CONTEXT));
    return last();
  }

  /** Takes the ack of a task, and returns whether it counts. */
  public synchronized boolean acknowledge(long id, int task) {
    List<Ack> acks = List.of(ack(task));
    return apply(new Acknowledge(new CheckpointId(id), attempt, acks, TaskAttempts.WHOLE)) == null;
  }

  /** Takes note that a task cannot take its snapshot, which aborts the checkpoint. */
  public synchronized void decline(long id, int task) {
    var unused =
        apply(new Taking.Decline(new CheckpointId(id), attempt, task, CAUSE, TaskAttempts.WHOLE));
  }

  /** Aborts the unfinished checkpoint, if there is one. */
  public synchronized void abort() {
    require(new Decision.AbortAll(Decision.Which.ALL, CAUSE));
  }

  /**
   * Completes a checkpoint.
   *
   * @throws IllegalStateException if it lacks an ack, or has been aborted
   */
  public synchronized void complete(long id) {
    require(new Decision.Complete(new CheckpointId(id), METADATA, false, NEWEST, ""));
  }

  /** Ends the attempt, and begins the next one from the {@link #restorePoint}. */
  public synchronized void restart() {
    abort();
    require(new Decision.BeginAttempt(state.newestCompleted()));
    attempt = new Attempt(attempt.value() + 1);
  }

  /** Returns whether a checkpoint is unfinished, and lacks an ack. */
  public synchronized boolean awaitsAcks() {
    return state.unfinished().stream().anyMatch(open -> open.status().wantsAcks());
  }

  /** Returns whether a checkpoint has all acks, and is not yet completed. */
  public synchronized boolean mayComplete() {
    return !state.unfinished().isEmpty() && !awaitsAcks();
  }

  /** Returns the newest completed checkpoint, or 0 if there is none. */
  public synchronized long restorePoint() {
    return state.newestCompleted().value();
  }

  /** Returns the highest checkpoint id that has been used. */
  public synchronized long last() {
    return state.lastId().value();
  }

  /** Returns the number of the present attempt. */
  public synchronized long attempt() {
    return attempt.value();
  }

  /** Returns what a leader would now tell the tasks. */
  public synchronized Orders orders() {
    Orders orders = Orders.NONE.complete(restorePoint());
    if (state.unfinished().isEmpty()) {
      return orders.settle(last(), List.of());
    }
    CheckpointKind kind = state.unfinished().get(0).kind();
    return orders
        .settle(last() - 1, List.of(last()))
        .trigger(
            new Barrier(last(), kind == CheckpointKind.FINAL, kind.isCut(), kind.isSavepoint()));
  }

  private void require(Command command) {
    Refusal refusal = apply(command);
    if (refusal != null) {
      throw new IllegalStateException(
          "checkpoint " + refusal.checkpoint() + " does not allow that: " + refusal.reason());
    }
  }

  /** Applies a command, and forgets the checkpoints that have ended. */
  private @Nullable Refusal apply(Command command) {
    StepResult step = command.step(state, 0);
    state = step.next();
    for (CheckpointState ended : state.discardable()) {
      state = new Cleanup.FilesDeleted(List.of(), List.of(ended.id())).step(state, 0).next();
      state = new Cleanup.Forget(ended.id(), true).step(state, 0).next();
    }
    return step.refusal();
  }
}
