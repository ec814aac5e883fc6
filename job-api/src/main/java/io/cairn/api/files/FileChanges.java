package io.cairn.api.files;

import io.cairn.api.TaskContext;
import io.cairn.api.TaskMetrics;
import io.cairn.api.files.TakenFiles.Taken;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.ForeignFile;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how much of a file to read when it has the same name or content as an earlier file. It
 * serves a source that watches a directory for new files. Whenever a decision may cause lines to be
 * skipped or read twice, this class logs a warning that names the file. Only the task's thread may
 * use this class.
 */
final class FileChanges {
  private static final Logger log = LoggerFactory.getLogger(FileChanges.class);

  private static final String ADVICE =
      "Give each file a unique name, and write it under a temporary name until it is complete";

  private final InputFiles files;
  private final TaskMetrics.Counter changed;

  FileChanges(TaskContext context, InputFiles files) {
    this.files = files;
    this.changed = context.metrics().counter("changed_files");
  }

  /**
   * The decision about one file.
   *
   * @param unread the range of the file that is to be read, if any
   * @param content the file's {@link Fingerprint#ofContent}, or {@link Fingerprint#UNKNOWN}
   */
  record Verdict(Optional<FileSplit> unread, long content) {
    static Verdict whole(ForeignFile file) {
      return new Verdict(
          Optional.of(FileSplit.whole(file.path(), file.length())), Fingerprint.UNKNOWN);
    }

    static Verdict rest(ForeignFile file, long from, long content) {
      FileSplit whole = FileSplit.whole(file.path(), file.length());
      return new Verdict(Optional.of(whole.tail(from)), content);
    }

    static Verdict nothing(long content) {
      return new Verdict(Optional.empty(), content);
    }
  }

  /**
   * Decides what to read of a file whose name has been seen before. It is called when the file has
   * changed, or has reappeared after being missing.
   */
  Verdict of(ForeignFile file, Taken before) throws IOException {
    if (before.length == 0) {
      return Verdict.whole(file);
    }
    boolean touched =
        before.modifiedMicros != ForeignFile.UNKNOWN_TIME
            && before.modifiedMicros != file.modifiedMicros();
    if (before.content == Fingerprint.UNKNOWN) {
      return withoutContent(file, before, touched);
    }
    try (BlobInput now = files.open(file.path())) {
      if (file.length() < before.length
          || Fingerprint.ofContent(now, before.length) != before.content) {
        return replaced(file, before);
      }
      if (touched && before.wasGone) {
        warn(file, "has the same start as an earlier file of this name, and is read as a new file");
        return Verdict.whole(file);
      }
      if (file.length() > before.length) {
        return grown(file, before, now, touched);
      }
      if (touched) {
        warn(file, "was written again and seems to have the same content, so it is not read again");
      }
      return Verdict.nothing(before.content);
    }
  }

  private Verdict replaced(ForeignFile file, Taken before) {
    if (!before.wasMissing) {
      warn(file, "was replaced after it was read, and is read as a new file");
    }
    return Verdict.whole(file);
  }

  private Verdict grown(ForeignFile file, Taken before, BlobInput now, boolean touched)
      throws IOException {
    long content = Fingerprint.ofContent(now, file.length());
    String grown = "has grown from %d to %d bytes".formatted(before.length, file.length());
    if (Compression.of(now).isPresent()) {
      warn(file, grown + " after it was read; it is compressed, so the rest is not read");
      return Verdict.nothing(content);
    }
    if (touched) { // Otherwise only the last line was left, because it has no line break.
      warn(file, grown + " after it was read; the rest is read");
    }
    return Verdict.rest(file, before.length, content);
  }

  /**
   * Decides what to read when the earlier file's fingerprint is unknown. That happens if the
   * earlier file was found by an older release of Cairn. It also happens if a rescale handed the
   * earlier file to another task, which then read it.
   */
  private Verdict withoutContent(ForeignFile file, Taken before, boolean touched) {
    boolean sameLength = file.length() == before.length;
    if (file.length() < before.length || (before.wasMissing && (touched || !sameLength))) {
      return replaced(file, before);
    }
    if (touched || !sameLength || before.modifiedMicros == ForeignFile.UNKNOWN_TIME) {
      warn(
          file,
          "had %d bytes when it was read and has %d now; it may have changed, and is not read again"
              .formatted(before.length, file.length()));
    }
    return Verdict.nothing(Fingerprint.UNKNOWN);
  }

  /**
   * Decides what to read of a file that seems to have been renamed.
   *
   * @param before what is known about the file under its former name, or nothing if another task is
   *     responsible for that name
   */
  Verdict renamed(ForeignFile file, String formerPath, Optional<Taken> before) throws IOException {
    long content = before.map(known -> known.content).orElse(Fingerprint.UNKNOWN);
    long read = before.map(known -> known.length).orElse(0L);
    if (content != Fingerprint.UNKNOWN && read <= file.length()) {
      try (BlobInput now = files.open(file.path())) {
        if (Fingerprint.ofContent(now, read) == content) {
          warn(file, "was read under the name " + formerPath + ", and is not read again");
          return read == file.length()
              ? Verdict.nothing(content)
              : Verdict.rest(file, read, Fingerprint.ofContent(now, file.length()));
        }
      }
    }
    warn(file, "seems to be " + formerPath + " under a new name, and is read as a new file");
    return Verdict.whole(file);
  }

  private void warn(ForeignFile file, String what) {
    changed.increment();
    log.warn("{} {}. {}", files.displayName(file.path()), what, ADVICE);
  }
}
