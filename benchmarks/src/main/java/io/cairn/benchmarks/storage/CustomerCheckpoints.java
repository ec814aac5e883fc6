package io.cairn.benchmarks.storage;

import io.cairn.agent.Directories;
import io.cairn.api.KeyGroupRange;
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
import io.cairn.coordinator.store.StorePaths;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.snapshot.UploadSettings;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.SnapshotBuilder;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.keyed.TimedRows;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Two incremental checkpoints of a job that keeps a record and a timer for each customer. Between
 * them, one customer in a hundred changes.
 *
 * @param first the URI of the older checkpoint
 * @param bytes the size of the newer checkpoint's state
 */
record CustomerCheckpoints(String first, String second, long keys, long changedKeys, long bytes) {
  private static final int KEY_GROUPS = 128;
  private static final int TASKS = 2;
  private static final int TOKEN_BYTES = 200;

  /** What a customer takes in RocksDB's files, with its timer. */
  private static final int STORED_BYTES = 255;

  private static final int CHANGED_ONE_IN = 100;
  private static final long NOW_MILLIS = 1_700_000_000_000L;
  private static final String JOB = "jobs/1";

  /** The token is random, so that the state cannot be compressed much. */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  public record Customer(String name, long orders, double revenue, Instant last, byte[] token) {}

  /** Writes a state of about this size into a store. */
  static CustomerCheckpoints write(URI root, Path work, long bytes) throws Exception {
    long keys = bytes / STORED_BYTES;
    List<List<SnapshotHandle>> handles = List.of(new ArrayList<>(), new ArrayList<>());
    try (BlobStore store = BlobStores.open(root, Map.of());
        StateResources resources = StateResources.ofDefaultSizes();
        SegmentUploader uploader = new SegmentUploader(store, UploadSettings.ofBytesPerSecond(0))) {
      uploader.start();
      for (int task = 0; task < TASKS; task++) {
        StateSettings settings = StateSettings.of(resources, KEY_GROUPS, task, TASKS);
        try (KeyedStateStore state = KeyedStateStore.open(work.resolve("state"), settings)) {
          state.declareKeys(Serializers.longs().schema());
          ValueState<Customer> customers = state.value("customer", Serializers.of(Customer.class));
          TimedRows timers = state.timed("cairn.timers.clock");
          StoredSnapshot base = null;
          for (int id = 1; id <= handles.size(); id++) {
            fill(state, settings.range(), customers, id == 1 ? timers : null, keys);
            LocalSnapshot local = state.snapshotLocal(work.resolve("snapshot-" + id));
            var request =
                new UploadRequest(
                    JOB, id, 1, "a1", "customers/" + task, local, base, UploadListener.NONE);
            base = uploader.upload(request).get();
            handles.get(id - 1).add(handle(base));
            Directories.delete(local.directory());
          }
        }
        Directories.delete(work);
      }
      SnapshotHandle source = sourceWithoutState(work, resources);
      handles.forEach(ofCheckpoint -> ofCheckpoint.add(source));
      String directory = root.toString().replaceFirst("/$", "") + "/";
      return new CustomerCheckpoints(
          directory + publish(store, 1, handles.get(0)),
          directory + publish(store, 2, handles.get(1)),
          keys,
          (keys + CHANGED_ONE_IN - 1) / CHANGED_ONE_IN,
          handles.get(1).stream().mapToLong(SnapshotHandle::stateBytes).sum());
    }
  }

  private static SnapshotHandle sourceWithoutState(Path work, StateResources resources)
      throws IOException {
    StateSettings settings = StateSettings.of(resources, KEY_GROUPS, 0, 1);
    try (SnapshotBuilder empty = new SnapshotBuilder(work, settings, new TreeMap<>())) {
      byte[] file =
          Files.readAllBytes(empty.finish().directory().resolve(LocalSnapshot.TASK_STATE_FILE));
      return SnapshotHandle.inline(file, file.length);
    }
  }

  /** Writes all customers with their timers, or changes some of them if there are no timers. */
  private static void fill(
      KeyedStateStore state,
      KeyGroupRange own,
      ValueState<Customer> customers,
      @Nullable TimedRows timers,
      long keys) {
    SplittableRandom random = new SplittableRandom();
    for (long number = 0; number < keys; number += timers == null ? CHANGED_ONE_IN : 1) {
      byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
      if (own.contains(KeyGroups.ofKey(key, KEY_GROUPS))) {
        byte[] token = new byte[TOKEN_BYTES];
        random.nextBytes(token);
        state.setCurrentKey(key);
        Instant last = Instant.ofEpochMilli(NOW_MILLIS + number);
        customers.put(new Customer("customer " + number, random.nextInt(100), 9.5, last, token));
        if (timers != null) {
          timers.add(NOW_MILLIS + random.nextInt(86_400_000), "");
        }
      }
    }
  }

  private static SnapshotHandle handle(StoredSnapshot stored) {
    return new SnapshotHandle(
        Optional.of(new SegmentPath(stored.segment())),
        stored.indexOffset(),
        stored.indexLength(),
        stored.indexCrc32c(),
        stored.segments().stream().map(SegmentPath::new).toList(),
        stored.stateBytes(),
        InlineBytes.EMPTY);
  }

  private static String publish(BlobStore store, long id, List<SnapshotHandle> handles)
      throws IOException {
    JobGraph graph =
        new JobGraph(
            List.of(
                OperatorNode.of("customers", OperatorNode.Kind.SINK, TASKS),
                OperatorNode.of("orders", OperatorNode.Kind.SOURCE, 1)),
            List.of(new Edge("orders", "customers", Edge.Partitioning.HASH)),
            KEY_GROUPS);
    JobSettings policy = new JobSettings(1_000, 60_000, 0, 1, 3, 1_000);
    JobSpec spec = new JobSpec("shop", graph, "0".repeat(64), "Shop", new TreeMap<>(), policy);
    CheckpointId checkpoint = new CheckpointId(id);
    Attempt attempt = new Attempt(1);
    String directory = JOB + "/checkpoints/" + id;
    try (BlobOutput out = store.create(StorePaths.metadata(directory))) {
      out.write(
          MetadataCodec.encode(
              new StoredMetadata(
                  1,
                  "bench",
                  new JobId(1),
                  spec,
                  checkpoint,
                  attempt,
                  CheckpointKind.PERIODIC,
                  NOW_MILLIS,
                  handles,
                  new StoredMetadata.Floors(1, checkpoint, attempt, 0),
                  "",
                  /* servesRestarts= */ false)));
    }
    return directory;
  }
}
