package io.cairn.api.files;

import io.cairn.api.InputPart;
import io.cairn.api.Serializers;
import io.cairn.api.TaskContext;
import io.cairn.api.TaskList;
import io.cairn.api.TaskMetrics;
import io.cairn.storage.blob.BlobInfo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the files that come into a directory. Each name belongs to one instance, by a rule that all
 * know; it remembers the names that it has taken for as long as they are there. Of the task's
 * thread.
 */
final class NewFiles {
  private static final Logger log = LoggerFactory.getLogger(NewFiles.class);

  /** A listing may miss a file that is there, as over NFS: it counts as gone after so long. */
  private static final long GONE_AFTER_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final TaskContext context;
  private final InputFiles files;
  private final DirectoryWatch watch;
  private final TaskList<SeenFile> kept;
  private final TaskMetrics.Counter changed;
  private final InputPart part;

  /** What was taken, by id. */
  private final Map<Long, SeenFile> taken = new HashMap<>();

  /** Of those that were taken and are not there, since when. */
  private final Map<Long, Long> gone = new HashMap<>();

  /** Own files that may still grow, by path. */
  private Map<String, Growing> growing = new HashMap<>();

  /** Changed files that somebody has heard of. */
  private final Set<Long> told = new HashSet<>();

  /** The last file by name, and since when. */
  private String last = "";

  private long lastSince;

  /** Whether this instance has the newest file, for whose successor time waits. */
  private boolean ownsLast;

  private record Growing(long length, long sinceNanos) {}

  /** Goes on from what the checkpoint knows. */
  NewFiles(TaskContext context, InputFiles files, DirectoryWatch watch) {
    this.context = context;
    this.files = files;
    this.watch = watch;
    this.kept =
        context.taskList(
            "watched-files", Serializers.records(SeenFile.class), TaskList.Sharing.TO_ALL);
    this.changed = context.metrics().counter("changed_files");
    this.part = context.inputPart("files");
    this.ownsLast = context.instance() == 0;
    List<SeenFile> restored = kept.get();
    if (restored.isEmpty() && context.restoredSplits().isPresent()) {
      throw new IllegalStateException(
          files.given()
              + " was not watched before: nobody knows which of its files came later. Submit the"
              + " job with --drop-state "
              + context.operatorId()
              + " to read all that are there now");
    }
    for (SeenFile file : restored) {
      if (isOwn(file.id())) {
        taken.put(file.id(), file);
      }
    }
  }

  /**
   * Looks at what is there now.
   *
   * @param now by {@link System#nanoTime}
   * @return own files that are complete and were not read before
   */
  List<FileSplit> added(List<BlobInfo> there, long now) throws IOException {
    List<FileSplit> added = new ArrayList<>();
    Map<String, Growing> still = new HashMap<>();
    Set<Long> ids = new HashSet<>();
    for (BlobInfo file : there) {
      long id = SeenFile.idOf(file.path());
      if (!isOwn(id)) {
        continue;
      }
      ids.add(id);
      SeenFile before = taken.get(id);
      if (before != null) {
        check(file, before);
        continue;
      }
      Growing seen = growing.get(file.path());
      if (seen == null || seen.length() != file.length()) {
        seen = new Growing(file.length(), now);
      }
      if (now - seen.sinceNanos() >= watch.settled().toNanos()) {
        taken.put(id, new SeenFile(id, file.length()));
        added.add(FileSplit.whole(file.path(), file.length()));
      } else {
        still.put(file.path(), seen);
      }
    }
    growing = still;
    forget(ids, now);
    noteLast(there.isEmpty() ? "" : there.get(there.size() - 1).path(), now);
    return added;
  }

  private boolean isOwn(long id) {
    return Math.floorMod(id, context.parallelism()) == context.instance();
  }

  private void check(BlobInfo file, SeenFile before) {
    if (file.length() != before.length() && told.add(before.id())) {
      changed.increment();
      log.warn(
          "{} had {} bytes when it was read and has {} now, which is not read again: give each file"
              + " a name of its own, and write it under another until it is complete",
          files.called(file.path()),
          before.length(),
          file.length());
    }
  }

  private void forget(Set<Long> there, long now) {
    gone.keySet().removeAll(there);
    for (long id : taken.keySet()) {
      if (!there.contains(id)) {
        gone.putIfAbsent(id, now);
      }
    }
    gone.entrySet()
        .removeIf(
            one -> {
              boolean over = now - one.getValue() >= GONE_AFTER_NANOS;
              if (over) {
                taken.remove(one.getKey());
                told.remove(one.getKey());
              }
              return over;
            });
  }

  /**
   * Whoever has the newest file holds time until the next one comes. A new one has to be there for
   * a moment first, so that its instance has seen it and holds time itself.
   */
  private void noteLast(String name, long now) {
    if (!name.equals(last)) {
      last = name;
      lastSince = now;
    }
    if (now - lastSince >= DirectoryWatch.SETTLED.toNanos()) {
      ownsLast = name.isEmpty() ? context.instance() == 0 : isOwn(SeenFile.idOf(name));
    }
  }

  /** There is nothing to read now. */
  void pause() {
    if (watch.holdsTime()) {
      part.pause(ownsLast || !growing.isEmpty());
    }
  }

  /** Makes what was taken part of the next checkpoint. */
  void keep() {
    List<SeenFile> all = new ArrayList<>(taken.values());
    all.add(SeenFile.NONE);
    kept.set(all);
  }
}
