package io.cairn.benchmarks.storage;

import picocli.CommandLine.Option;

/** The options of {@link CompactionCheckpoints}. A megabyte is 1,000,000 bytes. */
final class CompactionOptions {

  @Option(
      names = "--state-mb",
      paramLabel = "N",
      defaultValue = "4000",
      description = "COMPACTION: the size of the task's state (default ${DEFAULT-VALUE}).")
  int stateMb;

  @Option(
      names = "--write-mb-per-second",
      paramLabel = "N",
      defaultValue = "5",
      description = "COMPACTION: the rate of the random writes (default ${DEFAULT-VALUE}).")
  double writeMbPerSecond;

  @Option(
      names = "--fill-mb-per-second",
      paramLabel = "N",
      defaultValue = "20",
      description =
          "COMPACTION: the highest rate at which the state is filled. If compactions cannot keep"
              + " up, the measurement includes their backlog (default ${DEFAULT-VALUE}).")
  double fillMbPerSecond;

  @Option(
      names = "--store-mb-per-second",
      paramLabel = "N",
      defaultValue = "50",
      description = "COMPACTION: the limit for uploads, or 0 for none (default ${DEFAULT-VALUE}).")
  double storeMbPerSecond;

  @Option(
      names = "--interval-seconds",
      paramLabel = "N",
      defaultValue = "10",
      description = "COMPACTION: the checkpoint interval (default ${DEFAULT-VALUE}).")
  double intervalSeconds;

  @Option(
      names = "--minutes",
      paramLabel = "N",
      defaultValue = "30",
      description = "COMPACTION: the duration of the random writes (default ${DEFAULT-VALUE}).")
  double minutes;

  @Option(
      names = "--paced-file-kib",
      paramLabel = "N",
      defaultValue = "16384",
      description =
          "COMPACTION: the unit of pacing, to scale it down with the state; 0 leaves compactions"
              + " to RocksDB, as release 0.3.0 does (default ${DEFAULT-VALUE}).")
  long pacedFileKib;
}
