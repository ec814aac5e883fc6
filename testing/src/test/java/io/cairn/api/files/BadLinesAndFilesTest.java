package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.testing.FakeTaskContext.SplitState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** There is a way past every line and every file that a source cannot use. */
class BadLinesAndFilesTest {
  private static final String WAY_OUT = "cairn job bad-records 7 out-1 skip";

  @TempDir Path root;

  private FileReading<String> reading(Path directory) {
    LineParser<String> parser =
        line -> {
          if (line.equals("secret")) {
            throw new IllegalArgumentException("'secret' is no number");
          }
          return line.equals("null") ? null : line;
        };
    return new FileReading<>(directory.toUri(), new TextLines<>(parser, 0));
  }

  private static SourceRun of(String mode, FileReading<String> settings) {
    return mode.equals("tail")
        ? SourceRun.tailing(settings, false)
        : SourceRun.of(mode.equals("watch") ? settings.watch() : settings);
  }

  @ParameterizedTest
  @ValueSource(strings = {"once", "watch", "tail"})
  void aBadLineFailsTheTaskUntilAPersonSaysSkip(String mode) throws Exception {
    for (String bad : List.of("secret", SourceRun.UNTIMED, "x".repeat(17 << 20))) {
      Files.writeString(root.resolve("a.log"), "1\n" + bad + "\n2\n");
      try (SourceRun run = of(mode, reading(root))) {
        BrokenLineException failed =
            assertThrows(BrokenLineException.class, () -> run.start(1).run(7));
        assertTrue(failed.getMessage().endsWith(WAY_OUT), failed.getMessage());
        assertTrue(failed.withoutValues().matches(".*a.log(:2| at byte 2): .*" + WAY_OUT));
        assertFalse(failed.withoutValues().contains("secret"), failed.withoutValues());
        run.policy = Optional.of(BadRecordPolicy.skip());
        assertEquals(List.of("1", "2"), run.start(1).run(7).read);
      }
    }
  }

  @Test
  void aParserLeavesALineOutByReturningNull() throws Exception {
    Files.writeString(root.resolve("a.log"), "1\nnull\n2\n");
    try (SourceRun run = SourceRun.of(reading(root))) {
      assertEquals(List.of("1", "2"), run.start(1).run(1).read);
    }
  }

  @Test
  void theLimitOfAPersonReplacesThatOfTheJob() throws Exception {
    Files.writeString(root.resolve("a"), "secret\n".repeat(500) + SourceRun.UNTIMED + "\n1\n");
    try (SourceRun run =
        SourceRun.of(reading(root).onBadRecord(BadRecordPolicy.skip().upTo(Long.MAX_VALUE)))) {
      assertEquals(List.of("1"), run.start(1).run(1).read);
      run.policy = Optional.of(BadRecordPolicy.skip());
      BrokenLineException failed =
          assertThrows(BrokenLineException.class, () -> run.start(1).run(1));
      assertEquals(BadRecordPolicy.DEFAULT_LIMIT + 1, failed.lineNumber());
      assertTrue(failed.getMessage().endsWith("--limit N"), failed.getMessage());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFileThatIsDeletedOrReplacedBeforeItsCheckpointIsSkippedOnlyByAPerson(boolean replaced)
      throws Exception {
    Path file = Files.writeString(root.resolve("a"), "old\n".repeat(1_000));
    try (SourceRun run =
        SourceRun.of(
            reading(root).onBadRecord(BadRecordPolicy.skip().upTo(Long.MAX_VALUE)).watch())) {
      run.start(1).readSome();
      run.checkpoint();
      int kept = run.read.size();
      Files.delete(file);
      Files.writeString(replaced ? file : root.resolve("b"), "new\n".repeat(1_000));
      IOException failed = assertThrows(IOException.class, () -> run.start(1).run(7));
      assertTrue(
          failed.getMessage().endsWith("put it back; to go on without it: " + WAY_OUT),
          failed.getMessage());
      run.policy = Optional.of(BadRecordPolicy.skip());
      run.start(1).run(8);
      assertEquals("new".repeat(1_000), String.join("", run.read.subList(kept, run.read.size())));
      assertEquals(1, run.warned("the file is skipped from byte " + 4 * kept));
    }
  }

  @Test
  void aFileIsNotSkippedWhileItsDirectoryIsAway() throws Exception {
    Path inbox = Files.createDirectory(root.resolve("inbox"));
    Files.writeString(inbox.resolve("a"), "1\n".repeat(1_000));
    try (SourceRun run = SourceRun.of(reading(inbox).watch())) {
      run.policy = Optional.of(BadRecordPolicy.skip());
      run.start(1).readSome();
      run.checkpoint();
      Path away = Files.move(inbox, root.resolve("away"));
      run.start(1).run(20);
      assertEquals(SplitState.HOLDS, run.splitStates().get("files"));
      Files.move(away, inbox);
      assertEquals(1_000, run.run(2).read.size());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "watch, xz, compressed with xz",
    "watch, gz, gzip data is truncated",
    "tail, gz, gzip data is truncated"
  })
  void aFileThatCannotBeReadDoesNotBlockTheOthersForGood(String mode, String kind, String reason)
      throws Exception {
    Files.write(
        root.resolve("a.1." + kind),
        kind.equals("xz") ? HexFormat.of().parseHex("fd377a585a000004e6d6b446") : truncatedGzip());
    Files.writeString(root.resolve("b"), "good\n");
    try (SourceRun run = of(mode, reading(root))) {
      IOException failed = assertThrows(IOException.class, () -> run.start(1).run(8));
      assertTrue(failed.getMessage().contains(reason), failed.getMessage());
      assertTrue(failed.getMessage().endsWith(WAY_OUT), failed.getMessage());
      run.policy = Optional.of(BadRecordPolicy.skip());
      assertTrue(run.start(1).run(8).read.contains("good"));
      assertEquals(1, run.warned("the file is skipped from byte"));
    }
  }

  private static byte[] truncatedGzip() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      for (int i = 0; i < 5_000; i++) {
        out.write((i + "\n").getBytes(StandardCharsets.UTF_8));
      }
    }
    return Arrays.copyOf(bytes.toByteArray(), bytes.size() / 2);
  }
}
