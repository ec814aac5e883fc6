package io.cairn.statereader.rows;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The range tombstones that a forward scan has met. A tombstone deletes all entries in its range of
 * keys that have a lower sequence number.
 */
final class RangeTombstones {
  /** Each entry gives the highest sequence number of a tombstone from its key to the next one. */
  private final NavigableMap<byte[], Long> steps = new TreeMap<>(Arrays::compareUnsigned);

  /** The sequence number for the keys from the scan's position to the first step. */
  private long current;

  /**
   * Adds the tombstones of a file. They apply only within the range of the file's keys.
   *
   * @param position the key that the scan has reached
   */
  void add(Manifest.LiveFile file, @Nullable SstBlock entries, byte[] position) {
    while (entries != null && entries.next()) {
      byte[] start = entries.key();
      byte[] end = entries.value();
      start = Arrays.compareUnsigned(start, position) < 0 ? position : start;
      end = Arrays.compareUnsigned(end, file.until()) > 0 ? file.until() : end;
      if (Arrays.compareUnsigned(start, end) < 0) {
        long sequence = Math.max(entries.suffix() >>> Byte.SIZE, file.sequence());
        split(start);
        split(end);
        steps.subMap(start, end).replaceAll((key, before) -> Math.max(before, sequence));
      }
    }
  }

  private void split(byte[] key) {
    Map.Entry<byte[], Long> before = steps.floorEntry(key);
    steps.put(key, before == null ? current : before.getValue());
  }

  /** Returns the sequence number below which a key is deleted. The keys must not decrease. */
  long deletedBelow(byte[] key) {
    while (!steps.isEmpty() && Arrays.compareUnsigned(steps.firstKey(), key) <= 0) {
      current = steps.pollFirstEntry().getValue();
    }
    return current;
  }
}
