package io.cairn.coordinator.leader.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.checkpoints.ReservationRules;
import io.cairn.coordinator.store.FoundCheckpoint;
import io.cairn.coordinator.store.MetadataFiles;
import io.cairn.coordinator.store.SnapshotNeeds;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.AckRecord;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.SegmentVerifier;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.snapshot.UploadSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two agents upload with the shipped uploader, and the shipped reader says what the store has. */
class StoredAcksTest {
  private static final String JOB = "jobs/1";

  private final InMemoryBlobStore store = new InMemoryBlobStore();
  private final List<SegmentUploader> agents = new ArrayList<>();
  private final Map<Integer, StoredSnapshot> bases = new HashMap<>();
  private final Scenario s = Scenario.frequent();

  @BeforeEach
  void start() {
    for (int agent = 0; agent < 2; agent++) {
      agents.add(new SegmentUploader(store, UploadSettings.ofBytesPerSecond(0)));
      agents.get(agent).start();
    }
    store.overwrite(BlobOwnership.PATH, "cluster-1".getBytes(StandardCharsets.US_ASCII));
  }

  @AfterEach
  void stop() {
    agents.forEach(SegmentUploader::close);
  }

  /**
   * Uploads the next checkpoint's snapshots of one agent, which are all small enough to be inline.
   */
  private void upload(int agent) {
    JobState job = ReservationRules.withReservedBegun(s.state, s.job());
    CheckpointState open = job.existing(job.lastCheckpoint());
    long id = open.id().value();
    SortedMap<Integer, UploadRequest> requests = new TreeMap<>();
    for (int task : List.of(agent, agent + 2)) {
      LocalSnapshot local =
          LocalSnapshot.inMemory(
              Path.of("c" + id), Bytes.copyOf(new byte[] {(byte) id, (byte) task}));
      requests.put(
          task,
          new UploadRequest(
              JOB, id, 1, "a" + agent, "task", local, bases.get(task), UploadListener.NONE));
    }
    AckRecord.Head head =
        new AckRecord.Head(
            job.retained().stream().map(one -> one.id().value()).toList(),
            agent == 0
                ? Bytes.copyOf(MetadataCodec.template("cluster-1", job, open))
                : Bytes.EMPTY);
    agents
        .get(agent)
        .uploadWithAcks(requests, head, true)
        .forEach((task, result) -> bases.put(task, result.join()));
  }

  private void complete() {
    upload(0);
    upload(1);
    JobState job = ReservationRules.withReservedBegun(s.state, s.job());
    s.completeFromAcks(job.lastCheckpoint().value(), SnapshotStats.NONE);
  }

  /** Returns the ids that a reader sees, each with a question mark if it may not have completed. */
  private List<String> seen() throws IOException {
    StoreReader reader = new StoreReader(store);
    List<String> seen = new ArrayList<>();
    for (StoreReader.Listed one : reader.list(JOB)) {
      seen.add(
          0,
          one.id() + (reader.status(one.directory()) == StoreReader.Status.COMPLETED ? "" : "?"));
    }
    return seen;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachAgentWritesOnceAndTheStoreShowsOnlyWhatIsRetainedOrWhole(boolean appends)
      throws IOException {
    if (appends) {
      store.allowAppends();
    }
    for (int i = 0; i < 3; i++) {
      complete();
    }
    assertEquals(appends ? 2 : 6, store.list(JOB + "/segments").size());
    assertEquals(List.of("3", "4?"), seen());

    upload(1);
    assertEquals(List.of("4"), seen());
    assertEquals(5, new StoreReader(store).lastKnownId(JOB));
    upload(0);
    FoundCheckpoint point = new StoreReader(store).restorePoint(JOB);
    assertEquals(5, point.metadata().checkpoint().value());
    for (int task = 0; task < 4; task++) {
      StoredSnapshot found = SnapshotNeeds.of(point.metadata().handles().get(task));
      assertEquals(task >= 2, found.isInline());
      assertEquals(bases.get(task).indexCrc32c(), found.indexCrc32c());
      assertEquals(bases.get(task).inline(), found.inline());
    }
    for (BlobInfo segment : store.list(JOB + "/segments")) {
      assertTrue(new SegmentVerifier(store).verify(segment.path()) >= 3);
    }

    new MetadataFiles(store).mark(JOB, new GivenUp(new CheckpointId(5), new CheckpointId(5)));
    assertEquals(List.of("4"), seen());
    store.overwrite(JOB + "/checkpoints/6/_metadata", new byte[1]);
    assertEquals(List.of("6"), seen());
  }

  @Test
  void aLogThatMayBeOldLearnsOfAWholeCheckpointAndOnlyALaterOneProvesItOld() throws IOException {
    complete();
    ClusterState backup = s.state;
    upload(0);
    assertEquals(List.of(), new NewerCheckpoints(store, () -> backup).storedAcks());
    upload(1);
    NewerCheckpoints newer = new NewerCheckpoints(store, () -> backup);
    assertEquals(Optional.empty(), newer.evidence(Scenario.JOB));
    ClusterState learned = StateMachine.apply(backup, new Batch(0, 0, newer.storedAcks())).next();
    assertEquals(
        CheckpointStatus.COMMITTING,
        learned.existing(Scenario.JOB).existing(new CheckpointId(3)).status());

    s.completeFromAcks(3, SnapshotStats.NONE);
    upload(1);
    assertTrue(new NewerCheckpoints(store, () -> backup).evidence(Scenario.JOB).isPresent());
  }
}
