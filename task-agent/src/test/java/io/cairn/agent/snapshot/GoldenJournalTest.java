package io.cairn.agent.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The local snapshots of an agent of commit 80786f0, with their journals. They are read for ever,
 * and never made again. At a savepoint task 1 left RocksDB's files in a directory; the others are
 * small and share a file. The next snapshot of task 1 was not uploaded yet.
 */
class GoldenJournalTest {
  private static final long JOB = 1;
  private static final long SAVEPOINT = 5;

  @TempDir private Path root;

  /** An agent deletes what it does not need, so it gets a copy. */
  private LocalSnapshots open() throws Exception {
    var url = GoldenJournalTest.class.getResource("/golden/snapshots-v1");
    Path golden = Path.of(Objects.requireNonNull(url).toURI());
    try (Stream<Path> all = Files.walk(golden)) {
      for (Path from : all.filter(Files::isRegularFile).toList()) {
        Path to = root.resolve(golden.relativize(from).toString());
        Files.createDirectories(to.getParent());
        Files.copy(from, to);
      }
    }
    return LocalSnapshots.open(root);
  }

  @Test
  void everySnapshotIsFoundWholeWithItsHandle() throws Exception {
    LocalSnapshots snapshots = open();
    assertEquals(5, snapshots.ofJob(JOB).size());
    for (int task = 0; task < 4; task++) {
      Receipt entry = snapshots.find(JOB, SAVEPOINT, task).orElseThrow();
      boolean counts = task == 1 || task == 2;
      assertEquals(counts, entry.handle().isPresent(), "a handle with the state is not noted");
      assertEquals(task != 1, entry.snapshot().isInMemory());
      assertWhole(entry.snapshot());
    }
    Receipt waits = snapshots.find(JOB, SAVEPOINT + 1, 1).orElseThrow();
    assertEquals(Optional.empty(), waits.handle());
    assertWhole(waits.snapshot());
  }

  private static void assertWhole(LocalSnapshot snapshot) throws IOException {
    assertFalse(snapshot.files().isEmpty());
    if (snapshot.isInMemory()) {
      return; // its record has a checksum
    }
    for (SnapshotFile file : snapshot.files()) {
      assertEquals(
          file,
          LocalSnapshot.describe(
              snapshot.directory(), file.name(), file.writer(), file.immutable()));
    }
  }
}
