package io.cairn.statereader.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.KeyGroupRange;
import io.cairn.storage.snapshot.LocalFiles;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.OperatorStateRestore;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SnapshotMirror;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.CompletenessCheck;
import io.cairn.storage.state.StateInspector;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.database.StoreInternals;
import io.cairn.storage.state.rescale.RescaleRequest;
import io.cairn.storage.state.rescale.StatePart;
import io.cairn.storage.state.rescale.StateRescale;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Restores the checkpoints of a walk as agents do, and compares them with their models. */
final class Restores {
  private final Path directory;
  private final Dice dice;
  private final Case.Counts reached;
  private final ModelStore store;
  private final Setup setup;
  private final Map<Integer, SnapshotMirror> standbys = new HashMap<>();

  Restores(Path directory, Dice dice, Case.Counts reached, ModelStore store, Setup setup) {
    this.directory = directory;
    this.dice = dice;
    this.reached = reached;
    this.store = store;
    this.setup = setup;
  }

  Path newDirectory() throws IOException {
    return Files.createDirectories(directory).resolve("d" + dice.serial());
  }

  int otherParallelism(Checkpoint checkpoint) {
    return checkpoint.parallelism() == 2 ? List.of(1, 1, 1, 3).get(dice.below(4)) : 2;
  }

  /** Restores a checkpoint at its own parallelism and at another one. */
  void check(Checkpoint checkpoint) throws IOException {
    Restores scratch = new Restores(newDirectory(), dice, reached, store, setup);
    scratch.standbys.putAll(standbys);
    scratch.open(checkpoint, checkpoint.parallelism()).forEach(ModelTask::close);
    scratch.open(checkpoint, otherParallelism(checkpoint)).forEach(ModelTask::close);
    reached.add(Case.RESTORED_AT_OTHER_PARALLELISM, true);
    StoreInternals.delete(scratch.directory);
  }

  /** Lets some standbys copy a completed checkpoint. */
  void copy(Checkpoint checkpoint) throws IOException {
    for (int task = 0; task < checkpoint.parallelism(); task++) {
      StoredSnapshot stored = checkpoint.stored.get(task);
      if (!stored.isInline() && dice.oneIn(4)) {
        standbys.putIfAbsent(task, new SnapshotMirror(store.blobs, newDirectory()));
        var unused =
            standbys.get(task).advance(ModelStore.ROOT, "t/" + task, stored, LocalFiles.NONE);
      }
    }
  }

  /** Returns the restored tasks, after it has compared them with the checkpoint's model. */
  List<ModelTask> open(Checkpoint checkpoint, int parallelism) throws IOException {
    List<ModelTask> tasks = new ArrayList<>();
    Model found = new Model();
    try {
      for (int i = 0; i < parallelism; i++) {
        boolean same = parallelism == checkpoint.parallelism();
        Path state = same ? restore(checkpoint, i) : rescale(checkpoint, i, parallelism);
        if (same && dice.oneIn(4)) {
          inspect(state, checkpoint.model, setup.settings(i, parallelism).range());
        }
        ModelTask task = new ModelTask(state, setup.settings(i, parallelism));
        tasks.add(task);
        if (same && !checkpoint.stored.isEmpty()) {
          ReaderCheck.compare(store.blobs, checkpoint, i, task.store, dice);
          reached.add(Case.READ_WITHOUT_RESTORE, true);
        }
        task.open(setup.kinds());
        task.states.forEach(one -> one.read(found));
      }
      checkpoint.model.assertIs(found);
      return tasks;
    } catch (IOException | RuntimeException | AssertionError e) {
      tasks.forEach(ModelTask::close);
      throw new AssertionError(
          "checkpoint %d at parallelism %d: %s".formatted(checkpoint.id, parallelism, e), e);
    }
  }

  /** Counts the keys of the values as {@code cairn checkpoint inspect} does. */
  private void inspect(Path restored, Model model, KeyGroupRange range) throws IOException {
    int keys = model.in(Kind.VALUE, range.first(), range.last()).size();
    if (keys > 0) {
      try (StateInspector inspector = StateInspector.open(restored)) {
        assertEquals(keys, inspector.keys("value", Integer.MAX_VALUE).size());
      }
      reached.add(Case.INSPECTED, true);
    }
  }

  private Path rescale(Checkpoint checkpoint, int instance, int parallelism) throws IOException {
    StateSettings settings = setup.settings(instance, parallelism);
    List<StatePart> parts = new ArrayList<>();
    for (int old = 0; old < checkpoint.parallelism(); old++) {
      KeyGroupRange range = setup.settings(old, checkpoint.parallelism()).range();
      boolean overlaps = KeyGroups.overlap(range, settings.range());
      Path part = overlaps ? restore(checkpoint, old) : operatorState(checkpoint, old);
      parts.add(new StatePart(part, range));
    }
    Path target = newDirectory();
    StateRescale.assemble(new RescaleRequest(target, settings, instance, parallelism, parts));
    return target;
  }

  private Path operatorState(Checkpoint checkpoint, int task) throws IOException {
    if (checkpoint.stored.isEmpty()) {
      return restore(checkpoint, task);
    }
    Path target = newDirectory();
    new OperatorStateRestore(store.blobs).restore(request(checkpoint, task, target));
    return target;
  }

  private static RestoreRequest request(Checkpoint checkpoint, int task, Path target) {
    StoredSnapshot stored = checkpoint.stored.get(task);
    return new RestoreRequest(checkpoint.root(), "t/" + task, stored, target, null);
  }

  private Path restore(Checkpoint checkpoint, int task) throws IOException {
    Path target = newDirectory();
    LocalSnapshot local = checkpoint.local(task);
    if (checkpoint.stored.isEmpty() || dice.oneIn(5)) {
      // An agent that has been killed finds its snapshots by their lists.
      LocalSnapshot found = local.isInMemory() ? local : LocalSnapshot.readList(local.directory());
      var unused = SnapshotRestore.restoreCopy(found, target);
      reached.add(Case.RESTORED_FROM_DISK_ALONE, true);
    } else {
      download(checkpoint, task, target);
    }
    CompletenessCheck.check(target, "t/" + task);
    return target;
  }

  private void download(Checkpoint checkpoint, int task, Path target) throws IOException {
    LocalSnapshot local = checkpoint.local(task);
    SnapshotRestore restore = new SnapshotRestore(store.blobs);
    RestoreRequest request = request(checkpoint, task, target);
    boolean hasFiles = local.files().size() > 1;
    int way = dice.below(4);
    if (way == 0 && hasFiles) {
      LocalFiles files = LocalFiles.ofSnapshot(local.directory(), false);
      assertEquals(0, restore.restore(request, files).fetchedBytes());
      reached.add(Case.RESTORED_LOCALLY, true);
    } else if (way == 1 && standbys.containsKey(task)) {
      long reused = restore.restore(request, standbys.get(task)).reusedBytes();
      reached.add(Case.RESTORED_ON_STANDBY, reused > 0);
    } else {
      var unused = restore.restore(request);
      reached.add(Case.RESTORED_FROM_STORE, true);
    }
  }
}
