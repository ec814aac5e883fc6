package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.store.SnapshotNeeds;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds segments and jars that checkpoints need but that are missing, damaged or unreadable, so
 * that a loss is noticed before a restore needs the file. A segment is a file in the blob store
 * that holds snapshot data of tasks.
 *
 * <p>Each call compares the needed segments with a listing of the store. It also makes one round of
 * {@link FileReads} over the listed segments and the jars of the jobs that have not ended.
 *
 * <p>The replicated state is read both before and after the store is listed. A segment that is
 * needed at both times must have existed the whole time. So if the listing lacks such a segment,
 * the segment is lost. Only one thread at a time may use this class.
 */
final class MissingFiles {
  private static final Logger log = LoggerFactory.getLogger(MissingFiles.class);

  private final BlobStore store;
  private final FileReads reads;

  /** For each file that was read in vain, why it is of no use. */
  private Map<String, String> defects = Map.of();

  /** The open segments that are shorter than a checkpoint needs. */
  private final Set<String> cutOff = new HashSet<>();

  MissingFiles(BlobStore store, Random random) {
    this.store = store;
    this.reads = new FileReads(store, random, FileReads.VERIFIED_BYTES);
  }

  /**
   * Returns one event for each job whose set of missing segments has changed.
   *
   * @param before the state from a linearizable read before the listing was made
   * @param listing the listing of the blob store
   * @param after the state that was read after the listing was made
   * @param losses receives the causes
   */
  List<Event> find(
      ClusterState before, StoreListing listing, ClusterState after, FileLosses.Round losses)
      throws IOException {
    Set<String> listed = new HashSet<>();
    listing.jobs().forEach(job -> job.segments().forEach(file -> listed.add(file.path())));
    read(before, listed, after);
    List<Event> found = new ArrayList<>();
    for (JobState job : after.jobs().values()) {
      Set<SegmentPath> missing = new TreeSet<>();
      String first = "";
      for (SegmentPath segment : needed(before, job)) {
        String why = defect(StorePaths.segment(job.id(), segment), listed);
        if (why != null) {
          first = missing.isEmpty() ? why : first;
          losses.ofSegment(job.id(), segment, why);
          missing.add(segment);
        }
        if (missing.size() == CheckpointEvent.FilesMissing.MAX_SEGMENTS) {
          break;
        }
      }
      if (before.job(job.id()) != null && !missing.equals(job.files().missing().all())) {
        found.add(event(job, missing, first));
      }
      for (String jar : jars(job)) {
        String why = defects.get(jar);
        if (why != null) {
          log.warn("{} cannot start on an agent that lacks its code: {}", job.id(), why);
          losses.ofJar(job.id(), why);
        }
      }
    }
    return found;
  }

  private void read(ClusterState before, Set<String> listed, ClusterState after) {
    Set<String> there = new LinkedHashSet<>();
    Map<String, String> known = new HashMap<>();
    for (JobState job : after.jobs().values()) {
      there.addAll(jars(job));
      for (SegmentPath segment : needed(before, job)) {
        String path = StorePaths.segment(job.id(), segment);
        if (listed.contains(path)) {
          there.add(path);
          if (job.files().missing().contains(segment)) {
            known.put(path, FileReads.damaged(path));
          }
        }
      }
    }
    // A defect that the state lacks is kept too, because its event may have been lost.
    known.putAll(defects);
    known.keySet().retainAll(there);
    Map<String, String> found = reads.round(there, known);
    findCutOff(before);
    cutOff.retainAll(there);
    cutOff.forEach(path -> found.putIfAbsent(path, FileReads.damaged(path)));
    defects = found;
  }

  /** The state is older than these reads, so all that it needs had been synced before them. */
  private void findCutOff(ClusterState before) {
    for (JobState job : before.jobs().values()) {
      String directory = StorePaths.job(job.id());
      List<SnapshotHandle> handles = new ArrayList<>();
      job.checkpoints().retained().forEach(one -> handles.addAll(one.tasks().handles()));
      try {
        Set<String> found = SnapshotNeeds.cutOff(store, directory, handles);
        cutOff.removeIf(path -> path.startsWith(directory + "/"));
        cutOff.addAll(found);
      } catch (IOException e) {
        log.warn("the open segments of {} cannot be measured now: {}", job.id(), e.toString());
      }
    }
  }

  /**
   * Returns the segments that a job has needed during the whole listing. Those of its newest
   * checkpoint come first, because an event has room for only some segments.
   */
  private static Set<SegmentPath> needed(ClusterState before, JobState job) {
    JobState then = before.job(job.id());
    if (then == null) {
      return Set.of();
    }
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    Set<SegmentPath> needed = new LinkedHashSet<>();
    if (newest != null) {
      needed.addAll(newest.segments().all());
    }
    needed.addAll(job.files().holders().keySet());
    needed.removeIf(segment -> !then.files().isLive(segment));
    return needed;
  }

  private static List<String> jars(JobState job) {
    return job.status().isEnded() ? List.of() : JarCheck.pathsOf(job.spec());
  }

  private @Nullable String defect(String path, Set<String> listed) throws IOException {
    if (listed.contains(path)) {
      return defects.get(path);
    }
    try {
      // The listing may be out of date, so the store is asked for a file that it lacks.
      return store.exists(path) ? null : FileReads.missing(path);
    } catch (IOException e) {
      if (StoreTrouble.isDenial(e)) {
        return FileReads.denied(e);
      }
      throw e;
    }
  }

  private static Event event(JobState job, Set<SegmentPath> missing, String why) {
    if (missing.isEmpty()) {
      log.info("all files of {} are in the blob store again", job.id());
    } else {
      log.warn(
          "{} files that checkpoints of {} need are lost or cannot be read, so the next checkpoint"
              + " uploads everything again: {}",
          missing.size(),
          job.id(),
          why);
    }
    return new CheckpointEvent.FilesMissing(job.id(), List.copyOf(missing));
  }
}
