package io.cairn.agent.runtime;

import io.cairn.agent.task.exchange.Barrier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Instructions from the coordinator to all tasks of a running job. Orders are idempotent, so
 * sending them again does no harm. A field that has the same value as in {@link #NONE} changes
 * nothing. Build orders by starting from {@link #NONE}.
 *
 * @param settled which checkpoints have ended; tasks stop any work for these
 * @param triggers the barriers that sources must emit, unless they have done so already or the
 *     checkpoint has ended
 * @param alignmentTimeouts the alignment timeouts, by checkpoint. The timeout starts at a task when
 *     that task first receives these orders. If the task still lacks barriers when the timeout
 *     expires, it switches to an unaligned checkpoint.
 * @param completed the newest COMPLETED checkpoint, or 0 if there is none; sinks commit their
 *     output up to this checkpoint
 * @param draining whether sources must stop emitting and report the end of their input
 */
public record Orders(
    Optional<Settled> settled,
    List<Barrier> triggers,
    Map<Long, Duration> alignmentTimeouts,
    long completed,
    boolean draining) {

  /** The orders that change nothing. */
  public static final Orders NONE = new Orders(Optional.empty(), List.of(), Map.of(), 0, false);

  /**
   * Says which checkpoints have ended. All checkpoints up to {@code upTo} have ended. A later
   * checkpoint that the coordinator has started has ended too, unless it is listed in {@code
   * running}.
   *
   * @param finishing the operators that finish their open calls if the job takes a cut
   */
  public record Settled(long upTo, List<Long> running, Set<String> finishing) {}

  /** Returns a copy that says which checkpoints have ended; see {@link Settled}. */
  public Orders settle(long upTo, List<Long> running) {
    return settle(upTo, running, Set.of());
  }

  /** Does the same for a job whose pending upgrade drops the state of some operators. */
  public Orders settle(long upTo, List<Long> running, Set<String> finishing) {
    return new Orders(
        Optional.of(new Settled(upTo, running, finishing)),
        triggers,
        alignmentTimeouts,
        completed,
        draining);
  }

  /** Returns a copy with one more barrier for the sources to emit. */
  public Orders trigger(Barrier barrier) {
    List<Barrier> all = new ArrayList<>(triggers);
    all.add(barrier);
    return new Orders(settled, all, alignmentTimeouts, completed, draining);
  }

  /** Returns a copy that lets a checkpoint become unaligned after the given timeout. */
  public Orders unalignAfter(long checkpointId, Duration after) {
    Map<Long, Duration> all = new HashMap<>(alignmentTimeouts);
    all.put(checkpointId, after);
    return new Orders(settled, triggers, all, completed, draining);
  }

  /** Returns a copy that announces a COMPLETED checkpoint. */
  public Orders complete(long checkpointId) {
    return new Orders(settled, triggers, alignmentTimeouts, checkpointId, draining);
  }

  /** Returns a copy that makes the sources end their input. */
  public Orders drain() {
    return new Orders(settled, triggers, alignmentTimeouts, completed, true);
  }
}
