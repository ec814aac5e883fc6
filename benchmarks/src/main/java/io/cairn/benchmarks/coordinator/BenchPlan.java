package io.cairn.benchmarks.coordinator;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a run of the coordinator suite.
 *
 * @param directory the directory for all data, on the disk that is to be measured
 * @param options additional options for the coordinators' JVMs
 * @param launcher the words before the command of each coordinator, such as {@code nice}
 * @param warmup the warm-up before each measurement of throughput or latency
 * @param measure the duration of each such measurement
 * @param failovers how often the leader is killed
 * @param elections how long to watch for unnecessary elections
 */
record BenchPlan(
    Path directory,
    List<String> options,
    List<String> launcher,
    Duration warmup,
    Duration measure,
    int failovers,
    Duration elections) {
  /** Returns a copy with other durations for the warm-up and the measurement. */
  BenchPlan lasting(Duration otherWarmup, Duration otherMeasure) {
    return new BenchPlan(
        directory, options, launcher, otherWarmup, otherMeasure, failovers, elections);
  }

  /** Starts a new cluster in the subdirectory with this name. */
  Coordinators cluster(String name) throws IOException, InterruptedException {
    return cluster(name, "");
  }

  /**
   * Starts a new cluster whose configuration has additional settings in its {@code raft} section.
   */
  Coordinators cluster(String name, String raft) throws IOException, InterruptedException {
    return Coordinators.start(directory.resolve(name), this, raft, "");
  }

  /**
   * Starts a new cluster in which each coordinator has its own IP address. All addresses begin with
   * the prefix {@code network}.
   */
  Coordinators clusterAt(String name, String network) throws IOException, InterruptedException {
    return Coordinators.start(directory.resolve(name), this, "", network);
  }
}
