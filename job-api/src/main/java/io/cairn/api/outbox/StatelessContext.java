package io.cairn.api.outbox;

import io.cairn.api.JobArguments;
import io.cairn.api.KeyGroupRange;
import io.cairn.api.OperatorState;
import io.cairn.api.Serializer;
import io.cairn.api.TaskContext;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The context of the extra instance of the dead-letter sink that a {@link DeadLetterWriter}
 * creates. That instance takes no part in checkpoints, so its operator state starts empty and is
 * never stored.
 *
 * @param task the context of the task in which the instance runs
 * @param operatorId the id of the dead-letter sink
 */
record StatelessContext(TaskContext task, String operatorId) implements TaskContext {

  @Override
  public String clusterId() {
    return task.clusterId();
  }

  @Override
  public long jobId() {
    return task.jobId();
  }

  @Override
  public long attempt() {
    return task.attempt();
  }

  @Override
  public int instance() {
    return task.instance();
  }

  @Override
  public int parallelism() {
    return task.parallelism();
  }

  @Override
  public int formatLevel() {
    return task.formatLevel();
  }

  @Override
  public JobArguments arguments() {
    return task.arguments();
  }

  @Override
  public KeyGroupRange keyGroups() {
    return task.keyGroups();
  }

  @Override
  public BlobStore openBlobStore(URI root) throws IOException {
    return task.openBlobStore(root);
  }

  @Override
  public Optional<byte[]> restored() {
    return Optional.empty();
  }

  @Override
  public <V> OperatorState<V> operatorState(
      String name, Serializer<V> serializer, OperatorState.Redistribution redistribution) {
    return new UnstoredState<>(new ArrayList<>());
  }

  private record UnstoredState<V>(List<V> elements) implements OperatorState<V> {
    @Override
    public List<V> get() {
      return List.copyOf(elements);
    }

    @Override
    public void add(V element) {
      elements.add(element);
    }

    @Override
    public void set(List<? extends V> replacement) {
      elements.clear();
      elements.addAll(replacement);
    }
  }
}
