package io.cairn.storage.blob;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * A store of files below one root, such as a directory in HDFS or S3. Files are written once and
 * never overwritten.
 *
 * <p>Paths are relative to the root and separated by {@code /}. {@link BlobPath} defines which are
 * valid. An invalid path causes an {@link IllegalArgumentException}, so no path can lead outside
 * the root. Directories are created implicitly, and matter only to {@link #list}.
 *
 * <p>A store is thread-safe, but only one thread may use a {@link BlobOutput} at a time. Every
 * method may block for as long as the file system's timeouts allow.
 *
 * <p>Unless a method says otherwise, the action may or may not have happened when it throws an
 * {@link IOException}.
 */
public interface BlobStore extends AutoCloseable {

  /**
   * Creates a file for writing. Readers may see the file before it is closed.
   *
   * @throws FileAlreadyExistsException if the path exists. The existing file is unchanged.
   */
  BlobOutput create(String path) throws IOException;

  /**
   * Opens a file for reading.
   *
   * @throws NoSuchFileException if there is no such file
   */
  BlobInput open(String path) throws IOException;

  /**
   * Opens a file whose name was chosen by another program. Its path may contain spaces and all
   * other characters that {@link BlobPath#checkForeign} allows. Keep the file open while any of its
   * streams is being read.
   *
   * @throws NoSuchFileException if there is no such file
   */
  default BlobInput openForeign(String path) throws IOException {
    return open(path);
  }

  /**
   * Opens a file whose content has its own checksums, which the caller verifies. The store may then
   * skip its own verification. So the bytes may come from a damaged replica even though an intact
   * one exists. If the caller finds damage, it should read the file again with {@link #open}, which
   * finds an intact replica.
   *
   * @throws NoSuchFileException if there is no such file
   */
  default BlobInput openSealed(String path) throws IOException {
    return open(path);
  }

  /** Returns whether a file or a directory exists at the path. */
  boolean exists(String path) throws IOException;

  /**
   * Renames a file atomically and durably. It never replaces an existing file.
   *
   * @throws FileAlreadyExistsException if {@code to} exists. Nothing was changed.
   * @throws NoSuchFileException if {@code from} is missing. Nothing was changed.
   */
  void publish(String from, String to) throws IOException;

  /**
   * Renames a file as {@link #publish} does, but may be repeated after an earlier call has
   * succeeded or was interrupted. If both files exist, they are compared byte by byte. If they are
   * equal, {@code from} is deleted.
   *
   * @throws FileAlreadyExistsException if {@code to} has other content. Nothing was changed.
   * @throws NoSuchFileException if both files are missing
   */
  default void publishOnce(String from, String to) throws IOException {
    try {
      publish(from, to);
    } catch (FileAlreadyExistsException e) {
      if (!SameContent.of(this, from, to)) {
        throw new FileAlreadyExistsException(
            to,
            null,
            "its content differs from " + from + ", which is kept; move one of them away");
      }
      delete(from);
    } catch (NoSuchFileException e) {
      if (!exists(to)) {
        throw e;
      }
    }
  }

  /**
   * Deletes a file.
   *
   * @return false if there was no such file
   * @throws IOException if the store fails, or if the path is a directory that is not empty
   */
  boolean delete(String path) throws IOException;

  /**
   * Returns whether {@link #deleteTree} is atomic, so that no reader sees a partly deleted tree.
   */
  default boolean deletesTreesAtOnce() {
    return false;
  }

  /**
   * Deletes a file, or a directory with all its contents. The root itself cannot be deleted.
   *
   * @return false if nothing existed at the path
   */
  boolean deleteTree(String path) throws IOException;

  /**
   * Lists the files and directories directly in a directory, sorted by path. The list is empty if
   * the directory is missing.
   *
   * @param directory a path, or the empty string for the root
   */
  List<BlobInfo> list(String directory) throws IOException;

  /**
   * Lists a directory that other programs write to. Unlike {@link #list}, it distinguishes a
   * missing directory from an empty one, if the store has real directories.
   *
   * @throws NoSuchFileException if the directory is missing, for example because its disk is not
   *     mounted
   */
  default List<ForeignFile> listForeign(String directory) throws IOException {
    return list(directory).stream()
        .map(
            one ->
                new ForeignFile(
                    one.path(), one.length(), one.directory(), ForeignFile.UNKNOWN_TIME, false))
        .toList();
  }

  /** Releases the store's connections. Files that are still open can no longer be used. */
  @Override
  void close() throws IOException;
}
