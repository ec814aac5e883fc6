package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.store.FoundCheckpoint;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A listing of the blob store. It also records which segments each checkpoint's metadata file
 * refers to. A segment is a file that holds snapshot data of tasks.
 *
 * @param jobs one element for each job directory
 */
record StoreListing(List<JobFolder> jobs) {

  private static final String JOBS = "jobs";

  StoreListing {
    jobs = List.copyOf(jobs);
  }

  /**
   * The files of a job.
   *
   * @param name the directory's name, which is the job's id unless the directory was created
   *     outside Cairn
   * @param segments the files in {@code segments}
   * @param checkpoints the directories in {@code checkpoints}, each with the total size of its
   *     files
   * @param referred the segments that each readable metadata file refers to; pending files do not
   *     count
   * @param unreadable the metadata files that cannot be read or decoded, and might refer to any
   *     segment
   */
  record JobFolder(
      String name,
      List<BlobInfo> segments,
      List<BlobInfo> checkpoints,
      List<Reference> referred,
      List<String> unreadable) {
    JobFolder {
      segments = List.copyOf(segments);
      checkpoints = List.copyOf(checkpoints);
      referred = List.copyOf(referred);
      unreadable = List.copyOf(unreadable);
    }
  }

  /** The segments that the metadata in one directory refers to. */
  record Reference(String directory, Set<String> segments) {
    Reference {
      segments = Set.copyOf(segments);
    }
  }

  /**
   * Lists the store. This method blocks.
   *
   * @throws IOException if any directory cannot be listed; a partial listing is never returned
   */
  static StoreListing read(BlobStore store) throws IOException {
    List<JobFolder> jobs = new ArrayList<>();
    StoreReader reader = new StoreReader(store);
    for (BlobInfo job : store.list(JOBS)) {
      if (job.directory()) {
        jobs.add(readJob(reader, job));
      }
    }
    return new StoreListing(jobs);
  }

  /**
   * Stands in for a listing that the store denies. It has the segments that the state needs, and
   * nothing else, so it must not be used to find orphans.
   */
  static StoreListing expectedBy(ClusterState state) {
    List<JobFolder> jobs = new ArrayList<>();
    for (JobState job : state.jobs().values()) {
      List<BlobInfo> segments = new ArrayList<>();
      for (SegmentPath segment : job.files().holders().keySet()) {
        segments.add(new BlobInfo(StorePaths.segment(job.id(), segment), 0, false));
      }
      String name = Long.toString(job.id().value());
      jobs.add(new JobFolder(name, segments, List.of(), List.of(), List.of()));
    }
    return new StoreListing(jobs);
  }

  private static JobFolder readJob(StoreReader reader, BlobInfo job) throws IOException {
    BlobStore store = reader.store();
    List<BlobInfo> checkpoints = new ArrayList<>();
    List<Reference> referred = new ArrayList<>();
    List<String> unreadable = new ArrayList<>();
    for (BlobInfo entry : store.list(job.path() + "/checkpoints")) {
      checkpoints.add(new BlobInfo(entry.path(), bytesIn(store, entry), entry.directory()));
      note(reader, entry, referred, unreadable);
    }
    for (BlobInfo entry : store.list(job.path() + "/savepoints")) {
      note(reader, entry, referred, unreadable);
    }
    return new JobFolder(
        job.name(), store.list(job.path() + "/segments"), checkpoints, referred, unreadable);
  }

  private static long bytesIn(BlobStore store, BlobInfo entry) throws IOException {
    long bytes = entry.length();
    if (entry.directory()) {
      for (BlobInfo file : store.list(entry.path())) {
        bytes += file.length();
      }
    }
    return bytes;
  }

  private static void note(
      StoreReader reader, BlobInfo entry, List<Reference> referred, List<String> unreadable) {
    if (!entry.directory()) {
      return;
    }
    String path = StorePaths.metadata(entry.path());
    try {
      FoundCheckpoint found = reader.read(entry.path());
      if (found != null && found.completed()) { // The state knows what a pending one needs.
        Set<String> segments = new TreeSet<>();
        found.segments().forEach(segment -> segments.add(segment.value()));
        referred.add(new Reference(entry.path(), segments));
      }
    } catch (IOException e) {
      unreadable.add(path);
    }
  }
}
