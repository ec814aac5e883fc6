package io.cairn.cli.state;

import io.cairn.agent.Directories;
import io.cairn.agent.OneLine;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.InlineBytes;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.snapshot.UploadSettings;
import io.cairn.storage.state.SnapshotBuilder;
import io.cairn.storage.state.TaskStateFile;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.StateAccessException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionException;

/**
 * Builds the snapshots of a savepoint's tasks on the local disk, and uploads them. It does so for
 * one task at a time, so the disk needs room for the largest task only.
 */
final class TaskUploads implements Closeable {
  private static final long CACHE_BYTES = 8L << 20;
  private static final long WRITE_BUFFER_BYTES = 128L << 20;

  private final StateResources resources = new StateResources(CACHE_BYTES, WRITE_BUFFER_BYTES);
  private final SegmentUploader uploader;
  private final String directory;
  private final CheckpointId checkpoint;
  private final Workspace workspace;

  /** Names one instance of an operator. */
  record Task(String operator, int instance, int parallelism, int keyGroups) {}

  /** Writes the keyed state of a task. */
  interface Content {
    void writeTo(SnapshotBuilder out) throws IOException;
  }

  TaskUploads(BlobStore store, String directory, CheckpointId checkpoint, Workspace workspace) {
    this.uploader = new SegmentUploader(store, UploadSettings.ofBytesPerSecond(0));
    this.directory = directory;
    this.checkpoint = checkpoint;
    this.workspace = workspace;
    uploader.start();
  }

  /** Builds and uploads the snapshot of a task, and returns its handle. */
  SnapshotHandle build(
      Task task, SortedMap<String, TaskStateFile.Entry> operatorState, Content content)
      throws IOException {
    Path work = workspace.newPath();
    StateSettings settings =
        StateSettings.of(resources, task.keyGroups(), task.instance(), task.parallelism());
    try (SnapshotBuilder builder = new SnapshotBuilder(work, settings, operatorState)) {
      content.writeTo(builder);
      UploadRequest request =
          new UploadRequest(
              directory,
              checkpoint.value(),
              1,
              "import",
              task.operator() + "/" + task.instance(),
              builder.finish(),
              null,
              UploadListener.NONE);
      return handle(uploader.upload(request).join());
    } catch (CompletionException | StateAccessException e) {
      throw new IOException("cannot write the savepoint: " + OneLine.of(e), e);
    } finally {
      Directories.delete(work);
    }
  }

  static SnapshotHandle handle(StoredSnapshot stored) {
    if (stored.isInline()) {
      return SnapshotHandle.inline(stored.inline().toByteArray(), stored.stateBytes());
    }
    return new SnapshotHandle(
        Optional.of(new SegmentPath(stored.segment())),
        stored.indexOffset(),
        stored.indexLength(),
        stored.indexCrc32c(),
        stored.segments().stream().map(SegmentPath::new).toList(),
        stored.stateBytes(),
        InlineBytes.EMPTY);
  }

  @Override
  public void close() {
    uploader.close();
    resources.close();
  }
}
