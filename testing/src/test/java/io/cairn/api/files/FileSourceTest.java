package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.InputProgress;
import io.cairn.api.Poll;
import io.cairn.testing.FakeTaskContext;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class FileSourceTest {

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void eachLineBelongsToExactlyOneInstanceWhateverTheParallelism(long seed) throws Exception {
    Random random = new Random(seed);
    for (int round = 0; round < 20; round++) {
      List<String> lines = randomLines(random);
      boolean lastLacksEnd = random.nextBoolean();
      String end = random.nextBoolean() ? "\r\n" : "\n";
      URI file = write("header" + end + String.join(end, lines) + (lastLacksEnd ? "" : end));
      int parallelism = 1 + random.nextInt(9);
      List<String> read = new ArrayList<>();
      for (int instance = 0; instance < parallelism; instance++) {
        try (FileSource<String> source = source(file).headerLines(1).build()) {
          source.open(FakeTaskContext.of(instance, parallelism));
          drain(source, read);
        }
      }
      lines.removeIf(String::isEmpty);
      assertEquals(lines, read, "seed " + seed + " round " + round + " over " + parallelism);
    }
  }

  @Test
  void itSaysHowManyBytesAreLeftInAllPasses() throws Exception {
    URI file = write("0123456789\n".repeat(1_000));
    try (FileSource<String> source = source(file).repeat(3).build()) {
      source.open(new FakeTaskContext());
      assertEquals(new InputProgress(0, 33_000), source.inputProgress().orElseThrow());
      source.poll(record -> {});
      long read = 256 * 11;
      assertEquals(new InputProgress(read, 33_000 - read), source.inputProgress().orElseThrow());
      drain(source, new ArrayList<>());
      assertEquals(new InputProgress(33_000, 0), source.inputProgress().orElseThrow());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void whileTheStoreIsAwayItWaitsAndLosesNothing(long seed) throws Exception {
    Random random = new Random(seed);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 40_000; i++) {
      lines.add("line " + i);
    }
    URI file = write(String.join("\n", lines));
    AtomicBoolean begun = new AtomicBoolean();
    try (FileSource<String> source = source(file).build()) {
      source.open(UnsteadyContext.of(() -> begun.get() && random.nextInt(3) == 0));
      begun.set(true);
      List<String> read = new ArrayList<>();
      int waits = 0;
      for (Poll next = Poll.more(); next.state() != Poll.State.END; ) {
        next = source.poll(read::add);
        waits += next.state() == Poll.State.IDLE ? 1 : 0;
      }
      begun.set(false);
      assertEquals(lines, read, "seed " + seed);
      assertTrue(waits > 0, "it was away");
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void itGoesOnExactlyWhereASnapshotWasTaken(long seed) throws Exception {
    Random random = new Random(seed);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 5_000; i++) {
      lines.add("line " + i);
    }
    URI file = write(String.join("\n", lines));
    List<String> whole = new ArrayList<>();
    List<String> pieces = new ArrayList<>();
    for (int instance = 0; instance < 3; instance++) {
      try (FileSource<String> source = source(file).repeat(2).build()) {
        source.open(FakeTaskContext.of(instance, 3));
        drain(source, whole);
      }
      List<byte[]> position = null;
      boolean ended = false;
      while (!ended) {
        try (FileSource<String> source = source(file).repeat(2).build()) {
          source.open(FakeTaskContext.of(instance, 3).restoringSplits(position));
          for (int polls = random.nextInt(4); polls >= 0 && !ended; polls--) {
            ended = source.poll(pieces::add).state() == Poll.State.END;
          }
          position = source.splits();
          source.poll(record -> {}); // read after the snapshot, and lost with the attempt
        }
      }
    }
    assertEquals(10_000, whole.size());
    assertEquals(whole, pieces, "seed " + seed);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void atAnotherParallelismEachLineIsStillReadOnce(long seed) throws Exception {
    Random random = new Random(seed);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 4_000; i++) {
      lines.add("line " + i + "x".repeat(random.nextInt(20)));
    }
    URI file = write("header\n" + String.join("\n", lines));
    long passes = 1L + random.nextInt(3);
    List<String> read = new ArrayList<>();
    List<List<byte[]>> positions = null;
    boolean ended = false;
    for (int round = 0; !ended; round++) {
      int parallelism = round > 20 ? 1 : 1 + random.nextInt(6);
      List<byte[]> splits = new ArrayList<>();
      ended = true;
      for (int instance = 0; instance < parallelism; instance++) {
        try (FileSource<String> source = source(file).headerLines(1).repeat(passes).build()) {
          source.open(
              FakeTaskContext.of(instance, parallelism)
                  .restoringSplits(
                      positions == null ? null : dealt(positions, instance, parallelism)));
          boolean end = false;
          for (int polls = random.nextInt(6); (polls >= 0 || round > 20) && !end; polls--) {
            end = source.poll(read::add).state() == Poll.State.END;
          }
          ended &= end;
          splits.addAll(source.splits());
          source.poll(record -> {}); // lost with the attempt
        }
      }
      positions = List.of(splits);
    }
    List<String> expected = new ArrayList<>();
    for (int pass = 0; pass < passes; pass++) {
      expected.addAll(lines);
    }
    assertEquals(
        expected.stream().sorted().toList(), read.stream().sorted().toList(), "seed " + seed);
  }

  /** As the task state deals a list out. */
  private static List<byte[]> dealt(List<List<byte[]>> lists, int instance, int parallelism) {
    List<byte[]> all = lists.stream().flatMap(List::stream).toList();
    List<byte[]> mine = new ArrayList<>();
    for (int i = instance; i < all.size(); i += parallelism) {
      mine.add(all.get(i));
    }
    return mine;
  }

  @Test
  void aPositionOfCommit80786f0IsReadAndWrittenSo() {
    FileSplit split = new FileSplit(1, 200, 100, 400, 1000);
    String golden =
        "02000000000000000100000000000000c8000000000000006400000000000001900000" + "0000000003e8";
    assertEquals(split, FileSplit.decode(HexFormat.of().parseHex(golden)));
    assertEquals(golden, HexFormat.of().formatHex(split.encode()));
  }

  @Test
  void aPositionWithinABlockIsOfVersion3() {
    FileSplit split = new FileSplit(1, 200, 7, 100, 400, 1000, Fingerprint.UNKNOWN, "");
    String golden =
        "03000000000000000100000000000000c8000000000000006400000000000001900000"
            + "0000000003e80000000000000007";
    assertEquals(split, FileSplit.decode(HexFormat.of().parseHex(golden)));
    assertEquals(golden, HexFormat.of().formatHex(split.encode()));
  }

  @Test
  void aPositionInADirectoryIsOfVersion4() {
    FileSplit split = new FileSplit(1, 200, 7, 100, 400, 1000, Fingerprint.UNKNOWN, "é.csv");
    String golden =
        "04000000000000000100000000000000c8000000000000006400000000000001900000"
            + "0000000003e80000000000000007c3a92e637376";
    assertEquals(split, FileSplit.decode(HexFormat.of().parseHex(golden)));
    assertEquals(golden, HexFormat.of().formatHex(split.encode()));
  }

  @Test
  void aPositionWithAFingerprintIsOfVersion5() {
    FileSplit split = new FileSplit(1, 200, 7, 100, 400, 1000, 0x0102030405060708L, "é.csv");
    String golden =
        "05000000000000000100000000000000c8000000000000006400000000000001900000"
            + "0000000003e800000000000000070102030405060708c3a92e637376";
    assertEquals(split, FileSplit.decode(HexFormat.of().parseHex(golden)));
    assertEquals(golden, HexFormat.of().formatHex(split.encode()));
  }

  @Test
  void aPositionOfANewerReleaseIsNamedSo() {
    byte[] newer = new FileSplit(0, 1, 2, 0, 9, 9, Fingerprint.OF_NOTHING, "part").encode();
    newer[0]++;
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> FileSplit.decode(newer));
    assertTrue(refused.getMessage().contains("newer release of Cairn"), refused.getMessage());
  }

  @Test
  void whatOneInstanceHasLeftIsEnoughForSeveral() throws Exception {
    URI file = write("some line\n".repeat(5_000));
    try (FileSource<String> source = source(file).build()) {
      source.open(new FakeTaskContext());
      source.poll(record -> {});
      assertEquals(FileSplits.SPLITS, source.splits().size());
    }
  }

  @Test
  void aRestoredSourceAtItsEndStaysThere() throws Exception {
    URI file = write("a\nb\n");
    List<byte[]> position;
    try (FileSource<String> source = source(file).build()) {
      source.open(new FakeTaskContext());
      drain(source, new ArrayList<>());
      position = source.splits();
    }
    try (FileSource<String> source = source(file).build()) {
      source.open(new FakeTaskContext().restoringSplits(position));
      assertEquals(Poll.end(), source.poll(record -> {}));
    }
  }

  @Test
  void aBrokenLineFailsTheSourceWithItsNumberInTheFile() throws Exception {
    URI file = write("head\n1\n2\n3\n4\n5\nsix\n7\n");
    try (FileSource<Integer> source =
        FileSource.lines(file, Integer::parseInt).headerLines(1).build()) {
      source.open(FakeTaskContext.of(1, 2));
      BrokenLineException broken =
          assertThrows(BrokenLineException.class, () -> drain(source, new ArrayList<>()));
      assertEquals(7, broken.lineNumber());
      assertTrue(broken.getMessage().contains(file + ":7: bad record"), broken.getMessage());
    }
  }

  @Test
  void brokenLinesAreSkippedAndCountedIfThatIsThePolicy() throws Exception {
    URI file = write("1\ntwo\n3\nfour\n");
    try (FileSource<Integer> source =
        FileSource.lines(file, Integer::parseInt).onBadRecord(BadRecordPolicy.skip()).build()) {
      source.open(new FakeTaskContext());
      List<Integer> read = new ArrayList<>();
      drain(source, read);
      assertEquals(List.of(1, 3), read);
      assertEquals(2, source.brokenLines());
    }
  }

  @Test
  void anEmptyFileEndsAtOnce() throws Exception {
    try (FileSource<String> source = source(write("")).repeat(5).build()) {
      source.open(new FakeTaskContext());
      assertEquals(Poll.end(), source.poll(record -> {}));
    }
  }

  @Test
  void aFileThatHasGrownIsReadAsFarAsItWasAndAnotherOneIsRefused() throws Exception {
    URI file = write("a\nb\n");
    List<byte[]> position;
    try (FileSource<String> source = source(file).build()) {
      source.open(new FakeTaskContext());
      position = source.splits();
    }
    write("a\nb\nc\n");
    try (FileSource<String> source = source(file).build()) {
      source.open(new FakeTaskContext().restoringSplits(position));
      List<String> read = new ArrayList<>();
      drain(source, read);
      assertEquals(List.of("a", "b"), read);
    }
    for (String other : List.of("a\nB\nc\n", "a\n")) {
      write(other);
      try (FileSource<String> source = source(file).build()) {
        IOException changed =
            assertThrows(
                IOException.class,
                () -> source.open(new FakeTaskContext().restoringSplits(position)));
        assertTrue(changed.getMessage().contains("has changed"), changed.getMessage());
        assertTrue(changed.getMessage().contains("tail()"), changed.getMessage());
      }
    }
  }

  @Test
  void aRateSpreadsTheRecordsOverTime() {
    RecordRateLimit pace = new RecordRateLimit(1_000);
    long now = 0;
    int emitted = 0;
    while (now < 1_000_000_000L) {
      long wait = pace.waitNanos(now);
      if (wait > 0) {
        now += wait;
      } else {
        pace.emitted(now);
        emitted++;
      }
    }
    assertTrue(emitted >= 990 && emitted <= 1_010, "emitted " + emitted);
    assertEquals(0, pace.waitNanos(now + 500_000_000));
  }

  private static FileSourceSettings<String> source(URI file) {
    return FileSource.lines(file, line -> line);
  }

  private static <T> void drain(FileSource<T> source, List<T> into) throws Exception {
    while (source.poll(into::add).state() != Poll.State.END) {
      // the next lines
    }
  }

  private static List<String> randomLines(Random random) {
    List<String> lines = new ArrayList<>();
    for (int i = random.nextInt(60); i >= 0; i--) {
      lines.add("é".repeat(random.nextInt(random.nextInt(40) + 1)) + (i % 7 == 0 ? "" : i));
    }
    return lines;
  }

  private URI write(String text) throws IOException {
    Path file = directory.resolve("eine Datei (100%) für uns.txt");
    Files.writeString(file, text);
    return file.toUri();
  }
}
