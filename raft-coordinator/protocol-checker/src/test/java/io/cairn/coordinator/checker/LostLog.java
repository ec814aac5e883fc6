package io.cairn.coordinator.checker;

import static io.cairn.coordinator.invariants.Violation.unless;

import io.cairn.coordinator.invariants.Violation;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.store.FoundCheckpoint;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.BlobInfo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The invariant behind the runbook for a lost cluster. The log may be lost in any world, with the
 * store in any state that the facts allow. The shipped reader then chooses a checkpoint, and a job
 * that restores it must neither lose nor repeat output. An instance serves one run.
 */
final class LostLog {
  /** Many worlds allow the same contents of the store, so each of these is read only once. */
  private final Map<List<Fact.OfStore>, Set<Choice>> choices = new HashMap<>();

  private final Map<List<StoreContents.File>, Choice> read = new HashMap<>();

  /** What the reader has chosen. Without a checkpoint, the id is NONE and there are no handles. */
  private record Choice(CheckpointId id, List<SnapshotHandle> handles, boolean completed) {}

  long storesRead() {
    return read.size();
  }

  void check(World world) {

    for (Choice choice : choices.computeIfAbsent(world.all(Fact.OfStore.class), this::choose)) {
      CheckpointState chosen = world.state().get(choice.id());
      unless(
          choice.id().isNone() || chosen == null || chosen.status() != CheckpointStatus.DISCARDED,
          "lost log: a restore may choose checkpoint %s, whose files are deleted",
          choice.id());
      unless(
          !choice.completed() || world.has(new Fact.Completed(choice.id())),
          "lost log: the store shows checkpoint %s as completed, and the log does not",
          choice.id());
      try {
        var unused = Output.restore(world.scope(), world, choice.handles());
      } catch (Violation e) {
        throw new Violation(
            "lost log: a restore may choose checkpoint " + choice.id() + "; " + e.getMessage());
      }
    }
  }

  private Set<Choice> choose(List<Fact.OfStore> facts) {
    Set<Choice> found = new LinkedHashSet<>();
    choose(StoreContents.alternatives(facts), new ArrayList<>(), found);
    return found;
  }

  private void choose(
      List<List<StoreContents.File>> alternatives,
      List<StoreContents.File> files,
      Set<Choice> found) {
    if (files.size() == alternatives.size()) {
      List<StoreContents.File> present = new ArrayList<>(files);
      present.removeIf(file -> file.path().isEmpty());
      found.add(read.computeIfAbsent(present, LostLog::read));
      return;
    }
    for (StoreContents.File next : alternatives.get(files.size())) {
      files.add(next);
      choose(alternatives, files, found);
      files.remove(files.size() - 1);
    }
  }

  private static Choice read(List<StoreContents.File> files) {
    try {
      StoreReader reader = StoreContents.reader(files);
      checkMarks(reader);
      FoundCheckpoint point = reader.restorePoint(StoreContents.DIRECTORY);
      if (point == null) {
        return new Choice(CheckpointId.NONE, List.of(), false);
      }
      StoreReader.Status status = reader.status(point.directory());
      unless(
          !StoreReader.isGone(reader.store(), point.directory())
              && reader.bytes(point.directory()) != null
              && (status == StoreReader.Status.COMPLETED) == point.completed(),
          "lost log: %s is read, and is %s",
          point.directory(),
          status);
      return new Choice(
          point.metadata().checkpoint(), point.metadata().handles(), point.completed());
    } catch (IOException e) {
      throw new Violation("lost log: the store cannot be read: " + e.getMessage());
    }
  }

  /** Of all that is given up, a user can still name only the published savepoints. */
  private static void checkMarks(StoreReader reader) throws IOException {
    for (GivenUp ids : reader.givenUp(StoreContents.DIRECTORY)) {
      unless(
          reader.lastKnownId(StoreContents.DIRECTORY) >= ids.last().value(),
          "lost log: a later job may use the ids %s again",
          ids);
      for (String kind : List.of("checkpoints", "savepoints")) {
        for (BlobInfo each : reader.store().list(StoreContents.DIRECTORY + "/" + kind)) {
          if (each.name().matches("(.*-)?" + ids.last().value())) {
            boolean published = reader.store().exists(StorePaths.metadata(each.path()));
            boolean exists = published && kind.equals("savepoints");
            unless(
                (reader.read(each.path()) != null) == exists
                    && StoreReader.isGone(reader.store(), each.path()) != exists,
                "lost log: %s is given up, and should %sexist",
                each.path(),
                exists ? "" : "not ");
          }
        }
      }
    }
  }
}
