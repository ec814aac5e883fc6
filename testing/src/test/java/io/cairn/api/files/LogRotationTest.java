package io.cairn.api.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Serializers;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.FakeTaskContext.SplitState;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs are rotated in the ways of real programs, and their directory goes away. */
@Tag("slow")
class LogRotationTest {
  @TempDir Path root;

  private Path logs;
  private SourceRun run;

  @BeforeEach
  void tail() throws IOException {
    logs = Files.createDirectory(root.resolve("logs"));
    run = SourceRun.tailing(reading(), false);
  }

  @AfterEach
  void close() throws Exception {
    run.close();
  }

  private FileReading<String> reading() {
    return new FileReading<>(logs.toUri(), new TextLines<>(line -> line, 0));
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(logs.resolve(name), text);
  }

  private void gzip(String name, byte[] content) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(logs.resolve(name)))) {
      out.write(content);
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 7", "3, 7", "2, 6", "3, 6"})
  void aDatedFileIsNoLogOfItsOwnWhileTheCurrentOneIsMissing(int parallelism, int levelAtFirst)
      throws Exception {
    run.formatLevel = levelAtFirst;
    write("app.log", "0\n");
    run.start(parallelism).run(3).checkpoint();
    run.formatLevel = 7;
    run.start(parallelism);
    for (int day = 1; day <= 4; day++) {
      Files.move(logs.resolve("app.log"), logs.resolve("app-2026-12-0" + day + ".log"));
      run.run(4).checkpoint();
      run.start(parallelism).run(4);
      write("app.log", day + "\n");
      run.run(4);
    }
    assertEquals(List.of("0", "1", "2", "3", "4"), run.read);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void datedFilesAreNotReadAgainWhenTheirLogAppears(int parallelism) throws Exception {
    write("app-2026-12-01.log", "1\n");
    write("app-2026-12-02.log", "2\n");
    run.start(parallelism).run(3);
    write("app.log", "3\n");
    run.run(3).checkpoint();
    assertEquals(List.of("1", "2", "3"), run.start(2).run(70).read);
  }

  @Test
  void theInstancesOfAnOlderReleaseKeepTheirLogs() throws Exception {
    for (int i = 1; i <= 4; i++) {
      write("server-" + i + ".log", i + "\n");
    }
    run.formatLevel = 6;
    run.start(2).run(3).checkpoint();
    run.formatLevel = 7;
    for (int parallelism : List.of(2, 2, 3, 1, 2)) {
      run.start(parallelism).run(3).checkpoint();
    }
    assertEquals(List.of("1", "2", "3", "4"), run.read.stream().sorted().toList());
  }

  @Test
  void theRuleByFamiliesIsStoredAsASlash() {
    FakeTaskContext context = FakeTaskContext.of(0, 2);
    new LogOwners(context, false).keep();
    assertEquals(List.of("/"), context.checkpoint().list("tailed-logs", Serializers.string()));
  }

  @ParameterizedTest
  @CsvSource({
    "app.log.1.xz, fd377a585a000004e6d6b4460a",
    "app.log.1.bz2, 425a68393141592653590a",
    "app.log.1.zip, 504b03041400000008000a",
    "app.log.1.gz, 04224d186440a70a"
  })
  void aFileThatCannotBeDecompressedIsLeftOutAndNamed(String name, String bytes) throws Exception {
    write("app.log", "1\n");
    run.start(1).run(2);
    Files.write(logs.resolve(name), HexFormat.of().parseHex(bytes));
    write("app.log", "2\n");
    assertEquals(List.of("1", "2"), run.run(70).read);
    assertEquals(1, run.warned(name + " is left out"));
    assertEquals(1, run.warned("app.log was deleted, truncated or moved away"));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  void theHolesOfCopytruncateAreSkipped(long seed) throws Exception {
    Random random = new Random(seed);
    List<String> written = new ArrayList<>();
    Path log = logs.resolve("app.log");
    try (RandomAccessFile program = new RandomAccessFile(log.toFile(), "rw");
        RandomAccessFile logrotate = new RandomAccessFile(log.toFile(), "rw")) {
      program.seek(seed == 1 ? 17 << 20 : 0);
      run.start(1);
      for (int day = 10; day < 17; day++) {
        for (int burst = 0; burst < 2; burst++) {
          for (int i = random.nextInt(random.nextBoolean() ? 5 : 600); i >= 0; i--) {
            written.add("line " + written.size());
            program.write((written.get(written.size() - 1) + "\n").getBytes(UTF_8));
          }
          pollSometimes(random);
        }
        Path copy = Files.copy(log, logs.resolve("app.log-202612" + day));
        pollSometimes(random);
        logrotate.setLength(0);
        if (random.nextBoolean()) {
          gzip(copy.getFileName() + ".gz", Files.readAllBytes(copy));
          Files.delete(copy);
        }
      }
    }
    run.run(70);
    assertEquals(
        written.stream().sorted().toList(), run.read.stream().sorted().toList(), "seed " + seed);
  }

  private void pollSometimes(Random random) throws Exception {
    switch (random.nextInt(5)) {
      case 0 -> run.run(1 + random.nextInt(7));
      case 1 -> run.readSome();
      case 2 -> run.run(1).checkpoint();
      case 3 -> run.start(1);
      default -> {}
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLogIsNotReadAgainAfterItsDiskWasAway(boolean mountPointStays) throws Exception {
    write("app.log", "1\n");
    run.start(1).run(2);
    assertEquals(SplitState.IDLE, run.splitStates().get("app.log"));
    Path away = Files.move(logs, root.resolve("away"));
    if (mountPointStays) {
      Files.createDirectory(logs);
    }
    run.run(700);
    if (!mountPointStays) {
      assertEquals(SplitState.HOLDS, run.splitStates().get("app.log"));
      assertTrue(run.trouble().orElseThrow().contains("the directory is missing"));
    }
    Files.deleteIfExists(logs);
    Files.move(away, logs);
    Files.writeString(logs.resolve("app.log"), "2\n", APPEND);
    assertEquals(List.of("1", "2"), run.run(3).read);
    assertEquals(Optional.empty(), run.trouble());
  }

  @Test
  void whoBeginsNowLeavesOutCompressedFilesAndAllBehindThem() throws Exception {
    gzip("app.log.1.gz", "older\n".getBytes(UTF_8));
    Path log = write("app.log", "old\n");
    try (SourceRun fromNow = SourceRun.tailing(reading(), true).start(1)) {
      Files.writeString(log, "new\n", APPEND);
      assertEquals(List.of("new"), fromNow.run(10).read);
    }
  }

  @Test
  void aBusyLogStarvesNoOther() throws Exception {
    write("a.log", ("a".repeat(999) + "\n").repeat(3_000));
    write("b.log", "b\n");
    int place = run.start(1).run(1).read.indexOf("b");
    assertTrue(place >= 0 && place < 2_000, "it is line " + place);
  }
}
