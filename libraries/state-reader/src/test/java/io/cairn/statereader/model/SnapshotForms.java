package io.cairn.statereader.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.value.ChangelogSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the forms of a walk's snapshots, and checks what holds for the files of each. */
final class SnapshotForms {
  private final Case.Counts reached;
  private final ChangelogSettings limits;

  /** The files that the previous snapshot of each task needed. */
  private final Map<Integer, List<SnapshotFile>> previous = new HashMap<>();

  SnapshotForms(Case.Counts reached, ChangelogSettings limits) {
    this.reached = reached;
    this.limits = limits;
  }

  void restarted() {
    previous.clear();
  }

  void taken(int task, LocalSnapshot snapshot) throws IOException {
    List<SnapshotFile> needed = snapshot.withoutFilesAhead().files();
    List<SnapshotFile> before = previous.getOrDefault(task, List.of());
    previous.put(task, needed);
    List<SnapshotFile> log = needed.stream().filter(SnapshotFile::isChangelog).toList();
    assertTrue(log.stream().mapToLong(SnapshotFile::length).sum() <= limits.maxBytes());
    boolean small = needed.size() == 1;
    boolean logs = !log.isEmpty();
    boolean logged = before.stream().anyMatch(SnapshotFile::isChangelog);
    boolean ahead = needed.size() < snapshot.files().size();
    reached.add(Case.SMALL_IN_MEMORY, snapshot.isInMemory());
    reached.add(Case.OPERATOR_STATE_IN_A_FILE, small && !snapshot.isInMemory());
    reached.add(Case.FLUSHED, !small && !logs);
    reached.add(Case.COMPACTION_UPLOADED_AHEAD, ahead && !logs);
    reached.add(Case.CHANGELOG, logs);
    reached.add(
        Case.MERGED_CHANGELOG,
        log.stream().anyMatch(file -> !file.name().matches("db/(\\d+)-\\1\\..*")));
    reached.add(Case.SLICE_OF_MATERIALIZATION, ahead && logs);
    reached.add(
        Case.PART_OF_A_FILE,
        snapshot.files().stream().anyMatch(file -> !file.wholeName().equals(file.name())));
    reached.add(
        Case.NEXT_MATERIALIZATION, logs && logged && !tables(needed).equals(tables(before)));
    reached.add(Case.FLUSHED_AFTER_CHANGELOG, logged && !small && !logs);
    reached.add(Case.SMALL_AFTER_FILES, small && before.size() > 1);
    reached.add(Case.FILES_AFTER_SMALL, !small && before.size() == 1);
    if (!snapshot.isInMemory()) {
      assertHasExactlyItsFiles(snapshot);
    }
  }

  void uploaded(Checkpoint checkpoint, ModelStore store) throws IOException {
    reached.add(Case.SAVEPOINT, checkpoint.isSavepoint);
    for (StoredSnapshot stored : checkpoint.stored) {
      reached.add(Case.INLINE, stored.isInline());
      if (!stored.isInline()) {
        byte[] segment = store.blobs.read(checkpoint.root() + "/" + stored.segment());
        int version = (int) stored.indexOffset() + "CRNINDX".length();
        reached.add(Case.PARENT_INDEX, segment[version] == '2' && segment[version + 1] == 1);
        reached.add(Case.OPEN_SEGMENT, StoredSnapshot.isOpenSegment(stored.segment()));
      }
    }
  }

  private static List<SnapshotFile> tables(List<SnapshotFile> files) {
    return files.stream().filter(file -> file.name().endsWith(".sst")).toList();
  }

  /** A restore would hide a wrong link, because it downloads what is missing or damaged. */
  private static void assertHasExactlyItsFiles(LocalSnapshot snapshot) throws IOException {
    Path directory = snapshot.directory();
    Set<Path> listed = new HashSet<>(Set.of(directory.resolve(LocalSnapshot.LIST_FILE)));
    for (SnapshotFile file : snapshot.files()) {
      listed.add(directory.resolve(file.name()));
      if (file.immutable()) {
        assertEquals(file, LocalSnapshot.describe(directory, file.name(), file.writer(), true));
      }
    }
    try (Stream<Path> found = Files.walk(directory)) {
      assertEquals(listed, found.filter(Files::isRegularFile).collect(Collectors.toSet()));
    }
  }
}
