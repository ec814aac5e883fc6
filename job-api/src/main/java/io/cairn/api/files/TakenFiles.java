package io.cairn.api.files;

import io.cairn.api.OperatorState;
import io.cairn.api.Serializers;
import io.cairn.api.SinceLevel;
import io.cairn.api.TaskContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The files in a watched directory that one parallel instance of a source has <em>taken</em>, which
 * means that it has read them or is about to. The hash of a file's name decides which instance
 * takes the file. Only the task's thread may use this class.
 *
 * <p>A file that is missing from a listing has not necessarily been deleted, because an unmounted
 * disk looks like an empty directory. So a missing file is forgotten only when two conditions hold:
 * a timeout has passed, and many other files have been taken in the meantime. Even so, the number
 * of remembered files stays bounded, and with it the size of a checkpoint.
 */
final class TakenFiles {
  /**
   * How long a file must be missing before it counts as gone. The delay is needed because a listing
   * may omit an existing file, as happens over NFS.
   */
  private static final long GONE_AFTER_NANOS = TimeUnit.MINUTES.toNanos(10);

  /**
   * A missing file is remembered until this many other files have been taken. Remembering this many
   * files takes about 50 KB of state.
   */
  static final int LATER_FILES = 1_000;

  private final TaskContext context;
  private final OperatorState<SeenFile> keptFiles;
  private final @Nullable OperatorState<FileVersion> keptVersions;
  private final Map<Long, Taken> taken = new HashMap<>();

  /** What is known about one file. */
  static final class Taken {
    long length;
    long modifiedMicros;
    long content;

    /** Whether a listing has lacked the file since it was last recognized. */
    boolean wasMissing;

    /** Whether the file has been missing for ten minutes or more. */
    boolean wasGone;

    private boolean missing;
    private long missingSince;
    private int laterFiles;

    private Taken(long length, FileVersion version) {
      this.length = length;
      this.modifiedMicros = version.modifiedMicros();
      this.content = version.content();
      this.laterFiles = version.laterFiles();
    }
  }

  /** Restores the taken files from the task's state. */
  TakenFiles(TaskContext context, String displayName) {
    this.context = context;
    this.keptFiles =
        context.operatorState(
            "watched-files",
            Serializers.records(SeenFile.class),
            OperatorState.Redistribution.UNION);
    this.keptVersions =
        context.formatLevel() < SinceLevel.FILE_VERSIONS
            ? null
            : context.operatorState(
                "watched-versions",
                Serializers.records(FileVersion.class),
                OperatorState.Redistribution.UNION);
    List<SeenFile> restored = keptFiles.get();
    if (restored.isEmpty() && context.restoredSplits().isPresent()) {
      throw new IllegalStateException(
          displayName
              + " was not watched before: it is unknown which of its files are unread. Submit the"
              + " job with --drop-state "
              + context.operatorId()
              + " to read all files that are there now");
    }
    Map<Long, FileVersion> versions = new HashMap<>();
    if (keptVersions != null) {
      keptVersions.get().forEach(version -> versions.put(version.id(), version));
    }
    for (SeenFile file : restored) {
      if (isOwn(file.id()) && !file.equals(SeenFile.NONE)) {
        FileVersion version = versions.getOrDefault(file.id(), FileVersion.unknown(file.id()));
        taken.put(file.id(), new Taken(file.length(), version));
      }
    }
  }

  boolean isOwn(long id) {
    return Math.floorMod(id, context.parallelism()) == context.instance();
  }

  @Nullable Taken get(long id) {
    return taken.get(id);
  }

  /** Remembers a file in its present version, replacing any earlier file with the same name. */
  void put(long id, long length, long modifiedMicros, long content) {
    taken.put(id, new Taken(length, new FileVersion(id, modifiedMicros, content, 0)));
  }

  /**
   * Records which files a listing contains, and forgets those that are long gone.
   *
   * @param added how many files were taken from this listing
   */
  void listed(Set<Long> there, int added, long now) {
    taken.forEach(
        (id, file) -> {
          boolean missing = !there.contains(id);
          file.missingSince = file.missing ? file.missingSince : now;
          file.missing = missing;
          file.wasMissing |= missing;
          file.wasGone |= missing && now - file.missingSince >= GONE_AFTER_NANOS;
          file.laterFiles = missing ? Math.min(LATER_FILES, file.laterFiles + added) : 0;
        });
    taken.values().removeIf(file -> file.wasGone && file.laterFiles >= LATER_FILES);
  }

  /** Writes the taken files to the state, for the next checkpoint. */
  void keep() {
    List<SeenFile> files = new ArrayList<>();
    List<FileVersion> versions = new ArrayList<>();
    taken.forEach(
        (id, file) -> {
          files.add(new SeenFile(id, file.length));
          versions.add(new FileVersion(id, file.modifiedMicros, file.content, file.laterFiles));
        });
    files.add(SeenFile.NONE);
    keptFiles.set(files);
    if (keptVersions != null) {
      keptVersions.set(versions);
    }
  }
}
