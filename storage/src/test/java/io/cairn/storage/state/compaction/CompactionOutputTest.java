package io.cairn.storage.state.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows which files in the directory of a database are uploaded ahead, and which are deleted. */
class CompactionOutputTest {

  private static final int FILE_BYTES = 1000;

  @TempDir private Path directory;
  @TempDir private Path snapshots;

  @Test
  void replacedFilesAreDeletedOnlyAfterTheNextBarrier() throws IOException {
    SstFile old = new SstFile("1.sst", "v", 5, 3, 0, 0, false, new byte[0], new byte[0]);
    Path file = Files.write(directory.resolve(old.name()), new byte[3]);
    CompactionOutput output = new CompactionOutput(directory, List.of(old));
    output.barrier();
    output.observe(List.of());
    output.deleteUnused();
    assertTrue(Files.exists(file), "an iterator or a snapshot may still need the file");
    output.barrier();
    output.deleteUnused();
    assertFalse(Files.exists(file));
  }

  @Test
  void aReplacedFileFreesItsSpaceWhileItIsOpenButNotWhileASnapshotHasIt() throws IOException {
    SstFile old = new SstFile("1.sst", "v", 5, 3, 0, 0, false, new byte[0], new byte[0]);
    Path file = Files.write(directory.resolve(old.name()), new byte[3]);
    Path inSnapshot = Files.createLink(snapshots.resolve(old.name()), file);
    CompactionOutput output = new CompactionOutput(directory, List.of(old));
    try (FileChannel heldByRocksDb = FileChannel.open(file)) {
      output.observe(List.of());
      output.barrier();
      output.deleteUnused();
      assertEquals(3, Files.size(inSnapshot));
      assertEquals(Set.of(), snapshot(output), "a replaced file is not uploaded ahead");
      Files.delete(inSnapshot);
      output.barrier();
      output.deleteUnused();
      assertEquals(0, heldByRocksDb.size());
      assertFalse(Files.exists(file));
    }
  }

  @Test
  void filesThatSlowCompactionsCompleteTogetherGoIntoOneSnapshotEach() throws IOException {
    CompactionOutput output = new CompactionOutput(directory, List.of());
    List<String> names = List.of("1.sst", "2.sst", "3.sst");
    for (String name : names) {
      Files.write(directory.resolve(name), new byte[FILE_BYTES - 100]);
    }
    assertEquals(Set.of(), snapshot(output));
    for (String name : names) {
      complete(name);
    }
    assertEquals(1, snapshot(output).size());
    assertEquals(2 * FILE_BYTES, output.unfinishedBytes());
    assertEquals(2, snapshot(output).size());
    assertEquals(Set.copyOf(names), snapshot(output));
  }

  @Test
  void aSnapshotTakesAllFilesOfFastCompactions() throws IOException {
    CompactionOutput output = new CompactionOutput(directory, List.of());
    complete("1.sst");
    complete("2.sst");
    assertEquals(Set.of("1.sst", "2.sst"), snapshot(output));
  }

  private Set<String> snapshot(CompactionOutput output) throws IOException {
    return output.linkInto(Files.createTempDirectory(snapshots, "snapshot"), Set.of(), FILE_BYTES);
  }

  private void complete(String name) throws IOException {
    ByteBuffer file = ByteBuffer.allocate(FILE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    file.putLong(FILE_BYTES - Long.BYTES, CompactionOutput.SST_MAGIC);
    Files.write(directory.resolve(name), file.array());
  }
}
