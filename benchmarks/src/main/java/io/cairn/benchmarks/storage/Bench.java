package io.cairn.benchmarks.storage;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/**
 * What the parts of the suite share.
 *
 * @param hdfs the root of the file system
 * @param work a directory on the local disk
 * @param rounds of each comparison
 */
record Bench(
    URI hdfs, Path work, HostMemory memory, BenchTasks tasks, int rounds, BenchReport report) {
  /** Before those that count: code is compiled, and the machine has its memory. */
  static final int ROUNDS_OF_WARMUP = 3;

  private static final double NANOS_PER_SECOND = 1e9;
  private static final double MIB = 1 << 20;

  /** Something that takes time. */
  @FunctionalInterface
  interface Work {
    void run() throws Exception;
  }

  /** Seconds that it takes. What is dirty in the page cache is written before. */
  static double seconds(Work work) throws Exception {
    settle();
    return timed(work);
  }

  /** The same for work that writes so many bytes to the local disk; see {@link HostMemory}. */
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

  /** The value that so much of all is below or at: 0.5 is the median. */
  static double quantile(double[] values, double share) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int index = (int) Math.ceil(share * sorted.length) - 1;
    return sorted[Math.max(0, index)];
  }

  static double median(double[] values) {
    return quantile(values, 0.5);
  }

  /** Seconds until all that is dirty in the page cache is on the disk. */
  static double secondsOfSync() throws IOException, InterruptedException {
    long begun = System.nanoTime();
    settle();
    return (System.nanoTime() - begun) / NANOS_PER_SECOND;
  }

  /** Lets no measurement pay for what the one before it left dirty. */
  private static void settle() throws IOException, InterruptedException {
    Launch.of("sync").run(Duration.ofMinutes(30)).requireSuccess();
  }
}
