package io.cairn.agent.task.exchange;

import java.util.Map;
import java.util.TreeMap;

/** Knows when each running checkpoint becomes unaligned for one task. */
public final class AlignmentTimeouts {
  private Map<Long, Long> timeoutNanos = Map.of();
  private final Map<Long, Long> startNanos = new TreeMap<>();

  /** Takes the timeouts by checkpoint id. A timeout starts when the task first hears of it. */
  public void update(Map<Long, Long> all, long nowNanos) {
    timeoutNanos = all;
    startNanos.keySet().retainAll(all.keySet());
    all.keySet().forEach(id -> startNanos.putIfAbsent(id, nowNanos));
  }

  /** Returns whether all running checkpoints stay aligned. */
  public boolean isEmpty() {
    return timeoutNanos.isEmpty();
  }

  /**
   * Returns the time until a checkpoint becomes unaligned, or {@code never} if it stays aligned.
   */
  public long remainingNanos(long checkpointId, long nowNanos, long never) {
    Long after = timeoutNanos.get(checkpointId);
    return after == null
        ? never
        : Math.max(0, startNanos.getOrDefault(checkpointId, nowNanos) + after - nowNanos);
  }
}
