package io.cairn.cli.state;

import io.cairn.cli.offline.CheckpointAddress;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.statereader.InspectException;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.StoredOperator;
import io.cairn.statereader.rows.RowCursor;
import io.cairn.statereader.rows.StoredRows;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.state.SnapshotBuilder;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The savepoint that an import writes. It is built from the rows of the original, so its files hold
 * nothing of what was replaced or erased.
 *
 * <p>It has the cluster id, the job id and the checkpoint id of the original, and is in the same
 * job's directory. That is why a restore treats both alike: it refuses either if the job has a
 * newer checkpoint, and the sinks commit the same transactions.
 */
final class NewSavepoint {
  private static final String DEFAULT_NAME = "imported";
  private static final Pattern IN_JOB = Pattern.compile("(jobs/[0-9]+)/.*");

  private final URI root;
  private final BlobStore store;
  private final String name;
  private final String directory;
  private final Map<String, Path> code;

  private NewSavepoint(
      URI root, BlobStore store, String name, String directory, Map<String, Path> code) {
    this.root = root;
    this.store = store;
    this.name = name;
    this.directory = directory;
    this.code = code;
  }

  /** Returns a savepoint in the store of its original. A name that the user gave must be free. */
  static NewSavepoint beside(CheckpointAddress.Opened original, @Nullable String typed)
      throws IOException {
    Matcher job = IN_JOB.matcher(original.checkpoint().directory());
    String parent = job.matches() ? job.group(1) + "/savepoints/" : "";
    long id = original.checkpoint().metadata().checkpoint().value();
    for (int number = 1; ; number++) {
      String name = typed != null ? typed : DEFAULT_NAME + (number == 1 ? "" : "-" + number);
      String directory = parent + name + "-" + id;
      if (!isTaken(original.store(), parent, name)) {
        return new NewSavepoint(original.root(), original.store(), name, directory, Map.of());
      } else if (typed != null) {
        throw new InspectException("there is a savepoint " + name + "; choose another --name");
      }
    }
  }

  private static boolean isTaken(BlobStore store, String parent, String name) throws IOException {
    return store.list(parent.replaceFirst("/$", "")).stream()
        .anyMatch(other -> other.name().matches(name + "-[0-9]+"));
  }

  /**
   * Returns the first savepoint of a new job, in a store of its own.
   *
   * @param code the local files of the job's jars, by their paths in the store
   */
  static NewSavepoint first(
      URI root, BlobStore store, @Nullable String typed, Map<String, Path> code)
      throws IOException {
    if (!store.list("").isEmpty()) {
      throw new InspectException(root + " is not empty; --new-job needs a new directory");
    }
    String name = typed == null ? DEFAULT_NAME : typed;
    return new NewSavepoint(root, store, name, name + "-1", code);
  }

  /** Writes the savepoint, and returns its URI. After a failure, nothing of it is left. */
  String write(OpenState base, Map<String, StateEdit> edits, Workspace workspace)
      throws IOException {
    StoredMetadata original = base.metadata();
    // Creating this file fails if another import has chosen the same directory.
    try (BlobOutput marker = store.create(directory + "/" + StorePaths.IMPORT_MARKER)) {
      marker.write((base.found().checkpoint().directory() + "\n").getBytes(StandardCharsets.UTF_8));
    }
    try (TaskUploads uploads =
        new TaskUploads(store, directory, original.checkpoint(), workspace)) {
      List<OperatorReader> readers = base.operators(null);
      workspace.progress().begin("writing", OpenState.bytesOf(readers));
      List<SnapshotHandle> handles = new ArrayList<>();
      for (OperatorReader reader : readers) {
        for (int instance = 0; instance < reader.operator().tasks().size(); instance++) {
          handles.add(copy(reader, instance, edits.get(reader.operator().id()), uploads));
        }
      }
      for (Map.Entry<String, Path> jar : code.entrySet()) {
        try (BlobOutput out = store.create(jar.getKey())) {
          Files.copy(jar.getValue(), out);
        }
      }
      try (BlobOutput out = store.create(StorePaths.pending(directory))) {
        out.write(MetadataCodec.encode(metadata(original, handles)));
      }
      // COMMIT POINT: the savepoint can be read and restored from here on.
      store.publish(StorePaths.pending(directory), StorePaths.metadata(directory));
      return OpenState.uriOf(root, directory);
    } catch (IOException | RuntimeException e) {
      discard(e);
      throw e;
    }
  }

  private void discard(Exception failure) {
    try {
      store.deleteTree(directory);
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private static SnapshotHandle copy(
      OperatorReader reader, int instance, @Nullable StateEdit edit, TaskUploads uploads)
      throws IOException {
    OperatorReader.Task task = reader.task(instance);
    StoredOperator operator = reader.operator();
    return uploads.build(
        new TaskUploads.Task(
            operator.id(), instance, operator.tasks().size(), operator.keyGroups()),
        task.rows().operatorState(),
        out -> {
          byte[] end = {-1};
          copy(
              StoredRows.METADATA,
              task.rows().rows(StoredRows.METADATA, new byte[0], end, OperatorReader.MAX_ROW_BYTES),
              out);
          for (String state : task.schemas().keySet()) {
            if (edit == null || !edit.writes(state)) {
              copy(state, reader.storedRows(state, instance), out);
            }
          }
          if (edit != null) {
            edit.write(instance, out);
          }
        });
  }

  private static void copy(String family, RowCursor rows, SnapshotBuilder out) throws IOException {
    while (rows.next()) {
      out.put(family, rows.key(), rows.value());
    }
  }

  /** A restore that names only the job never chooses a checkpoint of the kind SAVEPOINT. */
  private StoredMetadata metadata(StoredMetadata original, List<SnapshotHandle> handles) {
    return new StoredMetadata(
        original.version(),
        original.clusterId(),
        original.job(),
        original.spec(),
        original.checkpoint(),
        original.attempt(),
        CheckpointKind.SAVEPOINT,
        original.requestedWallMillis(),
        handles,
        original.floors(),
        name,
        /* servesRestarts= */ false);
  }
}
