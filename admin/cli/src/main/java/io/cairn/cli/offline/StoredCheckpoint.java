package io.cairn.cli.offline;

import io.cairn.agent.runtime.OfflineJob;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.leader.store.StorePaths;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.statereader.StoredOperator;
import io.cairn.statereader.rows.StoredRows;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.BlockCopies;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SnapshotReader;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.CompletenessCheck;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A checkpoint as its metadata file describes it. Reading the file needs no cluster. An instance is
 * immutable.
 *
 * @param jobRoot the directory against which the paths of the checkpoint's data files are resolved.
 *     It is the job's directory for a checkpoint, and the savepoint's own directory for a
 *     savepoint.
 * @param directory the checkpoint's directory
 */
public record StoredCheckpoint(String jobRoot, String directory, StoredMetadata metadata) {
  /** The file that marks the directory of a savepoint that {@code cairn state import} has made. */
  public static final String IMPORT_MARKER = "_imported";

  private static final long MAX_METADATA_BYTES = 256L << 20;

  /** A task's name, such as {@code count/3}, and the location of its snapshot. */
  public record Task(String name, StoredSnapshot snapshot) {}

  /**
   * Reads a checkpoint's metadata file. The file exists only after the cluster has completed the
   * checkpoint and has given the file its final name.
   *
   * @throws CorruptSnapshotException if the metadata file is missing or damaged; the message names
   *     the file
   * @throws IOException if the store cannot be read right now
   */
  public static StoredCheckpoint read(BlobStore store, String jobRoot, String directory)
      throws IOException {
    String path = StorePaths.metadata(directory);
    try {
      return read(store, jobRoot, directory, path);
    } catch (NoSuchFileException e) {
      boolean pending = store.exists(StorePaths.pending(directory));
      throw corrupt(
          path, 0, pending ? "is missing: the checkpoint was not published" : "is missing");
    }
  }

  /** Works like {@link #read}, but also reads pending metadata. The directory may have none. */
  public static Optional<StoredCheckpoint> readEvenIfPending(
      BlobStore store, String jobRoot, String directory) throws IOException {
    // A leader renames the pending file, so this order cannot miss both.
    for (String path : List.of(StorePaths.pending(directory), StorePaths.metadata(directory))) {
      try {
        return Optional.of(read(store, jobRoot, directory, path));
      } catch (NoSuchFileException e) {
        // The other name may exist.
      }
    }
    return Optional.empty();
  }

  private static StoredCheckpoint read(
      BlobStore store, String jobRoot, String directory, String path) throws IOException {
    byte[] file;
    try (BlobInput in = store.open(path)) {
      if (in.length() > MAX_METADATA_BYTES) {
        throw corrupt(path, MAX_METADATA_BYTES, "is too large to be a metadata file");
      }
      file = new byte[(int) in.length()];
      in.readFully(0, file, 0, file.length);
    }
    try {
      return new StoredCheckpoint(jobRoot, directory, MetadataCodec.decode(file));
    } catch (CorruptSnapshotException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      throw corrupt(path, 0, String.valueOf(e.getMessage()));
    }
  }

  /** Returns the tasks in the order of the job's graph. */
  public List<Task> tasks() throws CorruptSnapshotException {
    JobGraph graph = metadata.spec().graph();
    List<Task> tasks = new ArrayList<>();
    for (int i = 0; i < metadata.handles().size(); i++) {
      try {
        tasks.add(new Task(graph.taskName(i), snapshot(metadata.handles().get(i))));
      } catch (IllegalArgumentException e) {
        throw new CorruptSnapshotException(
            StorePaths.metadata(directory),
            0,
            graph.taskName(i),
            "the task's snapshot handle is invalid: " + e.getMessage());
      }
    }
    return tasks;
  }

  /** Returns the snapshots of each operator, in the order of the job's graph. */
  public List<StoredOperator> operators() throws CorruptSnapshotException {
    JobGraph graph = metadata.spec().graph();
    List<StoredSnapshot> snapshots = tasks().stream().map(Task::snapshot).toList();
    List<StoredOperator> operators = new ArrayList<>();
    int first = 0;
    for (OperatorNode node : graph.operators()) {
      List<StoredSnapshot> own = snapshots.subList(first, first + node.parallelism());
      operators.add(new StoredOperator(node.id(), graph.keyGroups(), jobRoot, own));
      first += node.parallelism();
    }
    return operators;
  }

  /** Gives access to the state of a job of bare operators. The caller closes the result. */
  public OfflineJob open(BlobStore store) throws IOException {
    JobGraph graph = metadata.spec().graph();
    Map<String, Integer> parallelisms = new HashMap<>();
    graph.operators().forEach(operator -> parallelisms.put(operator.id(), operator.parallelism()));
    Map<String, StoredSnapshot> snapshots = new HashMap<>();
    tasks().forEach(task -> snapshots.put(task.name(), task.snapshot()));
    return new OfflineJob(
        graph.keyGroups(),
        parallelisms,
        (operator, instance, target) -> {
          String task = operator + "/" + instance;
          StoredSnapshot snapshot = Objects.requireNonNull(snapshots.get(task), task);
          new SnapshotRestore(store)
              .restore(new RestoreRequest(jobRoot, task, snapshot, target, null));
          CompletenessCheck.check(target, task);
        });
  }

  /**
   * Checks that a task's snapshot holds every state that the task had.
   *
   * @throws io.cairn.storage.snapshot.CorruptSnapshotException if it does not
   */
  public void checkComplete(BlobStore store, Task task) throws IOException {
    try (SnapshotReader reader = new SnapshotReader(store, jobRoot, BlockCopies.none())) {
      new StoredRows(reader, task.name(), task.snapshot()).checkComplete();
    }
  }

  private static StoredSnapshot snapshot(SnapshotHandle handle) {
    return new StoredSnapshot(
        handle.segment().map(SegmentPath::value).orElse(""),
        handle.indexOffset(),
        handle.indexLength(),
        handle.indexCrc32c(),
        handle.segments().stream().map(SegmentPath::value).toList(),
        handle.stateBytes(),
        0,
        Bytes.copyOf(handle.inline().toArray()));
  }

  private static CorruptSnapshotException corrupt(String path, long offset, String problem) {
    return new CorruptSnapshotException(path, offset, "", problem);
  }
}
