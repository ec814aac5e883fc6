package io.cairn.cli.operations;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.cli.offline.Publication;
import io.cairn.cli.offline.StoredCheckpoint;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.state.model.Library;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Of savepoints as a cluster has written them. */
@Tag("slow")
final class JobBackupTest {
  private static final String SAVEPOINTS = "jobs/1/savepoints";
  private static final Publication PUBLICATION = new Publication(Duration.ofMinutes(1), note -> {});

  @TempDir private Path directory;

  private interface Work {
    void with(BlobStore from, BlobStore to) throws Exception;
  }

  private void open(Work work) throws Exception {
    Files.createDirectories(directory.resolve("backup"));
    try (BlobStore from = BlobStores.open(directory.resolve("store").toUri(), Map.of());
        BlobStore to = BlobStores.open(directory.resolve("backup").toUri(), Map.of())) {
      work.with(from, to);
    }
  }

  /** Its directory below the store. */
  private String savepoint(String name) throws Exception {
    String golden = "/golden/savepoint-v1/" + SAVEPOINTS + "/nightly-5";
    Path source = Path.of(Objects.requireNonNull(getClass().getResource(golden)).toURI());
    String place = SAVEPOINTS + "/" + name;
    Path target = directory.resolve("store").resolve(place);
    Files.createDirectories(target.resolve("segments"));
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, target.resolve(source.relativize(file).toString()));
      }
    }
    return place;
  }

  private static List<String> names(BlobStore store) throws IOException {
    return store.list(SAVEPOINTS).stream().map(BlobInfo::name).toList();
  }

  @Test
  void theCopyIsWholeWithItsCodeAndTheOldestGo() throws Exception {
    List<String> places =
        List.of(savepoint("backup-1-5"), savepoint("backup-2-6"), savepoint("backup-3-7"));
    open(
        (from, to) -> {
          String jar =
              "jars/"
                  + StoredCheckpoint.read(from, places.get(0), places.get(0))
                      .metadata()
                      .spec()
                      .jarSha256()
                  + ".jar";
          from.create(jar).close();
          JobBackup backup = new JobBackup(from, to, 2, PUBLICATION);
          for (String place : places) {
            backup.copy(place);
          }
          assertEquals(List.of("backup-2-6", "backup-3-7"), names(to));
          assertEquals(3, names(from).size());
          assertEquals(List.of(jar), to.list("jars").stream().map(BlobInfo::path).toList());
        });
  }

  @Test
  void aSavepointThatAnObjectStoreIsStillRenamingIsAwaitedAndCopiedOnce() throws Exception {
    String place = savepoint("backup-1-5");
    Path metadata = directory.resolve("store").resolve(place).resolve("_metadata");
    Path pending = Files.move(metadata, metadata.resolveSibling("_metadata.pending"));
    // The rename begins when the user is told of the wait, and has not deleted its source yet.
    Publication slow =
        new Publication(
            Duration.ofMinutes(1), note -> assertDoesNotThrow(() -> Files.copy(pending, metadata)));
    open(
        (from, to) -> {
          new JobBackup(from, to, 1, slow).copy(place);

          assertEquals(
              List.of("_metadata", "segments"),
              to.list(place).stream().map(BlobInfo::name).toList());
        });
  }

  @Test
  void theLibrariesAreCopiedAndWithoutOneThereIsNoBackup() throws Exception {
    String place = savepoint("backup-1-5");
    Library library = new Library("a".repeat(64), 3, "a.jar");
    Path file = directory.resolve("store").resolve(place).resolve("_metadata");
    StoredMetadata was = MetadataCodec.decode(Files.readAllBytes(file));
    Files.write(
        file,
        MetadataCodec.encode(
            new StoredMetadata(
                was.version(),
                was.clusterId(),
                was.job(),
                was.spec().withLibraries(List.of(library)),
                was.checkpoint(),
                was.attempt(),
                was.kind(),
                was.requestedWallMillis(),
                was.handles(),
                was.floors(),
                was.savepoint(),
                /* servesRestarts= */ false)));
    open(
        (from, to) -> {
          JobBackup backup = new JobBackup(from, to, 1, PUBLICATION);
          assertThrows(IOException.class, () -> backup.copy(place));
          assertEquals(List.of(), names(to));
          from.create(library.path()).close();
          backup.copy(place);
          assertEquals(
              List.of(library.path()), to.list("libraries").stream().map(BlobInfo::path).toList());
        });
  }

  @Test
  void whatIsDamagedReplacesNothing() throws Exception {
    String sound = savepoint("backup-1-5");
    String damaged = savepoint("backup-2-6");
    try (Stream<Path> segments =
        Files.list(directory.resolve("store").resolve(damaged).resolve("segments"))) {
      Path segment = segments.findFirst().orElseThrow();
      byte[] bytes = Files.readAllBytes(segment);
      bytes[bytes.length / 2]++;
      Files.write(segment, bytes);
    }
    open(
        (from, to) -> {
          JobBackup backup = new JobBackup(from, to, 1, PUBLICATION);
          backup.copy(sound);
          assertThrows(IOException.class, () -> backup.copy(damaged));
          assertEquals(List.of("backup-1-5"), names(to));
        });
  }
}
