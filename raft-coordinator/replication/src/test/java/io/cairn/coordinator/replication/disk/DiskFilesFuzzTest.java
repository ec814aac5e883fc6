package io.cairn.coordinator.replication.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.cairn.encoding.format.NewerFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Whatever stands in the small files beside the Raft log, it is read, or it is refused as damaged
 * or as newer, with a message that names the file. The checksums are made right here.
 */
final class DiskFilesFuzzTest {
  private static final int SLOT_CHECKED_BYTES = 32;

  @FuzzTest(maxDuration = "2m")
  void aVoteIsReadOrDamaged(byte[] bytes) throws IOException {
    Path file = Files.createTempFile("fuzz", ".vote");
    try {
      vote(file, bytes);
      vote(file, withChecksum(bytes, bytes.length));
      vote(file, withChecksum(after("CRNVOTE1", bytes), 8 + bytes.length));
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private static void vote(Path file, byte[] content) throws IOException {
    Files.write(file, content);
    try {
      VoteFile.Vote read = VoteFile.read(file);
      VoteFile.write(file, read);
      assertEquals(read, VoteFile.read(file));
    } catch (DamageException | NewerFormatException refusal) {
      mustName(file, refusal);
    }
  }

  /** The input: of each slot what is under the checksum, where there is so much. */
  @FuzzTest(maxDuration = "2m")
  void aMarkIsReadOrDamaged(byte[] bytes) throws IOException, DamageException {
    Path file = Files.createTempFile("fuzz", ".mark");
    try {
      mark(file, bytes);
      byte[] slots = Arrays.copyOf(bytes, 2 * LogWatermark.SLOT_BYTES);
      mark(file, slots);
      for (int start = 0; start < slots.length; start += LogWatermark.SLOT_BYTES) {
        byte[] slot = Arrays.copyOfRange(slots, start, start + SLOT_CHECKED_BYTES);
        System.arraycopy(withChecksum(slot, SLOT_CHECKED_BYTES), 0, slots, start, slot.length + 4);
      }
      mark(file, slots);
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private static void mark(Path file, byte[] content) throws IOException, DamageException {
    Files.write(file, content);
    LogWatermark.Mark mark;
    try (LogWatermark read = LogWatermark.open(file)) {
      mark = read.mark();
      read.record(7, 3);
    } catch (DamageException | NewerFormatException refusal) {
      mustName(file, refusal);
      return;
    }
    try (LogWatermark again = LogWatermark.open(file)) {
      assertEquals(
          again.mark(),
          mark.sequence() + 1 == Long.MAX_VALUE
              ? mark
              : new LogWatermark.Mark(mark.sequence() + 1, 7, 3));
    }
  }

  @FuzzTest(maxDuration = "2m")
  void aTableOfASnapshotIsWholeOrDamaged(byte[] bytes) throws IOException {
    Path directory = Files.createTempDirectory("fuzz");
    Path file = directory.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
    try {
      table(directory, file, bytes);
      byte[] name = "jraft.LocalSnapshotPbMeta".getBytes(StandardCharsets.US_ASCII);
      ByteBuffer framed = ByteBuffer.allocate(4 + name.length + bytes.length);
      table(directory, file, framed.putInt(name.length).put(name).put(bytes).array());
    } finally {
      Files.deleteIfExists(file);
      Files.deleteIfExists(directory);
    }
  }

  private static void table(Path directory, Path file, byte[] content) throws IOException {
    Files.write(file, content);
    try {
      SnapshotTable.check(directory);
    } catch (DamageException damage) {
      mustName(file, damage);
    }
  }

  private static void mustName(Path file, Exception refusal) {
    assertTrue(String.valueOf(refusal.getMessage()).contains(file.toString()), refusal::getMessage);
  }

  private static byte[] after(String magic, byte[] bytes) {
    ByteBuffer all = ByteBuffer.allocate(magic.length() + bytes.length);
    return all.put(magic.getBytes(StandardCharsets.US_ASCII)).put(bytes).array();
  }

  private static byte[] withChecksum(byte[] bytes, int checked) {
    ByteBuffer all = ByteBuffer.allocate(bytes.length + Integer.BYTES).put(bytes);
    return all.putInt(AtomicFiles.crc(bytes, 0, checked)).array();
  }
}
