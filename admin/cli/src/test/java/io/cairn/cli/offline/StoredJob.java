package io.cairn.cli.offline;

import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.InlineBytes;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.snapshot.UploadSettings;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Two incremental checkpoints of a job with a source and two keyed tasks, in a directory. */
final class StoredJob {
  static final String JOB_ROOT = "jobs/7";
  static final String DIRECTORY = JOB_ROOT + "/checkpoints/2";
  private static final int VALUE_BYTES = 64 << 10;

  private StoredJob() {}

  static void write(Path work, Path root, Random random) throws Exception {
    write(work, root, random, file -> true);
  }

  /** Writes the checkpoints, and uploads only some of their files. */
  static void write(Path work, Path root, Random random, Predicate<SnapshotFile> uploaded)
      throws Exception {
    StoredSnapshot[] last = new StoredSnapshot[2];
    try (StateResources resources = new StateResources(8 << 20, 8 << 20);
        BlobStore blobs = BlobStores.open(root.toUri(), Map.of());
        SegmentUploader uploader = new SegmentUploader(blobs, UploadSettings.ofBytesPerSecond(0))) {
      uploader.start();
      for (int task = 0; task < 2; task++) {
        StateSettings settings = StateSettings.of(resources, 128, 0, 1);
        try (KeyedStateStore store = KeyedStateStore.open(work.resolve("t" + task), settings)) {
          ValueState<byte[]> values = store.value("totals", Serializers.bytes());
          for (int checkpoint = 1; checkpoint <= 2; checkpoint++) {
            fill(store, values, random, checkpoint == 1 ? 60 : 20);
            Path directory = work.resolve("c" + checkpoint + "-" + task);
            List<SnapshotFile> files = store.snapshotLocal(directory).files();
            var local = new LocalSnapshot(directory, files.stream().filter(uploaded).toList());
            String name = "count/" + task;
            last[task] =
                uploader
                    .upload(
                        new UploadRequest(
                            JOB_ROOT,
                            checkpoint,
                            1,
                            "a1",
                            name,
                            local,
                            last[task],
                            UploadListener.NONE))
                    .get(60, TimeUnit.SECONDS);
          }
        }
      }
      byte[] source = source(work, resources);
      try (BlobOutput out = blobs.create(DIRECTORY + "/_metadata")) {
        out.write(metadata(source, List.of(last[0], last[1])));
      }
    }
  }

  /** What a source without keyed state has in its handle. */
  private static byte[] source(Path work, StateResources resources) throws IOException {
    StateSettings settings = StateSettings.of(resources, 128, 0, 1);
    try (KeyedStateStore store = KeyedStateStore.open(work.resolve("in"), settings)) {
      store.operatorState().put("position", new byte[] {7});
      Path directory = work.resolve("in-2");
      var unused = store.snapshotLocal(directory);
      return Files.readAllBytes(directory.resolve(LocalSnapshot.TASK_STATE_FILE));
    }
  }

  private static void fill(
      KeyedStateStore store, ValueState<byte[]> values, Random random, int keys) {
    for (int i = 0; i < keys; i++) {
      byte[] value = new byte[VALUE_BYTES];
      random.nextBytes(value);
      store.setCurrentKey(("key-" + i).getBytes(StandardCharsets.US_ASCII));
      values.put(value);
    }
  }

  private static byte[] metadata(byte[] source, List<StoredSnapshot> snapshots) {
    JobSpec spec =
        new JobSpec(
            "totals",
            new JobGraph(
                List.of(
                    OperatorNode.of("in", OperatorNode.Kind.SOURCE, 1),
                    OperatorNode.of("count", OperatorNode.Kind.SINK, 2)),
                List.of(new Edge("in", "count", Edge.Partitioning.HASH)),
                128),
            "0".repeat(64),
            "io.cairn.test.Job",
            new TreeMap<>(),
            new JobSettings(1_000, 60_000, 0, 1, 3, 1_000));
    List<SnapshotHandle> handles = new ArrayList<>();
    handles.add(SnapshotHandle.inline(source, source.length));
    for (StoredSnapshot stored : snapshots) {
      handles.add(
          new SnapshotHandle(
              Optional.of(new SegmentPath(stored.segment())),
              stored.indexOffset(),
              stored.indexLength(),
              stored.indexCrc32c(),
              stored.segments().stream().map(SegmentPath::new).toList(),
              stored.stateBytes(),
              InlineBytes.EMPTY));
    }
    CheckpointId checkpoint = new CheckpointId(2);
    Attempt attempt = new Attempt(1);
    return MetadataCodec.encode(
        new StoredMetadata(
            1,
            "cluster-1",
            new JobId(7),
            spec,
            checkpoint,
            attempt,
            CheckpointKind.PERIODIC,
            0,
            handles,
            new StoredMetadata.Floors(7, checkpoint, attempt, 0),
            "",
            /* servesRestarts= */ false));
  }
}
