package io.cairn.api.files;

import io.cairn.api.InputSplit;
import io.cairn.api.TaskContext;
import io.cairn.api.files.FileChanges.Verdict;
import io.cairn.api.files.TakenFiles.Taken;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.ForeignFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the complete files of a watched directory that one instance has still to read. A file is
 * complete when no writer is known to have it open, and its length and time have stayed the same
 * for a while. Of the task's thread.
 */
final class NewFiles {
  private static final Logger log = LoggerFactory.getLogger(NewFiles.class);

  private final TaskContext context;
  private final InputFiles files;
  private final DirectoryWatch watch;
  private final TakenFiles taken;
  private final FileChanges changes;
  private final FormerNames formerNames;
  private final InputSplit part;

  /** Keeps track of files that cannot be opened to compare them with earlier ones. */
  private final Outage comparing;

  /** Own files that may still grow, by path. */
  private Map<String, Growing> growing = new HashMap<>();

  /** The last file by name, and since when. */
  private String last = "";

  private long lastSince;

  /** Whether this instance has the newest file, for whose successor time waits. */
  private boolean ownsLast;

  private boolean toldOfDirectory;

  private record Growing(ForeignFile file, long sinceNanos) {}

  /** Goes on from what the checkpoint knows. */
  NewFiles(TaskContext context, InputFiles files, DirectoryWatch watch) {
    this.context = context;
    this.files = files;
    this.watch = watch;
    this.taken = new TakenFiles(context, files.given().toString());
    this.changes = new FileChanges(context, files);
    this.formerNames = new FormerNames(watch.settled().toNanos());
    this.comparing = new Outage(files.given().toString());
    this.part = context.inputSplit("files");
    this.ownsLast = context.instance() == 0;
  }

  /**
   * Looks at what is there now.
   *
   * @param unread the files of which this instance has splits. What has become of such a file is
   *     judged once they are read.
   * @return what is complete and was not read before
   */
  List<FileSplit> added(DirectoryLooks.Look look, Set<String> unread) throws IOException {
    long now = look.nanos();
    List<ForeignFile> there = withoutDirectories(look.files());
    formerNames.update(there, now);
    List<Growing> complete = new ArrayList<>();
    Map<String, Growing> still = new HashMap<>();
    Set<Long> ids = new HashSet<>();
    for (ForeignFile file : there) {
      long id = SeenFile.idOf(file.path());
      if (!taken.isOwn(id) || !ids.add(id) || isUnchanged(id, file)) {
        continue;
      }
      Growing seen = growing.get(file.path());
      seen = seen == null || !seen.file().equals(file) ? new Growing(file, now) : seen;
      still.put(file.path(), seen);
      if (!file.open()
          && now - seen.sinceNanos() >= watch.settled().toNanos()
          && !unread.contains(file.path())) {
        complete.add(seen);
      }
    }
    growing = still;
    List<FileSplit> added = take(complete, now);
    taken.listed(ids, added.size(), now);
    noteLast(there.isEmpty() ? "" : there.get(there.size() - 1).path(), now);
    return added;
  }

  private List<ForeignFile> withoutDirectories(List<ForeignFile> all) {
    for (ForeignFile one : all) {
      if (one.directory() && !toldOfDirectory && context.instance() == 0) {
        toldOfDirectory = true;
        log.warn(
            "{} is a directory; files in subdirectories are not read", files.called(one.path()));
      }
    }
    return all.stream().filter(one -> !one.directory()).toList();
  }

  private boolean isUnchanged(long id, ForeignFile file) {
    Taken before = taken.get(id);
    if (before == null || before.wasMissing || before.length != file.length()) {
      return false;
    }
    if (before.modifiedMicros == ForeignFile.UNKNOWN_TIME) { // an older release has taken it
      before.modifiedMicros = file.modifiedMicros();
    }
    return before.modifiedMicros == file.modifiedMicros();
  }

  private List<FileSplit> take(List<Growing> complete, long now) throws IOException {
    List<FileSplit> added = new ArrayList<>();
    IOException failure = null;
    for (Growing one : complete) {
      ForeignFile file = one.file();
      long id = SeenFile.idOf(file.path());
      try {
        Verdict verdict = judge(id, file);
        taken.put(id, file.length(), file.modifiedMicros(), verdict.content());
        verdict.unread().ifPresent(added::add);
        growing.remove(file.path());
      } catch (NoSuchFileException | EOFException e) {
        log.debug("{} has changed since it was listed", file.path(), e);
      } catch (IOException e) {
        failure = e;
      }
    }
    if (failure == null) {
      comparing.end();
    } else {
      comparing.failed(failure, now);
    }
    return added;
  }

  private Verdict judge(long id, ForeignFile file) throws IOException {
    Taken before = taken.get(id);
    if (before != null) {
      return changes.of(file, before);
    }
    Optional<String> former = formerNames.of(file.path());
    if (former.isEmpty()) {
      return Verdict.whole(file);
    }
    return changes.renamed(
        file, former.get(), Optional.ofNullable(taken.get(SeenFile.idOf(former.get()))));
  }

  /** Notes what a file holds as it is opened to be read, to tell it from later ones. */
  void opened(FileSplit split, BlobInput file) throws IOException {
    Taken known = taken.get(SeenFile.idOf(split.file()));
    if (known != null
        && known.content == Fingerprint.UNKNOWN
        && known.length == split.fileLength()) {
      known.content = Fingerprint.ofContent(file, known.length);
    }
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
      ownsLast = name.isEmpty() ? context.instance() == 0 : taken.isOwn(SeenFile.idOf(name));
    }
  }

  /**
   * There is nothing to read now.
   *
   * @param proofAgeNanos the age of the listing that shows it; negative without one, and then the
   *     watermark waits
   */
  void pause(long proofAgeNanos) {
    if (proofAgeNanos < 0 || !growing.isEmpty()) {
      hold();
    } else if (watch.holdsTime()) {
      part.pause(ownsLast);
    } else {
      part.idle(proofAgeNanos);
    }
  }

  /** There is something to read, but not now. */
  void hold() {
    part.pause(true);
  }

  /** See {@link io.cairn.api.Source#inputTrouble}. */
  Optional<String> trouble(long now) {
    return comparing.trouble(now);
  }

  /** Makes what was taken part of the next checkpoint. */
  void keep() {
    taken.keep();
  }
}
