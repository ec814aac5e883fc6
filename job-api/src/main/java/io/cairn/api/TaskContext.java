package io.cairn.api;

import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Describes the task in which a source, an operator or a sink runs, and gives access to its
 * restored state, its metrics and the job's arguments. User code receives it in {@code open}.
 *
 * <pre>{@code
 * public void open(TaskContext context) {
 *   limit = context.arguments().integer("limit", 1, 1_000, 10);
 *   pending = context.operatorState("pending", Order.class, Redistribution.SPLIT);
 *   refunds = context.metrics().counter("refunds");
 * }
 * }</pre>
 */
public interface TaskContext {

  /**
   * Returns the id of the cluster that runs the job. For a local run without a cluster, it is an id
   * of that run. It is empty in some tests. Jobs in two clusters may have the same job id. So
   * include the cluster id in the name of anything that a job creates in a shared external system.
   */
  default String clusterId() {
    return "";
  }

  /** Returns the id of the job, which is unique in its cluster. */
  long jobId();

  /**
   * Returns the name of the job, or an empty string outside a cluster. Two jobs of one name never
   * run at the same time.
   */
  @Internal
  default String jobName() {
    return "";
  }

  /** A sink's search for output that a job of the same name has committed in another cluster. */
  @Internal
  interface EarlierOutput {
    /** Returns a description of that output, if there is any. */
    Optional<String> find() throws IOException;
  }

  /**
   * Fails the job if it would repeat such output. The search is made only if the job starts without
   * state although its user has not asked for that.
   */
  @Internal
  default void requireNoEarlierOutput(EarlierOutput search) throws IOException {}

  /**
   * Returns the number of this attempt to run the job. It grows with each restart, so it can make
   * file names unique.
   */
  long attempt();

  String operatorId();

  /**
   * Returns the index of this task among the tasks of its operator, from 0 to {@code parallelism()
   * - 1}.
   */
  int instance();

  int parallelism();

  /**
   * Returns whether this task must clean up after the task that had the given index in an older
   * attempt. That task may have left something behind in an external system, such as open
   * transactions. Exactly one current task is responsible for each older task. If the parallelism
   * is unchanged, it is the task with the same index.
   */
  default boolean standsFor(int olderInstance) {
    return olderInstance % parallelism() == instance();
  }

  /**
   * Returns the cluster's format level at the start of this attempt. The level tells which storage
   * formats all machines of the cluster can read. During an upgrade, an older release may restore
   * this task's snapshots. Cairn's own sources, operators and sinks therefore never write a format
   * that is newer than this level.
   */
  default int formatLevel() {
    return Integer.MAX_VALUE;
  }

  /**
   * Returns the policy for bad records that a person has set for this operator with {@code cairn
   * job bad-records}. It replaces the policy that the job's code chose. {@link BadRecords} applies
   * it.
   */
  default Optional<BadRecordPolicy> badRecordPolicy() {
    return Optional.empty();
  }

  /**
   * Returns whether the job has a {@link JobBuilder#deadLetters dead-letter sink}. If so, a source
   * sends its unreadable records to {@link DeadLetter#OUTPUT}, unless the job has chosen another
   * policy for that source.
   */
  default boolean hasDeadLetterSink() {
    return false;
  }

  /**
   * The job's dead-letter sink.
   *
   * @param id its operator id
   * @param code creates an instance of it
   */
  @Internal
  record DeadLetterSink(String id, Supplier<? extends Sink<DeadLetter>> code) {}

  /**
   * Returns the job's dead-letter sink, so that another sink can write to it directly. Returns
   * nothing if the job has no dead-letter sink, or if this task belongs to the dead-letter sink.
   */
  @Internal
  default Optional<DeadLetterSink> deadLetterSink() {
    return Optional.empty();
  }

  /** Returns the arguments with which the job was submitted. */
  JobArguments arguments();

  /**
   * Returns the key groups that this task owns. Each key group belongs to exactly one task of the
   * operator.
   */
  KeyGroupRange keyGroups();

  /** Returns whether {@link Stream#keyBy} sends the records of a key to this task. */
  default <K> boolean ownsKey(K key, Serializer<K> serializer) {
    if (parallelism() > 1) {
      throw new UnsupportedOperationException("this context does not know which task owns a key");
    }
    return true;
  }

  /**
   * Does the same as {@link #ownsKey(Object, Serializer)} with a class instead of its serializer.
   */
  default <K> boolean ownsKey(K key, Class<K> type) {
    return ownsKey(key, Serializers.of(type));
  }

  /**
   * Returns the bytes that this task's {@code snapshot()} returned for the restored checkpoint, or
   * nothing if the job starts without state.
   */
  Optional<byte[]> restored();

  /**
   * Returns the splits that this task of a {@link SplitSource} must continue, or nothing if the job
   * starts without state.
   */
  default Optional<List<byte[]>> restoredSplits() {
    return Optional.empty();
  }

  /**
   * Registers a split that this task of a source reads. Register all known splits in {@code open},
   * so that the watermark waits for each of them. A split that is registered later starts at the
   * current watermark.
   *
   * @param id an id that stays the same over restarts, such as the name of a partition
   */
  default InputSplit inputSplit(String id) {
    return InputSplit.untimed();
  }

  /** Returns the timestamps of a source's records, if the job has given the source watermarks. */
  @Internal
  default Optional<InputTimestamps> inputTimestamps() {
    return Optional.empty();
  }

  /**
   * Declares a list as operator state, and returns it with the elements from the restored
   * checkpoint. Call it in {@code open}, once for each name. Sources, operators and sinks may all
   * use it, in addition to {@code snapshot()}. The bytes of {@code snapshot()} cannot be
   * redistributed, so code that may be rescaled should keep its state here.
   *
   * @param name a name that stays the same in later versions of the job, and matches {@code
   *     [a-z0-9][a-z0-9_-]{0,63}}
   */
  default <V> OperatorState<V> operatorState(
      String name, Serializer<V> serializer, OperatorState.Redistribution redistribution) {
    throw new UnsupportedOperationException("this context keeps no operator state: " + name);
  }

  /**
   * Does the same as {@link #operatorState(String, Serializer, OperatorState.Redistribution)} with
   * a class instead of its serializer.
   */
  default <V> OperatorState<V> operatorState(
      String name, Class<V> type, OperatorState.Redistribution redistribution) {
    return operatorState(name, Serializers.of(type), redistribution);
  }

  /**
   * Returns whether other tasks have restored the same elements of a declared list as this one,
   * which happens if a list with the redistribution {@code UNION} is rescaled. The result is empty
   * if the checkpoint does not tell.
   */
  @Internal
  default Optional<Boolean> sharesRestored(String list) {
    return Optional.empty();
  }

  /**
   * Declares a state of byte blocks, and returns it with the blocks from the restored checkpoint.
   * Call it in {@code open}, once for each name.
   *
   * @param name a name that stays the same in later versions of the job, and matches {@code
   *     [a-z0-9][a-z0-9_-]{0,63}}
   * @param schema the name of the blocks' format, as in {@link Serializer#schema}
   */
  @Internal
  default TaskBlocks blocks(String name, String schema) {
    throw new UnsupportedOperationException("this context keeps no blocks: " + name);
  }

  /**
   * Reports something about this version of the code and the restored state. Call it in {@code
   * open} or in {@link Preflight#preflight}. To refuse the version, throw an exception instead.
   */
  @Internal
  default void report(CheckFinding finding) {}

  /** Returns the registry for this task's own metrics. */
  default TaskMetrics metrics() {
    return TaskMetrics.unseen();
  }

  /**
   * Opens a file store with the settings of the agent, which is the process that runs this task.
   * The caller closes the store.
   *
   * @param root for example {@code hdfs://host:8020/results} or {@code file:///tmp/results}
   * @throws IOException if the store cannot be reached
   */
  BlobStore openBlobStore(URI root) throws IOException;
}
