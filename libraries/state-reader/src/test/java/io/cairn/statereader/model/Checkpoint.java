package io.cairn.statereader.model;

import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.PendingSnapshot;
import io.cairn.storage.state.database.StoreInternals;
import io.cairn.storage.state.value.SnapshotRecycler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** One barrier of a walk: what the tasks held, and their snapshots on the way to the store. */
final class Checkpoint {
  final long id;
  final Model model;
  final boolean isSavepoint;

  /** The newest completed checkpoint at the barrier, or null if nothing may be reused. */
  Checkpoint base;

  final List<PendingSnapshot> pending = new ArrayList<>();
  final List<CompletableFuture<LocalSnapshot>> finished = new ArrayList<>();
  final List<StoredSnapshot> stored = new ArrayList<>();

  Checkpoint(long id, Model model, boolean isSavepoint) {
    this.id = id;
    this.model = model;
    this.isSavepoint = isSavepoint;
  }

  String root() {
    return isSavepoint ? ModelStore.ROOT + "/savepoints/" + id : ModelStore.ROOT;
  }

  int parallelism() {
    return pending.size();
  }

  LocalSnapshot local(int task) {
    return finished.get(task).join();
  }

  boolean isFinished() {
    return finished.stream().allMatch(CompletableFuture::isDone);
  }

  /** Returns whether a snapshot that has ended was cancelled. Any other failure is thrown. */
  static boolean isCancelled(CompletableFuture<LocalSnapshot> snapshot) {
    Throwable failure = snapshot.handle((local, thrown) -> thrown).join();
    if (failure != null && !(failure.getCause() instanceof CancellationException)) {
      throw new AssertionError(failure);
    }
    return failure != null;
  }

  /** Adds a task's snapshot, which the executor finishes. */
  void add(PendingSnapshot snapshot, Executor background) {
    pending.add(snapshot);
    finished.add(
        CompletableFuture.supplyAsync(
            () -> {
              try {
                return snapshot.finishSmallInMemory();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            },
            background));
  }

  /** Deletes the local snapshots as an agent does, which first offers them for recycling. */
  void deleteLocal(boolean appended) throws IOException {
    for (int task = 0; task < parallelism(); task++) {
      SnapshotRecycler recycler = pending.get(task).recycler();
      if (recycler != null && !stored.isEmpty()) {
        recycler.recycle(appended);
      }
      StoreInternals.delete(local(task).directory());
    }
  }
}
