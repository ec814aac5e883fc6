package io.cairn.agent.app;

import io.cairn.protocol.v1.TaskActivity;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Chooses the tasks whose progress the next heartbeat reports. Every task is reported every two
 * seconds. If there are too many for one heartbeat, the following heartbeats carry the rest. Only
 * the agent's decision thread may use this class.
 */
final class ProgressToReport {
  /** The maximum number of tasks in one heartbeat. Each task takes about 60 bytes. */
  static final int MOST = 2_000;

  static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final LongSupplier nanoClock;
  private final Supplier<List<TaskActivity>> look;
  private List<TaskActivity> rest = List.of();
  private long lookedAt;

  ProgressToReport(LongSupplier nanoClock, Supplier<List<TaskActivity>> look) {
    this.nanoClock = nanoClock;
    this.look = look;
    this.lookedAt = nanoClock.getAsLong() - EVERY_NANOS;
  }

  /** Returns the reports for the next heartbeat. The list is often empty. */
  List<TaskActivity> next() {
    long now = nanoClock.getAsLong();
    if (rest.isEmpty() && now - lookedAt >= EVERY_NANOS) {
      lookedAt = now;
      rest = look.get();
    }
    int count = Math.min(MOST, rest.size());
    List<TaskActivity> sent = rest.subList(0, count);
    rest = rest.subList(count, rest.size());
    return sent;
  }
}
