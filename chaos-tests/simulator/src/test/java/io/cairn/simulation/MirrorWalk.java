package io.cairn.simulation;

import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.LocalFiles;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.RestoreResult;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.snapshot.SnapshotMirror;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.snapshot.UploadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Checks that an outdated local copy never supplies a wrong file. The walk runs the shipped
 * uploader, {@link SnapshotMirror} and {@link SnapshotRestore} on real files.
 *
 * <p>A task writes files and takes snapshots, and sometimes restarts from an earlier snapshot. It
 * then numbers its files as it did before, so different files get the same name and length. The
 * mirror follows only some of the snapshots. Each restore is offered the mirror and the local files
 * of any snapshot, and must produce exactly the bytes that the task had.
 */
final class MirrorWalk {
  private static final int STEPS = 40;
  private static final int FILE_BYTES = 64;
  private static final String ROOT = "jobs/1";
  private static final String TASK = "count/0";

  private final SplittableRandom random;
  private final Path directory;
  private final SegmentUploader uploader;
  private final InMemoryBlobStore store;
  private final Map<String, Integer> counts;
  private final List<Taken> taken = new ArrayList<>();
  private SnapshotMirror mirror;
  private UUID writer;
  private int directories;

  /** The snapshot on which the task's present state is built, or null if there is none. */
  private Taken base;

  /**
   * A snapshot.
   *
   * @param lastFile the number of the last file that was written before it
   */
  private record Taken(LocalSnapshot local, StoredSnapshot stored, int lastFile) {}

  private MirrorWalk(
      long seed,
      Path directory,
      InMemoryBlobStore store,
      SegmentUploader uploader,
      Map<String, Integer> counts) {
    this.random = new SplittableRandom(seed);
    this.directory = directory;
    this.store = store;
    this.uploader = uploader;
    this.counts = counts;
    this.mirror = new SnapshotMirror(store, directory.resolve("mirror"));
    this.writer = new UUID(0, random.nextLong());
  }

  /**
   * Returns the first violation of so many seeds, or null if there is none.
   *
   * @param counts receives how often each situation was reached
   */
  static String firstFailure(long from, long seeds, Map<String, Integer> counts) {
    for (long seed = from; seed < from + seeds; seed++) {
      try {
        walk(seed, counts);
      } catch (Violation | IOException broken) {
        return "seed " + seed + ": " + broken;
      }
    }
    return null;
  }

  private static void walk(long seed, Map<String, Integer> counts) throws IOException {
    Path directory = Files.createTempDirectory("cairn-mirror-walk");
    InMemoryBlobStore store = new InMemoryBlobStore();
    try (SegmentUploader uploader =
        new SegmentUploader(store, UploadSettings.ofBytesPerSecond(0))) {
      uploader.start();
      MirrorWalk walk = new MirrorWalk(seed, directory, store, uploader, counts);
      walk.snapshot();
      for (int step = 0; step < STEPS; step++) {
        walk.step();
      }
    } finally {
      for (Path path : below(directory)) {
        Files.delete(path);
      }
    }
  }

  /** Returns a directory and its content, with each directory after the files in it. */
  private static List<Path> below(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.sorted(Comparator.reverseOrder()).toList();
    }
  }

  private void step() throws IOException {
    int dice = random.nextInt(10);
    if (dice < 3) {
      snapshot();
    } else if (dice < 5) {
      base = recent();
      writer = new UUID(0, random.nextLong());
      snapshot();
    } else if (dice < 7) {
      var unused = mirror.advance(ROOT, TASK, recent().stored(), nearby());
    } else if (dice < 8) {
      restartMirror();
    } else {
      restore(recent());
    }
  }

  private Taken recent() {
    return taken.get(taken.size() - 1 - random.nextInt(Math.min(3, taken.size())));
  }

  private LocalFiles nearby() {
    return random.nextBoolean()
        ? LocalFiles.NONE
        : LocalFiles.ofSnapshot(recent().local().directory(), random.nextBoolean()).immutableOnly();
  }

  private void snapshot() throws IOException {
    Path target = Files.createDirectory(nextDirectory());
    List<SnapshotFile> files = new ArrayList<>();
    for (SnapshotFile file : base == null ? List.<SnapshotFile>of() : base.local().files()) {
      if (file.immutable() && random.nextInt(5) > 0) {
        Files.copy(base.local().directory().resolve(file.name()), target.resolve(file.name()));
        files.add(file);
      }
    }
    int number = base == null ? 1 : base.lastFile() + 1;
    files.add(write(target, number + ".sst", true));
    files.add(write(target, LocalSnapshot.TASK_STATE_FILE, false));
    LocalSnapshot local = new LocalSnapshot(target, files);
    local.writeList();
    StoredSnapshot before = base == null ? null : base.stored();
    UploadRequest request =
        new UploadRequest(
            ROOT, taken.size() + 1, 1, "a1", TASK, local, before, UploadListener.NONE);
    base = new Taken(local, uploader.upload(request).join(), number);
    taken.add(base);
  }

  private SnapshotFile write(Path target, String name, boolean immutable) throws IOException {
    byte[] content = new byte[FILE_BYTES];
    random.nextBytes(content);
    Files.write(target.resolve(name), content);
    return LocalSnapshot.describe(target, name, writer, immutable);
  }

  /** The mirror syncs nothing, so after a loss of power one of its files may hold zeros. */
  private void restartMirror() throws IOException {
    Path mirrored = Files.createDirectories(directory.resolve("mirror"));
    List<Path> files = below(mirrored).stream().filter(Files::isRegularFile).toList();
    if (!files.isEmpty() && random.nextBoolean()) {
      Path file = files.get(random.nextInt(files.size()));
      Files.delete(file); // the file may be a link to a file of a snapshot
      Files.write(file, new byte[FILE_BYTES]);
      counts.merge("mirrored file damaged", 1, Integer::sum);
    }
    mirror = new SnapshotMirror(store, mirrored);
  }

  private void restore(Taken snapshot) throws IOException {
    Path target = nextDirectory();
    RestoreResult result =
        new SnapshotRestore(store)
            .restore(
                new RestoreRequest(ROOT, TASK, snapshot.stored(), target, null),
                LocalFiles.firstOf(List.of(mirror, nearby())));
    if (result.reusedBytes() > 0) {
      counts.merge("restore uses local files", 1, Integer::sum);
    }
    for (SnapshotFile file : snapshot.local().files()) {
      Path original = snapshot.local().directory().resolve(file.name());
      Violation.unless(
          Files.mismatch(original, target.resolve(file.name())) < 0,
          "the restored %s has other bytes than the task wrote",
          file.name());
    }
  }

  private Path nextDirectory() {
    directories++;
    return directory.resolve("snapshot-" + directories);
  }
}
