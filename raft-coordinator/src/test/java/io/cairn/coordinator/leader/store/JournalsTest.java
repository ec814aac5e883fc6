package io.cairn.coordinator.leader.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reads the journals that leaders of 0.7.0 have written, and deletes them. */
class JournalsTest {
  private static final String JOURNALS = "jobs/1/journals";

  /** Checkpoint 1 has the metadata {1}, and is undecided. */
  private static final String FIRST =
      "43524e4a524e4c3100000016dc34bc98" + "00000000000000010000000000000001000000000101";

  /** Checkpoint 1 has completed. Checkpoint 2 has the metadata {2}, and is undecided. */
  private static final String SECOND =
      "43524e4a524e4c3100000023d95b1519"
          + "0000000000000002000000000000000101000000000000000000000002000000000102";

  private static final int PAGE = 4_096;

  private final InMemoryBlobStore store = new InMemoryBlobStore();

  private byte[] write(String name, String... records) {
    ByteBuffer file = ByteBuffer.allocate(records.length * PAGE);
    for (int i = 0; i < records.length; i++) {
      file.put(i * PAGE, HexFormat.of().parseHex(records[i]));
    }
    store.allowAppends();
    store.overwrite(JOURNALS + "/" + name, file.array());
    return file.array();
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
  void theRecordsOfSeveralJournalsAddUpInAnyOrder() throws IOException {
    write("a.open", SECOND);
    write("b.open", FIRST);
    assertEquals(List.of("1", "2?"), seen());
    assertEquals(2, new StoreReader(store).lastKnownId("jobs/1"));
  }

  @Test
  void anAppendThatIsCutOffDoesNotCountButDamageIsReported() throws IOException {
    byte[] whole = write("a.open", FIRST, SECOND);
    assertEquals(List.of("1", "2?"), seen());
    for (int length = PAGE; length < PAGE + SECOND.length() / 2; length++) {
      store.overwrite(JOURNALS + "/a.open", Arrays.copyOf(whole, length));
      assertEquals(List.of("1?"), seen());
    }
    whole[PAGE + 20] ^= 1;
    store.overwrite(JOURNALS + "/a.open", whole);
    assertTrue(assertThrows(IOException.class, this::seen).getMessage().contains("a.open"));
  }

  @Test
  void aDamagedJournalIsPassedOverOnlyIfALaterOneHasTheNewestMetadata() throws IOException {
    store.overwrite(JOURNALS + "/a.open", new byte[100]);
    write("b.open", SECOND);
    assertTrue(assertThrows(IOException.class, this::seen).getMessage().contains("a.open"));
    write("b.open", FIRST, SECOND);
    assertEquals(List.of("1", "2?"), seen());
  }

  @Test
  void aJournalIsDeletedOnceEveryRetainedCheckpointHasItsFile() throws IOException {
    Scenario s = Scenario.running();
    s.request(CheckpointKind.PERIODIC);
    s.ack(1, 0, 1, 2, 3);
    s.complete(1);
    write("a.open", FIRST, SECOND);
    assertEquals(List.of(), OutdatedJournals.plan(store, s.state).delete());

    store.overwrite("jobs/1/checkpoints/1/_metadata", new byte[] {1});
    assertEquals(
        List.of(JOURNALS + "/a.open"),
        OutdatedJournals.plan(store, s.state).delete().stream()
            .map(OrphanPlan.Orphan::path)
            .toList());
  }
}
