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
 * Decides what to read of a complete file in a watched directory, given the file that had its name
 * before. Wherever lines may be left out or read twice, a warning names the file. Of the task's
 * thread.
 */
final class FileChanges {
  private static final Logger log = LoggerFactory.getLogger(FileChanges.class);

  private static final String ADVICE =
      "Give each file a name of its own, and write it under another until it is complete";

  private final InputFiles files;
  private final TaskMetrics.Counter changed;

  FileChanges(TaskContext context, InputFiles files) {
    this.files = files;
    this.changed = context.metrics().counter("changed_files");
  }

  /**
   * What is to be done with a file.
   *
   * @param unread what is to be read of it
   * @param content its {@link Fingerprint#ofContent}, if that is known
   */
  record Verdict(Optional<FileSplit> unread, long content) {
    static Verdict whole(ForeignFile file) {
      return new Verdict(
          Optional.of(FileSplit.whole(file.path(), file.length())), Fingerprint.UNKNOWN);
    }

    static Verdict nothing(long content) {
      return new Verdict(Optional.empty(), content);
    }
  }

  /** Judges a file whose name was taken before, and which has changed or was missing since. */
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
        warn(file, "begins as an earlier file of this name, and is read as a new file");
        return Verdict.whole(file);
      }
      if (file.length() > before.length) {
        return grown(file, before, now);
      }
      if (touched) {
        warn(file, "was written again and seems to hold the same, so it is not read again");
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

  private Verdict grown(ForeignFile file, Taken before, BlobInput now) throws IOException {
    long content = Fingerprint.ofContent(now, file.length());
    String grown = "has grown from %d to %d bytes".formatted(before.length, file.length());
    if (Compression.of(now).isPresent()) {
      warn(file, grown + " after it was read; it is compressed, so the rest is not read");
      return Verdict.nothing(content);
    }
    warn(file, grown + " after it was read; the rest is read, but a line there may be cut");
    FileSplit whole = FileSplit.whole(file.path(), file.length());
    return new Verdict(Optional.of(whole.tail(before.length)), content);
  }

  /** An older release has taken the file, or another instance has read it after a rescale. */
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
   * Judges a new name that seems to belong to a file which was there under another.
   *
   * @param before what is known of that one; empty if it is another instance's
   */
  Verdict renamed(ForeignFile file, String formerPath, Optional<Taken> before) throws IOException {
    long content = before.map(known -> known.content).orElse(Fingerprint.UNKNOWN);
    if (content != Fingerprint.UNKNOWN) {
      try (BlobInput now = files.open(file.path())) {
        if (Fingerprint.ofContent(now, file.length()) == content) {
          warn(file, "was read under the name " + formerPath + ", and is not read again");
          return Verdict.nothing(content);
        }
      }
    }
    warn(file, "seems to be " + formerPath + " under a new name, and is read as a new file");
    return Verdict.whole(file);
  }

  private void warn(ForeignFile file, String what) {
    changed.increment();
    log.warn("{} {}. {}", files.called(file.path()), what, ADVICE);
  }
}
