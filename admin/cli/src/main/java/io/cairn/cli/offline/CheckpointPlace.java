package io.cairn.cli.offline;

import io.cairn.cli.CliException;
import io.cairn.cli.TypedPlace;
import io.cairn.cli.client.CheckpointName;
import io.cairn.process.ExitCode;
import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The location of a checkpoint or savepoint in a blob store.
 *
 * @param root the root of the blob store
 * @param jobRoot the directory against which the paths of the checkpoint's data files are resolved.
 *     For a checkpoint it is the job's directory, such as {@code jobs/7}. For a savepoint it is the
 *     savepoint's own directory.
 * @param directory the checkpoint's directory. Like {@code jobRoot}, it is relative to the store's
 *     root. It is empty if the user has named only the job.
 */
record CheckpointPlace(URI root, String jobRoot, String directory) {
  private static final Pattern DIRECTORY =
      Pattern.compile("(?<root>.*?)/(?<job>jobs/[0-9]+)/(?<rest>(checkpoints|savepoints)/[^/]+)/?");

  private static final Pattern JOB_DIRECTORY = Pattern.compile("(?<root>.*)/(?<job>jobs/[0-9]+)/?");

  private static final Pattern SHORT =
      Pattern.compile("(?:job-)?([0-9]{1,18})/(" + CheckpointName.ID_OR_NAME + ")");

  /** Returns the location that stands for the newest checkpoint or savepoint of a job. */
  static CheckpointPlace newest(String root, String jobNumber) {
    return new CheckpointPlace(TypedPlace.uri(root), "jobs/" + jobNumber, "");
  }

  /** Returns whether the directory must still be chosen, as the newest of the job. */
  boolean isNewest() {
    return directory.isEmpty();
  }

  /**
   * Parses a location that the user typed.
   *
   * <p>The long form is the URI or path of a job's, checkpoint's or savepoint's directory. A
   * savepoint's directory may have been copied anywhere. The short forms are {@code JOB/ID} for a
   * checkpoint and {@code JOB/NAME} for a savepoint, where JOB is the job's number.
   *
   * @param root the root of the blob store; only the short forms need it
   * @throws CliException if the text has none of these forms
   */
  static CheckpointPlace parse(String typed, @Nullable String root) {
    Matcher numbers = SHORT.matcher(typed);
    if (numbers.matches()) {
      if (root == null || root.isBlank()) {
        throw usage(
            typed
                + " needs the blob store's root: give --root hdfs://HOST:PORT/PATH, or set"
                + " CAIRN_BLOB_STORE, or name the checkpoint's whole directory");
      }
      String job = "jobs/" + numbers.group(1);
      String which = numbers.group(2);
      String savepoint = job + "/savepoints/" + which;
      return which.matches("[0-9]{1,18}")
          ? new CheckpointPlace(TypedPlace.uri(root), job, job + "/checkpoints/" + which)
          : new CheckpointPlace(TypedPlace.uri(root), savepoint, savepoint);
    }
    String directory = typed.endsWith("/_metadata") ? parentOf(typed) : typed;
    URI whole = TypedPlace.uri(directory);
    Matcher parts = DIRECTORY.matcher(whole.getPath());
    Matcher ofJob = JOB_DIRECTORY.matcher(whole.getPath());
    if (ofJob.matches()) {
      return new CheckpointPlace(
          TypedPlace.withPath(whole, ofJob.group("root")), ofJob.group("job"), "");
    }
    if (!parts.matches()) {
      return copied(typed, whole);
    }
    String job = parts.group("job");
    String inStore = job + "/" + parts.group("rest");
    boolean selfContained = parts.group("rest").startsWith("savepoints/");
    return new CheckpointPlace(
        TypedPlace.withPath(whole, parts.group("root")), selfContained ? inStore : job, inStore);
  }

  /**
   * Returns the location of a savepoint that was copied out of its job's directory. A savepoint is
   * self-contained, so its directory can be anywhere.
   */
  private static CheckpointPlace copied(String typed, URI whole) {
    String path = whole.getPath().replaceFirst("/+$", "");
    String name = path.substring(path.lastIndexOf('/') + 1);
    if (name.isEmpty()) {
      throw usage(unknown(typed));
    }
    return new CheckpointPlace(TypedPlace.withPath(whole, parentOf(path)), name, name);
  }

  /**
   * Returns the error message for a text that names no checkpoint. The message lists the valid
   * forms.
   */
  static String unknown(String typed) {
    return "'"
        + typed
        + "' is not a checkpoint directory; give a path that ends in /jobs/JOB/checkpoints/ID or"
        + " /jobs/JOB/savepoints/NAME-ID, or give JOB ID";
  }

  private static String parentOf(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }

  private static CliException usage(String line) {
    return new CliException(ExitCode.USAGE, line);
  }
}
