package io.cairn.coordinator.store;

import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A checkpoint or savepoint that a {@link StoreReader} has read.
 *
 * @param directory its directory below the store's root. If it has no metadata file, that directory
 *     does not exist
 * @param stamp the length and checksum of its metadata
 * @param completed whether the store shows that it has completed. If not, it still may have
 */
public record FoundCheckpoint(
    String directory, StoredMetadata metadata, MetadataStamp stamp, boolean completed) {
  /** Returns the directory to which the paths of its segments are relative. */
  public String root() {
    return metadata.savepoint().isEmpty()
        ? directory.substring(0, directory.lastIndexOf("/checkpoints/"))
        : directory;
  }

  /** Returns the segments that it needs. */
  public SortedSet<SegmentPath> segments() {
    SortedSet<SegmentPath> segments = new TreeSet<>();
    metadata.handles().forEach(handle -> segments.addAll(handle.segments()));
    return segments;
  }
}
