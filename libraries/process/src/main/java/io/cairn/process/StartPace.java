package io.cairn.process;

import java.lang.management.ManagementFactory;

/**
 * How busy the machine is, as the start of this process shows it: the first measure there is, when
 * nobody else has been heard yet.
 */
public final class StartPace {
  /** A process that has the processors for itself waits so much for disks while it starts. */
  private static final int IDLE = 3;

  private StartPace() {}

  /** How many times slower than it could have this process has started; for {@link Patience}. */
  public static double timesSlower() {
    ProcessHandle.Info self = ProcessHandle.current().info();
    if (self.totalCpuDuration().isEmpty()) {
      return 1;
    }
    long ran = ManagementFactory.getRuntimeMXBean().getUptime(); // wall clocks jump
    return (double) ran / Math.max(1, self.totalCpuDuration().get().toMillis()) / IDLE;
  }
}
