package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import io.cairn.agent.runtime.TaskHealth.InputTrouble;
import io.cairn.agent.runtime.TaskHealth.Tally;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long the problems of one task have lasted, by sampling the task every few seconds.
 * The agent only measures, and the leading coordinator decides which problems raise an alarm.
 * Because the agent keeps the durations, a new leader learns them at once. Because they are
 * sampled, the task's own thread does no extra work.
 *
 * <p>This class is not thread-safe. The same thread must take all samples.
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

  /** One of the task's counters, with the time at which it was last seen to grow. */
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
   * Samples the task.
   *
   * @param counters returns the value of the task's counter with a given name
   * @param delivery how far a sink has got with writing its output. It is null unless the task is a
   *     sink that writes on a separate thread.
   * @param inputTrouble why the source cannot read, or empty if the task has no such problem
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
   * Returns for how long the watermark has not advanced although records were being processed or
   * were queued. The duration does not grow while no records arrive. It is reset when all inputs
   * are idle, because a watermark that stands still is then intended.
   */
  private long watermarkHeldNanos(TaskLoad load, long nowNanos) {
    TaskLoad.TaskWatermark time = load.time();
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
