package io.cairn.benchmarks.runtime;

import java.util.ArrayList;
import java.util.List;

/**
 * The settings of a run of the runtime suite. A <em>window</em> here is a period in which
 * throughput is measured.
 *
 * @param rounds the number of pairs of windows; a pair has one window with checkpoints and one
 *     without
 * @param seconds the length of each window
 * @param warmupSeconds the warm-up before the first window
 * @param keys the number of distinct keys
 * @param agents the number of agents for the throughput benchmarks
 * @param rate the records per second in the benchmarks that kill the leader or an agent
 * @param shuffleTasks the number of tasks in the shuffle benchmark. Half of them are sources, and
 *     each of the other tasks reads from all sources.
 * @param kills the number of kills in the recovery goal benchmark
 * @param checkpoints the number of checkpoints to time
 * @param heapMegabytes the heap size of each agent
 * @param agentOption an additional option for the agents' JVMs, or empty for none
 */
record RuntimeSettings(
    int rounds,
    int seconds,
    int warmupSeconds,
    long keys,
    int agents,
    int rate,
    int shuffleTasks,
    int kills,
    int checkpoints,
    int heapMegabytes,
    String agentOption) {

  /** Returns the options of the agents' JVMs. */
  List<String> agentJvm() {
    List<String> jvm = new ArrayList<>(List.of("-Xmx" + heapMegabytes + "m", "-XX:+UseSerialGC"));
    if (!agentOption.isEmpty()) {
      jvm.add(agentOption);
    }
    return jvm;
  }
}
