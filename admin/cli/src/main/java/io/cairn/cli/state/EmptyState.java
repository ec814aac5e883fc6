package io.cairn.cli.state;

import io.cairn.agent.upgrade.DeclaredState;
import io.cairn.cli.offline.CheckpointAddress;
import io.cairn.cli.offline.StoredCheckpoint;
import io.cairn.cli.wanted.DescribedJob;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The state of a job that has never run, as a savepoint in memory. It has the schemas that the
 * job's code declares, and no rows. An import treats it like any other original.
 */
final class EmptyState {
  private static final String DIRECTORY = "empty-1";
  private static final CheckpointId CHECKPOINT = new CheckpointId(1);
  private static final Attempt ATTEMPT = new Attempt(1);

  private EmptyState() {}

  /** Returns the empty state of a job. The caller closes it. */
  static OpenState of(DescribedJob job, Workspace workspace) throws IOException {
    DeclaredState code = StateOptions.load(job.classPath(), job.spec());
    BlobStore store = new InMemoryBlobStore();
    JobGraph graph = job.spec().graph();
    List<SnapshotHandle> handles = new ArrayList<>();
    try (TaskUploads uploads = new TaskUploads(store, DIRECTORY, CHECKPOINT, workspace)) {
      for (OperatorNode node : graph.operators()) {
        DeclaredState.OfOperator declared = code.of(node.id(), workspace.newPath());
        for (int instance = 0; instance < node.parallelism(); instance++) {
          handles.add(
              uploads.build(
                  new TaskUploads.Task(node.id(), instance, node.parallelism(), graph.keyGroups()),
                  new TreeMap<>(),
                  out -> {
                    if (!declared.schemas().isEmpty()) {
                      out.describe(declared.keySchema(), declared.schemas());
                    }
                  }));
        }
      }
    }
    StoredCheckpoint empty = new StoredCheckpoint(DIRECTORY, DIRECTORY, metadata(job, handles));
    return new OpenState(
        new CheckpointAddress.Opened(URI.create("memory:/"), store, empty, false), workspace, code);
  }

  /** The cluster id is new, so that no cluster takes this job for one that it knows. */
  private static StoredMetadata metadata(DescribedJob job, List<SnapshotHandle> handles) {
    return new StoredMetadata(
        1,
        UUID.randomUUID().toString(),
        new JobId(1),
        job.spec(),
        CHECKPOINT,
        ATTEMPT,
        CheckpointKind.SAVEPOINT,
        System.currentTimeMillis(),
        handles,
        new StoredMetadata.Floors(1, CHECKPOINT, ATTEMPT, 0),
        "empty",
        /* servesRestarts= */ false);
  }
}
