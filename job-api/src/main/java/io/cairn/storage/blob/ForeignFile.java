package io.cairn.storage.blob;

/**
 * An entry of a directory that other programs write to.
 *
 * @param path relative to the root of the store
 * @param length in bytes that a reader can see now; 0 for a directory
 * @param modifiedMicros when it was last written, since 1970 by the store's clock; {@link
 *     #UNKNOWN_TIME} if the store does not say
 * @param open whether the store knows that a writer has not closed it yet; only HDFS knows that
 */
public record ForeignFile(
    String path, long length, boolean directory, long modifiedMicros, boolean open) {

  /** Stands for the time of a file in a store that keeps none. */
  public static final long UNKNOWN_TIME = Long.MIN_VALUE;

  /** The last part of the path. */
  public String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
