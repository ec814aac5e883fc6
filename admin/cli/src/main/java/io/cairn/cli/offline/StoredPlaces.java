package io.cairn.cli.offline;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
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
  static CheckpointPlace find(BlobStore store, CheckpointPlace place, Publication publication)
      throws IOException, InterruptedException {
    if (place.isNewest()) {
      return newest(store, place, publication);
    }
    CheckpointPlace found = named(store, place);
    boolean unused =
        publication.await(store, found.directory()); // The reader says what is missing.
    return found;
  }

  private static CheckpointPlace named(BlobStore store, CheckpointPlace place) throws IOException {
    if (store.exists(place.directory())) {
      return place;
    }
    Matcher typed = IN_JOB.matcher(place.directory());
    if (!typed.matches()) {
      throw new CliException(ExitCode.USAGE, CheckpointPlace.unknown(place.directory()));
    }
    String wanted = typed.group("name");
    List<BlobInfo> savepoints = store.list(typed.group("job") + "/savepoints");
    List<BlobInfo> candidates = wanted.matches("[0-9]+") ? taken(store, savepoints) : savepoints;
    return candidates.stream()
        .filter(savepoint -> isMeant(savepoint, wanted))
        .max(Comparator.comparingLong(savepoint -> idOf(savepoint.name())))
        .map(found -> new CheckpointPlace(place.root(), found.path(), found.path()))
        .orElseThrow(() -> gone(store, place, typed, savepoints));
  }

  /** Returns the job's checkpoint or savepoint with the highest id that is or gets published. */
  private static CheckpointPlace newest(
      BlobStore store, CheckpointPlace job, Publication publication)
      throws IOException, InterruptedException {
    TreeMap<Long, CheckpointPlace> places = new TreeMap<>(Comparator.reverseOrder());
    for (BlobInfo found : store.list(job.jobRoot() + "/checkpoints")) {
      places.put(
          idOf("-" + found.name()), new CheckpointPlace(job.root(), job.jobRoot(), found.path()));
    }
    for (BlobInfo found : taken(store, store.list(job.jobRoot() + "/savepoints"))) {
      places.put(idOf(found.name()), new CheckpointPlace(job.root(), found.path(), found.path()));
    }
    for (CheckpointPlace place : places.values()) {
      if (publication.await(store, place.directory())) {
        return place;
      }
    }
    throw failed(
        "%s in %s has no completed checkpoint; 'cairn checkpoint trigger JOB --wait' takes one"
            .formatted(job.jobRoot(), job.root()));
  }

  /** Returns the savepoints that the job has taken. An imported one has its original's id. */
  private static List<BlobInfo> taken(BlobStore store, List<BlobInfo> savepoints)
      throws IOException {
    List<BlobInfo> taken = new ArrayList<>();
    for (BlobInfo savepoint : savepoints) {
      if (!store.exists(savepoint.path() + "/" + StoredCheckpoint.IMPORT_MARKER)) {
        taken.add(savepoint);
      }
    }
    return taken;
  }

  private static boolean isMeant(BlobInfo savepoint, String wanted) {
    Matcher parts = SAVEPOINT.matcher(savepoint.name());
    return parts.matches()
        && (parts.group("id").equals(wanted) || parts.group("name").equals(wanted));
  }

  /**
   * Returns the error for a checkpoint that does not exist, or was deleted while it was being read.
   */
  static CliException gone(BlobStore store, CheckpointPlace place) throws IOException {
    Matcher typed = IN_JOB.matcher(place.directory());
    return typed.matches()
        ? gone(store, place, typed, store.list(typed.group("job") + "/savepoints"))
        : new CliException(ExitCode.FAILED, place.directory() + " was deleted meanwhile");
  }

  private static CliException gone(
      BlobStore store, CheckpointPlace place, Matcher typed, List<BlobInfo> savepoints) {
    String job = typed.group("job");
    String name = typed.group("name");
    List<Long> kept;
    try {
      kept = checkpoints(store, job);
    } catch (IOException e) {
      return new CliException(ExitCode.FAILED, place.root() + " cannot be read: " + e.getMessage());
    }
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
    long id = typed.group("kind").equals("checkpoints") ? idOf("-" + name) : -1;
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

  private static String named(List<Long> checkpoints, List<BlobInfo> savepoints) {
    List<String> names = new ArrayList<>();
    checkpoints.stream().limit(MOST_NAMED).forEach(id -> names.add(String.valueOf(id)));
    savepoints.stream().limit(MOST_NAMED).forEach(savepoint -> names.add(savepoint.name()));
    boolean all = names.size() == checkpoints.size() + savepoints.size();
    return String.join(", ", names) + (all ? "" : ", …");
  }

  /** Returns the ids of the job's checkpoints in the store, the newest first. */
  private static List<Long> checkpoints(BlobStore store, String job) throws IOException {
    return store.list(job + "/checkpoints").stream()
        .map(checkpoint -> idOf("-" + checkpoint.name()))
        .filter(id -> id >= 0)
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  /** Returns the number at the end of a directory's name, or -1 if there is none. */
  private static long idOf(String directory) {
    Matcher parts = Pattern.compile(".*-([0-9]{1,18})").matcher(directory);
    return parts.matches() ? Long.parseLong(parts.group(1)) : -1;
  }
}
