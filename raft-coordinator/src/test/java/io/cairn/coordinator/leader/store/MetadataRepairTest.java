package io.cairn.coordinator.leader.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.admin.answer.ReplicaInfo.UnreadableFile;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.leader.WatchedReads;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.store.WholeFiles;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MetadataRepairTest {
  private static final CheckpointId ONE = new CheckpointId(1);
  private static final String FILE = "jobs/1/checkpoints/1/_metadata";

  private final InMemoryBlobStore store = new InMemoryBlobStore();
  private final WatchedReads watched = new WatchedReads(store);
  private final Scenario s = Scenario.running();
  private byte[] sound;

  @BeforeEach
  void completeACheckpoint() throws IOException {
    new BlobOwnership(store).check(s.state);
    s.request(CheckpointKind.PERIODIC);
    s.ack(1, 0, 1, 2, 3);
    sound = MetadataCodec.encode(s.state, Scenario.JOB, ONE);
    MetadataStamp stamp = MetadataCodec.stampOf(sound);
    s.apply(new CheckpointEvent.MetadataDurable(Scenario.JOB, ONE, stamp.length(), stamp.crc32c()));
  }

  private List<UnreadableFile> repair(ClusterState before) throws IOException {
    FileLosses.Round round = new FileLosses.Round();
    new MetadataRepair(watched.store(), () -> s.state)
        .run(before, StoreListing.read(watched.store()), round);
    FileLosses losses = new FileLosses();
    losses.endRound(round);
    return losses.of(s.state);
  }

  private List<UnreadableFile> loss(String why, boolean replaced) {
    return List.of(new UnreadableFile(s.job().spec().name(), why, "METADATA", replaced));
  }

  @Test
  void aDeletedFileIsWrittenAgainAndThenOnlyListed() throws IOException {
    assertEquals(loss(FileReads.missing(FILE), true), repair(s.state));
    assertArrayEquals(sound, WholeFiles.read(store, FILE));
    watched.opened.clear();
    assertEquals(List.of(), repair(s.state));
    assertEquals(List.of(FILE), watched.opened);
  }

  @Test
  void aDamagedFileIsReplaced() throws IOException {
    WholeFiles.write(store, FILE, new byte[sound.length]);
    assertEquals(loss(FileReads.damaged(FILE), true), repair(s.state));
    assertArrayEquals(sound, WholeFiles.read(store, FILE));
  }

  @Test
  void aForbiddenFileStaysIfItsReplacementIsForbiddenToo() throws IOException {
    WholeFiles.write(store, FILE, sound);
    watched.failures.put(FILE, new AccessDeniedException(FILE));
    watched.failures.put(FILE + ".pending", new AccessDeniedException(FILE));
    assertEquals(loss("the store denies access: " + FILE, false), repair(s.state));
    assertArrayEquals(sound, WholeFiles.read(store, FILE));
  }

  @Test
  void aFileThatIsNotPublishedYetIsNoLoss() throws IOException {
    WholeFiles.write(store, FILE + ".pending", sound);
    assertEquals(List.of(), repair(s.state));
    assertFalse(store.exists(FILE));
  }

  @Test
  void aCheckpointThatHasBeenSupersededIsLeftAlone() throws IOException {
    ClusterState before = s.state;
    s.request(CheckpointKind.PERIODIC);
    s.ack(2, 0, 1, 2, 3);
    s.complete(2);
    assertEquals(List.of(), repair(before));
    assertFalse(store.exists(FILE));
  }
}
