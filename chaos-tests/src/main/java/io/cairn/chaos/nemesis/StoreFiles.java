package io.cairn.chaos.nemesis;

import io.cairn.admin.answer.AlarmInfo;
import io.cairn.localcluster.Await;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Faults that damage segments, which are the files in the blob store that hold the data of
 * checkpoints. One fault deletes segments, as a careless cleanup job might. The other flips a bit
 * in them, as a bad disk might.
 *
 * <p>The leader's search for orphaned files has a second purpose: it detects files that checkpoints
 * need but that are missing or damaged. That search must notice the fault. The agents still have
 * the state on their own disks, so the next checkpoint must be taken without the affected segments.
 */
enum StoreFiles implements Nemesis {
  STORE_DELETION {
    @Override
    void inject(BlobStore store, BlobInfo file, Random random) throws IOException {
      store.delete(file.path());
    }
  },
  STORE_BIT_FLIP {
    @Override
    void inject(BlobStore store, BlobInfo file, Random random) throws IOException {
      byte[] content;
      try (BlobInput in = store.open(file.path());
          InputStream all = in.stream(0)) {
        content = all.readAllBytes();
      }
      content[random.nextInt(content.length)] ^= (byte) (1 << random.nextInt(8));
      store.delete(file.path());
      try (BlobOutput out = store.create(file.path())) {
        out.write(content);
      }
    }
  };

  private static final int MOST = 4;

  /**
   * The kinds of alarm that count as a report of the fault. Several kinds are accepted because a
   * job shows only the alarm for its most serious problem, which may be another one, such as a lost
   * agent.
   */
  private static final Set<String> REPORTING_ALARMS =
      Set.of("files-missing", "job-held", "job-not-running", "job-keeps-failing");

  private static final Duration FOUND_WITHIN = Duration.ofMinutes(2);

  abstract void inject(BlobStore store, BlobInfo file, Random random) throws IOException;

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.STORE;
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    List<String> damaged = new ArrayList<>();
    try (BlobStore store = cluster.openStore()) {
      List<BlobInfo> segments = new ArrayList<>();
      for (BlobInfo job : store.list("jobs")) {
        if (!cluster
            .admin()
            .job(Long.parseLong(job.name()))
            .info()
            .hasEnded()) { // Jobs that have ended raise no alarms.
          segments.addAll(store.list(job.path() + "/segments"));
        }
      }
      Collections.shuffle(segments, random);
      for (BlobInfo file : segments.subList(0, Math.min(MOST, segments.size()))) {
        cluster.damagedFiles().add(file.name());
        try {
          inject(store, file, random);
          damaged.add(file.name());
        } catch (IOException deletedMeanwhile) {
          System.out.println("no fault was injected: " + deletedMeanwhile);
        }
      }
    }
    if (damaged.isEmpty()) {
      throw new InjectionFailed("there is no segment in the store");
    }
    return new InjectedFault(
        "%s of %s, %s".formatted(name(), damaged, found(cluster, damaged)), true, () -> {});
  }

  /**
   * Repeats the search for orphaned files until an alarm reports the fault, or until none of the
   * damaged files is left in the store. Returns which of the two happened.
   */
  private static String found(Cluster cluster, List<String> damaged) {

    String[] how = {""};
    Await.until(
        FOUND_WITHIN,
        () -> {
          var unused = cluster.admin().deleteOrphans();
          for (AlarmInfo alarm : cluster.admin().health().alarms()) {
            if (REPORTING_ALARMS.contains(alarm.kind())) {
              how[0] = "which an alarm reported";
              return true;
            }
          }
          how[0] = "which no checkpoint needs any more";
          return Collections.disjoint(segments(cluster), damaged);
        },
        () -> "an alarm about " + damaged);
    return how[0];
  }

  private static List<String> segments(Cluster cluster) throws IOException {
    List<String> names = new ArrayList<>();
    try (BlobStore store = cluster.openStore()) {
      for (BlobInfo job : store.list("jobs")) {
        store.list(job.path() + "/segments").forEach(file -> names.add(file.name()));
      }
    }
    return names;
  }
}
