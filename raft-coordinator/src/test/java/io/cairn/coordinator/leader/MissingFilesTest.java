package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.snapshot.SegmentPath;
import io.cairn.coordinator.checkpoint.state.CheckpointKind;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MissingFilesTest {
  /** As an agent of commit 80786f0 wrote it. */
  private static final Path SEGMENT =
      Path.of("../storage/src/test/resources/golden/segment-v1.hex");

  private final InMemoryBlobStore store = new InMemoryBlobStore();
  private final Scenario s = Scenario.running();
  private List<SegmentPath> segments;
  private byte[] sound;

  @BeforeEach
  void completeACheckpoint() throws IOException {
    sound = HexFormat.of().parseHex(Files.readString(SEGMENT).replaceAll("\\s", ""));
    s.request(CheckpointKind.PERIODIC);
    s.ack(1, 0, 1, 2, 3);
    s.complete(1);
    var checkpoint = Objects.requireNonNull(s.job().checkpoint(new CheckpointId(1)));
    segments = List.copyOf(new TreeSet<>(checkpoint.segments().all()));
    for (SegmentPath segment : segments) {
      write(segment, sound);
    }
  }

  private void write(SegmentPath segment, byte[] bytes) throws IOException {
    store.delete(path(segment));
    try (BlobOutput out = store.create(path(segment))) {
      out.write(bytes);
    }
  }

  private static String path(SegmentPath segment) {
    return StorePaths.segment(Scenario.JOB, segment);
  }

  /** What the log is told in a round, and takes in. */
  private List<SegmentPath> found() throws IOException {
    List<Event> events =
        new MissingFiles(store, new Random(1)).find(s.state, StoreListing.read(store), s.state);
    events.forEach(s::apply);
    assertTrue(events.size() <= 1, "one replaces the other");
    return events.isEmpty() ? null : ((Event.FilesMissing) events.get(0)).segments();
  }

  @Test
  void aDeletedFileIsToldOnceAndAgainWhenItIsBack() throws IOException {
    assertEquals(null, found());
    store.delete(path(segments.get(1)));
    assertEquals(List.of(segments.get(1)), found());
    assertEquals(null, found());
    write(segments.get(1), sound);
    assertEquals(List.of(), found());
    store.deleteTree("jobs");
    assertEquals(segments, found());
  }

  @Test
  void aDamagedFileStaysFoundUntilItIsSound() throws IOException {
    damageAll();
    assertEquals(segments, found());
    assertEquals(null, found());
    write(segments.get(0), sound);
    assertEquals(segments.subList(1, 4), found());
  }

  @Test
  void aFileThatIsListedButUnreadableIsMissingWithItsCause() throws IOException {
    String archived = StoreTrouble.ARCHIVED.cause() + ": no";
    WatchedReads reads = new WatchedReads(store);
    reads.failures.put(path(segments.get(2)), new IOException(archived));
    MissingFiles files = new MissingFiles(reads.store(), new Random(1));
    files.find(s.state, StoreListing.read(store), s.state).forEach(s::apply);
    assertEquals(Set.of(segments.get(2)), s.job().files().missing().all());
    assertEquals(
        List.of(new ReplicaInfo.UnreadableFile(s.job().spec().name(), archived)),
        files.unreadable(s.state));
    reads.failures.clear();
    files.find(s.state, StoreListing.read(store), s.state).forEach(s::apply);
    assertEquals(0, s.job().files().missing().size());
    assertEquals(List.of(), files.unreadable(s.state));
  }

  @Test
  void aDamagedFileDoesNotHideOneThatIsGone() throws IOException {
    damageAll();
    store.delete(path(segments.get(0)));
    assertEquals(segments, found());
  }

  private void damageAll() throws IOException {
    byte[] damaged = sound.clone();
    damaged[damaged.length / 2] ^= 1;
    for (SegmentPath segment : segments) {
      write(segment, damaged);
    }
  }

  @Test
  void everyChangedByteOfItsContentIsNoticed() throws IOException {
    assertTrue(SegmentCheck.isSound(store, path(segments.get(0))));
    for (int i = 0; i < sound.length; i++) {
      byte[] cut = Arrays.copyOf(sound, i);
      write(segments.get(0), cut);
      assertFalse(SegmentCheck.isSound(store, path(segments.get(0))), "cut at " + i);
    }
  }
}
