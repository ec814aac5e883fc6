package io.cairn.storage.blob;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * Files below one root that are written once and never overwritten.
 *
 * <p>Paths are relative to the root and {@code /}-separated; see {@link BlobPath} for what is
 * allowed. A path that is not allowed is an {@link IllegalArgumentException}, so nothing can leave
 * the root. Directories need not be made and have no meaning beyond {@link #list}.
 *
 * <p>Thread rule: a store may be used by any number of threads; a {@link BlobOutput} belongs to one
 * thread at a time. Every method may block for as long as the file system's timeouts allow.
 *
 * <p>Errors: unless a method says more, an {@link IOException} lets the caller conclude nothing:
 * the action may have happened or not.
 */
public interface BlobStore extends AutoCloseable {

  /**
   * Creates a file for writing. Readers may see it before it is closed.
   *
   * @throws FileAlreadyExistsException if the path exists; it is left as it was
   */
  BlobOutput create(String path) throws IOException;

  /**
   * Opens a file for reading.
   *
   * @throws NoSuchFileException if there is no such file
   */
  BlobInput open(String path) throws IOException;

  /**
   * Opens a file that somebody else has named, with spaces, umlauts and whatever {@link
   * BlobPath#checkForeign} allows. Keep it open for as long as one of its streams is read.
   *
   * @throws NoSuchFileException if there is no such file
   */
  default BlobInput openForeign(String path) throws IOException {
    return open(path);
  }

  /**
   * Opens a file whose content has checksums that the caller compares: the store need not compare
   * its own. So what is read may be of a damaged replica although there is a sound one; {@link
   * #open} finds that.
   *
   * @throws NoSuchFileException if there is no such file
   */
  default BlobInput openSealed(String path) throws IOException {
    return open(path);
  }

  /** Whether a file or a directory is at the path. */
  boolean exists(String path) throws IOException;

  /**
   * Renames a file atomically and durably, and never replaces one.
   *
   * @throws FileAlreadyExistsException if {@code to} exists; nothing was changed
   * @throws NoSuchFileException if {@code from} is missing; nothing was changed
   */
  void publish(String from, String to) throws IOException;

  /**
   * As {@link #publish}, for who may have done it before, wholly or in part: then {@code to} holds
   * what {@code from} does, and only {@code from} is removed. Both are read to find that out.
   *
   * @throws FileAlreadyExistsException if {@code to} holds something else; nothing was changed
   * @throws NoSuchFileException if both are missing
   */
  default void publishOnce(String from, String to) throws IOException {
    try {
      publish(from, to);
    } catch (FileAlreadyExistsException e) {
      if (!SameContent.of(this, from, to)) {
        throw new FileAlreadyExistsException(
            to,
            null,
            "it does not hold what " + from + " does, which stays; move one of them away");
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
   * @return false if there was none
   * @throws IOException also if the path is a directory with something in it
   */
  boolean delete(String path) throws IOException;

  /** Whether nobody can see a tree that {@link #deleteTree} has deleted in part. */
  default boolean deletesTreesAtOnce() {
    return false;
  }

  /**
   * Deletes a file or a directory with all that is in it. The root itself cannot be deleted.
   *
   * @return false if there was nothing
   */
  boolean deleteTree(String path) throws IOException;

  /**
   * The files and directories directly in a directory, sorted by path; empty when it is missing.
   *
   * @param directory a path, or the empty string for the root
   */
  List<BlobInfo> list(String directory) throws IOException;

  /**
   * Like {@link #list}, for a directory that other programs write to while it is read. It tells a
   * missing directory from an empty one, where the store has directories.
   *
   * @throws NoSuchFileException if the directory is missing, as when its disk is not mounted
   */
  default List<ForeignFile> listForeign(String directory) throws IOException {
    return list(directory).stream()
        .map(
            one ->
                new ForeignFile(
                    one.path(), one.length(), one.directory(), ForeignFile.UNKNOWN_TIME, false))
        .toList();
  }

  /** Lets go of connections. Open files of this store fail from then on. */
  @Override
  void close() throws IOException;
}
