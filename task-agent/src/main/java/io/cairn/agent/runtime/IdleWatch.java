package io.cairn.agent.runtime;

import io.cairn.agent.task.ChainMachine;
import io.cairn.agent.task.Machine;
import io.cairn.agent.task.TaskTimes;
import io.cairn.agent.task.bare.BareMachine;
import io.cairn.api.bare.BareOperator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Says at each barrier whether an operator chain is idle, and reports the first activity after such
 * a barrier. Only the chain's thread may use an instance.
 */
final class IdleWatch {
  /** Some sinks commit a record only at the second or third checkpoint after it. */
  static final int QUIET_BARRIERS = 4;

  /** A job that wakes needs a further log entry, so a shorter pause does not make it idle. */
  static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final LongSupplier activity;
  private final BooleanSupplier hasOpenWork;
  private final LongSupplier nanoClock;
  private final LongConsumer onActive;

  private long seen;
  private long activeNanos;
  private long lastBarrier;
  private int quietBarriers;

  /** The checkpoint at which the chain has said that it is idle, or 0 if it is not. */
  private long idleAt;

  /**
   * Creates a watch.
   *
   * @param activity a number that changes with whatever needs a checkpoint
   * @param hasOpenWork whether work is under way that no number shows
   * @param onActive receives the checkpoint at which the chain was idle
   */
  IdleWatch(
      LongSupplier activity,
      BooleanSupplier hasOpenWork,
      LongSupplier nanoClock,
      LongConsumer onActive) {
    this.activity = activity;
    this.hasOpenWork = hasOpenWork;
    this.nanoClock = nanoClock;
    this.onActive = onActive;
    this.activeNanos = nanoClock.getAsLong();
  }

  /** Creates the watch of a chain, which counts what its tasks read and emit. */
  static IdleWatch of(
      Machine machine, List<LongSupplier> emitting, TaskTimes times, LongConsumer onActive) {
    if (machine instanceof BareMachine bare) {
      BareOperator operator = bare.operator();
      return new IdleWatch(
          operator::activity,
          () -> operator.activity() < 0 || operator.callShare() > 0,
          System::nanoTime,
          onActive);
    }
    ChainMachine chain = (ChainMachine) machine;
    LongSupplier records =
        () -> {
          long sum = chain.hasSource() ? -times.read(0) : 0; // A source counts its polls.
          for (int i = 0; i < emitting.size(); i++) {
            sum += times.read(i) + emitting.get(i).getAsLong();
          }
          return sum;
        };
    return new IdleWatch(records, chain::hasOpenWork, System::nanoTime, onActive);
  }

  /** Returns whether the chain is idle at a barrier. Each of its tasks asks. */
  boolean isIdleAt(long checkpointId) {
    turnEnded();
    long now = nanoClock.getAsLong();
    long counted = activity.getAsLong();
    if (counted != seen || hasOpenWork.getAsBoolean()) {
      seen = counted;
      activeNanos = now;
      quietBarriers = 0;
    } else if (checkpointId != lastBarrier) {
      quietBarriers = Math.min(QUIET_BARRIERS, quietBarriers + 1);
    }
    lastBarrier = checkpointId;
    idleAt = quietBarriers == QUIET_BARRIERS && now - activeNanos >= QUIET_NANOS ? checkpointId : 0;
    return idleAt != 0;
  }

  /**
   * Looks for activity after a turn of the chain's loop. That costs nothing while the chain is
   * busy.
   */
  void turnEnded() {
    if (idleAt != 0 && activity.getAsLong() != seen) {
      onActive.accept(idleAt);
      idleAt = 0;
    }
  }
}
