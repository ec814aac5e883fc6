package io.cairn.storage.blob;

/**
 * A file or directory in a listing of a {@link BlobStore}.
 *
 * @param path the path relative to the root of the store
 * @param length the length in bytes, or 0 for a directory
 */
public record BlobInfo(String path, long length, boolean directory) {

  /** Returns the last segment of the path. */
  public String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
