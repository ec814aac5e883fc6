package io.cairn.storage.blob;

/**
 * A file or subdirectory in a directory that other programs write to.
 *
 * @param path the path relative to the root of the store
 * @param length the number of bytes that a reader can see now, or 0 for a directory
 * @param modifiedMicros the time of the last write in microseconds since 1970, according to the
 *     store's clock, or {@link #UNKNOWN_TIME}
 * @param open whether the store knows that a writer still has the file open. Only HDFS reports
 *     this.
 */
public record ForeignFile(
    String path, long length, boolean directory, long modifiedMicros, boolean open) {

  /** The modification time of a file in a store that does not report one. */
  public static final long UNKNOWN_TIME = Long.MIN_VALUE;

  /** Returns the last segment of the path. */
  public String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
