package io.cairn.storage.state.database;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.api.Serializers;
import io.cairn.api.TaskBlocks;
import io.cairn.storage.Seeds;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SealedBytes;
import io.cairn.storage.state.CompletenessCheck;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.keyed.BlockSeries;
import io.cairn.storage.state.operator.OperatorStateStore;
import io.cairn.storage.state.value.Inventory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompletenessCheckTest {
  private static final String ARRAY = "flink-operator-blocks";
  private static final int BLOCK_BYTES = 1 << 20;

  @TempDir private Path directory;
  private final StateResources resources = StateResources.ofDefaultSizes();
  private KeyedStateStore store;
  private TaskBlocks blocks;

  @BeforeEach
  void open() throws IOException {
    StateSettings settings = StateSettings.of(resources, 16, 0, 1).withSmallStateBytes(0);
    store = KeyedStateStore.open(directory.resolve("state"), settings);
    blocks = store.blocks(ARRAY, "flink-operator-state/1");
  }

  @AfterEach
  void close() {
    store.close();
    resources.close();
  }

  private Path snapshot() throws IOException {
    return store.snapshotLocal(directory.resolve("snapshot")).directory();
  }

  private static void assertLacks(String what, Path snapshot) {
    assertEquals(
        "incomplete snapshot of task t/0: it lacks "
            + what
            + "; use another checkpoint or savepoint",
        assertThrows(CorruptSnapshotException.class, () -> CompletenessCheck.check(snapshot, "t/0"))
            .getMessage());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aBlockThatTheTaskHasNotRemovedIsMissed(long lost) throws IOException {
    LongStream.rangeClosed(1, 3).forEach(number -> blocks.put("s", number, new byte[10]));
    store.existingDatabase().openFamily(ARRAY).deleteUncached(new BlockSeries("s", 0).row(lost));

    assertLacks("blocks of the state " + ARRAY, snapshot());
  }

  @Test
  void aSnapshotWithoutItsDatabaseOrItsOperatorStateIsNotTakenForAnEmptyOne() throws IOException {
    Path snapshot = snapshot();
    CompletenessCheck.check(snapshot, "t/0");

    StateDirectories.deleteAll(StateDirectories.database(snapshot));
    assertLacks("the state " + ARRAY, snapshot);
    Files.delete(snapshot.resolve(LocalSnapshot.TASK_STATE_FILE));
    assertLacks("its operator state", snapshot);
  }

  /**
   * Each letter is a block: the first one of a subtask (S) or of the control task (C), a full one
   * (F), a short one (s), or a lost one (-).
   */
  @ParameterizedTest
  @CsvSource({
    "S, true",
    "CFs, true",
    "--SF, true",
    "'', false",
    "-Fs, false",
    "S-s, false",
    "SsSs, false"
  })
  void theArrayOfAFlinkTaskIsCheckedWithoutAnInventory(String letters, boolean whole)
      throws IOException {
    for (int number = 0; number < letters.length(); number++) {
      char letter = letters.charAt(number);
      ByteBuffer block = ByteBuffer.allocate(letter == 's' ? 20_000 : BLOCK_BYTES);
      if (letter != '-') {
        block
            .put(letter == 'S' ? new byte[] {1} : new byte[0])
            .putInt(letter < 'a' && letter != 'F' ? 1 : 7);
        blocks.put("0", number, block.array());
      }
    }
    Path snapshot = flinkSnapshotOf070(List.of());

    if (whole) {
      CompletenessCheck.check(snapshot, "t/0");
    } else {
      assertLacks("the state of Flink's operators", snapshot);
    }
  }

  @Test
  void aFlinkTaskWithASmallArrayNeedsNoBlocks() throws IOException {
    Path snapshot = flinkSnapshotOf070(List.of(new byte[Integer.BYTES]));

    assertDoesNotThrow(() -> CompletenessCheck.check(snapshot, "t/0"));
  }

  private Path flinkSnapshotOf070(List<byte[]> small) throws IOException {
    OperatorStateStore state = store.operatorState();
    List<byte[]> mark = List.of(new byte[] {0, 0, 0, 1, 1});
    state.putList("list/flink-operator-mark", OperatorStateStore.Redistribution.UNION, mark);
    state.putList("list/flink-operator-state", OperatorStateStore.Redistribution.SPLIT, small);
    Path snapshot = snapshot();
    Files.delete(snapshot.resolve(Inventory.FILE));
    return snapshot;
  }

  @Test
  void theInventoryIsThatOfTheGoldenFile() throws IOException {
    blocks.put("s", 4, new byte[10]);
    blocks.put("s", 5, new byte[10]);
    var unused = store.value("v", Serializers.longs());
    byte[] written = Files.readAllBytes(snapshot().resolve(Inventory.FILE));

    String golden = Files.readString(Path.of("src/test/resources/golden/inventory-1.hex")).strip();
    assertEquals(golden, HexFormat.of().formatHex(written));
    assertEquals(
        Map.of(ARRAY, Map.of("s", new Inventory.Blocks(4, 5, 2)), "v", Map.of()),
        Inventory.parse(written, "t/0").states());
  }

  @Test
  void anyBodyOfAnInventoryIsReadOrCorrupt() throws IOException {
    blocks.put("s", 4, new byte[10]);
    byte[] file = Files.readAllBytes(snapshot().resolve(Inventory.FILE));
    Random random = Seeds.newRandom();
    for (int i = 0; i < 2_000; i++) {
      byte[] body = Arrays.copyOfRange(file, 8, file.length - Integer.BYTES - random.nextInt(2));
      body[random.nextInt(body.length)] = (byte) random.nextInt();
      try {
        Inventory read =
            Inventory.parse(SealedBytes.seal("CRNINVT1", out -> out.write(body)), "t/0");
        assertEquals(read, Inventory.parse(read.seal(), "t/0"));
      } catch (CorruptSnapshotException refused) {
        assertEquals(Inventory.FILE, refused.file());
      }
    }
  }
}
