package io.cairn.api.files;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Serializers;
import io.cairn.api.SinceLevel;
import io.cairn.testing.FakeTaskContext.SplitState;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A watched directory goes away, and its files are replaced, extended and renamed. */
@Tag("slow")
class WatchedChangesTest {
  private static final int ELEVEN_MINUTES = 660;

  @TempDir Path root;

  private Path inbox;
  private SourceRun run;
  private long time = 1_000_000;

  @BeforeEach
  void watch() throws IOException {
    inbox = Files.createDirectory(root.resolve("inbox"));
    run = SourceRun.of(FileSource.lines(inbox.toUri(), line -> line).watch().timeGoesOn());
  }

  @AfterEach
  void close() throws Exception {
    run.close();
  }

  private Path write(String name, String text) throws IOException {
    return touch(Files.writeString(inbox.resolve(name), text));
  }

  private Path touch(Path file) throws IOException {
    time += 1_000;
    return Files.setLastModifiedTime(file, FileTime.fromMillis(time));
  }

  @Test
  void aMissingDirectoryIsAnOutageThatHoldsTheWatermarkAndLosesNoPosition() throws Exception {
    write("a", "1\n");
    run.start(1).run(7).checkpoint();
    assertEquals(SplitState.IDLE, run.splitStates().get("files"));
    Path away = Files.move(inbox, root.resolve("away"));
    run.run(ELEVEN_MINUTES).start(1).run(ELEVEN_MINUTES);
    assertEquals(SplitState.HOLDS, run.splitStates().get("files"));
    assertTrue(run.trouble().orElseThrow().contains("the directory is missing"));
    Files.move(away, inbox);
    write("b", "2\n");
    run.run(8);
    assertEquals(List.of("1", "2"), run.read);
    assertEquals(Optional.empty(), run.trouble());
    assertEquals(SplitState.IDLE, run.splitStates().get("files"));
  }

  @Test
  void theFilesOfADiskAreNotNewWhenItIsMountedAgain() throws Exception {
    write("a", "1\n");
    run.start(2).run(7);
    Path disk = Files.move(inbox, root.resolve("disk"));
    Files.createDirectory(inbox);
    write("on the mount point", "2\n");
    run.run(ELEVEN_MINUTES).checkpoint();
    Files.move(inbox, root.resolve("hidden"));
    Files.move(disk, inbox);
    run.start(3).run(8);
    assertEquals(List.of("1", "2"), run.read);
  }

  @ParameterizedTest
  @ValueSource(strings = {"order 2\n", "x\n", "a longer order\n"})
  void anotherFileOfAKnownNameIsReadAlsoIfItCameWhileTheJobWasDown(String text) throws Exception {
    write("export", "order 1\n");
    run.start(1).run(7).checkpoint();
    Files.delete(inbox.resolve("export"));
    run.run(15);
    write("export", text);
    assertEquals(List.of("order 1", text.strip()), run.run(7).read);
    assertEquals(0, run.warned("export"));
    assertEquals(List.of("order 1", text.strip()), run.start(2).run(7).read);
    assertEquals(1, run.warned("export was replaced"));
  }

  @Test
  void theSameContentIsNewOnlyAfterItsNameWasGoneForLong() throws Exception {
    Path file = write("a", "1\n");
    run.start(1).run(7);
    touch(file);
    assertEquals(List.of("1"), run.run(20).read);
    assertEquals(1, run.warned("a was written again"));
    Files.delete(file);
    run.run(ELEVEN_MINUTES);
    write("a", "1\n");
    assertEquals(List.of("1", "1"), run.run(7).read);
    assertEquals(1, run.warned("is read as a new file"));
  }

  @Test
  void whatASlowWriterAddsIsRead() throws Exception {
    Path file = write("a", "");
    run.start(1).run(7);
    Files.writeString(file, "1\n", APPEND);
    run.run(7);
    Files.writeString(file, "2\n", APPEND);
    assertEquals(List.of("1", "2"), run.run(7).read);
    assertEquals(1, run.warned("a has grown from 2 to 4 bytes"));
  }

  @Test
  void aWriterMayStallInTheMiddleOfALineAlsoDuringARescale() throws Exception {
    Path file = write("a", "1\n12");
    assertEquals(List.of("1"), run.start(1).run(7).read);
    run.checkpoint();
    assertEquals(List.of("1"), run.start(3).run(500).read);

    touch(Files.writeString(file, "5000\n3\n", APPEND));
    assertEquals(List.of("1", "125000", "3"), run.run(7).read);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100_000})
  void aLastLineWithoutABreakIsReadAfterTenQuietMinutes(int length) throws Exception {
    String last = "x".repeat(length);
    write("a", "1\r\n" + last);
    write("b", "only");
    assertEquals(List.of("1"), run.start(1).run(590).read);
    assertEquals(SplitState.HOLDS, run.splitStates().get("files"));

    assertEquals(List.of("1", last, "only"), run.run(20).read);
    assertEquals(0, run.warned("has grown"));
    assertEquals(3, run.run(ELEVEN_MINUTES).read.size());
  }

  @Test
  void aFileThatIsRemovedWhileItsLastLineWaitsFailsTheTask() throws Exception {
    Path file = write("a", "1\n2");
    run.start(1).run(7);
    Files.delete(file);

    Exception failure = assertThrows(Exception.class, () -> run.run(20));
    assertTrue(failure.getMessage().contains("a is gone"), failure.getMessage());
    assertEquals(List.of("1"), run.read);
  }

  @Test
  void aFileThatIsRenamedWhileItsLastLineWaitsIsReadOnce() throws Exception {
    Path file = write("a", "1\n2");
    run.start(1).run(7);
    Files.move(file, inbox.resolve("b"));
    assertEquals(List.of("1", "2"), run.run(ELEVEN_MINUTES).read);
  }

  @Test
  void aFileThatIsFilledAtItsFullLengthIsNotCompleteMeanwhile() throws Exception {
    write("a", "\0\0\0\0");
    run.start(1).run(4);
    write("a", "1\n\0\0");
    run.run(4);
    assertEquals(SplitState.HOLDS, run.splitStates().get("files"));
    write("a", "1\n2\n");
    assertEquals(List.of("1", "2"), run.run(7).read);
  }

  @Test
  void aRenamedFileIsNotReadAgainAndASubdirectoryIsNamed() throws Exception {
    Path file = write("a.csv", "1\n");
    Files.createDirectory(inbox.resolve("2026"));
    run.start(1).run(7);
    Files.move(file, inbox.resolve("a.csv.done"));
    assertEquals(List.of("1"), run.run(20).read);
    assertEquals(1, run.warned("a.csv.done was read under the name a.csv"));
    assertEquals(1, run.warned("2026 is a directory"));
  }

  @Test
  void aDeletedFileIsForgottenWhenManyOthersHaveCome() throws Exception {
    Path file = write("first", "1\n");
    run.start(1).run(7);
    Path away = Files.move(file, root.resolve("first"));
    run.run(ELEVEN_MINUTES);
    for (int i = 0; i < TakenFiles.LATER_FILES; i++) {
      write("later " + i, "x\n");
    }
    run.run(7).read.clear();
    Files.move(away, file);
    assertEquals(List.of("1"), run.run(7).read);
  }

  @Test
  void aCheckpointWithoutVersionsIsContinued() throws Exception {
    write("a", "1\n");
    run.formatLevel = SinceLevel.FILE_VERSIONS - 1;
    run.start(1).run(7).checkpoint();
    run.formatLevel = SinceLevel.FILE_VERSIONS;
    assertEquals(List.of("1"), run.start(1).run(7).read);
    Files.delete(inbox.resolve("a"));
    run.run(2);
    write("a", "2\n");
    assertEquals(List.of("1", "2"), run.run(7).read);
  }

  @Test
  void aVersionIsStoredSo() throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Serializers.records(FileVersion.class)
        .write(new FileVersion(2, 3, 4, 5), new DataOutputStream(bytes));
    assertEquals(
        "04" + "0000000000000002" + "0000000000000003" + "0000000000000004" + "00000005",
        HexFormat.of().formatHex(bytes.toByteArray()));
  }
}
