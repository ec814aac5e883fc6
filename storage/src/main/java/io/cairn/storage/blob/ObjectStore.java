package io.cairn.storage.blob;

import java.io.IOException;
import java.util.List;

/**
 * A blob store that may charge for each request, as S3 does. These methods need fewer requests than
 * those of {@link BlobStore}. This is not part of the job API.
 */
public interface ObjectStore extends BlobStore {
  /**
   * Returns whether directories are only the common prefixes of files. This method does not block.
   */
  boolean isFlat();

  /**
   * Works like {@link #create}, but may notice only at the close that the name is taken. A file
   * with the same content then counts as written.
   */
  BlobOutput createUnique(String path) throws IOException;

  /** Deletes files in any order, and ignores those that are missing. */
  void deleteAll(List<String> paths) throws IOException;

  /** Calls {@link #isFlat()} if the store has that method. */
  static boolean isFlat(BlobStore store) {
    return store instanceof ObjectStore objects && objects.isFlat();
  }

  /** Calls {@link #createUnique(String)} if the store has that method, or else {@link #create}. */
  static BlobOutput createUnique(BlobStore store, String path) throws IOException {
    return store instanceof ObjectStore objects ? objects.createUnique(path) : store.create(path);
  }

  /**
   * Calls {@link #deleteAll(List)} if the store is flat, or else deletes one file after another.
   */
  static void deleteAll(BlobStore store, List<String> paths) throws IOException {
    if (!paths.isEmpty() && store instanceof ObjectStore objects && objects.isFlat()) {
      objects.deleteAll(paths);
      return;
    }
    for (String path : paths) {
      store.delete(path);
    }
  }
}
