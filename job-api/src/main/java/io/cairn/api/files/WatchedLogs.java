package io.cairn.api.files;

import io.cairn.api.TaskContext;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.ForeignFile;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The directory in which a source finds the logs that it follows. A <em>log</em> is a file such as
 * {@code app.log} together with its rotated copies, which are in the same directory. Depending on
 * its URI, the source reads all logs in the directory, the logs that match a pattern, or a single
 * log.
 *
 * @param pattern the pattern for the names of logs, or an empty string for all
 */
record WatchedLogs(InputFiles files, String pattern) {

  static WatchedLogs open(URI given, TaskContext context) throws IOException {
    String path = given.getPath();
    String name = path.substring(path.lastIndexOf('/') + 1);
    BlobStore store = context.openBlobStore(given.resolve("."));
    boolean directory =
        !name.isEmpty()
            && store.list("").stream().anyMatch(one -> one.directory() && one.name().equals(name));
    if (directory) {
      store.close();
      store = context.openBlobStore(URI.create(given + "/"));
    }
    return new WatchedLogs(new InputFiles(given, store, "", List.of()), directory ? "" : name);
  }

  /** Lists all files that may belong to a log. Any thread may call this method. */
  List<ForeignFile> now() throws IOException {
    List<ForeignFile> there = files.store().listForeign("");
    if (there.stream().anyMatch(one -> one.directory() && one.name().equals(pattern))) {
      throw new IllegalStateException(
          "the path was missing when the task began, and is a directory now; a restart reads it."
              + " To avoid this, end the URI of a directory with a slash");
    }
    return there.stream()
        .filter(one -> !one.directory() && !UnfinishedFiles.has(one.name(), pattern))
        .toList();
  }

  /**
   * Groups listed files by the name of their log, and drops those that belong to none.
   *
   * @param known the logs that have been seen before
   */
  Map<String, List<ForeignFile>> byLog(List<ForeignFile> there, Collection<String> known) {
    Set<String> logs = new HashSet<>(known);
    for (ForeignFile one : there) {
      String name = LogNames.withoutCompression(one.name());
      if (LogNames.older(name).isEmpty() && InputFiles.fits(name, pattern)) {
        logs.add(name);
      }
    }
    if (!pattern.isEmpty() && pattern.indexOf('*') < 0) {
      // A log that the URI names counts even while its file is missing, as during a rotation.
      logs.add(pattern);
    }
    Map<String, List<ForeignFile>> byLog = new HashMap<>();
    for (ForeignFile one : there) {
      String log = LogNames.logOf(one.name(), logs);
      if (InputFiles.fits(log, pattern) || InputFiles.fits(one.name(), pattern)) {
        byLog.computeIfAbsent(log, unused -> new ArrayList<>()).add(one);
      }
    }
    return byLog;
  }
}
