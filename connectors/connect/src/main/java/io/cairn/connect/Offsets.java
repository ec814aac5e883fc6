package io.cairn.connect;

import io.cairn.api.OperatorState;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/**
 * Holds the offset of the last emitted record for each source partition of a Kafka Connect
 * connector. Only the thread that runs the Cairn source changes the offsets. Connectors may read
 * them from any thread.
 */
final class Offsets implements OffsetStorageReader {
  private final ConcurrentMap<Map<String, Object>, Map<String, Object>> byPartition =
      new ConcurrentHashMap<>();

  Offsets(List<SourceOffset> restored) {
    restored.forEach(one -> byPartition.put(one.partition(), one.offset()));
  }

  /** Advances the offset for a record that has been emitted or skipped. */
  @SuppressWarnings("ConstantValue") // A connector need not provide a partition or an offset.
  void passed(SourceRecord record) {
    if (record.sourcePartition() == null) {
      return;
    }
    Map<String, Object> partition = SourceOffset.kept(record.sourcePartition());
    if (record.sourceOffset() == null) {
      // With a null offset, the connector asks for the partition to be forgotten.
      byPartition.remove(partition);
    } else {
      byPartition.put(partition, SourceOffset.kept(record.sourceOffset()));
    }
  }

  /** Returns a snapshot of the current offsets. */
  Offsets copy() {
    Offsets copy = new Offsets(List.of());
    copy.byPartition.putAll(byPartition);
    return copy;
  }

  /** Stores the offsets in operator state, so that the next checkpoint contains them. */
  void keep(OperatorState<SourceOffset> list) {
    list.set(
        byPartition.entrySet().stream()
            .map(one -> new SourceOffset(one.getKey(), one.getValue()))
            .toList());
  }

  @Override
  public <T> @Nullable Map<String, Object> offset(Map<String, T> partition) {
    Map<String, Object> found = byPartition.get(SourceOffset.kept(partition));
    return found == null ? null : new HashMap<>(found);
  }

  @Override
  public <T> Map<Map<String, T>, Map<String, Object>> offsets(
      Collection<Map<String, T>> partitions) {
    return each(this, partitions);
  }

  /** Asks a reader for the offset of each partition, and omits the partitions that have none. */
  static <T> Map<Map<String, T>, Map<String, Object>> each(
      OffsetStorageReader reader, Collection<Map<String, T>> partitions) {
    Map<Map<String, T>, Map<String, Object>> found = new HashMap<>();
    for (Map<String, T> partition : partitions) {
      Map<String, Object> offset = reader.offset(partition);
      if (offset != null) {
        found.put(partition, offset);
      }
    }
    return found;
  }
}
