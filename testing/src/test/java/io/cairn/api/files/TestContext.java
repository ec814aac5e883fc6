package io.cairn.api.files;

import io.cairn.api.JobArguments;
import io.cairn.api.KeyGroupRange;
import io.cairn.api.TaskContext;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The task context for these tests. */
record TestContext(
    String clusterId,
    int instance,
    int parallelism,
    long attempt,
    Optional<List<byte[]>> restoredSplits,
    int formatLevel)
    implements TaskContext {

  static TestContext of(int instance, int parallelism) {
    return new TestContext(
        "31f0c2aa-8a4e-4b7e-9d59-0a4a38bb8e11",
        instance,
        parallelism,
        1,
        Optional.empty(),
        FormatLevel.NEWEST);
  }

  /** Returns a copy with restored splits, or without a checkpoint for null. */
  TestContext goingOnWith(List<byte[]> splits) {
    return new TestContext(
        clusterId, instance, parallelism, attempt, Optional.ofNullable(splits), formatLevel);
  }

  TestContext inAttempt(long number) {
    return new TestContext(clusterId, instance, parallelism, number, restoredSplits, formatLevel);
  }

  TestContext atLevel(int level) {
    return new TestContext(clusterId, instance, parallelism, attempt, restoredSplits, level);
  }

  TestContext inCluster(String id) {
    return new TestContext(id, instance, parallelism, attempt, restoredSplits, formatLevel);
  }

  @Override
  public Optional<byte[]> restored() {
    return Optional.empty();
  }

  @Override
  public long jobId() {
    return 7;
  }

  @Override
  public String operatorId() {
    return "out-1";
  }

  @Override
  public JobArguments arguments() {
    return JobArguments.none();
  }

  @Override
  public KeyGroupRange keyGroups() {
    return new KeyGroupRange(0, 127);
  }

  @Override
  public BlobStore openBlobStore(URI root) throws IOException {
    return BlobStores.open(root, Map.of());
  }
}
