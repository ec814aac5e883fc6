package io.cairn.flink.adapter.lifecycle;

import io.cairn.api.bare.BarrierKind;
import io.cairn.flink.adapter.lifecycle.LifecycleState.Activity;
import io.cairn.flink.adapter.lifecycle.LifecycleState.Ending;
import io.cairn.flink.adapter.lifecycle.LifecycleState.LastBarrier;
import io.cairn.flink.adapter.lifecycle.LifecycleState.Origin;
import io.cairn.flink.adapter.lifecycle.LifecycleState.Output;
import io.cairn.flink.adapter.lifecycle.LifecycleState.Phase;
import java.util.ArrayList;
import java.util.List;

/**
 * The transitions of a subtask. An event that does not fit the state changes nothing. An instance
 * collects the result of one step.
 *
 * <p>A subtask ends in three steps, as in Flink, and it may do so while the rest of its job runs
 * on. The Cairn task that runs the subtask stays alive, and keeps passing barriers.
 *
 * <ol>
 *   <li>When the subtask's input has ended, its operators <em>finish</em>, and it sends the end of
 *       data.
 *   <li>When a later checkpoint has completed, its operators have committed. Once all its senders
 *       have sent the end of partition, the subtask has nothing more to emit. It then sends the end
 *       of partition itself.
 *   <li>Its operators are <em>closed</em>. If the job goes on, closing waits for the next snapshot,
 *       so that the state which stays in later checkpoints has nothing left to commit.
 * </ol>
 *
 * <p>A job that takes no checkpoints skips the waits for them. A job that stops with a savepoint
 * skips the first step.
 *
 * <p>A vertex whose subtasks were all closed is not opened after a restore. A vertex whose subtasks
 * had all finished is opened only to commit. In any other vertex, all subtasks run after a restore,
 * because a reader that had finished can get new splits. Unlike Flink, Cairn does not finish
 * operators a second time if they have seen no new record, so what they emit at their end is
 * emitted once.
 */
public final class LifecycleRules implements LifecycleEvent.Cases {
  private final LifecycleState before;
  private final List<LifecycleEffect> effects = new ArrayList<>();
  private Origin origin;
  private Phase phase;
  private Activity activity;
  private LastBarrier barrier;
  private Output output;
  private long firstFinalCheckpoint;
  private int openPartitions;

  /** The next state, and what the subtask must do, in this order. */
  public record Step(LifecycleState next, List<LifecycleEffect> effects) {}

  private LifecycleRules(LifecycleState before) {
    this.before = before;
    origin = before.origin();
    phase = before.phase();
    activity = before.activity();
    barrier = before.barrier();
    output = before.ending().output();
    firstFinalCheckpoint = before.ending().firstFinalCheckpoint();
    openPartitions = before.ending().openPartitions();
  }

  /** Returns what follows from an event. This function has no side effects, and never throws. */
  public static Step apply(LifecycleState state, LifecycleEvent event) {
    LifecycleRules rules = new LifecycleRules(state);
    if ((state.phase() == Phase.RESTORING) == (event instanceof LifecycleEvent.Restored)) {
      event.match(rules);
    }
    return rules.result();
  }

  private Step result() {
    Ending ending = new Ending(output, firstFinalCheckpoint, openPartitions);
    return new Step(
        new LifecycleState(before.takesCheckpoints(), origin, phase, activity, barrier, ending),
        List.copyOf(effects));
  }

  private void then(LifecycleEffect... more) {
    effects.addAll(List.of(more));
  }

  @Override
  public void restored(LifecycleEvent.Restored event) {
    origin = event.origin();
    phase = origin == Origin.ALL_CLOSED ? Phase.CLOSED : Phase.RUNNING;
    then(
        switch (origin) {
          case UNFINISHED, FINISHED -> LifecycleEffect.OPEN;
          case ALL_FINISHED -> LifecycleEffect.OPEN_TO_COMMIT;
          case ALL_CLOSED -> LifecycleEffect.REPORT_CLOSED;
        });
  }

  /** A vertex that had finished repeats its end, because its receivers do not remember it. */
  @Override
  public void started() {
    if (activity != Activity.WAITING) {
      return;
    }
    activity = Activity.ACTIVE;
    if (origin == Origin.ALL_CLOSED) {
      output = Output.ENDED;
      then(
          LifecycleEffect.SEND_MAX_WATERMARK,
          LifecycleEffect.SEND_END_OF_DATA,
          LifecycleEffect.SEND_END_OF_PARTITION,
          LifecycleEffect.REPORT_END_OF_INPUT);
    } else if (origin == Origin.ALL_FINISHED && phase == Phase.RUNNING) {
      phase = Phase.FINISHED;
      then(
          LifecycleEffect.SEND_MAX_WATERMARK,
          LifecycleEffect.STOP_OPERATORS,
          LifecycleEffect.REPORT_END_OF_INPUT);
    }
  }

  @Override
  public void inputEnded(LifecycleEvent.InputEnded event) {
    if (phase != Phase.RUNNING || origin == Origin.ALL_FINISHED) {
      return;
    }
    phase = Phase.FINISHED;
    boolean again = origin == Origin.FINISHED && event.unchanged();
    then(
        again ? LifecycleEffect.FINISH_WITHOUT_RESULTS : LifecycleEffect.FINISH,
        LifecycleEffect.REPORT_END_OF_INPUT);
    endIfDue(!before.takesCheckpoints());
  }

  @Override
  public void partitionEnded() {
    openPartitions = Math.max(0, openPartitions - 1);
    endIfDue(false);
  }

  @Override
  public void barrierArrived(LifecycleEvent.BarrierArrived event) {
    resume();
    barrier = new LastBarrier(event.checkpointId(), event.kind(), false);
    then(LifecycleEffect.DELIVER_MAIL);
    if (phase == Phase.RUNNING) {
      then(LifecycleEffect.PREPARE_INPUT);
      if (event.kind() == BarrierKind.END_OF_INPUT) {
        then(LifecycleEffect.DRAIN_INPUT);
      }
    }
  }

  @Override
  public void inputPrepared(LifecycleEvent.InputPrepared event) {
    boolean stops = event.savepoint() && barrier.kind() == BarrierKind.SUSPEND;
    barrier = new LastBarrier(barrier.checkpointId(), barrier.kind(), stops);
    if (phase == Phase.FINISHED) {
      firstFinalCheckpoint = Math.min(firstFinalCheckpoint, barrier.checkpointId());
    } else if (phase == Phase.RUNNING && stops) {
      then(LifecycleEffect.STOP_INPUT);
    } else if (phase == Phase.RUNNING && barrier.kind() == BarrierKind.END_OF_INPUT) {
      then(LifecycleEffect.REFUSE_BARRIER);
    }
  }

  @Override
  public void cut(LifecycleEvent.Cut event) {
    if (!event.holdsState()) {
      then(LifecycleEffect.SAVE_NOTHING);
    } else if (phase == Phase.CLOSED) {
      then(LifecycleEffect.SAVE_CLOSED);
    } else {
      // A new job may continue from the savepoint of a drained one, so the job's last snapshot does
      // not say that the operators have finished. If the same job restores it, Cairn says so.
      boolean finished = phase == Phase.FINISHED && barrier.kind() != BarrierKind.END_OF_INPUT;
      then(finished ? LifecycleEffect.SAVE_FINISHED : LifecycleEffect.SAVE_RUNNING);
      if (output == Output.ENDED) {
        close();
        then(LifecycleEffect.SAVE_CLOSED);
      }
    }
    then(LifecycleEffect.TAKE_SNAPSHOT);
    if (barrier.kind() == BarrierKind.SUSPEND) {
      activity = Activity.SUSPENDED;
      if (phase != Phase.CLOSED) {
        then(LifecycleEffect.PAUSE_INPUT);
      }
    }
  }

  @Override
  public void completed(LifecycleEvent.Completed event) {
    if (before.isOpen()) {
      long id = event.checkpointId();
      then(LifecycleEffect.COMMIT);
      endIfDue(id >= firstFinalCheckpoint || (barrier.stopsJob() && id == barrier.checkpointId()));
    }
  }

  /** The operators hear of an aborted checkpoint from the control task. */
  @Override
  public void aborted(LifecycleEvent.Aborted event) {
    if (before.isOpen()) {
      then(LifecycleEffect.FORGET);
    }
    if (event.checkpointId() == barrier.checkpointId()) {
      resume();
    }
  }

  private void resume() {
    if (activity == Activity.SUSPENDED) {
      activity = Activity.ACTIVE;
      if (before.isOpen()) {
        then(LifecycleEffect.RESUME_INPUT);
      }
    }
  }

  private void endIfDue(boolean hasCommittedAll) {
    if (hasCommittedAll && output == Output.OPEN) {
      output = Output.COMMITTED;
    }
    if (output == Output.OPEN || openPartitions > 0 || !before.isOpen()) {
      return;
    }
    if (output == Output.COMMITTED) {
      output = Output.ENDED;
      then(LifecycleEffect.SEND_END_OF_PARTITION);
    }
    if (barrier.kind() != BarrierKind.CONTINUE || !before.takesCheckpoints()) {
      close();
    }
  }

  private void close() {
    then(
        phase == Phase.FINISHED ? LifecycleEffect.CLOSE_FINISHED : LifecycleEffect.CLOSE_STOPPED,
        LifecycleEffect.REPORT_CLOSED);
    phase = Phase.CLOSED;
  }
}
