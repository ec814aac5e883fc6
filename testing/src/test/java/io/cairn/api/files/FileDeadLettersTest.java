package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.DeadLetter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file source sends bad records to the job's dead-letter sink unless it is told otherwise. */
class FileDeadLettersTest {
  @TempDir Path root;

  private FileSourceSettings<String> lines(String content) throws IOException {
    Files.writeString(root.resolve("a.log"), content);
    return lines();
  }

  private FileSourceSettings<String> lines() {
    return FileSource.lines(
        root.toUri(),
        line -> {
          if (line.startsWith("bad")) {
            throw new IllegalArgumentException("no number");
          }
          return line;
        });
  }

  private static SourceRun readInJobWithSink(SourceRun run) throws Exception {
    try (run) {
      run.hasDeadLetterSink = true;
      return run.start(1).run(7);
    }
  }

  private static SourceRun readInJobWithSink(FileSourceSettings<String> lines) throws Exception {
    return readInJobWithSink(SourceRun.of(lines.reading()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"once", "watch", "tail"})
  void aBadLineBecomesADeadLetterWithItsFileAndByteOffset(String mode) throws Exception {
    FileReading<String> reading = lines("1\nbad\0\n" + SourceRun.UNTIMED + "\n2\n").reading();

    SourceRun run =
        readInJobWithSink(
            mode.equals("tail")
                ? SourceRun.tailing(reading, false)
                : SourceRun.of(mode.equals("watch") ? reading.watch() : reading));

    String file = root.toUri() + ": a.log";
    assertEquals(List.of("1", "2"), run.read);
    assertEquals(
        List.of(
            new DeadLetter(
                DeadLetter.Kind.BROKEN, "out-1", file + ", byte 2", "bad\uFFFD", "no number"),
            new DeadLetter(
                DeadLetter.Kind.BROKEN,
                "out-1",
                file + ", byte 7",
                SourceRun.UNTIMED,
                "its timestamp is missing")),
        run.deadLetters);
  }

  @Test
  void eachOfManyBadLinesInACompressedFileHasItsOwnPosition() throws Exception {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(root.resolve("a.gz")))) {
      out.write("bad\n".repeat(500).getBytes(StandardCharsets.UTF_8));
    }

    SourceRun run = readInJobWithSink(lines());

    assertEquals(500, run.deadLetters.stream().map(DeadLetter::position).distinct().count());
  }

  @Test
  void aChoiceForTheSourceComesBeforeTheJobsDeadLetterSink() throws Exception {
    FileSourceSettings<String> lines = lines("bad\nbad\n1\n");

    for (var strict :
        List.of(
            lines.onBadRecord(BadRecordPolicy.fail()).repeat(2),
            lines.onBadRecord(BadRecordPolicy.fail()),
            lines.onBadRecord(BadRecordPolicy.deadLetter().upTo(1)),
            lines.onBadRecord(BadRecordPolicy.skip().upTo(1)))) {
      assertThrows(BrokenLineException.class, () -> readInJobWithSink(strict));
    }
    SourceRun run =
        readInJobWithSink(
            lines.onBadRecord(BadRecordPolicy.fail()).onBadRecord(BadRecordPolicy.skip()));
    assertEquals(List.of("1"), run.read);
    assertEquals(List.of(), run.deadLetters);
  }

  @Test
  void aSourceThatIsToWriteDeadLettersDoesNotOpenInAJobWithoutASink() throws Exception {
    var lines = lines("1\n").onBadRecord(BadRecordPolicy.deadLetter());

    try (SourceRun run = SourceRun.of(lines.reading())) {
      Exception failure = assertThrows(IllegalArgumentException.class, () -> run.start(1));
      assertTrue(failure.getMessage().endsWith("add job.deadLetters(…)"), failure.getMessage());
    }
  }
}
