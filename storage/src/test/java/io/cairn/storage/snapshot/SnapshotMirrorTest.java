package io.cairn.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotMirrorTest {
  private static final String ROOT = "jobs/7";
  private static final UUID WRITER = new UUID(1, 1);

  @TempDir Path directory;

  private final InMemoryBlobStore blobs = new InMemoryBlobStore();
  private final SegmentUploader uploader =
      new SegmentUploader(blobs, UploadSettings.ofBytesPerSecond(0));
  private SnapshotMirror mirror;
  private int made;

  @BeforeEach
  void start() {
    uploader.start();
    mirror = new SnapshotMirror(blobs, directory.resolve("mirror"));
  }

  @AfterEach
  void stop() {
    uploader.close();
    blobs.close();
  }

  /** Writes a snapshot with one immutable file of the given length for each number. */
  private LocalSnapshot snapshot(UUID writer, int length, int... numbers) throws IOException {
    Path at = Files.createDirectories(directory.resolve("snapshot-" + ++made + "/db")).getParent();
    Files.write(at.resolve(LocalSnapshot.TASK_STATE_FILE), new byte[10]);
    List<SnapshotFile> files = new ArrayList<>();
    files.add(LocalSnapshot.describe(at, LocalSnapshot.TASK_STATE_FILE, writer, false));
    for (int number : numbers) {
      byte[] content = new byte[length];
      Arrays.fill(content, (byte) (number + writer.getLeastSignificantBits()));
      Files.write(at.resolve("db/" + number + ".sst"), content);
      files.add(LocalSnapshot.describe(at, "db/" + number + ".sst", writer, true));
    }
    LocalSnapshot local = new LocalSnapshot(at, files);
    local.writeList();
    return local;
  }

  private StoredSnapshot upload(LocalSnapshot local) throws Exception {
    return uploader
        .upload(
            new UploadRequest(ROOT, ++made, 1, "a1", "count/0", local, null, UploadListener.NONE))
        .get(60, TimeUnit.SECONDS);
  }

  private SnapshotMirror.Progress advance(StoredSnapshot stored) throws IOException {
    return mirror.advance(ROOT, "count/0", stored, LocalFiles.NONE);
  }

  /** Restores a snapshot and compares it. Returns the bytes of immutable files downloaded. */
  private long restore(LocalSnapshot expected, StoredSnapshot stored, LocalFiles nearby)
      throws IOException {
    Path target = directory.resolve("restored-" + ++made);
    RestoreResult result =
        new SnapshotRestore(blobs)
            .restore(new RestoreRequest(ROOT, "count/0", stored, target, null), nearby);
    for (SnapshotFile file : expected.files()) {
      assertEquals(
          -1,
          Files.mismatch(expected.directory().resolve(file.name()), target.resolve(file.name())));
    }
    return result.fetchedBytes() - 10;
  }

  private List<Path> mirrored() throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("mirror"))) {
      return files.sorted().toList();
    }
  }

  private static void damage(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    content[0] ^= 1;
    Files.write(file, content);
  }

  @Test
  void itDownloadsOnlyNewFilesAndDeletesOldOnes() throws Exception {
    assertEquals(
        new SnapshotMirror.Progress(4_000, 0), advance(upload(snapshot(WRITER, 2_000, 1, 2))));
    LocalSnapshot next = snapshot(WRITER, 2_000, 2, 3);
    StoredSnapshot stored = upload(next);
    assertEquals(new SnapshotMirror.Progress(2_000, 0), advance(stored));
    assertEquals(2, mirrored().size());
    assertEquals(0, restore(next, stored, mirror));
  }

  @Test
  void aRestoreDownloadsWhatAnOutdatedMirrorLacks() throws Exception {
    var unused = advance(upload(snapshot(WRITER, 2_000, 1, 2)));
    LocalSnapshot next = snapshot(WRITER, 2_000, 2, 3);
    assertEquals(2_000, restore(next, upload(next), mirror));
  }

  @Test
  void aFileOfTheSameNameAndLengthFromAnotherWriterIsNotUsed() throws Exception {
    var unused = advance(upload(snapshot(WRITER, 2_000, 1)));
    LocalSnapshot other = snapshot(new UUID(1, 2), 2_000, 1);
    assertEquals(2_000, restore(other, upload(other), mirror));
  }

  @Test
  void aFileThatARescaleHasRenamedIsStillFound() throws Exception {
    LocalSnapshot before = snapshot(WRITER, 2_000, 1);
    var unused = advance(upload(before));
    LocalSnapshot empty = snapshot(WRITER, 0);
    Files.copy(before.directory().resolve("db/1.sst"), empty.directory().resolve("db/9.sst"));
    LocalSnapshot renamed =
        new LocalSnapshot(
            empty.directory(),
            List.of(empty.files().get(0), before.files().get(1).renamedTo("db/9.sst")));
    StoredSnapshot stored = upload(renamed);
    assertEquals(0, restore(renamed, stored, mirror));
    assertEquals(
        0,
        restore(renamed, stored, LocalFiles.ofSnapshot(before.directory(), true).immutableOnly()));
  }

  @Test
  void aLargeSnapshotIsCopiedInSteps() throws Exception {
    int half = (int) SnapshotMirror.STEP_BYTES / 2;
    StoredSnapshot stored = upload(snapshot(WRITER, half, 1, 2, 3));
    assertEquals(new SnapshotMirror.Progress(2L * half, half), advance(stored));
    assertEquals(new SnapshotMirror.Progress(half, 0), advance(stored));
  }

  @Test
  void filesThatAreOnTheDiskAlreadyAreLinked() throws Exception {
    LocalSnapshot own = snapshot(WRITER, 2_000, 1);
    StoredSnapshot stored = upload(snapshot(WRITER, 2_000, 1, 2));
    LocalFiles nearby = LocalFiles.ofSnapshot(own.directory(), true);
    assertEquals(2_000, mirror.advance(ROOT, "count/0", stored, nearby).fetchedBytes());
    assertTrue(
        Files.isSameFile(
            own.directory().resolve("db/1.sst"),
            mirrored().stream()
                .filter(file -> file.toString().contains(own.files().get(1).contentId().toString()))
                .findFirst()
                .orElseThrow()));
  }

  @Test
  void theFilesOfAnEarlierProcessAreCheckedAndReplacedIfDamaged() throws Exception {
    LocalSnapshot local = snapshot(WRITER, 2_000, 1, 2);
    StoredSnapshot stored = upload(local);
    var unused = advance(stored);
    damage(mirrored().get(0));
    mirror = new SnapshotMirror(blobs, directory.resolve("mirror"));
    assertEquals(2_000, restore(local, stored, mirror));
    assertEquals(new SnapshotMirror.Progress(2_000, 0), advance(stored));
    assertEquals(0, restore(local, stored, mirror));
  }

  @Test
  void aVerifiedFileIsNotReadAgainUntilItIsDistrusted() throws Exception {
    LocalSnapshot local = snapshot(WRITER, 2_000, 1);
    StoredSnapshot stored = upload(local);
    var unused = advance(stored);
    damage(mirrored().get(0));
    assertTrue(mirror.place(local.files().get(1), directory.resolve("unread")));
    mirror.distrust();
    assertEquals(2_000, restore(local, stored, mirror));
  }

  @Test
  void aFileThatHasJustBeenDeletedIsDownloaded() throws Exception {
    LocalSnapshot local = snapshot(WRITER, 2_000, 1);
    StoredSnapshot stored = upload(local);
    var unused = advance(stored);
    Files.delete(mirrored().get(0));
    assertEquals(2_000, restore(local, stored, mirror));
  }

  @Test
  void filesThatAnotherProgramHasDeletedAreFetchedAgain() throws Exception {
    StoredSnapshot stored = upload(snapshot(WRITER, 100_000, 1, 2));
    SnapshotMirror.Progress first = advance(stored);
    Files.move(directory.resolve("mirror"), directory.resolve("trash"));

    assertEquals(new SnapshotMirror.Progress(200_000, 0), first);
    assertEquals(first, advance(stored));
  }
}
