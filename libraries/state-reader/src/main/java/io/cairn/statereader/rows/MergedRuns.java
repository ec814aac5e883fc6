package io.cairn.statereader.rows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Merges the SST files of one column family into its rows, as an iterator of RocksDB does. */
final class MergedRuns implements RowCursor.Seekable {
  private static final int DELETION = 0;
  private static final int VALUE = 1;
  private static final int APPEND = 2;
  private static final int SINGLE_DELETION = 7;

  private final RangeTombstones tombstones = new RangeTombstones();
  private final PriorityQueue<SortedRun> runs = new PriorityQueue<>(SortedRun::compare);
  private final byte[] until;
  private final int maxValueBytes;

  /** The run with the next entry. It is kept out of the queue, because it rarely changes. */
  private @Nullable SortedRun first;

  private byte[] key = {};
  private byte[] value = {};
  private long valueBytes;

  MergedRuns(
      List<Manifest.LiveFile> files, SortedRun.Opener opener, byte[] until, int maxValueBytes) {
    this.until = until;
    this.maxValueBytes = maxValueBytes;
    Map<Integer, List<Manifest.LiveFile>> levels = new TreeMap<>();
    for (Manifest.LiveFile file : files) {
      if (file.level() == 0) {
        runs.add(new SortedRun(List.of(file), opener, tombstones));
      } else {
        levels.computeIfAbsent(file.level(), level -> new ArrayList<>()).add(file);
      }
    }
    for (List<Manifest.LiveFile> level : levels.values()) {
      level.sort(Comparator.comparing(Manifest.LiveFile::smallest, Arrays::compareUnsigned));
      runs.add(new SortedRun(level, opener, tombstones));
    }
    first = runs.poll();
  }

  @Override
  public void skipTo(byte[] target) {
    while (first != null && Arrays.compareUnsigned(first.key(), target) < 0) {
      moved(first, first.skipTo(target));
    }
  }

  @Override
  public boolean next() throws IOException {
    while (first != null && Arrays.compareUnsigned(first.key(), until) < 0) {
      if (first.isWaiting()) {
        moved(first, first.load());
      } else if (combine(first.key())) {
        return true;
      }
    }
    return false;
  }

  /** Consumes all entries of a key. Returns false if the row is deleted. */
  private boolean combine(byte[] rowKey) throws IOException {
    long deletedBelow = tombstones.deletedBelow(rowKey);
    List<byte[]> newestFirst = new ArrayList<>(1);
    long bytes = 0;
    boolean found = false;
    boolean complete = false;
    while (first != null && Arrays.equals(first.key(), rowKey)) {
      if (first.isWaiting()) {
        moved(first, first.load());
        continue;
      }
      int type = first.type();
      complete |= first.sequence() < deletedBelow || type == DELETION || type == SINGLE_DELETION;
      if (!complete) {
        if (type != VALUE && type != APPEND) {
          throw StoredRows.unsupported("an entry of type " + type);
        }
        byte[] piece = first.value();
        bytes += piece.length;
        found = true;
        if (maxValueBytes != StoredRows.SIZES_ONLY) {
          if (bytes > maxValueBytes) {
            throw new RowTooLargeException(maxValueBytes);
          }
          newestFirst.add(piece);
        }
        complete = type == VALUE;
      }
      moved(first, first.next());
    }
    key = rowKey;
    value = newestFirst.size() == 1 ? newestFirst.get(0) : joined(newestFirst);
    valueBytes = bytes;
    return found;
  }

  private static byte[] joined(List<byte[]> newestFirst) {
    int bytes = newestFirst.stream().mapToInt(piece -> piece.length).sum();
    ByteBuffer all = ByteBuffer.allocate(bytes);
    for (int i = newestFirst.size() - 1; i >= 0; i--) {
      all.put(newestFirst.get(i));
    }
    return all.array();
  }

  /** Finds the first run again, after it has moved or ended. */
  private void moved(SortedRun run, boolean hasMore) {
    SortedRun second = runs.peek();
    if (hasMore && (second == null || SortedRun.compare(run, second) <= 0)) {
      return;
    }
    first = runs.poll();
    if (hasMore) {
      runs.add(run);
    }
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] value() {
    return value;
  }

  @Override
  public long valueBytes() {
    return valueBytes;
  }
}
