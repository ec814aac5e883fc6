package io.cairn.process;

import java.lang.management.ManagementFactory;

/**
 * Estimates how busy the machine is, based on how long this process took to start. The adaptive
 * timeout {@link Patience} uses this estimate until it has measured the delays of real messages.
 */
public final class StartPace {
  /** The usual ratio of elapsed time to processor time during a start on an idle machine. */
  private static final int IDLE_RATIO = 3;

  private StartPace() {}

  /** Returns how many times slower this process started than it would on an idle machine. */
  public static double timesSlower() {
    ProcessHandle.Info self = ProcessHandle.current().info();
    if (self.totalCpuDuration().isEmpty()) {
      return 1;
    }
    // Use the JVM's uptime instead of its start time, because the wall clock can jump.
    long ran = ManagementFactory.getRuntimeMXBean().getUptime();
    return (double) ran / Math.max(1, self.totalCpuDuration().get().toMillis()) / IDLE_RATIO;
  }
}
