package io.cairn.storage.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Files on the local disk that a restore can use instead of downloading them. A file is found by
 * its {@linkplain SnapshotFile identity}, so it does not matter for which task or checkpoint the
 * file was first needed. Implementations are thread-safe.
 */
@FunctionalInterface
public interface LocalFiles {
  /** An instance without any files. */
  LocalFiles NONE = (file, target) -> false;

  /**
   * Creates the target as a hard link to the local file, or as a copy of it. If the file is missing
   * or damaged, this method creates nothing and returns false.
   */
  boolean place(SnapshotFile file, Path target) throws IOException;

  /**
   * Returns the files of a local snapshot. Its list of files is read when the first file is needed.
   *
   * @param verified whether this process has written or verified the snapshot's files. Its
   *     immutable files are then linked without being read
   */
  static LocalFiles ofSnapshot(Path directory, boolean verified) {
    return new LocalCopy(directory, verified);
  }

  /** Returns an instance that tries each of the sources in turn. */
  static LocalFiles firstOf(List<LocalFiles> sources) {
    List<LocalFiles> all = List.copyOf(sources);
    return (file, target) -> {
      for (LocalFiles source : all) {
        if (source.place(file, target)) {
          return true;
        }
      }
      return false;
    };
  }

  /**
   * Returns only the immutable files. The name of any other file stands for different content in
   * each snapshot, so such a file must come from the very snapshot that is restored.
   */
  default LocalFiles immutableOnly() {
    return (file, target) -> file.immutable() && place(file, target);
  }
}
