package io.cairn.agent.health;

import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * Checks whether the agent's memory settings fit its machine or container. The kernel kills a
 * process that uses too much memory, and the agent's log then shows no reason.
 */
public final class MemoryNeed {
  /**
   * The memory for code, threads and network buffers, in addition to the heap and the budget for
   * state.
   */
  static final long BESIDES_BYTES = 150L << 20;

  private static final int MIB_SHIFT = 20;

  private MemoryNeed() {}

  /** Returns a warning for the log if the agent may use more memory than is available. */
  public static Optional<String> shortage(long stateBytes) {
    return ManagementFactory.getOperatingSystemMXBean()
            instanceof com.sun.management.OperatingSystemMXBean machine
        ? shortage(Runtime.getRuntime().maxMemory(), stateBytes, machine.getTotalMemorySize())
        : Optional.empty();
  }

  static Optional<String> shortage(long heapBytes, long stateBytes, long machineBytes) {
    return machineBytes - heapBytes - stateBytes >= BESIDES_BYTES
        ? Optional.empty()
        : Optional.of(
            "this agent may be killed for lack of memory: a heap of %d MiB, state.memoryBytes of"
                    .formatted(heapBytes >> MIB_SHIFT)
                + (" %d MiB and %d MiB of overhead add up to more than the %d MiB"
                        + " available; set -Xmx in")
                    .formatted(
                        stateBytes >> MIB_SHIFT,
                        BESIDES_BYTES >> MIB_SHIFT,
                        machineBytes >> MIB_SHIFT)
                + " CAIRN_JAVA_OPTS");
  }
}
