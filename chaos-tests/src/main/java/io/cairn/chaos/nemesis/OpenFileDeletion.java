package io.cairn.chaos.nemesis;

import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.hdfs.HdfsPair;
import io.cairn.cli.offline.StoredCheckpoint;
import io.cairn.localcluster.Await;
import io.cairn.storage.blob.AppendingStore;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Deletes the segments to which frequent checkpoints are appending. HDFS lets their writers go on
 * without an error. They must notice the loss by themselves, so that the store soon has a whole
 * checkpoint of each job again.
 */
public final class OpenFileDeletion implements Nemesis {
  /** The name on the command line. */
  public static final String NAME = "open-file-deletion";

  /** This is much less than the time between two searches for missing files. */
  private static final Duration WHOLE_WITHIN = Duration.ofSeconds(45);

  OpenFileDeletion() {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.STORE;
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.HDFS_PAIR);
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    HdfsPair pair =
        cluster.hdfsPair().orElseThrow(() -> new InjectionFailed("HDFS has a single NameNode"));
    List<String> deleted = new ArrayList<>();
    try (BlobStore store = cluster.openStore()) {
      for (String open : pair.openFiles()) {
        if (open.contains(AppendingStore.MARK) && open.contains("/jobs/")) {
          String path = open.substring(open.lastIndexOf("/jobs/") + 1);
          cluster.damagedFiles().add(path.substring(path.lastIndexOf('/') + 1));
          if (store.delete(path)) {
            deleted.add(path);
          }
        }
      }
      if (deleted.isEmpty()) {
        throw new InjectionFailed("no job appends to an open file");
      }
      long since = System.nanoTime();
      cluster.openGates();
      for (BlobInfo job : store.list("jobs")) {
        Await.until(
            WHOLE_WITHIN,
            () -> isWhole(cluster, store, job, deleted),
            () -> "a checkpoint in %s that needs none of %s".formatted(job.path(), deleted));
      }
      return new InjectedFault(
          "%d open files were deleted, and the checkpoints were whole again after %d ms"
              .formatted(deleted.size(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - since)),
          true,
          () -> {});
    }
  }

  /** Returns whether the store has the job's newest checkpoint, and it needs no deleted file. */
  private static boolean isWhole(
      Cluster cluster, BlobStore store, BlobInfo job, List<String> deleted) throws Exception {
    JobInfo info = cluster.admin().job(Long.parseLong(job.name())).info();
    if (info.hasEnded() || info.lastCompleted() == 0) {
      return true;
    }
    String directory = job.path() + "/checkpoints/" + info.lastCompleted();
    try {
      return StoredCheckpoint.read(store, job.path(), directory).tasks().stream()
          .flatMap(task -> task.snapshot().segments().stream())
          .noneMatch(segment -> deleted.contains(job.path() + "/" + segment));
    } catch (IOException notYetOrNoLonger) {
      return false;
    }
  }
}
