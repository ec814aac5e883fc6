package io.cairn.coordinator.replication.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogWatermarkTest {
  @TempDir Path root;

  private static void flip(Path file, long offset) throws Exception {
    try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
      access.seek(offset);
      int old = access.read();
      access.seek(offset);
      access.write(old ^ 1);
    }
  }

  private Path marked(long... indexes) throws Exception {
    Path file = root.resolve("mark");
    LogWatermark.create(file);
    try (LogWatermark mark = LogWatermark.open(file)) {
      for (long index : indexes) {
        mark.record(index, 1);
      }
    }
    return file;
  }

  private static long read(Path file) throws Exception {
    try (LogWatermark mark = LogWatermark.open(file)) {
      return mark.mark().index();
    }
  }

  @Test
  void theLastMarkWrittenCountsEvenWhenItIsLower() throws Exception {
    assertEquals(0, read(marked()));
    assertEquals(7, read(marked(5, 6, 7)));
    Path file = marked(5, 6, 7);
    try (LogWatermark mark = LogWatermark.open(file)) {
      mark.lower(3, 1);
    }
    assertEquals(3, read(file));
  }

  @Test
  void aTornSlotLeavesTheOtherAndTwoAreDamage() throws Exception {
    Path file = marked(5, 6, 7); // sequence 3: the second slot; 2: the first
    flip(file, LogWatermark.SLOT_BYTES + 20);
    assertEquals(6, read(file));
    flip(file, 20);
    assertThrows(DamageException.class, () -> read(file));
  }

  @Test
  void aFileCutShortIsDamage() throws Exception {
    Path file = marked(5);
    Files.write(file, new byte[0]);
    assertThrows(DamageException.class, () -> read(file));
  }

  /** Of commit 80786f0: the magic, three numbers of 8 bytes, and their checksum. */
  @Test
  void aMarkAndAVoteAsTheyWereFirstWrittenAreRead() throws Exception {
    Path file = root.resolve("golden");
    byte[] slots = new byte[2 * LogWatermark.SLOT_BYTES];
    byte[] second =
        HexFormat.of()
            .parseHex("43524e4d41524b31000000000000000200000000000000060000000000000002abf2cedc");
    byte[] first =
        HexFormat.of()
            .parseHex("43524e4d41524b31000000000000000100000000000000050000000000000001412055e0");
    System.arraycopy(second, 0, slots, 0, second.length);
    System.arraycopy(first, 0, slots, LogWatermark.SLOT_BYTES, first.length);
    Files.write(file, slots);
    try (LogWatermark mark = LogWatermark.open(file)) {
      assertEquals(new LogWatermark.Mark(2, 6, 2), mark.mark());
    }
    String vote = "43524e564f54453100000000000000073132372e302e302e313a37313031aa4ca84e";
    Files.write(file, HexFormat.of().parseHex(vote));
    assertEquals(new VoteFile.Vote(7, "127.0.0.1:7101"), VoteFile.read(file));
  }

  @Test
  void aVoteIsReadAsWrittenOrRefused() throws Exception {
    Path file = root.resolve("vote");
    VoteFile.Vote vote = new VoteFile.Vote(7, "127.0.0.1:7101");
    VoteFile.write(file, vote);
    assertEquals(vote, VoteFile.read(file));
    for (long at = 0; at < Files.size(file); at++) {
      flip(file, at);
      assertThrows(DamageException.class, () -> VoteFile.read(file), "byte " + at);
      flip(file, at);
    }
    assertEquals(vote, VoteFile.read(file));
  }
}
