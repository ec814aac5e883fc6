package io.cairn.storage.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A snapshot on the local disk, from which a restore can take files instead of downloading them.
 * This class is thread-safe.
 *
 * <p>A local file is used only if the local snapshot's list of files describes it exactly as the
 * snapshot that is being restored does, apart from a renaming by a rescale. The file's length and
 * CRC32C are checked too. There is one exception, which makes the time of a restore independent of
 * the size of the state: an immutable file that this process has written or verified is not read
 * again. RocksDB still checks each block that it reads from such a file.
 */
final class LocalCopy implements LocalFiles {

  private static final Logger LOG = LoggerFactory.getLogger(LocalCopy.class);

  private final Path directory;
  private final boolean verified;
  private @Nullable Map<SnapshotFile, String> names;

  /** Creates the copy in a directory. A missing or unreadable copy has no files. */
  LocalCopy(Path directory, boolean verified) {
    this.directory = directory;
    this.verified = verified;
  }

  /** Returns a copy whose files are all checked before they are used. */
  static LocalCopy of(LocalSnapshot snapshot) {
    LocalCopy copy = new LocalCopy(snapshot.directory(), false);
    copy.names = namesOf(snapshot.files());
    return copy;
  }

  @Override
  public boolean place(SnapshotFile file, Path target) throws IOException {
    String name = nameHere(file);
    if (name == null) {
      return false;
    }
    Path source = directory.resolve(name);
    return isIntact(source, file, verified && file.immutable()) && take(source, file, target);
  }

  /** Returns the name that the file has in this copy, or null if the copy does not list it. */
  private synchronized @Nullable String nameHere(SnapshotFile file) {
    if (names == null) {
      names = namesOf(readList());
    }
    return names.get(identity(file));
  }

  private static Map<SnapshotFile, String> namesOf(List<SnapshotFile> files) {
    Map<SnapshotFile, String> names = new HashMap<>();
    files.forEach(file -> names.put(identity(file), file.name()));
    return names;
  }

  /** Returns a description that is the same for all names that an immutable file has had. */
  private static SnapshotFile identity(SnapshotFile file) {
    return file.immutable() ? file.renamedTo("content") : file;
  }

  private List<SnapshotFile> readList() {
    try {
      return LocalSnapshot.readList(directory).files();
    } catch (NoSuchFileException e) {
      return List.of();
    } catch (IOException e) {
      LOG.warn("local copy in {} is not used: {}", directory, e.toString());
      return List.of();
    }
  }

  /**
   * Returns whether the source has the file's length and checksum.
   *
   * @param verified whether the checksum is known to be right, so that the source need not be read.
   *     A changelog is read anyway, because it has no checksums of its own.
   */
  static boolean isIntact(Path source, SnapshotFile file, boolean verified) {
    try {
      if (Files.size(source) == file.length()
          && ((verified && !file.isChangelog()) || Crc32c.of(source) == file.crc32c())) {
        return true;
      }
      LOG.warn("local copy {} is damaged", source);
    } catch (NoSuchFileException e) {
      LOG.debug("local copy {} has been deleted", source);
    } catch (IOException e) {
      LOG.warn("local copy {} is not used: {}", source, e.toString());
    }
    return false;
  }

  /**
   * Links or copies the source to the target. Returns false if the source has just been deleted,
   * which happens when a newer snapshot replaces it.
   */
  static boolean take(Path source, SnapshotFile file, Path target) throws IOException {
    try {
      if (!file.immutable()) {
        DurableFiles.write(target, Files.readAllBytes(source));
      } else if (!link(source, target)) {
        Files.copy(source, target);
      }
      return true;
    } catch (NoSuchFileException e) {
      if (Files.exists(source)) {
        throw e;
      }
      return false;
    }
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
