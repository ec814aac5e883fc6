package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.snapshot.SegmentPath;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds segments that checkpoints need but that are missing or damaged, so that a loss is noticed
 * before a restore needs the file. A segment is a file in the blob store that holds snapshot data
 * of tasks.
 *
 * <p>Each call compares the needed segments with a listing of the store. It also reads a few
 * existing segments completely and verifies their checksums. These segments are chosen at random,
 * and none is read twice until all have been read.
 *
 * <p>The replicated state is read both before and after the store is listed. A segment that is
 * needed at both times must have existed the whole time. So if the listing lacks such a segment,
 * the segment is lost.
 */
final class MissingFiles {
  /**
   * The number of segments that are verified in each call of {@link #find}. A segment has at most
   * 127 MiB.
   */
  private static final int SAMPLES = 2;

  private static final Logger log = LoggerFactory.getLogger(MissingFiles.class);

  private final BlobStore store;
  private final Random random;

  /** The segments that have been verified in the current pass over all segments. */
  private final Set<String> read = new HashSet<>();

  MissingFiles(BlobStore store, Random random) {
    this.store = store;
    this.random = random;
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
    Map<JobId, Set<SegmentPath>> missing = new HashMap<>();
    List<Place> there = new ArrayList<>();
    Map<String, Set<String>> listed = new HashMap<>();
    for (StoreListing.JobFolder folder : listing.jobs()) {
      Set<String> paths = listed.computeIfAbsent(folder.name(), any -> new HashSet<>());
      folder.segments().stream().map(BlobInfo::path).forEach(paths::add);
    }
    for (JobState job : after.jobs().values()) {
      JobState then = before.job(job.id());
      if (then != null) {
        String folder = Long.toString(job.id().value());
        Set<String> paths = listed.getOrDefault(folder, Set.of());
        missing.put(job.id(), missing(then, job, paths, there));
      }
    }
    sample(there, missing);
    List<Event> found = new ArrayList<>();
    for (JobState job : after.jobs().values()) {
      Set<SegmentPath> now = missing.get(job.id());
      if (now != null && !now.equals(job.files().missing().all())) {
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

  private Set<SegmentPath> missing(
      JobState then, JobState job, Set<String> listed, List<Place> there) throws IOException {
    Set<SegmentPath> missing = new TreeSet<>();
    for (SegmentPath segment : job.files().holders().keySet()) {
      Place place = new Place(job, segment);
      if (!then.files().isLive(segment) || missing.size() == Event.FilesMissing.MAX_SEGMENTS) {
        continue;
      }
      if (listed.contains(place.path())) {
        boolean suspect = job.files().missing().contains(segment);
        if (suspect && !SegmentCheck.isSound(store, place.path())) {
          missing.add(segment);
        } else {
          there.add(place);
        }
      } else if (!store.exists(place.path())) { // the listing may be out of date
        missing.add(segment);
      }
    }
    return missing;
  }

  private void sample(List<Place> there, Map<JobId, Set<SegmentPath>> missing) throws IOException {
    read.retainAll(there.stream().map(Place::path).toList());
    for (int i = 0; i < Math.min(SAMPLES, there.size()); i++) {
      if (read.size() == there.size()) {
        read.clear();
      }
      List<Place> unread = there.stream().filter(place -> !read.contains(place.path())).toList();
      Place place = unread.get(random.nextInt(unread.size()));
      read.add(place.path());
      Set<SegmentPath> ofJob = missing.getOrDefault(place.job().id(), Set.of());
      if (ofJob.size() < Event.FilesMissing.MAX_SEGMENTS
          && !SegmentCheck.isSound(store, place.path())) {
        ofJob.add(place.segment());
      }
    }
  }

  private static Event event(JobState job, Set<SegmentPath> missing) {
    if (missing.isEmpty()) {
      log.info("all files of {} are in the blob store again", job.id());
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
