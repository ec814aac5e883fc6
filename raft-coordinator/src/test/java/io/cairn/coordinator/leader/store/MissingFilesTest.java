package io.cairn.coordinator.leader.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.ReplicaInfo.UnreadableFile;
import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.leader.WatchedReads;
import io.cairn.coordinator.leader.duties.CheckpointDuties;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.store.SegmentCheck;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.storage.blob.BlobInput;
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
        new MissingFiles(store, new Random(1))
            .find(s.state, StoreListing.read(store), s.state, new FileLosses.Round());
    events.forEach(s::apply);
    assertTrue(events.size() <= 1, "one replaces the other");
    return events.isEmpty() ? null : ((CheckpointEvent.FilesMissing) events.get(0)).segments();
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
    reads.failures.put(
        path(segments.get(2)), StoreTrouble.ARCHIVED.marking(new IOException(archived)));
    MissingFiles files = new MissingFiles(reads.store(), new Random(1));
    FileLosses losses = new FileLosses();
    search(files, losses);
    String name = s.job().spec().name();
    assertEquals(Set.of(segments.get(2)), s.job().files().missing().all());
    assertEquals(List.of(new UnreadableFile(name, archived, "STATE", false)), of("STATE", losses));

    reads.failures.clear();
    for (int round = 0; round < FileLosses.REMEMBERED_ROUNDS; round++) {
      search(files, losses);
      assertEquals(0, s.job().files().missing().size());
      assertEquals(List.of(new UnreadableFile(name, archived, "STATE", true)), of("STATE", losses));
    }
    search(files, losses);
    assertEquals(List.of(), of("STATE", losses));
  }

  @Test
  void aLossIsRepairedWithoutWaitingForTheIntervalOrTheJitter() {
    long hour = 3_600_000;
    Scenario slow = Scenario.running(Scenario.policy(hour, hour).with(Setting.JITTER_MILLIS, hour));
    slow.request(CheckpointKind.PERIODIC);
    slow.ack(1, 0, 1, 2, 3);
    slow.complete(1);
    slow.sinceBatch = 2 * CheckpointDuties.MIN_RETRY_MILLIS;
    Event request =
        new CheckpointEvent.CheckpointRequest(Scenario.JOB, CheckpointKind.PERIODIC, "");
    assertFalse(slow.proposals().contains(request));
    slow.apply(new CheckpointEvent.FilesMissing(Scenario.JOB, segments));
    slow.sinceBatch = 2 * CheckpointDuties.MIN_RETRY_MILLIS;
    assertTrue(slow.proposals().contains(request));
  }

  @Test
  void aLostJarIsReportedWithoutAnEvent() throws IOException {
    FileLosses losses = new FileLosses();
    search(new MissingFiles(store, new Random(1)), losses);
    String why = FileReads.missing("jars/" + s.job().spec().jarSha256() + ".jar");
    assertEquals(
        List.of(new UnreadableFile(s.job().spec().name(), why, "CODE", false)), losses.of(s.state));
    assertEquals(0, s.job().files().missing().size());
  }

  @Test
  void theFilesAreReadWithoutAListingToo() throws IOException {
    damageAll();
    new MissingFiles(store, new Random(1))
        .find(s.state, StoreListing.expectedBy(s.state), s.state, new FileLosses.Round())
        .forEach(s::apply);
    assertEquals(Set.copyOf(segments), s.job().files().missing().all());
  }

  private void search(MissingFiles files, FileLosses losses) throws IOException {
    FileLosses.Round round = new FileLosses.Round();
    files.find(s.state, StoreListing.read(store), s.state, round).forEach(s::apply);
    losses.endRound(round);
  }

  private List<UnreadableFile> of(String kind, FileLosses losses) {
    return losses.of(s.state).stream().filter(file -> file.kind().equals(kind)).toList();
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
    assertTrue(isSound(segments.get(0)));
    for (int i = 0; i < sound.length; i++) {
      byte[] cut = Arrays.copyOf(sound, i);
      write(segments.get(0), cut);
      assertFalse(isSound(segments.get(0)), "cut at " + i);
    }
  }

  @Test
  void anEntryWhoseKindLooksLikeTheFooterIsNoticed() throws IOException {
    byte[] damaged = sound.clone();
    damaged["CRNSEG01".length()] = 'C';
    write(segments.get(0), damaged);
    assertFalse(isSound(segments.get(0)));
  }

  private boolean isSound(SegmentPath segment) throws IOException {
    try (BlobInput file = store.open(path(segment))) {
      return SegmentCheck.isSound(file);
    }
  }
}
