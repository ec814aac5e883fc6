package io.cairn.coordinator.leader;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.snapshot.SegmentPath;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds segments that checkpoints need but that are missing, damaged or unreadable, so that a loss
 * is noticed before a restore needs the file. A segment is a file in the blob store that holds
 * snapshot data of tasks.
 *
 * <p>Each call compares the needed segments with a listing of the store. It also makes one round of
 * {@link SegmentReads} over the listed ones.
 *
 * <p>The replicated state is read both before and after the store is listed. A segment that is
 * needed at both times must have existed the whole time. So if the listing lacks such a segment,
 * the segment is lost.
 */
final class MissingFiles {
  /** The most jobs whose read errors are reported, so that a coordinator's status stays small. */
  private static final int MAX_REPORTED = 100;

  private static final Logger log = LoggerFactory.getLogger(MissingFiles.class);

  private final BlobStore store;
  private final SegmentReads reads;
  private Map<String, SegmentReads.Defect> defects = Map.of();

  /** For each job that has an unreadable segment, one of the errors. Any thread may read it. */
  private volatile Map<JobId, String> readErrors = Map.of();

  MissingFiles(BlobStore store, Random random) {
    this.store = store;
    this.reads = new SegmentReads(store, random);
  }

  /** Returns why files of jobs are missing, where a file exists but cannot be read. */
  List<ReplicaInfo.UnreadableFile> unreadable(ClusterState state) {
    List<ReplicaInfo.UnreadableFile> files = new ArrayList<>();
    readErrors.forEach(
        (id, error) -> {
          JobState job = state.job(id);
          if (job != null && job.files().missing().size() > 0 && files.size() < MAX_REPORTED) {
            files.add(new ReplicaInfo.UnreadableFile(job.spec().name(), error));
          }
        });
    return files;
  }

  /**
   * Returns one event for each job whose set of missing segments has changed.
   *
   * @param before the state from a linearizable read before the listing was made
   * @param listing the listing of the blob store
   * @param after the state that was read after the listing was made
   */
  List<Event> find(ClusterState before, StoreListing listing, ClusterState after)
      throws IOException {
    Map<String, Long> listed = new HashMap<>();
    for (StoreListing.JobFolder folder : listing.jobs()) {
      folder.segments().forEach(file -> listed.put(file.path(), file.length()));
    }
    List<Place> needed = needed(before, after);
    Map<String, Long> there = new LinkedHashMap<>();
    Map<String, SegmentReads.Defect> known = new HashMap<>();
    for (Place place : needed) {
      Long length = listed.get(place.path());
      if (length != null) {
        there.put(place.path(), length);
        // A defect that the state lacks is kept too, because its event may have been lost.
        if (place.job().files().missing().contains(place.segment())
            || defects.containsKey(place.path())) {
          known.put(place.path(), defects.getOrDefault(place.path(), SegmentReads.Defect.DAMAGED));
        }
      }
    }
    defects = reads.round(there, known);
    Map<JobId, Set<SegmentPath>> missing = missing(needed, there.keySet());
    List<Event> found = new ArrayList<>();
    for (JobState job : after.jobs().values()) {
      Set<SegmentPath> now = missing.getOrDefault(job.id(), Set.of());
      if (before.job(job.id()) != null && !now.equals(job.files().missing().all())) {
        found.add(event(job, now));
      }
    }
    return found;
  }

  /** A segment of a job. */
  private record Place(JobState job, SegmentPath segment) {
    String path() {
      return StorePaths.segment(job.id(), segment);
    }
  }

  private static List<Place> needed(ClusterState before, ClusterState after) {
    List<Place> needed = new ArrayList<>();
    for (JobState job : after.jobs().values()) {
      JobState then = before.job(job.id());
      for (SegmentPath segment : job.files().holders().keySet()) {
        if (then != null && then.files().isLive(segment)) {
          needed.add(new Place(job, segment));
        }
      }
    }
    return needed;
  }

  private Map<JobId, Set<SegmentPath>> missing(List<Place> needed, Set<String> listed)
      throws IOException {
    Map<JobId, Set<SegmentPath>> missing = new HashMap<>();
    Map<JobId, String> errors = new HashMap<>();
    for (Place place : needed) {
      Set<SegmentPath> ofJob = missing.computeIfAbsent(place.job().id(), any -> new TreeSet<>());
      SegmentReads.Defect defect = defects.get(place.path());
      // The listing may be out of date, so the store is asked for a file that it lacks.
      if (ofJob.size() < Event.FilesMissing.MAX_SEGMENTS
          && (defect != null || (!listed.contains(place.path()) && !store.exists(place.path())))) {
        ofJob.add(place.segment());
      }
      if (defect != null && !defect.readError().isEmpty()) {
        errors.putIfAbsent(place.job().id(), defect.readError());
      }
    }
    readErrors = errors;
    return missing;
  }

  private Event event(JobState job, Set<SegmentPath> missing) {
    if (missing.isEmpty()) {
      log.info("all files of {} are in the blob store again", job.id());
    } else if (readErrors.containsKey(job.id())) {
      log.warn(
          "{} files that checkpoints of {} need cannot be read, so the next checkpoint uploads"
              + " everything again: {}",
          missing.size(),
          job.id(),
          readErrors.get(job.id()));
    } else {
      log.warn(
          "{} files that checkpoints of {} need are lost or damaged in the blob store, such as {};"
              + " something outside Cairn must have changed them."
              + " The next checkpoint uploads everything again",
          missing.size(),
          job.id(),
          StorePaths.segment(job.id(), missing.iterator().next()));
    }
    return new Event.FilesMissing(job.id(), List.copyOf(missing));
  }
}
