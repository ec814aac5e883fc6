package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.ProblemException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The location from which a user wants to restore a job. It is the directory of a checkpoint, of a
 * savepoint or of a whole job, and may be in the blob store of another cluster.
 *
 * @param root the root of the blob store
 * @param job the job's directory below the root; empty for a savepoint that was copied out of its
 *     job's directory
 * @param checkpoint the checkpoint's directory below the root; empty if only the job was given
 */
record ForeignLocation(URI root, String job, String checkpoint) {
  private static final Pattern IN_STORE =
      Pattern.compile(
          "(?<root>.*?)/(?<job>jobs/[0-9]{1,18})(?:/(?<rest>(?:checkpoints|savepoints)/[^/]+))?");
  private static final Pattern COPIED = Pattern.compile("(?<root>.*)/(?<rest>[^/]+)");
  private static final String FILE = "/_metadata";

  static ForeignLocation parse(String typed) {
    URI uri = uri(typed);
    String path = uri.getPath();
    if (path.endsWith(FILE)) {
      path = path.substring(0, path.length() - FILE.length());
    }
    while (path.endsWith("/")) {
      path = path.substring(0, path.length() - 1);
    }
    Matcher inStore = IN_STORE.matcher(path);
    if (inStore.matches()) {
      String job = inStore.group("job");
      String rest = inStore.group("rest");
      return new ForeignLocation(
          root(uri, inStore.group("root")), job, rest == null ? "" : job + "/" + rest);
    }
    Matcher copied = COPIED.matcher(path);
    if (!copied.matches()) {
      throw wrong(typed);
    }
    return new ForeignLocation(root(uri, copied.group("root")), "", copied.group("rest"));
  }

  /** Returns the root of a blob store, in which a job is still to be found by its name. */
  static ForeignLocation ofRoot(String typed) {
    URI uri = uri(typed);
    return new ForeignLocation(root(uri, uri.getPath().replaceFirst("/+$", "")), "", "");
  }

  private static URI root(URI uri, String path) {
    try {
      return new URI(uri.getScheme(), uri.getAuthority(), path.isEmpty() ? "/" : path, null, null);
    } catch (URISyntaxException e) {
      throw wrong(uri.toString());
    }
  }

  private static URI uri(String typed) {
    try {
      URI uri = new URI(typed);
      if (uri.isAbsolute() && uri.getPath() != null && uri.getPath().startsWith("/")) {
        return uri;
      }
    } catch (URISyntaxException e) {
      // Fall through to the same error as for a URI without a path.
    }
    throw wrong(typed);
  }

  private static ProblemException wrong(String typed) {
    return Body.wrong(
        "from",
        "should be a URI such as hdfs://HOST:PORT/ROOT/jobs/JOB for the job's newest "
            + "checkpoint, optionally followed by /checkpoints/ID or /savepoints/DIRECTORY, "
            + "but is '"
            + typed
            + "'");
  }
}
