package io.cairn.chaos.faults.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.chaos.faults.Shell;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each fault of a disk is there, and goes away. */
class DiskTest {
  private static final byte[] BLOCK = new byte[8_192];

  @TempDir Path root;

  @Test
  void aFullDiskTakesNothingUntilThereIsRoom() throws Exception {
    needSmallDisk();
    try (SmallDisk disk = SmallDisk.create(root, 16)) {
      Path file = disk.path().resolve("file");
      assertTrue(disk.fill() > 1_000_000);
      IOException full = assertThrows(IOException.class, () -> Files.write(file, BLOCK));
      assertTrue(String.valueOf(full.getMessage()).contains("No space left"), full.toString());
      disk.free();
      Files.write(file, BLOCK);
      assertEquals(BLOCK.length, Files.size(file));
    }
  }

  @Test
  void aDiskThatFailsKeepsWhatWasSyncedAndLosesTheRest() throws Exception {
    needSmallDisk();
    try (SmallDisk disk = SmallDisk.create(root, 16)) {
      Path synced = disk.path().resolve("synced");
      Path late = disk.path().resolve("late");
      try (FileChannel out =
          FileChannel.open(synced, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        out.write(ByteBuffer.wrap(BLOCK));
        out.force(true);
      }
      Files.write(late, BLOCK);
      disk.fail();
      assertThrows(IOException.class, () -> Files.write(synced, BLOCK));
      disk.recover();
      assertArrayEquals(BLOCK, Files.readAllBytes(synced));
      assertFalse(Files.exists(late) && Files.size(late) > 0, "what was not synced is lost");
    }
  }

  @Test
  void aDiskRecoversWhileItsFailedFileSystemIsStillMountedElsewhere() throws Exception {
    needSmallDisk();
    Path elsewhere = Files.createDirectory(root.resolve("elsewhere"));
    try (SmallDisk disk = SmallDisk.create(root, 16)) {
      Path synced = Files.write(disk.path().resolve("synced"), BLOCK);
      disk.sync();
      Shell.run("mount", "--bind", disk.path().toString(), elsewhere.toString());
      try {
        disk.fail();
        disk.recover();
        assertArrayEquals(BLOCK, Files.readAllBytes(synced));
        assertEquals(BLOCK.length, Files.size(Files.write(disk.path().resolve("new"), BLOCK)));
      } finally {
        Shell.run("umount", elsewhere.toString());
      }
    }
  }

  private static void needSmallDisk() throws InterruptedException {
    assumeTrue(SmallDisk.missing().isEmpty(), () -> "skipped: " + whyMissing());
  }

  private static String whyMissing() {
    try {
      return SmallDisk.missing().orElse("");
    } catch (InterruptedException e) {
      return e.toString();
    }
  }

  @Test
  void aBitFlipsAndTheRestStays() throws Exception {
    Path file = root.resolve("file");
    Files.write(file, BLOCK);
    Damage.BIT_FLIP.inject(file, new Random(3));
    int bits = 0;
    for (byte value : Files.readAllBytes(file)) {
      bits += Integer.bitCount(value & 0xff);
    }
    assertEquals(1, bits);
    assertEquals(BLOCK.length, Files.size(file));
  }

  @Test
  void theEndIsCutOff() throws Exception {
    Path file = root.resolve("file");
    Files.write(file, BLOCK);
    Damage.TRUNCATION.inject(file, new Random(3));
    assertTrue(Files.size(file) < BLOCK.length * 2 / 3);
  }

  @Test
  void filesAreFoundByWhatTheyAre() throws Exception {
    for (String name :
        List.of(
            "raft/log/000004.log",
            "raft/log/LOG",
            "raft/vote",
            "raft/snapshot/snapshot_9/s",
            "snapshots/job-1/task-2/c3-a1/000007.sst")) {
      Files.createDirectories(root.resolve(name).getParent());
      Files.write(root.resolve(name), BLOCK);
    }
    assertEquals(List.of(root.resolve("raft/log/000004.log")), Damage.Target.RAFT_LOG.files(root));
    assertEquals(List.of(root.resolve("raft/vote")), Damage.Target.VOTE.files(root));
    assertEquals(1, Damage.Target.SNAPSHOT.files(root).size());
    assertEquals(1, Damage.Target.LOCAL_STATE.files(root).size());
  }
}
