package io.cairn.trial;

import io.cairn.api.JobPlan;
import io.cairn.api.OperatorKind;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Pauses each source when it has emitted a share of its records. A rescale thus falls into the
 * middle of the input, however fast the job is.
 */
final class SourceGate implements Probe {
  /**
   * One paused source can block another through watermark alignment. So the rescale is also due if
   * a source is paused and none has emitted a record for this time.
   */
  private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final Map<String, Long> totals = new HashMap<>();
  private final Map<String, Long> emitted = new ConcurrentHashMap<>();
  private volatile double share = 1;
  private volatile int beyond;
  private volatile long emittedAtNanos;

  /** Takes the lengths of the inputs from an earlier run. Call it while no task runs. */
  void expect(JobPlan plan, Traffic earlier) {
    totals.clear();
    for (JobPlan.Node node : plan.nodes()) {
      if (node.kind() == OperatorKind.SOURCE && earlier.countOf(node.id()) > 0) {
        totals.put(node.id(), earlier.countOf(node.id()));
      }
    }
  }

  /**
   * Lets the sources continue up to a share of their records. At 1, they are never paused.
   *
   * @param more the number of records that each source emits beyond that share
   */
  void openUpTo(double next, int more) {
    share = next;
    beyond = more;
    emittedAtNanos = System.nanoTime();
  }

  @Override
  public void emitting(Task task, Port port, Object record) {
    if (totals.containsKey(task.operator())) {
      emitted.merge(task.operator(), 1L, Long::sum);
      emittedAtNanos = System.nanoTime();
    }
  }

  @Override
  public boolean pausesSource(Task task) {
    return isPaused(task.operator());
  }

  private boolean isPaused(String source) {
    Long total = totals.get(source);
    return share < 1
        && total != null
        && emitted.getOrDefault(source, 0L) >= Math.min(total, share * total + beyond);
  }

  /** Returns whether the sources have come as far as they will. */
  boolean isReached() {
    return totals.keySet().stream().allMatch(this::isPaused)
        || (totals.keySet().stream().anyMatch(this::isPaused)
            && System.nanoTime() - emittedAtNanos > IDLE_NANOS);
  }
}
