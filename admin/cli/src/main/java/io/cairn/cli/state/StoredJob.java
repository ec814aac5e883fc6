package io.cairn.cli.state;

import io.cairn.cli.offline.StoredCheckpoint;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What a store has of one job, as its directories show it. That includes what no cluster lists,
 * such as imported savepoints, backups, and the files of a job that has been forgotten.
 *
 * @param id the job's id, or 0 for the savepoints that lie directly in the store's root
 * @param checkpoints the readable checkpoints and savepoints, the newest first
 * @param roots the directories that may have segments: the job's own, and that of each savepoint
 * @param damaged the directories whose metadata exists but cannot be read
 */
record StoredJob(
    long id, List<StoredCheckpoint> checkpoints, List<String> roots, List<String> damaged) {
  /** Returns the ids of the jobs in a store in ascending order, after a 0 for the root. */
  static List<Long> ids(BlobStore store) throws IOException {
    List<Long> ids = new ArrayList<>(List.of(0L));
    new StoreReader(store).jobs().forEach(job -> ids.add(job.value()));
    return ids;
  }

  static StoredJob read(BlobStore store, long id) throws IOException {
    StoreReader reader = new StoreReader(store);
    StoredJob job = new StoredJob(id, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    String directory = "jobs/" + id;
    if (id == 0) {
      for (BlobInfo entry : store.list("")) {
        if (entry.directory() && isSavepoint(reader, entry.path())) {
          job.roots.add(entry.path());
          job.add(reader, entry.path(), entry.path());
        }
      }
    } else {
      job.roots.add(directory);
      for (StoreReader.Listed one : reader.list(directory)) {
        if (one.savepoint()) {
          job.roots.add(one.directory());
        }
        job.add(reader, one.savepoint() ? one.directory() : directory, one.directory());
      }
    }
    job.checkpoints.sort(
        Comparator.comparing((StoredCheckpoint one) -> one.metadata().checkpoint()).reversed());
    return job;
  }

  private static boolean isSavepoint(StoreReader reader, String directory) throws IOException {
    return reader.status(directory) == StoreReader.Status.COMPLETED || reader.isImported(directory);
  }

  private void add(StoreReader reader, String root, String directory) throws IOException {
    try {
      StoredCheckpoint.readEvenIfPending(reader, root, directory).ifPresent(checkpoints::add);
    } catch (CorruptSnapshotException e) {
      damaged.add(directory);
    }
  }

  /** Returns whether any of the metadata has this job name. */
  boolean isNamed(String name) {
    return checkpoints.stream().anyMatch(one -> one.metadata().spec().name().equals(name));
  }
}
