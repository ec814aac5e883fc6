package io.cairn.testing;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.InputSplit;
import io.cairn.api.Internal;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyGroupRange;
import io.cairn.api.OperatorState;
import io.cairn.api.Serializer;
import io.cairn.api.TaskBlocks;
import io.cairn.api.TaskContext;
import io.cairn.api.TaskMetrics;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The context of a source or a sink that one of Cairn's own tests calls directly, without a
 * runtime. The state is in memory, and files are real. The context records what the code reports
 * about its splits and counters.
 *
 * <pre>{@code
 * FakeTaskContext first = FakeTaskContext.of(0, 2).atLevel(6);
 * source.open(first);
 * successor.open(FakeTaskContext.of(0, 2).inAttempt(2).restoring(first.checkpoint()));
 * }</pre>
 *
 * <p>Configure a context before the code under test opens it. A subclass may override single
 * methods, for example to inject a fault. Only one thread may use an instance, except that any
 * thread may update counters and read blocks.
 */
@Internal
public class FakeTaskContext implements TaskContext {
  /** The id of the operator, unless a test chooses another. */
  public static final String OPERATOR = "out-1";

  private final int instance;
  private final int parallelism;
  private final Map<String, SplitState> splitStates = new TreeMap<>();
  private final Map<String, Long> counters = new ConcurrentHashMap<>();
  private FakeTaskState.Live state = FakeTaskState.NONE.restore();
  private String clusterId = "31f0c2aa-8a4e-4b7e-9d59-0a4a38bb8e11";
  private long jobId = 7;
  private long attempt = 1;
  private String operatorId = OPERATOR;
  private int formatLevel = FormatLevel.NEWEST;
  private Optional<byte[]> restored = Optional.empty();
  private Optional<List<byte[]>> restoredSplits = Optional.empty();
  private Optional<BadRecordPolicy> badRecordPolicy = Optional.empty();
  private Optional<DeadLetterSink> deadLetterSink = Optional.empty();
  private boolean hasDeadLetterSink;

  /** What a source has last reported about a split. */
  public enum SplitState {
    /** The source has read the split to its current end. */
    IDLE,
    /** The split is paused, and the source's watermark waits for it. */
    HOLDS,
    /** The split is paused, and the source's watermark does not wait for it. */
    DOES_NOT_HOLD
  }

  /** Creates the context of an operator's only task. */
  public FakeTaskContext() {
    this(0, 1);
  }

  private FakeTaskContext(int instance, int parallelism) {
    this.instance = instance;
    this.parallelism = parallelism;
  }

  /** Returns the context of one of an operator's tasks. */
  public static FakeTaskContext of(int instance, int parallelism) {
    return new FakeTaskContext(instance, parallelism);
  }

  /** Sets the id of the cluster. */
  @CanIgnoreReturnValue
  public FakeTaskContext inCluster(String id) {
    clusterId = id;
    return this;
  }

  /** Sets the id of the job. */
  @CanIgnoreReturnValue
  public FakeTaskContext inJob(long id) {
    jobId = id;
    return this;
  }

  /** Sets the number of the attempt. */
  @CanIgnoreReturnValue
  public FakeTaskContext inAttempt(long number) {
    attempt = number;
    return this;
  }

  /** Sets the id of the operator. */
  @CanIgnoreReturnValue
  public FakeTaskContext inOperator(String id) {
    operatorId = id;
    return this;
  }

  /** Sets the cluster's format level. */
  @CanIgnoreReturnValue
  public FakeTaskContext atLevel(int level) {
    formatLevel = level;
    return this;
  }

  /** Sets the policy that a person has chosen with {@code cairn job bad-records}, if any. */
  @CanIgnoreReturnValue
  public FakeTaskContext withPolicy(Optional<BadRecordPolicy> policy) {
    badRecordPolicy = policy;
    return this;
  }

  /** Tells a source whether the job has a dead-letter sink. */
  @CanIgnoreReturnValue
  public FakeTaskContext withDeadLetterSink(boolean present) {
    hasDeadLetterSink = present;
    return this;
  }

  /** Gives a sink the job's dead-letter sink, if there is one. */
  @CanIgnoreReturnValue
  public FakeTaskContext withDeadLetterSink(Optional<DeadLetterSink> sink) {
    deadLetterSink = sink;
    return withDeadLetterSink(sink.isPresent());
  }

  /** Restores the operator state and the blocks. */
  @CanIgnoreReturnValue
  public FakeTaskContext restoring(FakeTaskState checkpoint) {
    state = checkpoint.restore();
    return this;
  }

  /**
   * Restores this task's part of the checkpoints of all earlier tasks, if there are any. After a
   * rescale, that is the union of their lists. The code's own snapshot is restored as no bytes.
   */
  @CanIgnoreReturnValue
  public FakeTaskContext restoringUnionOf(List<FakeTaskState> checkpoints) {
    restored = checkpoints.isEmpty() ? Optional.empty() : Optional.of(new byte[0]);
    return restoring(
        checkpoints.size() == parallelism
            ? checkpoints.get(instance)
            : FakeTaskState.unionOf(checkpoints));
  }

  /** Sets the splits that a source must continue. Null means that there is no checkpoint. */
  @CanIgnoreReturnValue
  public FakeTaskContext restoringSplits(@Nullable List<byte[]> splits) {
    restoredSplits = Optional.ofNullable(splits);
    return this;
  }

  /** Returns a copy of the operator state and the blocks as they are now. */
  public FakeTaskState checkpoint() {
    return state.checkpoint();
  }

  /**
   * Returns the state of each split, by id. A split is missing while it emits records, and after
   * its end. The map is live, and a test may clear it to see only later reports.
   */
  public Map<String, SplitState> splitStates() {
    return splitStates;
  }

  /** Returns the counters that have been updated, by name. The map is live. */
  public Map<String, Long> counters() {
    return counters;
  }

  @Override
  public String clusterId() {
    return clusterId;
  }

  @Override
  public long jobId() {
    return jobId;
  }

  @Override
  public long attempt() {
    return attempt;
  }

  @Override
  public String operatorId() {
    return operatorId;
  }

  @Override
  public int instance() {
    return instance;
  }

  @Override
  public int parallelism() {
    return parallelism;
  }

  @Override
  public int formatLevel() {
    return formatLevel;
  }

  @Override
  public Optional<BadRecordPolicy> badRecordPolicy() {
    return badRecordPolicy;
  }

  @Override
  public boolean hasDeadLetterSink() {
    return hasDeadLetterSink;
  }

  @Override
  public Optional<DeadLetterSink> deadLetterSink() {
    return deadLetterSink;
  }

  @Override
  public Optional<byte[]> restored() {
    return restored;
  }

  @Override
  public Optional<List<byte[]>> restoredSplits() {
    return restoredSplits;
  }

  @Override
  public JobArguments arguments() {
    return JobArguments.none();
  }

  @Override
  public KeyGroupRange keyGroups() {
    return KeyGroups.rangeOf(instance, JobBuilder.DEFAULT_KEY_GROUPS, parallelism);
  }

  @Override
  public <V> OperatorState<V> operatorState(
      String name, Serializer<V> serializer, OperatorState.Redistribution redistribution) {
    return state.list(name, serializer);
  }

  @Override
  public TaskBlocks blocks(String name, String schema) {
    return state.blocks(name);
  }

  @Override
  public BlobStore openBlobStore(URI root) throws IOException {
    return BlobStores.open(root, Map.of());
  }

  @Override
  public InputSplit inputSplit(String id) {
    return new InputSplit() {
      @Override
      public void begin() {
        splitStates.remove(id);
      }

      @Override
      public void idle() {
        splitStates.put(id, SplitState.IDLE);
      }

      @Override
      public void pause(boolean holds) {
        splitStates.put(id, holds ? SplitState.HOLDS : SplitState.DOES_NOT_HOLD);
      }

      @Override
      public void reached(long millis) {}

      @Override
      public void end() {
        splitStates.remove(id);
      }
    };
  }

  @Override
  public TaskMetrics metrics() {
    return new TaskMetrics() {
      @Override
      public Counter counter(String name) {
        return more -> counters.merge(name, more, Long::sum);
      }

      @Override
      public Gauge gauge(String name) {
        return value -> {};
      }

      @Override
      public Timer timer(String name) {
        return nanos -> {};
      }
    };
  }
}
