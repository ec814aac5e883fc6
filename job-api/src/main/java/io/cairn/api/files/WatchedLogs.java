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
 * Where logs are: all files of a directory, those that fit a pattern, or one; each with its older
 * files beside it.
 *
 * @param pattern of a log's name; empty: any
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

  /** All files that may be of a log. Any thread. */
  List<ForeignFile> now() throws IOException {
    List<ForeignFile> there = files.store().listForeign("");
    if (there.stream().anyMatch(one -> one.directory() && one.name().equals(pattern))) {
      throw new IllegalStateException(
          "it was missing when the task began, and is a directory now; a restart reads it. End the"
              + " URI of a directory with a slash");
    }
    return there.stream()
        .filter(one -> !one.directory() && !UnfinishedFiles.has(one.name(), pattern))
        .toList();
  }

  /**
   * Those that are of a log, by its name.
   *
   * @param known logs that were seen before
   */
  Map<String, List<ForeignFile>> byLog(List<ForeignFile> there, Collection<String> known) {
    Set<String> logs = new HashSet<>(known);
    for (ForeignFile one : there) {
      String name = LogNames.unpacked(one.name());
      if (LogNames.older(name).isEmpty() && InputFiles.fits(name, pattern)) {
        logs.add(name);
      }
    }
    if (!pattern.isEmpty() && pattern.indexOf('*') < 0) {
      logs.add(pattern); // renamed just now, perhaps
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
