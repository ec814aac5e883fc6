package io.cairn.cli.offline;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.TypedPlace;
import io.cairn.cli.client.AdminOptions;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.store.MetadataFiles;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.process.ExitCode;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreOwner;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A savepoint, or the checkpoints of a job, that no cluster lists and that no cluster would ever
 * delete. This class deletes them directly in the store. It refuses files that a cluster manages,
 * and directories that hold anything else. Only one thread may use an instance.
 */
final class UnlistedFiles {
  private static final Pattern IN_JOB = Pattern.compile("jobs/([0-9]{1,18})(/.*)?");
  private static final Set<String> OF_SAVEPOINT =
      Set.of("_metadata", "_metadata.pending", StorePaths.IMPORT_MARKER, "segments");

  private final BlobStore store;
  private final CheckpointPlace place;
  private final AdminOptions admin;

  UnlistedFiles(BlobStore store, CheckpointPlace place, AdminOptions admin) {
    this.store = store;
    this.place = place;
    this.admin = admin;
  }

  /**
   * Returns normally if the files may be deleted.
   *
   * @param force whether the user accepts the loss of a name's only state, or of another cluster's
   */
  void check(boolean force) throws IOException, InterruptedException {
    checkContent();
    List<JobInfo> jobs = admin.namesCluster() ? admin.ask(AdminClient::jobs) : List.of();
    String owner = StoreOwner.read(store);
    boolean own =
        !owner.isEmpty()
            && admin.namesCluster()
            && owner.equals(admin.ask(AdminClient::cluster).clusterId());
    if (!owner.isEmpty() && !own && !force) {
      throw refusal(
          ("the store belongs to the cluster %s, which may need these files; give its"
                  + " --coordinators, or add --force if it is gone")
              .formatted(owner));
    }
    Matcher inJob = IN_JOB.matcher(place.jobRoot());
    if (own
        && inJob.matches()
        && jobs.stream().anyMatch(job -> job.id() == Long.parseLong(inJob.group(1)))
        && !store.exists(place.jobRoot() + "/" + StorePaths.IMPORT_MARKER)) {
      throw refusal(
          "the cluster manages these files; use 'cairn %s delete job-%s %s'"
              .formatted(
                  place.isNewest() ? "checkpoint" : "savepoint",
                  inJob.group(1),
                  place.isNewest() ? "--all" : "NAME"));
    }
    for (StoredMetadata metadata : metadata()) {
      checkUsers(jobs, metadata, force);
      if (own && place.isNewest() && !force && !hasSuccessor(jobs, metadata)) {
        throw onlyState(metadata.spec().name());
      }
    }
  }

  private void checkContent() throws IOException {
    if (!place.isNewest() && !place.jobRoot().equals(place.directory())) {
      throw refusal(
          "checkpoints share their files; give JOB ID, or the job's directory with --all");
    }
    List<BlobInfo> content = store.list(place.jobRoot());
    if (content.isEmpty()) {
      throw refusal("there is no directory " + place.jobRoot() + " in " + place.root());
    }
    boolean onlyKnown = content.stream().allMatch(file -> OF_SAVEPOINT.contains(file.name()));
    boolean marked =
        IN_JOB.matcher(place.jobRoot()).matches()
            || content.stream().anyMatch(file -> !file.directory());
    if (!place.isNewest() && !(onlyKnown && marked)) {
      throw refusal(place.directory() + " is not the directory of a savepoint, or has other files");
    }
  }

  private List<String> directories(StoreReader reader) throws IOException {
    return place.isNewest()
        ? reader.list(place.jobRoot()).stream()
            .filter(one -> !one.savepoint())
            .map(StoreReader.Listed::directory)
            .toList()
        : List.of(place.directory());
  }

  private List<StoredMetadata> metadata() throws IOException {
    List<StoredMetadata> all = new ArrayList<>();
    StoreReader reader = new StoreReader(store);
    for (String directory : directories(reader)) {
      try {
        StoredCheckpoint.readEvenIfPending(reader, place.jobRoot(), directory)
            .ifPresent(checkpoint -> all.add(checkpoint.metadata()));
      } catch (CorruptSnapshotException damaged) {
        // No job can start from it, but it may still hold data that must go.
      }
    }
    return all;
  }

  /** An imported savepoint has the ids of its original, so a job that uses either counts. */
  private void checkUsers(List<JobInfo> jobs, StoredMetadata metadata, boolean force) {
    for (JobInfo job : jobs) {
      JobInfo.Origin origin = job.origin();
      String from = origin == null ? null : origin.store();
      if (origin == null
          || from == null
          || job.lastCompleted() > 0
          || origin.jobId() != metadata.job().value()
          || origin.checkpointId() != metadata.checkpoint().value()
          || !pathOf(TypedPlace.uri(from)).equals(pathOf(place.root()))) {
        continue;
      }
      if (!job.hasEnded()) {
        throw refusal(
            "job-"
                + job.id()
                + " restores this state until it has a completed checkpoint of its own");
      } else if (!force
          && jobs.stream()
              .noneMatch(next -> next.name().equals(job.name()) && next.id() > job.id())) {
        throw onlyState(job.name());
      }
    }
  }

  private static String pathOf(URI root) {
    return root.getPath().replaceFirst("/+$", "");
  }

  private static boolean hasSuccessor(List<JobInfo> jobs, StoredMetadata metadata) {
    return jobs.stream()
        .filter(job -> job.name().equals(metadata.spec().name()))
        .anyMatch(job -> job.id() > metadata.job().value() && job.lastCompleted() > 0);
  }

  private static CliException onlyState(String name) {
    return refusal(
        "this may be the only state from which "
            + name
            + " can continue; --force accepts its loss");
  }

  private static CliException refusal(String line) {
    return new CliException(ExitCode.FAILED, line);
  }

  /** Deletes the metadata first, so that nothing half deleted can be restored. */
  void delete() throws IOException {
    MetadataFiles files = new MetadataFiles(store);
    // COMMIT POINT: a checkpoint cannot be restored once its metadata is deleted.
    if (!place.isNewest()) {
      files.deleteCheckpoint(place.directory());
      return;
    }
    store.deleteTree(StorePaths.journals(place.jobRoot()));
    for (BlobInfo directory : store.list(place.jobRoot() + "/checkpoints")) {
      files.deleteCheckpoint(directory.path());
    }
    store.deleteTree(place.jobRoot() + "/segments");
    store.deleteTree(StorePaths.marks(place.jobRoot()));
  }
}
