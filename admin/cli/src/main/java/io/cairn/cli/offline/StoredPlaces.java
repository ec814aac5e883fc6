package io.cairn.cli.offline;

import io.cairn.cli.CliException;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.coordinator.store.StoreReader.Listed;
import io.cairn.process.ExitCode;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Looks in a blob store for the checkpoint that the user named, and explains what happened if the
 * checkpoint is not there. A missing checkpoint usually does not indicate damage, because a cluster
 * deletes the checkpoints that it no longer retains. This class looks only at the names of files
 * and directories.
 */
final class StoredPlaces {
  private static final Pattern IN_JOB =
      Pattern.compile("(?<job>jobs/[0-9]+)/(?<kind>checkpoints|savepoints)/(?<name>[^/]+)");
  private static final Pattern SAVEPOINT = Pattern.compile("(?<name>.+)-(?<id>[0-9]{1,18})");

  /** An error message lists at most this many checkpoints, and at most this many savepoints. */
  private static final int MOST_NAMED = 5;

  private StoredPlaces() {}

  /**
   * Returns the given location if its directory exists, and waits for its publication.
   *
   * <p>If the directory does not exist, the user may have meant a savepoint. A savepoint's
   * directory is called {@code NAME-ID}, and the user may have typed only the NAME or only the ID.
   * This method then returns the location of the job's newest savepoint that matches the typed
   * text.
   *
   * @throws CliException if no savepoint matches either; the message says what probably happened to
   *     the checkpoint
   */
  static CheckpointPlace find(StoreReader reader, CheckpointPlace place, Publication publication)
      throws IOException, InterruptedException {
    if (place.isNewest()) {
      return newest(reader, place, publication);
    }
    CheckpointPlace found = named(reader, place);
    boolean unused =
        publication.await(reader, found.directory()); // The reader says what is missing.
    return found;
  }

  /**
   * Returns whether a checkpoint has left the store. One whose directory is still there without
   * metadata is damaged, or is being deleted.
   */
  static boolean hasLeft(BlobStore store, CheckpointPlace place) throws IOException {
    return StoreReader.isGone(store, place.directory()) && !store.exists(place.directory());
  }

  private static CheckpointPlace named(StoreReader reader, CheckpointPlace place)
      throws IOException {
    if (reader.store().exists(place.directory())
        || reader.status(place.directory()) != StoreReader.Status.ABSENT) {
      return place;
    }
    Matcher typed = IN_JOB.matcher(place.directory());
    if (!typed.matches()) {
      throw new CliException(ExitCode.USAGE, CheckpointPlace.unknown(place.directory()));
    }
    String wanted = typed.group("name");
    List<Listed> all = reader.list(typed.group("job"));
    for (Listed one : all) {
      if (one.savepoint()
          && isMeant(one, wanted)
          && !(wanted.matches("[0-9]+") && reader.isImported(one.directory()))) {
        return new CheckpointPlace(place.root(), one.directory(), one.directory());
      }
    }
    throw gone(place, typed, all);
  }

  /** Returns the job's checkpoint or savepoint with the highest id that is or gets published. */
  private static CheckpointPlace newest(
      StoreReader reader, CheckpointPlace job, Publication publication)
      throws IOException, InterruptedException {
    for (Listed one : reader.list(job.jobRoot())) {
      // An imported savepoint has its original's id.
      if (!(one.savepoint() && reader.isImported(one.directory()))
          && publication.await(reader, one.directory())) {
        String root = one.savepoint() ? one.directory() : job.jobRoot();
        return new CheckpointPlace(job.root(), root, one.directory());
      }
    }
    throw failed(
        "%s in %s has no completed checkpoint; 'cairn checkpoint trigger JOB --wait' takes one"
            .formatted(job.jobRoot(), job.root()));
  }

  private static boolean isMeant(Listed savepoint, String wanted) {
    Matcher parts = SAVEPOINT.matcher(savepoint.name());
    return parts.matches()
        && (parts.group("id").equals(wanted) || parts.group("name").equals(wanted));
  }

  /**
   * Returns the error for a checkpoint that does not exist, or was deleted while it was being read.
   */
  static CliException gone(StoreReader reader, CheckpointPlace place) throws IOException {
    Matcher typed = IN_JOB.matcher(place.directory());
    return typed.matches()
        ? gone(place, typed, reader.list(typed.group("job")))
        : new CliException(ExitCode.FAILED, place.directory() + " was deleted meanwhile");
  }

  private static CliException gone(CheckpointPlace place, Matcher typed, List<Listed> all) {
    String job = typed.group("job");
    String name = typed.group("name");
    List<Long> kept =
        all.stream().filter(one -> !one.savepoint() && one.id() >= 0).map(Listed::id).toList();
    List<Listed> savepoints = all.stream().filter(Listed::savepoint).toList();
    String number = job.substring(job.indexOf('/') + 1);
    if (kept.isEmpty() && savepoints.isEmpty()) {
      return failed(
          "job "
              + number
              + " has no checkpoint in "
              + place.root()
              + ": there was no"
              + " such job, or it has ended, and its checkpoints were deleted");
    }
    String there = "; the store has " + named(kept, savepoints);
    long id =
        typed.group("kind").equals("checkpoints") && name.matches("[0-9]{1,18}")
            ? Long.parseLong(name)
            : -1;
    if (id < 0) {
      return failed(
          "job " + number + " has no savepoint '" + name + "' in " + place.root() + there);
    }
    String which = "checkpoint " + id + " of job " + number;
    if (kept.stream().allMatch(other -> other < id)) {
      return failed(which + " is not in " + place.root() + there);
    }
    boolean newest = kept.stream().allMatch(other -> other > id);
    return failed(
        which
            + (newest
                ? " was retired: newer ones are kept in its place, and its files were deleted"
                : " has no files: it was aborted, or is lost; 'cairn checkpoint show "
                    + number
                    + " "
                    + id
                    + "' tells which")
            + there);
  }

  private static CliException failed(String line) {
    return new CliException(ExitCode.FAILED, line);
  }

  private static String named(List<Long> checkpoints, List<Listed> savepoints) {
    List<String> names = new ArrayList<>();
    checkpoints.stream().limit(MOST_NAMED).forEach(id -> names.add(String.valueOf(id)));
    savepoints.stream().limit(MOST_NAMED).forEach(savepoint -> names.add(savepoint.name()));
    boolean all = names.size() == checkpoints.size() + savepoints.size();
    return String.join(", ", names) + (all ? "" : ", …");
  }
}
