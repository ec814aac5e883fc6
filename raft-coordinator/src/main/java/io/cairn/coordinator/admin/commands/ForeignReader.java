package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.DamagedMetadataException;
import io.cairn.coordinator.store.FoundCheckpoint;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreOwner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds a checkpoint of another cluster, using only the files in that cluster's blob store. A
 * checkpoint consists of a metadata file and of data files called <em>segments</em>. The metadata
 * has one <em>handle</em> per task, which lists the segments that hold the task's state. This class
 * only reads. Its methods block, and only one thread may use it.
 *
 * <p>The {@link StoreReader} decides which checkpoint is a job's newest. This class applies the
 * user's choice, and words the refusals.
 */
final class ForeignReader {

  private final BlobStore store;
  private final StoreReader reader;
  private final ForeignLocation place;

  ForeignReader(BlobStore store, ForeignLocation place) {
    this.store = store;
    this.reader = new StoreReader(store);
    this.place = place;
  }

  /**
   * Returns the requested checkpoint, after checking that all its segments exist.
   *
   * @param older whether the user allows a checkpoint that is not the newest
   */
  FoundCheckpoint find(boolean older) throws IOException {
    FoundCheckpoint named = place.checkpoint().isEmpty() ? null : read(place.checkpoint());
    if (named != null && (older || place.job().isEmpty())) {
      return whole(named);
    }
    FoundCheckpoint newest = newest(place.job());
    if (named == null) {
      if (newest == null) {
        throw notFound(place.job() + " has no checkpoint");
      }
      return whole(newest);
    }
    if (newest != null
        && newest.metadata().checkpoint().compareTo(named.metadata().checkpoint()) > 0) {
      throw ProblemException.of(
          409,
          "not-the-newest",
          newest.directory()
              + " is newer: what sinks committed since "
              + named.directory()
              + " would be committed again. Restore the newest by naming "
              + place.job()
              + " alone, or confirm the older checkpoint with --older");
    }
    return whole(named);
  }

  /**
   * Returns the newest checkpoint of the newest job that has this name and any metadata. Only one
   * job of a name runs at a time, so a higher id means a later job. A backup has no checkpoints,
   * and its newest savepoint is taken instead.
   */
  FoundCheckpoint findByName(String name) throws IOException {
    List<JobId> jobs = new ArrayList<>(reader.jobs());
    Collections.reverse(jobs);
    for (JobId id : jobs) {
      String job = StorePaths.job(id);
      FoundCheckpoint any = newestReadable(job);
      if (any == null || !any.metadata().spec().name().equals(name)) {
        continue;
      }
      FoundCheckpoint newest = newest(job);
      if (newest == null && store.exists(StoreOwner.PATH)) {
        throw notFound(
            "%s has only savepoints, so output may be repeated; to accept that, restore %s"
                .formatted(job, any.directory()));
      }
      return whole(newest == null ? any : newest);
    }
    throw notFound(
        jobs.isEmpty() ? "there is no job at all" : "no job called " + name + " has a checkpoint");
  }

  /**
   * Returns the job's newest metadata that is not damaged, or null if the job has no metadata. If
   * all of it is damaged, this method fails, because the job may be the one that is wanted.
   */
  private @Nullable FoundCheckpoint newestReadable(String job) throws IOException {
    ProblemException damage = null;
    for (StoreReader.Listed listed : reader.list(job)) {
      try {
        FoundCheckpoint found = readIfThere(listed.directory());
        if (found != null) {
          return found;
        }
      } catch (ProblemException e) {
        damage = e;
      }
    }
    if (damage != null) {
      throw damage;
    }
    return null;
  }

  private @Nullable FoundCheckpoint newest(String job) throws IOException {
    try {
      return reader.restorePoint(job);
    } catch (DamagedMetadataException e) {
      throw damaged(e);
    }
  }

  private FoundCheckpoint read(String directory) throws IOException {
    FoundCheckpoint found = readIfThere(directory);
    if (found == null) {
      throw notFound(directory + " has no " + StorePaths.metadata("").substring(1));
    }
    return found;
  }

  private @Nullable FoundCheckpoint readIfThere(String directory) throws IOException {
    try {
      return reader.read(directory);
    } catch (DamagedMetadataException e) {
      throw damaged(e);
    }
  }

  private static ProblemException damaged(DamagedMetadataException e) {
    return ProblemException.of(
        422,
        "damaged",
        e.getMessage() + "; to restore an older checkpoint, name it and confirm with --older");
  }

  /**
   * Checks that all segments exist. A missing segment then fails this request, instead of failing
   * the restore on the agents later. The content of the segments is verified only during the
   * restore.
   */
  private FoundCheckpoint whole(FoundCheckpoint found) throws IOException {
    for (SegmentPath segment : found.segments()) {
      String path = found.root() + "/" + segment.value();
      if (!store.exists(path)) {
        throw ProblemException.of(
            422, "damaged", path + " is missing, which " + found.directory() + " needs");
      }
    }
    return found;
  }

  private ProblemException notFound(String what) {
    return ProblemException.of(404, "no-such-checkpoint", what + ", below " + place.root());
  }
}
