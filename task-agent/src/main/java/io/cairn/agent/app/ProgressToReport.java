package io.cairn.agent.app;

import io.cairn.protocol.v1.TaskActivity;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Which tasks the next heartbeat tells about: all of them every two seconds; where there are more
 * than a heartbeat may hold, the next ones in turn. Of the agent's thread.
 */
final class ProgressToReport {
  /** Of some 60 bytes each. */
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

  /** Often nothing. */
  List<TaskActivity> next() {
    long now = nanoClock.getAsLong();
    if (rest.isEmpty() && now - lookedAt >= EVERY_NANOS) {
      lookedAt = now;
      rest = look.get();
    }
    int count = Math.min(MOST, rest.size());
    List<TaskActivity> told = rest.subList(0, count);
    rest = rest.subList(count, rest.size());
    return told;
  }
}
