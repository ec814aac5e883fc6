package io.cairn.coordinator.protocol.snapshot;

/**
 * The length and checksum of a completed checkpoint's metadata file.
 *
 * @param length the length in bytes, or 0 if the checkpoint has no metadata
 * @param crc32c the checksum of the file without its last 4 bytes, which hold this same checksum
 */
public record MetadataStamp(long length, int crc32c) {
  /** The stamp of a checkpoint that has not completed. */
  public static final MetadataStamp NONE = new MetadataStamp(0, 0);

  /**
   * The stamp of a checkpoint that has completed without a file, because its segments hold its
   * acks.
   */
  public static final MetadataStamp IN_SEGMENTS = new MetadataStamp(1, 1);
}
