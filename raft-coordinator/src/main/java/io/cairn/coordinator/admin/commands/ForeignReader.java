package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.leader.store.StorePaths;
import io.cairn.coordinator.leader.store.WholeFiles;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreOwner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds a checkpoint of another cluster, using only the files in that cluster's blob store. A
 * checkpoint consists of a metadata file and of data files called <em>segments</em>. The metadata
 * has one <em>handle</em> per task, which lists the segments that hold the task's state. This class
 * only reads. Its methods block, and only one thread may use it.
 *
 * <p>A cluster first writes the metadata under a <em>pending</em> name, once the snapshots of all
 * tasks are durable. It later <em>publishes</em> the file under its final name. The sinks may
 * commit the checkpoint's output between these two steps, so this class treats pending metadata
 * like published metadata. Restoring the newest checkpoint of either kind commits no output twice,
 * whether or not the other cluster completed that checkpoint.
 */
final class ForeignReader {

  /**
   * The maximum number of checkpoint and savepoint directories that are examined for one job. This
   * is many times more than a job can retain.
   */
  private static final int MAX_DIRECTORIES = 10_000;

  private static final Pattern ID = Pattern.compile("(?:.*-)?([0-9]{1,18})");

  private final BlobStore store;
  private final ForeignLocation place;

  ForeignReader(BlobStore store, ForeignLocation place) {
    this.store = store;
    this.place = place;
  }

  /**
   * A checkpoint and its location.
   *
   * @param directory the directory of its metadata, below the store's root
   */
  record Found(String directory, StoredMetadata metadata) {
    /**
     * Returns the directory against which the segment paths in the handles are resolved. The
     * directory itself is relative to the store's root.
     */
    String handlesRoot() {
      return metadata.savepoint().isEmpty()
          ? directory.substring(0, directory.lastIndexOf("/checkpoints/"))
          : directory;
    }
  }

  /**
   * Returns the requested checkpoint, after checking that all its segments exist.
   *
   * @param older whether the user allows a checkpoint that is not the newest
   */
  Found find(boolean older) throws IOException {
    Found named = place.checkpoint().isEmpty() ? null : read(place.checkpoint());
    if (named != null && (older || place.job().isEmpty())) {
      return whole(named);
    }
    Found newest = newest();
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
  Found findByName(String name) throws IOException {
    List<BlobInfo> jobs = new ArrayList<>(store.list("jobs"));
    jobs.removeIf(job -> !job.directory() || !job.name().matches("[0-9]{1,18}"));
    jobs.sort(Comparator.comparingLong(ForeignReader::id).reversed());
    for (BlobInfo job : jobs) {
      ForeignReader reader =
          new ForeignReader(store, new ForeignLocation(place.root(), job.path(), ""));
      Found any = reader.newestReadable();
      if (any == null || !any.metadata().spec().name().equals(name)) {
        continue;
      }
      Found newest = reader.newest();
      if (newest == null && store.exists(StoreOwner.PATH)) {
        throw notFound(
            "%s has only savepoints, so output may be repeated; to accept that, restore %s"
                .formatted(job.path(), any.directory()));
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
  private @Nullable Found newestReadable() throws IOException {
    ProblemException damage = null;
    for (String directory : newestFirst()) {
      try {
        Found found = readIfThere(directory);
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

  /**
   * Returns the newest checkpoint whose output the sinks may have committed, or null if there is
   * none.
   */
  private @Nullable Found newest() throws IOException {
    for (String directory : newestFirst()) {
      Found found = readIfThere(directory);
      if (found != null
          && found.metadata().mayBeCommitted(store.exists(StorePaths.metadata(directory)))) {
        return found;
      }
    }
    return null;
  }

  private List<String> newestFirst() throws IOException {
    List<BlobInfo> all = new ArrayList<>(store.list(place.job() + "/checkpoints"));
    all.addAll(store.list(place.job() + "/savepoints"));
    if (all.size() > MAX_DIRECTORIES) {
      throw ProblemException.of(
          413,
          "too-large",
          place.job() + " has " + all.size() + " checkpoints; name the one to restore");
    }
    return all.stream()
        .filter(info -> info.directory() && id(info) >= 0)
        .sorted(Comparator.comparingLong(ForeignReader::id).reversed())
        .map(BlobInfo::path)
        .toList();
  }

  private static long id(BlobInfo directory) {
    Matcher id = ID.matcher(directory.name());
    return id.matches() ? Long.parseLong(id.group(1)) : -1;
  }

  private Found read(String directory) throws IOException {
    Found found = readIfThere(directory);
    if (found == null) {
      throw notFound(directory + " has no " + StorePaths.metadata("").substring(1));
    }
    return found;
  }

  private @Nullable Found readIfThere(String directory) throws IOException {
    byte[] file = WholeFiles.read(store, StorePaths.metadata(directory));
    if (file == null) {
      file = WholeFiles.read(store, StorePaths.pending(directory));
    }
    if (file == null) { // A running cluster may have renamed the file between the two reads.
      file = WholeFiles.read(store, StorePaths.metadata(directory));
    }
    if (file == null) {
      return null;
    }
    try {
      return new Found(directory, MetadataCodec.decode(file));
    } catch (IOException e) {
      throw ProblemException.of(
          422,
          "damaged",
          directory
              + ": "
              + e.getMessage()
              + "; to restore an older checkpoint, name it and confirm with --older");
    }
  }

  /**
   * Checks that all segments exist. A missing segment then fails this request, instead of failing
   * the restore on the agents later. The content of the segments is verified only during the
   * restore.
   */
  private Found whole(Found found) throws IOException {
    TreeSet<SegmentPath> segments = new TreeSet<>();
    for (SnapshotHandle handle : found.metadata().handles()) {
      segments.addAll(handle.segments());
    }
    for (SegmentPath segment : segments) {
      String path = found.handlesRoot() + "/" + segment.value();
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
