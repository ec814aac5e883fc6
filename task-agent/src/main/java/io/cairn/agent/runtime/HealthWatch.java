package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import io.cairn.agent.runtime.TaskHealth.InputTrouble;
import io.cairn.agent.runtime.TaskHealth.Tally;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Measures for how long something has been so with one task, by looking at it every few seconds.
 * The agent measures and the leader judges, so that a new leader knows all ages at once, and the
 * task's thread does nothing for it. Not thread-safe: the same thread always looks.
 */
final class HealthWatch {
  private final Counted late = new Counted("late_records");
  private final Counted future = new Counted("future_records");
  private final Counted bad = new Counted("bad_records");

  private boolean troubled;
  private long troubledSince;

  private long watermark;
  private long records = -1;
  private boolean held;
  private long heldSince;
  private long heldNanos;

  /** One of the task's counters, and when it was last seen to grow. */
  private static final class Counted {
    private final String name;
    private long total;
    private long grewAt;

    Counted(String name) {
      this.name = name;
    }

    Tally look(ToLongFunction<String> counters, long nowNanos) {
      long now = counters.applyAsLong(name);
      if (now != total) {
        total = now;
        grewAt = nowNanos;
      }
      return total == 0 ? Tally.NONE : new Tally(total, nowNanos - grewAt);
    }
  }

  /**
   * Looks at the task.
   *
   * @param counters gives the value of one of the task's counters by its name
   * @param delivery null unless it is a sink that delivers beside the task's thread
   * @param inputTrouble empty unless it is a source that cannot read
   */
  TaskHealth look(
      TaskLoad load,
      ToLongFunction<String> counters,
      TaskHealth.@Nullable Delivery delivery,
      String inputTrouble,
      long nowNanos) {
    return new TaskHealth(
        delivery,
        trouble(inputTrouble, nowNanos),
        late.look(counters, nowNanos),
        future.look(counters, nowNanos),
        bad.look(counters, nowNanos),
        watermarkHeldNanos(load, nowNanos));
  }

  private @Nullable InputTrouble trouble(String why, long nowNanos) {
    troubledSince = troubled ? troubledSince : nowNanos;
    troubled = !why.isBlank();
    return troubled ? new InputTrouble(OneLine.of(why), nowNanos - troubledSince) : null;
  }

  /**
   * The time from the first to the last look that found new or waiting records behind the same
   * watermark. It does not grow while no records come, and it ends when all input is idle: then the
   * job has chosen that the watermark waits.
   */
  private long watermarkHeldNanos(TaskLoad load, long nowNanos) {
    TaskLoad.StreamClock time = load.time();
    if (time == null) {
      return 0;
    }
    long moved = load.read() + load.emitted();
    long millis = time.reached().millis();
    boolean holdsNothing = millis == Long.MAX_VALUE || time.reached().idle();
    if (records < 0 || millis != watermark || holdsNothing) {
      held = false;
      heldNanos = 0;
    } else if (moved != records || load.queuePercent() > 0) {
      heldSince = held ? heldSince : nowNanos;
      held = true;
      heldNanos = nowNanos - heldSince;
    }
    watermark = millis;
    records = moved;
    return heldNanos;
  }
}
