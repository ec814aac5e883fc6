package io.cairn.formats.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.MemoryFiles;
import io.cairn.storage.blob.BlobInput;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RecordStartTest {
  private static final Syntax CSV = new Syntax(',', '"', '\0', '\n');
  private static final String[] SOUND = {"a", "", "\"b\"", "\"\"", "\"c\nd\"", "\"e\"\"f\"", "5\""};
  private static final String[] ANY = {"a", "\"", "\"\"", ",", "\n", " ", "\",\"", "\"\n", "\r\n"};

  @Test
  void whoeverBeginsInTheMiddleFindsTheRecordsOfWhoeverHasReadAll() throws Exception {
    for (long seed = 1; seed <= 2_000; seed++) {
      Random random = new Random(seed);
      StringBuilder text = new StringBuilder();
      for (int row = random.nextInt(8); row >= 0; row--) {
        for (int cell = random.nextInt(4); cell >= 0; cell--) {
          text.append(SOUND[random.nextInt(SOUND.length)]).append(cell == 0 ? "\n" : ",");
        }
      }
      assertFound(text.toString(), seed);
    }
  }

  @Test
  void aTextOfPiecesIsReadToItsEnd() throws Exception {
    for (long seed = 1; seed <= 5_000; seed++) {
      Random random = new Random(seed);
      StringBuilder text = new StringBuilder();
      for (int piece = random.nextInt(40); piece >= 0; piece--) {
        text.append(ANY[random.nextInt(ANY.length)]);
      }
      assertTrue(starts(MemoryFiles.of(text.toString())).last() == text.length(), "seed " + seed);
    }
  }

  private static void assertFound(String text, long seed) throws Exception {
    BlobInput bytes = MemoryFiles.of(text);
    TextEncoding form = TextEncoding.of(bytes, null);
    NavigableSet<Long> starts = starts(bytes);
    for (long offset = 0; offset <= text.length(); offset++) {
      assertEquals(
          starts.ceiling(offset),
          RecordStart.atOrAfter(bytes, form, CSV, 0, offset),
          "seed " + seed + " at " + offset + " of " + text);
    }
  }

  private static NavigableSet<Long> starts(BlobInput bytes) throws Exception {
    NavigableSet<Long> starts = new TreeSet<>();
    try (TextRecords records = new TextRecords(bytes, TextEncoding.of(bytes, null), CSV, 0)) {
      while (records.position() < bytes.length()) {
        starts.add(records.position());
        try {
          var unused = records.next();
        } catch (BrokenRecordException e) {
          assertTrue(records.position() > starts.last(), "it stands still");
        }
      }
      starts.add(records.position());
    }
    return starts;
  }
}
