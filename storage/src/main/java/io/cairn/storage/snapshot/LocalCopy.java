package io.cairn.storage.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A snapshot on the local disk, from which a restore can take files instead of downloading them.
 * This class is thread-safe.
 *
 * <p>A local file is used only if it passes two checks. The local snapshot's list of files must
 * describe it exactly as the snapshot that is being restored does. Also, the file's content must
 * have the expected length and CRC32C.
 */
final class LocalCopy {

  private static final Logger LOG = LoggerFactory.getLogger(LocalCopy.class);

  private final @Nullable Path directory;
  private final Set<SnapshotFile> listed;

  private LocalCopy(@Nullable Path directory, Set<SnapshotFile> listed) {
    this.directory = directory;
    this.listed = listed;
  }

  /** Opens the copy in a directory. A missing or unreadable copy is treated as having no files. */
  static LocalCopy open(@Nullable Path directory) {
    if (directory != null && Files.exists(directory.resolve(LocalSnapshot.LIST_FILE))) {
      try {
        return new LocalCopy(directory, new HashSet<>(LocalSnapshot.readList(directory).files()));
      } catch (IOException e) {
        LOG.warn("local copy in {} is not used: {}", directory, e.toString());
      }
    }
    return new LocalCopy(null, Set.of());
  }

  static LocalCopy of(LocalSnapshot snapshot) {
    return new LocalCopy(snapshot.directory(), new HashSet<>(snapshot.files()));
  }

  /**
   * Creates the target as a hard link to the local file, or as a copy of it. If the local file is
   * missing or damaged, this method creates nothing and returns false.
   */
  boolean place(SnapshotFile file, Path target) throws IOException {
    if (directory == null || !listed.contains(file)) {
      return false;
    }
    Path source = directory.resolve(file.name());
    try {
      if (Files.size(source) != file.length() || Crc32c.of(source) != file.crc32c()) {
        LOG.warn("local copy {} is damaged", source);
        return false;
      }
    } catch (IOException e) {
      LOG.warn("local copy {} is not used: {}", source, e.toString());
      return false;
    }
    if (!(file.immutable() && link(source, target))) {
      DurableFiles.write(target, Files.readAllBytes(source));
    }
    return true;
  }

  private static boolean link(Path source, Path target) {
    try {
      Files.createLink(target, source);
      return true;
    } catch (IOException | UnsupportedOperationException e) {
      LOG.debug("cannot link {}, copying: {}", source, e.toString());
      return false;
    }
  }
}
