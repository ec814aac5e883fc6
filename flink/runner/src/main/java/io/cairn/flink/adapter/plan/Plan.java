package io.cairn.flink.adapter.plan;

import io.cairn.api.JobBuilder;
import io.cairn.api.JobDefinitionException;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.apache.flink.api.common.ExecutionConfig;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.util.SerializedValue;

/**
 * Describes a Flink job as Flink's own generator has chained it. A plan is immutable, so all tasks
 * in a process can share one.
 *
 * @param flinkVersion the version of Flink that made the plan, such as {@code 2.3.0}
 * @param vertices the operator chains, each after all chains that feed it
 * @param edges the edges, ordered by their receiving vertex and then by their input gate
 * @param jobConfiguration the job's settings as Flink's operators must see them: if checkpoints are
 *     enabled, they are exactly-once and aligned
 * @param savepoint the savepoint of Flink from which the job starts if it has no state of Cairn
 * @param allowsNonRestoredState whether state may be dropped if no operator claims it
 * @param submission what only the submitting client needs
 */
public record Plan(
    String flinkVersion,
    String jobName,
    List<Vertex> vertices,
    List<Edge> edges,
    Configuration jobConfiguration,
    SerializedValue<ExecutionConfig> serializedExecutionConfig,
    Optional<Savepoint> savepoint,
    boolean allowsNonRestoredState,
    Submission submission) {

  /**
   * The Cairn operator id of the control task, which stands in for Flink's JobManager. No vertex
   * has this id.
   */
  public static final String CONTROL_ID = "flink-control";

  /** The key in the job's settings that says that the job has enabled interruptible timers. */
  static final String INTERRUPTS_TIMERS = "cairn-runner.interruptible-timers";

  /** The key in the job's settings that says that the job has enabled unaligned checkpoints. */
  static final String UNALIGNED = "cairn-runner.unaligned";

  /** The key in the job's settings whose value says why the job gets no default checkpoints. */
  static final String NO_CHECKPOINTS = "cairn-runner.no-checkpoints";

  /** The key in the job's settings that says that a job without checkpoints restores exactly. */
  static final String RESTORES_EXACTLY = "cairn-runner.restores-exactly";

  /** The key in the job's settings that says that the job gets only its last checkpoint. */
  static final String ONLY_LAST_CHECKPOINT = "cairn-runner.only-last-checkpoint";

  /** The key in the job's settings that says that a job without checkpoints overwrites a table. */
  static final String OVERWRITES = "cairn-runner.overwrites";

  /** The beginning of the keys in the job's settings that mark a sink without transactions. */
  static final String WRITES_AT_ONCE = "cairn-runner.writes-at-once.";

  /** Precedes the id of each operator that keeps files open beyond a checkpoint. */
  static final String CONTINUES_FILES = "cairn-runner.continues-files.";

  /** The key in the job's settings that says that a gap in the checkpoint ids does only harm. */
  static final String AVOIDS_GAPS = "cairn-runner.avoids-gaps";

  /** The key in the job's settings that says that a sink works for each skipped checkpoint id. */
  static final String WALKS_GAPS = "cairn-runner.walks-gaps";

  /** Precedes the index of each vertex that has no keyed operator. */
  static final String WITHOUT_KEYS = "cairn-runner.without-keys.";

  /** The key in the job's settings with a larger number of key groups than the vertices need. */
  static final String KEY_GROUPS = "cairn-runner.key-groups";

  /** The key in the job's settings that says that a failover region may restart by itself. */
  static final String REGIONS = "cairn-runner.regions";

  /** The beginning of the keys in the job's settings that have the slot group of a vertex. */
  static final String SLOT_GROUP = "cairn-runner.slot-group.";

  /** The beginning of the keys in the job's settings that have the description of an operator. */
  static final String DESCRIPTION = "cairn-runner.description.";

  /** The prefix of the settings with the {@link Meanings} of operators, followed by their ids. */
  static final String MEANING = "cairn-runner.meaning.";

  /**
   * A savepoint that Flink has written.
   *
   * @param path the absolute URI of its directory
   */
  public record Savepoint(String path) {}

  /**
   * The settings with which the job is submitted to Cairn.
   *
   * @param jobName the job's name, changed so that Cairn accepts it
   * @param policy Cairn's settings for checkpoints and restarts, under the names of the HTTP API
   * @param ignoredSettings the sorted keys of Flink's settings that are set but have no effect
   * @param droppedState a line for each operator whose state in the savepoint is not restored
   */
  public record Submission(
      String jobName,
      Map<String, Long> policy,
      List<String> ignoredSettings,
      List<String> droppedState) {
    /** Copies the collections. */
    public Submission {
      policy = Collections.unmodifiableMap(new TreeMap<>(policy));
      ignoredSettings = List.copyOf(ignoredSettings);
      droppedState = List.copyOf(droppedState);
    }
  }

  /** Copies the collections. */
  public Plan {
    vertices = List.copyOf(vertices);
    edges = List.copyOf(edges);
    jobConfiguration = new Configuration(jobConfiguration);
  }

  /** Returns a copy of the job's settings, which the caller may change. */
  @Override
  public Configuration jobConfiguration() {
    return new Configuration(jobConfiguration);
  }

  /** Returns whether the operators see checkpoints as enabled. */
  public boolean takesCheckpoints() {
    return jobConfiguration.contains(CheckpointingOptions.CHECKPOINTING_INTERVAL);
  }

  /** Returns whether each checkpoint holds the state, even if the job has started without any. */
  public boolean takesAllCheckpoints() {
    return takesCheckpoints() && !jobConfiguration.containsKey(ONLY_LAST_CHECKPOINT);
  }

  /**
   * Returns whether a job that has started without state begins again if it restarts before the end
   * of its input.
   */
  public boolean beginsAgain() {
    return !takesAllCheckpoints() && !jobConfiguration.containsKey(RESTORES_EXACTLY);
  }

  /** Returns whether the job has not enabled checkpoints, and overwrites a table at its end. */
  public boolean overwrites() {
    return jobConfiguration.containsKey(OVERWRITES);
  }

  /** Returns whether an operator is a sink whose output does not wait for a checkpoint. */
  public boolean writesAtOnce(ChainedOperator operator) {
    return jobConfiguration.containsKey(WRITES_AT_ONCE + operator.id().toHexString());
  }

  /** Returns whether an operator is a sink that could spoil the output of its next attempt. */
  public boolean lacksFencing(ChainedOperator operator) {
    return writesAtOnce(operator)
        || jobConfiguration.containsKey(CONTINUES_FILES + operator.id().toHexString());
  }

  /** Returns why a job that has not enabled checkpoints does not get Cairn's default ones. */
  public Optional<String> reasonAgainstCheckpoints() {
    return Optional.ofNullable(jobConfiguration.toMap().get(NO_CHECKPOINTS));
  }

  /**
   * Returns whether the job has a sink that works for each skipped checkpoint id, and no sink that
   * needs new ids.
   */
  public boolean avoidsGaps() {
    return jobConfiguration.containsKey(AVOIDS_GAPS);
  }

  /** Returns whether the job has a sink that works for each skipped checkpoint id. */
  public boolean walksGaps() {
    return avoidsGaps() || jobConfiguration.containsKey(WALKS_GAPS);
  }

  /** Returns whether checkpoints may be unaligned. */
  public boolean isUnaligned() {
    return jobConfiguration.containsKey(UNALIGNED);
  }

  /**
   * Returns whether the job's last checkpoint waits until a vertex has read all its input. That
   * checkpoint is aligned, so a job with unaligned ones goes on with those while records are
   * queued.
   */
  public boolean awaitsEndOf(Vertex vertex) {
    return isUnaligned() || isSource(vertex);
  }

  /** Returns whether a checkpoint may pass while timers fire. */
  public boolean interruptsTimers() {
    return jobConfiguration.containsKey(INTERRUPTS_TIMERS);
  }

  /** Returns whether a failover region may restart while the control task keeps running. */
  public boolean restartsRegions() {
    return jobConfiguration.containsKey(REGIONS);
  }

  /** Returns the number of a vertex's slot sharing group, counted from 1. */
  public int slotGroup(Vertex vertex) {
    return Integer.parseInt(jobConfiguration.getString(SLOT_GROUP + vertex.index(), "1"));
  }

  /** Returns Flink's description of an operator. For SQL, that is its line in the query's plan. */
  public String description(ChainedOperator operator) {
    return jobConfiguration.getString(DESCRIPTION + operator.id().toHexString(), operator.name());
  }

  /** Returns what an operator's keyed state {@linkplain Meanings means}. */
  public String meaning(ChainedOperator operator) {
    return jobConfiguration.getString(MEANING + operator.id().toHexString(), "");
  }

  /** Returns a new instance of the job's execution config. */
  public ExecutionConfig executionConfig(ClassLoader loader)
      throws IOException, ClassNotFoundException {
    return serializedExecutionConfig.deserializeValue(loader);
  }

  /** Returns the edges into a vertex, in the order of Flink's input gates. */
  public List<Edge> inputs(Vertex vertex) {
    return edges.stream().filter(edge -> edge.to() == vertex.index()).toList();
  }

  /** Returns the edges out of a vertex, in the order of Flink's result partitions. */
  public List<Edge> outputs(Vertex vertex) {
    return edges.stream()
        .filter(edge -> edge.from() == vertex.index())
        .sorted(Comparator.comparingInt(Edge::partition))
        .toList();
  }

  /** Returns whether a vertex reads from no other vertex. */
  public boolean isSource(Vertex vertex) {
    return inputs(vertex).isEmpty();
  }

  /**
   * Returns Cairn's number of key groups: the least common multiple of the maximum parallelisms.
   * Only chains with keys need that. The others count as far as there is room, so that a later
   * version can give them keys.
   *
   * @throws JobDefinitionException if that number is too large for Cairn
   */
  public int keyGroups() {
    int groups = 1;
    for (Vertex vertex : vertices) {
      if (!jobConfiguration.containsKey(WITHOUT_KEYS + vertex.index())) {
        groups = commonMultiple(groups, vertex).orElseThrow(() -> withoutCommonMultiple(vertex));
      }
    }
    int former = Integer.parseInt(jobConfiguration.getString(KEY_GROUPS, "0"));
    if (former > 0 && former % groups == 0) {
      return former;
    }
    for (Vertex vertex : vertices) {
      groups = commonMultiple(groups, vertex).orElse(groups);
    }
    // No chain can have more tasks than there are key groups.
    int widest = vertices.stream().mapToInt(Vertex::maxParallelism).max().orElse(1);
    return groups * Math.min((widest - 1) / groups + 1, JobBuilder.MAX_KEY_GROUPS / groups);
  }

  private static OptionalInt commonMultiple(int groups, Vertex vertex) {
    int own = vertex.maxParallelism();
    long least =
        (long) groups / BigInteger.valueOf(groups).gcd(BigInteger.valueOf(own)).intValue() * own;
    return least > JobBuilder.MAX_KEY_GROUPS ? OptionalInt.empty() : OptionalInt.of((int) least);
  }

  private static JobDefinitionException withoutCommonMultiple(Vertex vertex) {
    return new JobDefinitionException(
        ("operator '%s' cannot run on Cairn: its maximum parallelism %d and those of the other"
                + " operators with keys have no common multiple up to %d; give them the same"
                + " maximum parallelism, or powers of two")
            .formatted(vertex.name(), vertex.maxParallelism(), JobBuilder.MAX_KEY_GROUPS));
  }
}
