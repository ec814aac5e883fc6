package io.cairn.coordinator.leader.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.store.JobJournal;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The simulator's walk "appends" runs journals in whole clusters. */
class JobJournalTest {
  private static final String JOURNALS = "jobs/1/journals";

  private final InMemoryBlobStore store = new InMemoryBlobStore();
  private final Scenario s = Scenario.running();
  private long nanos;
  private final JobJournal first = journal(1);

  private JobJournal journal(long term) {
    store.allowAppends();
    return new JobJournal(store, Scenario.JOB, term, () -> nanos);
  }

  private long pending(JobJournal journal) throws IOException {
    s.request(CheckpointKind.PERIODIC);
    CheckpointId id = s.job().lastCheckpoint();
    s.ack(id.value(), 0, 1, 2, 3);
    assertTrue(journal.append(s.job(), id, new byte[] {(byte) id.value()}));
    return id.value();
  }

  private void abort(long id) {
    s.elapse(s.job().policy().get(Setting.TIMEOUT_MILLIS));
    s.apply(
        new CheckpointEvent.AbortCheckpoint(
            Scenario.JOB,
            new CheckpointId(id),
            AbortReason.METADATA_FAILED,
            "",
            AbortCause.NO_TASK));
    assertNotNull(s.job().existing(new CheckpointId(id)).abort());
  }

  /** Returns the ids that a reader sees, each with a question mark if it is pending. */
  private List<String> seen() throws IOException {
    StoreReader reader = new StoreReader(store);
    List<String> seen = new ArrayList<>();
    for (StoreReader.Listed one : reader.list("jobs/1")) {
      assertArrayEquals(new byte[] {(byte) one.id()}, reader.bytes(one.directory()));
      boolean completed = reader.status(one.directory()) == StoreReader.Status.COMPLETED;
      seen.add(0, one.id() + (completed ? "" : "?"));
    }
    return seen;
  }

  @Test
  void whatAFormerLeaderAppendsLateBringsNothingBackAndDeletesNothing() throws IOException {
    s.complete(pending(first));
    long aborted = pending(first);
    JobState then = s.job();
    assertEquals(List.of("1", "2?"), seen());
    JobJournal second = journal(2);
    abort(aborted);
    second.recordEnded(s.job());
    assertEquals(List.of("1"), seen());
    pending(second);

    nanos += TimeUnit.HOURS.toNanos(1);
    assertTrue(first.append(then, new CheckpointId(aborted), new byte[] {2}));
    first.keepUp(then, true);

    assertEquals(List.of("1", "3?"), seen());
  }

  @Test
  void aNewFileReplacesTheOlderOnesAndOneThatWasDeletedFromOutside() throws IOException {
    s.complete(pending(first));
    nanos += TimeUnit.HOURS.toNanos(1);
    s.complete(pending(first));
    first.keepUp(s.job(), true);
    assertEquals(1, store.list(JOURNALS).size());
    assertEquals(List.of("1", "2?"), seen());

    store.deleteTree(JOURNALS);
    first.keepUp(s.job(), true);
    pending(first);

    assertEquals(List.of("2", "3?"), seen().subList(seen().size() - 2, seen().size()));
  }

  @Test
  void aJournalIsRetiredOnlyWhenNothingIsOnlyThere() throws IOException {
    s.complete(pending(first));
    long second = pending(first);
    first.retire(s.job(), Set.of(1L));
    assertEquals(List.of("1", "2?"), seen());
    abort(second);
    first.retire(s.job(), Set.of(1L));
    assertEquals(List.of(), store.paths());
    assertFalse(first.mayHaveFiles());
  }

  @Test
  void aJournalThatIsAheadOfTheLogIsKeptAsEvidence() throws IOException {
    s.complete(pending(first));
    ClusterState backup = s.state;
    new BlobOwnership(store).check(Scenario.running().state);
    abort(pending(first));
    first.recordEnded(s.job());
    assertThrows(
        IOException.class, () -> journal(2).retire(backup.existing(Scenario.JOB), Set.of(1L)));
    assertTrue(new NewerCheckpoints(store, () -> backup).evidence(Scenario.JOB).isPresent());
    assertEquals(
        Optional.empty(), new NewerCheckpoints(store, () -> s.state).evidence(Scenario.JOB));
  }

  @Test
  void anAppendThatIsCutOffDoesNotCountButDamageIsReported() throws IOException {
    s.complete(pending(first));
    pending(first);
    String path = store.paths().get(0);
    byte[] whole = store.read(path);
    for (int length = 4_096; length < 4_096 + 16 + 8 + 13 + 14; length++) {
      store.overwrite(path, Arrays.copyOf(whole, length));
      assertEquals(List.of("1?"), seen());
    }
    whole[4_096 + 20] ^= 1;
    store.overwrite(path, whole);
    assertTrue(assertThrows(IOException.class, this::seen).getMessage().contains(path));
  }

  @Test
  void aDamagedJournalDoesNoHarmOnceItHasBeenReplaced() throws IOException {
    s.complete(pending(first));
    String old = store.paths().get(0);
    nanos += TimeUnit.HOURS.toNanos(1);
    s.complete(pending(first));
    store.overwrite(old, new byte[100]);

    assertEquals(List.of("1", "2?"), seen());
    first.keepUp(s.job(), true);
    assertFalse(store.exists(old));
  }

  @Test
  void aDamagedJournalThatAloneHasTheNewestMetadataIsNotPassedOver() throws IOException {
    s.complete(pending(first));
    String old = store.paths().get(0);
    journal(2).recordEnded(s.job());
    store.overwrite(old, new byte[100]);

    assertTrue(assertThrows(IOException.class, this::seen).getMessage().contains(old));
  }

  @Test
  void theRecordsOfFormatLevel15AreRead() throws IOException {
    List<String> records =
        List.of(
            "43524e4a524e4c3100000016dc34bc98" + "00000000000000010000000000000001000000000101",
            "43524e4a524e4c3100000023d95b1519"
                + "0000000000000002000000000000000101000000000000000000000002000000000102");
    ByteBuffer file = ByteBuffer.allocate(2 * 4_096);
    for (int i = 0; i < records.size(); i++) {
      file.put(i * 4_096, HexFormat.of().parseHex(records.get(i)));
    }
    store.overwrite(JOURNALS + "/golden.open", file.array());
    assertEquals(List.of("1", "2?"), seen());
  }
}
