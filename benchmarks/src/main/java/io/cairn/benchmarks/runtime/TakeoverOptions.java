package io.cairn.benchmarks.runtime;

import io.cairn.benchmarks.takeover.Workload;
import java.util.List;
import picocli.CommandLine.Option;

/** A picocli mixin with the options of the benchmark {@code takeover}. It is not thread-safe. */
final class TakeoverOptions {
  /** What can be measured. The cases run in this order. */
  enum Case {
    /** SIGKILL of an agent, with standby copies. */
    KILL,
    /** SIGSTOP of an agent, with standby copies and the short lease. */
    STOP,
    /** SIGKILL of an agent, without standby copies. This case runs only without state. */
    KILL_WITHOUT_STANDBY,
    DRAIN,
    /** A rescale to one more keyed task, and back. */
    RESCALE,
    /** An upgrade to another jar with the same graph. */
    UPGRADE,
    /** The rate of commits at an interval of 100 ms. This case runs only without state. */
    COMMIT_RATE,
    /** What standby copies cost. This case has its own cluster and its own size. */
    STANDBY_COST,
    FLINK_KILL,
    FLINK_STOP,
    /** SIGKILL of a TaskManager, with a short heartbeat timeout and no restart delay. */
    FLINK_TUNED_KILL,
    FLINK_TUNED_STOP
  }

  /** A size of the state. */
  enum Size {
    NONE("NoState", 0, 2, 10),
    /** Two keyed tasks with 1 GB each. */
    GB1("1Gb", 1_000, 2, 10),
    /** One keyed task with 4 GB. */
    GB4("4Gb", 4_000, 1, 3);

    /** The part of a metric's name that gives the size. */
    final String label;

    final int megabytesPerTask;
    final int tasks;
    final int repetitions;

    Size(String label, int megabytesPerTask, int tasks, int repetitions) {
      this.label = label;
      this.megabytesPerTask = megabytesPerTask;
      this.tasks = tasks;
      this.repetitions = repetitions;
    }
  }

  private static final int RECORDS_PER_SECOND = 2_000;
  private static final int VALUE_BYTES = 1_000;

  @Option(
      names = "--cases",
      split = ",",
      paramLabel = "CASE",
      description = "The cases of 'takeover' (all): ${COMPLETION-CANDIDATES}.")
  private List<Case> cases = List.of();

  @Option(
      names = "--sizes",
      split = ",",
      paramLabel = "SIZE",
      description = "The sizes of the state in 'takeover' (all): ${COMPLETION-CANDIDATES}.")
  private List<Size> sizes = List.of();

  @Option(
      names = "--repetitions",
      defaultValue = "10",
      description = "Most repetitions of each case of 'takeover' (10). GB4 has at most 3.")
  int repetitions;

  @Option(
      names = "--flink-repetitions",
      defaultValue = "3",
      description = "Most repetitions of each case of Flink (3).")
  int flinkRepetitions;

  @Option(
      names = "--flink-timeout",
      defaultValue = "" + TakeoverCluster.SHORT_LEASE_MILLIS,
      description = "Heartbeat timeout of the tuned Flink in milliseconds (${DEFAULT-VALUE}).")
  long flinkTimeoutMillis;

  @Option(
      names = "--state-percent",
      defaultValue = "100",
      description = "Shrinks the sizes of 'takeover' to this percentage (100).")
  int statePercent;

  @Option(
      names = "--store-megabytes",
      defaultValue = "50",
      description = "MB per second to and from the store in 'takeover', for all processes (50).")
  int storeMegabytes;

  @Option(
      names = "--move-with-standbys",
      description = "Gives the job standby copies in DRAIN, RESCALE and UPGRADE.")
  boolean moveWithStandbys;

  @Option(names = "--phases", description = "Prints the events of each takeover.")
  boolean phases;

  @Option(names = "--coordinators", defaultValue = "3", description = "In 'takeover' (3).")
  int coordinators;

  @Option(
      names = "--coordinator-setting",
      paramLabel = "LINE",
      description = "An extra line for the coordinators' configuration in 'takeover'.")
  List<String> coordinatorSettings = List.of();

  @Option(names = "--keep", description = "Keeps the data and the logs of 'takeover'.")
  boolean keep;

  boolean has(Case wanted) {
    return cases.isEmpty() || cases.contains(wanted);
  }

  List<Size> sizes() {
    return sizes.isEmpty() ? List.of(Size.values()) : sizes;
  }

  Workload workload(Size size) {
    if (size == Size.NONE) {
      return new Workload(2L * Workload.HOT_KEYS, Long.BYTES, RECORDS_PER_SECOND);
    }
    long bytes = size.megabytesPerTask * 1_000_000L * size.tasks * statePercent / 100;
    return new Workload(bytes / VALUE_BYTES, VALUE_BYTES, RECORDS_PER_SECOND);
  }
}
