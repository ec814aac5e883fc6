package io.cairn.coordinator.leader.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.InlineBytes;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.storage.blob.AppendingStore;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the leader does about a segment that a checkpoint needs, and that may still be open. */
class OpenSegmentsTest {
  private static final SegmentPath SEGMENT = new SegmentPath("segments/1-1-a1-x.open.seg");
  private static final String PATH = StorePaths.segment(Scenario.JOB, SEGMENT);

  private final InMemoryBlobStore store = new InMemoryBlobStore();
  private final Scenario s = Scenario.running();
  private final List<String> asked = new ArrayList<>();
  private boolean closes = true;
  private final AbandonedSegments abandoned = new AbandonedSegments(closing());

  private BlobStore closing() {
    return (BlobStore)
        Proxy.newProxyInstance(
            AppendingStore.class.getClassLoader(),
            new Class<?>[] {AppendingStore.class},
            (proxy, method, arguments) -> asked.add((String) arguments[0]) && closes);
  }

  @BeforeEach
  void completeACheckpointInAnOpenSegment() {
    s.request(CheckpointKind.PERIODIC);
    SnapshotHandle handle =
        new SnapshotHandle(
            Optional.of(SEGMENT), 17, 100, 0, List.of(SEGMENT), 0, InlineBytes.EMPTY);
    List<Ack> acks =
        IntStream.range(0, 4).mapToObj(task -> new Ack(task, handle, SnapshotStats.NONE)).toList();
    s.apply(new CheckpointEvent.AckRun(Scenario.JOB, new Attempt(1), new CheckpointId(1), acks));
    s.complete(1);
  }

  @Test
  void theSegmentOfALivingWriterIsClosedOnlyWhenItIsTooOldAndUntilItIsClosed() {
    long due = AbandonedSegments.AFTER_AGE_MILLIS;
    closes = false;
    abandoned.look(s.state, 0);
    abandoned.look(s.state, due - 1);
    assertEquals(List.of(), asked);

    abandoned.look(s.state, due);
    abandoned.look(s.state, due + 1);
    assertEquals(List.of(PATH), asked);

    closes = true;
    abandoned.look(s.state, due + AbandonedSegments.AGAIN_MILLIS);
    abandoned.look(s.state, 10 * due);
    assertEquals(List.of(PATH, PATH), asked);
  }

  @Test
  void theSegmentOfAnEndedJobIsClosedSoon() {
    abandoned.look(s.state, 0);
    s.apply(new JobEvent.StopJob("r", Scenario.JOB, StopMode.CANCEL, "", ""));
    abandoned.look(s.state, 1_000);
    assertEquals(List.of(), asked);

    abandoned.look(s.state, 1_000 + AbandonedSegments.AFTER_ATTEMPT_MILLIS);
    assertEquals(List.of(PATH), asked);
  }

  @Test
  void aSegmentThatIsShorterThanTheCheckpointNeedsIsMissingUntilItIsWhole() throws IOException {
    CRC32C crc = new CRC32C();
    crc.update(new byte[100]);
    byte[] whole =
        ByteBuffer.allocate(117)
            .put("CRNSEG02".getBytes(StandardCharsets.US_ASCII))
            .put((byte) 2)
            .putInt(100)
            .putInt((int) crc.getValue())
            .array();
    MissingFiles files = new MissingFiles(store, new Random(1));

    assertEquals(Set.of(), missingWith(files, whole));
    assertEquals(Set.of(SEGMENT), missingWith(files, Arrays.copyOf(whole, 116)));
    assertEquals(Set.of(SEGMENT), missingWith(files, Arrays.copyOf(whole, 116)));
    assertEquals(Set.of(), missingWith(files, whole));
  }

  private Set<SegmentPath> missingWith(MissingFiles files, byte[] content) throws IOException {
    store.overwrite(PATH, content);
    files
        .find(s.state, StoreListing.read(store), s.state, new FileLosses.Round())
        .forEach(s::apply);
    return s.job().files().missing().all();
  }
}
