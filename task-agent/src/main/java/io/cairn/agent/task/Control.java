package io.cairn.agent.task;

import io.cairn.agent.task.exchange.Barrier;
import io.cairn.agent.task.exchange.CheckpointView;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * The coordinator's current instructions for an operator chain. Each instance describes the whole
 * desired state and replaces the previous one.
 *
 * @param view the checkpoints that are running
 * @param triggers the barriers of running checkpoints, in ascending order; a source emits those
 *     that it has not emitted yet
 * @param completed the highest checkpoint that is COMPLETED, or 0 if there is none
 * @param draining whether sources must stop emitting records
 * @param alignmentTimeouts the alignment timeouts in nanoseconds, by checkpoint id. A checkpoint
 *     becomes unaligned after its timeout. A checkpoint without an entry stays aligned.
 * @param finishing the operators that finish their open calls if the job takes a cut
 */
public record Control(
    CheckpointView view,
    List<Barrier> triggers,
    long completed,
    boolean draining,
    SortedMap<Long, Long> alignmentTimeouts,
    Set<String> finishing) {

  /** Creates the instructions for a job without a pending upgrade. */
  public Control(
      CheckpointView view,
      List<Barrier> triggers,
      long completed,
      boolean draining,
      SortedMap<Long, Long> alignmentTimeouts) {
    this(view, triggers, completed, draining, alignmentTimeouts, Set.of());
  }
}
