package io.cairn.agent.task.bare;

import io.cairn.agent.task.Control;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.api.bare.BareOperator;
import io.cairn.api.bare.BarrierKind;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Tracks the checkpoints of a bare operator's task, and tells the operator how each checkpoint has
 * ended. This class also knows which checkpoint may be the job's last one.
 *
 * <p>A bare operator is a low-level operator that exchanges raw bytes and handles keys, timers and
 * watermarks itself. Cairn runs Flink's operators inside bare operators.
 */
final class BareCheckpoints {
  private final long restored;

  /** The barriers that a source has yet to emit. */
  private final NavigableMap<Long, Barrier> triggered = new TreeMap<>();

  /** The running checkpoints of which the operator knows. */
  private final NavigableMap<Long, BarrierKind> known = new TreeMap<>();

  private long lastTaken;

  /** The newest checkpoint that a source has declined. */
  private long lastDeclined;

  /** The checkpoint with which the job may be ending, or 0 if there is none. */
  private long ending;

  /**
   * Begins without any running checkpoint.
   *
   * @param restored the job's checkpoint that the task has restored, or 0 if there is none
   */
  BareCheckpoints(long restored) {
    this.restored = restored;
  }

  /** Notes that a source must emit this barrier, unless it has done so already. */
  void trigger(Barrier barrier) {
    if (barrier.checkpointId() > Math.max(lastTaken, lastDeclined)) {
      triggered.put(barrier.checkpointId(), barrier);
    }
  }

  /** Notes that a source will not emit this barrier. */
  void declined(long checkpointId) {
    triggered.remove(checkpointId);
    lastDeclined = Math.max(lastDeclined, checkpointId);
  }

  /** Returns whether a barrier that a source has yet to emit is that of a savepoint. */
  boolean isSavepoint(long checkpointId) {
    Barrier barrier = triggered.get(checkpointId);
    return barrier != null && barrier.savepoint();
  }

  /** Returns the next barrier for a source, or 0 if there is none or the operator refuses it. */
  long accepted(BareOperator operator) throws Exception {
    if (triggered.isEmpty()) {
      return 0;
    }
    long next = triggered.firstKey();
    known.put(next, kindOf(next));
    return operator.acceptsBarrier(next, kindOf(next)) ? next : 0;
  }

  /** Returns the kind of a barrier that {@link #accepted} has returned. */
  BarrierKind kindOf(long checkpointId) {
    Barrier barrier = Objects.requireNonNull(triggered.get(checkpointId));
    BarrierKind unlessLast = barrier.halts() ? BarrierKind.SUSPEND : BarrierKind.CONTINUE;
    return barrier.last() ? BarrierKind.END_OF_INPUT : unlessLast;
  }

  /** Notes that the task has taken its snapshot. */
  void taken(long checkpointId, BarrierKind kind) {
    triggered.remove(checkpointId);
    known.put(checkpointId, kind);
    lastTaken = checkpointId;
    ending = 0;
  }

  /**
   * Tells the operator which of its checkpoints have completed or were given up.
   *
   * @return the checkpoint that has now completed and after which the job continues, or 0
   */
  long settle(Control control, BareOperator operator) throws Exception {
    triggered.keySet().removeIf(control.view()::isOver);
    long completed = control.completed();
    BarrierKind kind = known.get(completed);
    // Older checkpoints are dropped without calling aborted(), because they may have completed
    // unnoticed. Of those older checkpoints, only a savepoint can still be running.
    known.headMap(completed, true).clear();
    if (kind != null) {
      ending = kind == BarrierKind.CONTINUE ? ending : completed;
      operator.completed(completed);
    }
    for (long id : known.keySet().stream().filter(control.view()::isOver).toList()) {
      known.remove(id);
      operator.aborted(id);
    }
    if (control.draining() && lastTaken == 0) {
      // The job may have been stopping with a savepoint, and have restarted from that savepoint. No
      // barrier follows then.
      ending = restored;
    }
    return kind == BarrierKind.CONTINUE ? completed : 0;
  }

  /** Returns the checkpoint with which the job may be ending, or 0 if there is none. */
  long ending() {
    return ending;
  }
}
