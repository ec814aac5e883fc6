package io.cairn.cli.offline;

import io.cairn.cli.CliException;
import io.cairn.cli.TypedPlace;
import io.cairn.process.ExitCode;
import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The location of a checkpoint or savepoint in a blob store.
 *
 * @param root the root of the blob store
 * @param jobRoot the directory that segment paths are relative to, as a path below the root. For a
 *     checkpoint it is the job's directory, such as {@code jobs/7}. For a savepoint it is the
 *     savepoint's own directory.
 * @param directory the checkpoint's directory below the root
 */
record CheckpointPlace(URI root, String jobRoot, String directory) {
  private static final Pattern DIRECTORY =
      Pattern.compile("(?<root>.*?)/(?<job>jobs/[0-9]+)/(?<rest>(checkpoints|savepoints)/[^/]+)/?");

  /** The pattern of a checkpoint's id or a savepoint's name. */
  static final String ID_OR_NAME = "[a-z0-9][a-z0-9-]{0,83}";

  private static final Pattern SHORT =
      Pattern.compile("(?:job-)?([0-9]{1,18})/(" + ID_OR_NAME + ")");

  /**
   * Parses a location that the user typed.
   *
   * @param typed the URI or path of the directory of a checkpoint, a savepoint or a copied
   *     savepoint; or {@code JOB/ID} or {@code JOB/NAME}, where JOB is the job's number and NAME is
   *     a savepoint's name
   * @param root the root of the blob store, which only the forms with JOB need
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
   * Returns the location of a copied savepoint. A savepoint contains all its files, so its
   * directory can be anywhere.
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
