package io.cairn.api;

import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What an instance of user code is told about itself when it opens. */
public interface TaskContext {

  /**
   * The id of the cluster that runs the job; of a run without a cluster, an id of that run. Jobs of
   * two clusters have the same numbers: where both may write, names carry this as well. Empty where
   * nobody says it, as in some tests.
   */
  default String clusterId() {
    return "";
  }

  /** The job's number in the cluster. */
  long jobId();

  /** Which deployment of the job this is: grows with each restart, names of files may carry it. */
  long attempt();

  String operatorId();

  /** Which of the parallel instances this is: {@code 0 <= instance < parallelism}. */
  int instance();

  int parallelism();

  /**
   * Whether this instance takes over what an instance of an older attempt has left outside. At the
   * same parallelism it is that of the same number; at any other each older one has one successor.
   */
  default boolean standsFor(int olderInstance) {
    return olderInstance % parallelism() == instance();
  }

  /**
   * The cluster's format level when this attempt began. During an upgrade an older release may go
   * on from this task's snapshots, so the sources and sinks that come with Cairn write nothing
   * newer.
   */
  default int formatLevel() {
    return Integer.MAX_VALUE;
  }

  /**
   * The policy for bad records that a person has set for this operator with {@code cairn job
   * bad-records}. It replaces the one that the job's code chose; {@link BadRecords} applies it.
   */
  default Optional<BadRecordPolicy> badRecordPolicy() {
    return Optional.empty();
  }

  /**
   * Returns whether the job has a {@link JobBuilder#deadLetters dead-letter sink}. If it has, a
   * source emits the records that it cannot read to {@link DeadLetter#OUTPUT}, unless the job has
   * chosen something else for that source.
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
   * Returns the job's dead-letter sink, so that another sink can write to it directly. It returns
   * nothing if the job has none, or if this task is that sink itself.
   */
  @Internal
  default Optional<DeadLetterSink> deadLetterSink() {
    return Optional.empty();
  }

  /** What was given when the job was submitted. */
  JobArguments arguments();

  /** The key groups that this task owns; all of them are spread over the operator's instances. */
  KeyGroupRange keyGroups();

  /** Whether this instance gets the records of a key from {@link Stream#keyBy}. */
  default <K> boolean ownsKey(K key, Serializer<K> serializer) {
    if (parallelism() > 1) {
      throw new UnsupportedOperationException("nobody says here who owns a key");
    }
    return true;
  }

  /** Does the same with a class instead of its serializer. */
  default <K> boolean ownsKey(K key, Class<K> type) {
    return ownsKey(key, Serializers.of(type));
  }

  /**
   * What the last {@code snapshot()} of this instance returned in the checkpoint from which the job
   * was restored; empty when it starts from nothing.
   */
  Optional<byte[]> restored();

  /**
   * The parts of the position of a {@link SplitSource} that this instance goes on with; empty when
   * the job starts from nothing.
   */
  default Optional<List<byte[]>> restoredSplits() {
    return Optional.empty();
  }

  /**
   * For a source: a part of the input that this instance reads. Ask for all of them in {@code
   * open}, so that time waits for each; one that is asked for later joins at the time that it is.
   *
   * @param id stable over restarts, such as the name of a partition
   */
  default InputSplit inputSplit(String id) {
    return inputPart(id); // a context written for an earlier release overrides the former name
  }

  /**
   * Declares a list of the task's own, and gives what the restored checkpoint has of it. Call it in
   * {@code open}, once for each name. It works in sources, operators and sinks, beside what {@code
   * snapshot()} returns; that one cannot be shared out, so an operator that is to be rescaled keeps
   * its own state in lists.
   *
   * @param name stable over versions of the job: {@code [a-z0-9][a-z0-9_-]{0,63}}
   */
  @SuppressWarnings("deprecation")
  default <V> OperatorState<V> operatorState(
      String name, Serializer<V> serializer, OperatorState.Redistribution redistribution) {
    // A context written for an earlier release overrides the former name.
    return taskList(name, serializer, TaskList.Sharing.of(redistribution));
  }

  /** Does the same with a class instead of its serializer. */
  default <V> OperatorState<V> operatorState(
      String name, Class<V> type, OperatorState.Redistribution redistribution) {
    return operatorState(name, Serializers.of(type), redistribution);
  }

  /**
   * Declares blocks of bytes of the task's own, and gives what the restored checkpoint has of them.
   * Call it in {@code open}, once for each name.
   *
   * @param name stable over versions of the job: {@code [a-z0-9][a-z0-9_-]{0,63}}
   * @param schema names what is in a block, as {@link Serializer#schema} does
   */
  @Internal
  default TaskBlocks blocks(String name, String schema) {
    throw new UnsupportedOperationException("no blocks are kept here, so not " + name + " either");
  }

  /** Where this code keeps figures for the people who watch the job. */
  default TaskMetrics metrics() {
    return TaskMetrics.unseen();
  }

  /**
   * Opens a file store with the agent's settings. The caller closes it.
   *
   * @param root for example {@code hdfs://host:8020/results} or {@code file:///tmp/results}
   * @throws IOException if it cannot be reached
   */
  BlobStore openBlobStore(URI root) throws IOException;

  /**
   * The former name of {@link #inputSplit}.
   *
   * @deprecated use {@link #inputSplit}
   */
  @Deprecated(since = "0.4.0")
  default InputPart inputPart(String id) {
    return InputPart.untimed();
  }

  /**
   * The former name of {@link #operatorState}.
   *
   * @deprecated use {@link #operatorState}
   */
  @Deprecated(since = "0.4.0")
  default <V> TaskList<V> taskList(
      String name, Serializer<V> serializer, TaskList.Sharing sharing) {
    throw new UnsupportedOperationException("this context keeps no operator state: " + name);
  }
}
