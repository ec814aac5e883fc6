package io.cairn.agent.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.cairn.agent.uploads.SnapshotId;
import io.cairn.protocol.v1.SnapshotHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalSnapshotsTest {

  private static final SnapshotId ID = new SnapshotId(7, 2, 31, 4);
  private static final SnapshotHandle HANDLE =
      SnapshotHandle.newBuilder().setInline(ByteString.copyFromUtf8("state")).build();

  @TempDir Path root;
  private LocalSnapshots snapshots;

  @BeforeEach
  void open() throws IOException {
    snapshots = LocalSnapshots.open(root);
  }

  @Test
  void whatTheJournalNamesIsThereAfterARestartWithItsHandle() throws IOException {
    Path directory = take(ID);
    snapshots.record(ID);
    snapshots.recordHandle(ID, HANDLE);
    Receipt found = LocalSnapshots.open(root).find(7, 31, 4).orElseThrow();
    assertEquals(new Receipt(ID, directory, Optional.of(HANDLE)), found);
  }

  @Test
  void whatItDoesNotNameIsDeletedAtTheNextStart() throws IOException {
    Path directory = take(ID);
    assertEquals(List.of(), LocalSnapshots.open(root).ofJob(7));
    assertFalse(Files.exists(directory));
  }

  @Test
  void aDamagedEntryDropsItsSnapshotAndNoOther() throws IOException {
    Path directory = take(ID);
    snapshots.record(ID);
    SnapshotId other = new SnapshotId(7, 2, 32, 4);
    take(other);
    snapshots.record(other);
    Path journal = directory.resolveSibling(directory.getFileName() + ".journal");
    byte[] bytes = Files.readAllBytes(journal);
    for (int i = 0; i < bytes.length; i++) {
      byte[] damaged = bytes.clone();
      damaged[i] ^= 0x40;
      Files.createDirectories(directory);
      Files.write(journal, damaged);
      assertEquals(List.of(other), LocalSnapshots.open(root).ofJob(7), "byte " + i);
      assertFalse(Files.exists(directory));
    }
  }

  @Test
  void aDeletedOneStaysDeletedThoughItsUploadEndsLate() throws IOException {
    Path directory = take(ID);
    snapshots.record(ID);
    snapshots.delete(ID);
    snapshots.recordHandle(ID, HANDLE);
    assertTrue(LocalSnapshots.open(root).find(7, 31, 4).isEmpty());
    assertFalse(Files.exists(directory));
  }

  private Path take(SnapshotId id) throws IOException {
    Path directory = snapshots.newDirectory(id);
    Files.createDirectory(directory);
    Files.writeString(directory.resolve("task-state"), "state");
    return directory;
  }
}
