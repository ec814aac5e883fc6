package io.cairn.agent.runtime;

import io.cairn.agent.task.Barrier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the tasks of an attempt are told at once. Each part is a level: it may be said again at any
 * time, and what is left out stays as it was. Begin with {@link #NONE}.
 *
 * @param settled which checkpoints are over; tasks give up what waits for one of these
 * @param triggers source tasks take these barriers, unless they have or the checkpoint is over
 * @param overtaking by checkpoint: its barriers overtake what is queued before them, where they
 *     have not all come so long after this was said first
 * @param completed the newest checkpoint that is COMPLETED, up to which sinks commit; 0: none
 * @param draining source tasks stop emitting and report the end of their input
 */
public record Orders(
    Optional<Settled> settled,
    List<Barrier> triggers,
    Map<Long, Duration> overtaking,
    long completed,
    boolean draining) {

  /** Changes nothing. */
  public static final Orders NONE = new Orders(Optional.empty(), List.of(), Map.of(), 0, false);

  /**
   * Every checkpoint up to {@code upTo} is over. Of the higher ones that the coordinator knows,
   * just {@code running} go on.
   */
  public record Settled(long upTo, List<Long> running) {}

  /** With what is over, see {@link Settled}. */
  public Orders settle(long upTo, List<Long> running) {
    return new Orders(
        Optional.of(new Settled(upTo, running)), triggers, overtaking, completed, draining);
  }

  /** With one more barrier to take. */
  public Orders trigger(Barrier barrier) {
    List<Barrier> all = new ArrayList<>(triggers);
    all.add(barrier);
    return new Orders(settled, all, overtaking, completed, draining);
  }

  /** With one more checkpoint whose barriers may overtake. */
  public Orders overtake(long checkpointId, Duration after) {
    Map<Long, Duration> all = new HashMap<>(overtaking);
    all.put(checkpointId, after);
    return new Orders(settled, triggers, all, completed, draining);
  }

  /** With a checkpoint that is COMPLETED. */
  public Orders complete(long checkpointId) {
    return new Orders(settled, triggers, overtaking, checkpointId, draining);
  }

  /** With the end of the input. */
  public Orders drain() {
    return new Orders(settled, triggers, overtaking, completed, true);
  }
}
