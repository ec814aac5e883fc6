package io.cairn.benchmarks.storage;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/**
 * The resources and timing methods that the benchmarks of the storage suite share.
 *
 * @param hdfs the root URI of HDFS
 * @param work a working directory on the local disk
 * @param rounds how often each comparison is repeated
 */
record Bench(
    URI hdfs, Path work, HostMemory memory, BenchTasks tasks, int rounds, BenchReport report) {
  /**
   * The number of warm-up rounds. They give the JIT compiler time to run. If the benchmark runs in
   * a virtual machine, they also make the host allocate that machine's memory.
   */
  static final int ROUNDS_OF_WARMUP = 3;

  private static final double NANOS_PER_SECOND = 1e9;
  private static final double MIB = 1 << 20;

  /** An action to time. */
  @FunctionalInterface
  interface Work {
    void run() throws Exception;
  }

  /** Flushes the page cache to the disk, and then returns how many seconds the action takes. */
  static double seconds(Work work) throws Exception {
    settle();
    return timed(work);
  }

  /**
   * Times an action that writes this many bytes to the local disk. Beforehand, makes sure that a
   * virtual machine has obtained enough memory from its host to cache those bytes. {@link
   * HostMemory} explains why.
   */
  double secondsOfWriting(long bytes, Work work) throws Exception {
    settle();
    memory.fetch(bytes);
    return timed(work);
  }

  private static double timed(Work work) throws Exception {
    long begun = System.nanoTime();
    work.run();
    return (System.nanoTime() - begun) / NANOS_PER_SECOND;
  }

  static double mibPerSecond(long bytes, double seconds) {
    return bytes / MIB / seconds;
  }

  /** Returns a quantile by the nearest-rank method. A share of 0.5 gives the median. */
  static double quantile(double[] values, double share) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int index = (int) Math.ceil(share * sorted.length) - 1;
    return sorted[Math.max(0, index)];
  }

  static double median(double[] values) {
    return quantile(values, 0.5);
  }

  /** Flushes the page cache to the disk, and returns how many seconds that took. */
  static double secondsOfSync() throws IOException, InterruptedException {
    long begun = System.nanoTime();
    settle();
    return (System.nanoTime() - begun) / NANOS_PER_SECOND;
  }

  /**
   * Flushes the page cache, so that a measurement does not pay for the writes of the previous one.
   */
  private static void settle() throws IOException, InterruptedException {
    Launch.of("sync").run(Duration.ofMinutes(30)).requireSuccess();
  }
}
