package io.cairn.storage.blob;

import java.io.IOException;
import java.util.Optional;

/**
 * A blob store that may be able to keep a file open, and to make each append to it durable. That is
 * much faster than a new file, and needs no call to a NameNode. This is not part of the job API.
 */
public interface AppendingStore extends BlobStore {
  /**
   * The name of each open file contains this, so that a reader knows that it may repair the file.
   */
  String MARK = ".open";

  /** Returns false if {@link #createOpen} never gives a file. This method does not block. */
  boolean mayAppend();

  /**
   * Works like {@link #create}, but leaves no file and returns nothing if syncs have no effect
   * there.
   */
  Optional<OpenFile> createOpen(String path) throws IOException;

  /**
   * Closes a file that may have been left open, and keeps its synced bytes. A writer that is still
   * alive fails. The store may need seconds for that, and this method does not wait.
   *
   * @return whether the file is closed by now, or does not exist
   */
  default boolean closeOpen(String path) throws IOException {
    return true;
  }

  /** Calls {@link #closeOpen(String)} if the store has that method. */
  static boolean closeOpen(BlobStore store, String path) throws IOException {
    return !(store instanceof AppendingStore appending) || appending.closeOpen(path);
  }

  /** Returns whether any store {@link #mayAppend()}. */
  static boolean mayAppend(BlobStore store) {
    return store instanceof AppendingStore appending && appending.mayAppend();
  }

  /** Calls {@link #createOpen(String)} if the store has that method. */
  static Optional<OpenFile> createOpen(BlobStore store, String path) throws IOException {
    return store instanceof AppendingStore appending
        ? appending.createOpen(path)
        : Optional.empty();
  }
}
