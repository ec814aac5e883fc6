package io.cairn.coordinator.store;

import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.InlineBytes;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.AckRecord;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.StoredSnapshot;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the metadata of a job's frequent checkpoints from the acks in their segments.
 *
 * <p>Old segments keep the acks of checkpoints that have long ended, so the newest record decides.
 * It belongs to a checkpoint that may not have completed, and lists those that were retained when
 * that one began. Only these exist, and only if every task has an ack. The caller leaves out what
 * is given up. Only one thread may use an instance, and its methods block.
 */
final class StoredAcks {
  private final String job;
  private final AckSegments segments;
  private final @Nullable AckRecord newest;
  private final Map<Long, Optional<Whole>> read = new HashMap<>();

  /** A checkpoint with the acks of all tasks. {@code hasFiles} is false if a segment is missing. */
  private record Whole(StoredMetadata metadata, boolean hasFiles) {}

  StoredAcks(BlobStore store, String job) throws IOException {
    this.job = job;
    this.segments = new AckSegments(store, job);
    this.newest = segments.newest();
  }

  /** Returns the highest id with a stored ack, or 0. All lower ones that exist have completed. */
  long lastId() {
    return newest == null ? 0 : newest.checkpointId();
  }

  /** Returns the ids that may exist. */
  List<Long> candidates() {
    return newest == null
        ? List.of()
        : Stream.concat(newest.head().retained().stream(), Stream.of(lastId())).toList();
  }

  /**
   * Returns a checkpoint's metadata, or null if it does not exist. One that lacks segments has been
   * retired if a newer one exists. Otherwise it is damaged, and must not be passed over.
   *
   * @param counts says which ids are not given up
   */
  @Nullable StoredMetadata metadata(long id, LongPredicate counts) throws IOException {
    Whole whole = candidates().contains(id) ? whole(id) : null;
    if (whole != null && !whole.hasFiles()) {
      for (long newer : candidates()) {
        if (newer > id && counts.test(newer) && whole(newer) != null) {
          return null;
        }
      }
    }
    return whole == null ? null : whole.metadata();
  }

  private @Nullable Whole whole(long id) throws IOException {
    Optional<Whole> known = read.get(id);
    if (known == null) {
      known = assemble(id);
      read.put(id, known);
    }
    return known.orElse(null);
  }

  private Optional<Whole> assemble(long id) throws IOException {
    Bytes template = Bytes.EMPTY;
    SortedMap<Integer, StoredSnapshot> snapshots = new TreeMap<>();
    for (AckRecord record : segments.of(id)) {
      template = template.isEmpty() ? record.head().template() : template;
      record
          .snapshots()
          .forEach(
              (task, snapshot) ->
                  snapshots.merge(
                      task, snapshot, (one, other) -> segments.hasFilesOf(one) ? one : other));
    }
    if (template.isEmpty()) {
      return Optional.empty();
    }
    try {
      StoredMetadata metadata = MetadataCodec.decode(template.toByteArray());
      return snapshots.size() < metadata.handles().size()
          ? Optional.empty()
          : Optional.of(
              new Whole(
                  metadata.withHandles(
                      snapshots.values().stream().map(StoredAcks::handleOf).toList()),
                  snapshots.values().stream().allMatch(segments::hasFilesOf)));
    } catch (IOException | RuntimeException e) {
      throw new DamagedMetadataException(job + "/checkpoints/" + id, e);
    }
  }

  private static SnapshotHandle handleOf(StoredSnapshot stored) {
    return new SnapshotHandle(
        stored.isInline() ? Optional.empty() : Optional.of(new SegmentPath(stored.segment())),
        stored.indexOffset(),
        stored.indexLength(),
        stored.indexCrc32c(),
        stored.segments().stream().map(SegmentPath::new).toList(),
        stored.stateBytes(),
        InlineBytes.of(stored.inline().toByteArray()));
  }
}
