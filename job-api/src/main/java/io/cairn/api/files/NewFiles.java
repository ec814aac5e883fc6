package io.cairn.api.files;

import io.cairn.api.InputSplit;
import io.cairn.api.TaskContext;
import io.cairn.api.files.FileChanges.Verdict;
import io.cairn.api.files.TakenFiles.Taken;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.ForeignFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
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
 * Finds the new, complete files in a directory that a source watches. Each parallel instance of the
 * source has one object of this class, which finds only the files that the instance owns. A file is
 * complete when no writer is known to have it open, and its length and modification time have not
 * changed for a while. Only the task's thread may use this class.
 */
final class NewFiles {
  private static final Logger log = LoggerFactory.getLogger(NewFiles.class);

  private final TaskContext context;
  private final InputFiles files;
  private final DirectoryWatch watch;
  private final ReadFormat<?> format;
  private final TakenFiles taken;
  private final FileChanges changes;
  private final FormerNames formerNames;
  private final InputSplit inputSplit;

  /** Tracks the failures that occur when a file is opened to be compared with an earlier file. */
  private final Outage comparing;

  /** This instance's files that may still be growing, by path. */
  private Map<String, Growing> growing = new HashMap<>();

  /**
   * The name that sorts last in the directory. The next field holds since when it has been the
   * last.
   */
  private String last = "";

  private long lastSince;

  /**
   * Whether this instance owns the last file. If so, it holds the watermark back until the next
   * file arrives.
   */
  private boolean ownsLast;

  private boolean warnedOfDirectory;

  /**
   * A file that has been unchanged since some time.
   *
   * @param lastLine all that is left to read, if that is a last line without a line break
   */
  private record Growing(ForeignFile file, long sinceNanos, Optional<LastLine.Waiting> lastLine) {
    boolean hasRested(Duration time, long now) {
      return Duration.ofNanos(now - sinceNanos).compareTo(time) >= 0;
    }
  }

  /** Restores the known files from the task's state. */
  NewFiles(TaskContext context, InputFiles files, DirectoryWatch watch, ReadFormat<?> format) {
    this.context = context;
    this.files = files;
    this.watch = watch;
    this.format = format;
    this.taken = new TakenFiles(context, files.given().toString());
    this.changes = new FileChanges(context, files);
    this.formerNames = new FormerNames(watch.settled().toNanos());
    this.comparing = new Outage(files.given().toString());
    this.inputSplit = context.inputSplit("files");
    this.ownsLast = context.instance() == 0;
  }

  /**
   * Applies a new listing.
   *
   * @param unread the files that this instance has not finished reading. A change to such a file is
   *     examined only after the instance has finished it.
   * @return the splits of the complete files that have not been read before
   */
  List<FileSplit> added(DirectoryLister.Listing listing, Set<String> unread) throws IOException {
    long now = listing.nanos();
    List<ForeignFile> there = withoutDirectories(listing.files());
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
      seen =
          seen == null || !seen.file().equals(file)
              ? new Growing(file, now, Optional.empty())
              : seen;
      still.put(file.path(), seen);
      if (!file.open()
          && seen.hasRested(
              seen.lastLine().isPresent() ? watch.lastLineSettled() : watch.settled(), now)
          && !unread.contains(file.path())) {
        complete.add(seen);
      }
    }
    List<FileSplit> gone = goneLastLines(there, ids);
    growing = still;
    List<FileSplit> added = take(complete, now);
    added.addAll(gone);
    taken.listed(ids, added.size(), now);
    noteLast(there.isEmpty() ? "" : there.get(there.size() - 1).path(), now);
    return added;
  }

  /**
   * Returns the last lines whose files have been removed. Nobody can tell whether such a line was
   * complete, so it is treated like any other part of a file that is gone before it was read.
   */
  private List<FileSplit> goneLastLines(List<ForeignFile> there, Set<Long> ids) {
    List<FileSplit> gone = new ArrayList<>();
    for (Growing before : growing.values()) {
      String path = before.file().path();
      long id = SeenFile.idOf(path);
      if (before.lastLine().isPresent()
          && !ids.contains(id)
          && there.stream()
              .noneMatch(file -> formerNames.of(file.path()).equals(Optional.of(path)))) {
        LastLine.Waiting line = before.lastLine().get();
        taken.put(id, before.file().length(), before.file().modifiedMicros(), line.content());
        gone.add(line.split());
      }
    }
    return gone;
  }

  private List<ForeignFile> withoutDirectories(List<ForeignFile> all) {
    for (ForeignFile one : all) {
      if (one.directory() && !warnedOfDirectory && context.instance() == 0) {
        warnedOfDirectory = true;
        log.warn(
            "{} is a directory; files in subdirectories are not read",
            files.displayName(one.path()));
      }
    }
    return all.stream().filter(one -> !one.directory()).toList();
  }

  private boolean isUnchanged(long id, ForeignFile file) {
    Taken before = taken.get(id);
    if (before == null || before.wasMissing || before.length != file.length()) {
      return false;
    }
    // The file was found by an older release, which did not store modification times.
    if (before.modifiedMicros == ForeignFile.UNKNOWN_TIME) {
      before.modifiedMicros = file.modifiedMicros();
    }
    return before.modifiedMicros == file.modifiedMicros();
  }

  private List<FileSplit> take(List<Growing> complete, long now) throws IOException {
    List<FileSplit> added = new ArrayList<>();
    IOException failure = null;
    for (Growing one : complete) {
      try {
        take(one, now).ifPresent(added::add);
      } catch (NoSuchFileException | EOFException e) {
        log.debug("{} has changed since it was listed", one.file().path(), e);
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

  /** Takes a file, and returns its unread part. A last line that may be unfinished is left. */
  private Optional<FileSplit> take(Growing one, long now) throws IOException {
    ForeignFile file = one.file();
    long id = SeenFile.idOf(file.path());
    Verdict verdict = judge(id, file);
    if (verdict.unread().isPresent() && !one.hasRested(watch.lastLineSettled(), now)) {
      FileSplit unread = verdict.unread().get();
      try (BlobInput bytes = files.open(file.path())) {
        long end = LastLine.endOfWholeRecords(unread, bytes, format);
        if (end < file.length()) {
          Optional<FileSplit> whole = Optional.empty();
          if (end > unread.from()) {
            taken.put(id, end, file.modifiedMicros(), Fingerprint.ofContent(bytes, end));
            whole = Optional.of(FileSplit.whole(file.path(), end).tail(unread.from()));
          }
          var line =
              new LastLine.Waiting(
                  FileSplit.whole(file.path(), file.length()).tail(end),
                  Fingerprint.ofContent(bytes, file.length()));
          growing.put(file.path(), new Growing(file, one.sinceNanos(), Optional.of(line)));
          return whole;
        }
      } catch (AccessDeniedException | IllegalArgumentException e) {
        log.debug("{} is reported as a bad file when it is read", file.path(), e);
      }
    }
    taken.put(id, file.length(), file.modifiedMicros(), verdict.content());
    growing.remove(file.path());
    return verdict.unread();
  }

  /** Returns the paths of this instance's files whose writers may not have finished. */
  Set<String> incomplete() {
    return growing.keySet();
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

  /**
   * Takes a file's fingerprint when the file is opened for reading. The fingerprint tells this
   * version of the file from later ones.
   */
  void opened(FileSplit split, BlobInput file) throws IOException {
    Taken known = taken.get(SeenFile.idOf(split.file()));
    if (known != null
        && known.content == Fingerprint.UNKNOWN
        && known.length == split.fileLength()) {
      known.content = Fingerprint.ofContent(file, known.length);
    }
  }

  /**
   * Decides whether this instance holds the watermark back while there is nothing to read. That is
   * the duty of the instance that owns the file whose name sorts last. When a new file takes the
   * last place, the owner of the previous one keeps the duty for a few more seconds. This gives the
   * owner of the new file time to see it and take over.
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
   * Reports to the runtime that there is nothing to read now.
   *
   * @param proofAgeNanos the age of the listing that showed no unread files, or a negative number
   *     if there is no recent listing. Without a recent listing, the watermark waits.
   */
  void pause(long proofAgeNanos) {
    if (proofAgeNanos < 0 || !growing.isEmpty()) {
      hold();
    } else if (watch.holdsTime()) {
      inputSplit.pause(ownsLast);
    } else {
      inputSplit.idle(proofAgeNanos);
    }
  }

  /** Holds the watermark back, because there is unread input that cannot be read right now. */
  void hold() {
    inputSplit.pause(true);
  }

  /** Returns a problem for {@link io.cairn.api.Source#inputTrouble}, if there is one. */
  Optional<String> trouble(long now) {
    return comparing.trouble(now);
  }

  /** Writes the known files to the state, for the next checkpoint. */
  void keep() {
    taken.keep();
  }
}
