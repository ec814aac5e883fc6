package io.cairn.statereader.rows;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Visits the entries of a sequence of SST files whose keys do not overlap. It opens one file at a
 * time, and only when it reaches the file's keys. An entry is one version of a row: a value, a
 * deletion or something appended.
 */
final class SortedRun {
  private final List<Manifest.LiveFile> files;
  private final Opener opener;
  private final RangeTombstones tombstones;
  private int position;
  private @Nullable OpenFile open;
  private @Nullable SstBlock block;

  private byte[] key;
  private long suffix;

  /** Opens an SST file. */
  interface Opener {
    SstTable open(Manifest.LiveFile file) throws IOException;
  }

  private record OpenFile(SstTable table, SstBlock index) {}

  /** Creates a run that waits at the start of its first file. */
  SortedRun(List<Manifest.LiveFile> files, Opener opener, RangeTombstones tombstones) {
    this.files = files;
    this.opener = opener;
    this.tombstones = tombstones;
    this.key = files.get(0).smallest();
  }

  /** Orders runs by their key, and the versions of one key from the newest to the oldest. */
  static int compare(SortedRun one, SortedRun other) {
    int order = Arrays.compareUnsigned(one.key, other.key);
    if (order != 0) {
      return order;
    }
    return one.isWaiting() || other.isWaiting()
        ? Boolean.compare(other.isWaiting(), one.isWaiting())
        : Long.compare(other.sequence(), one.sequence());
  }

  /**
   * Returns whether the run has no current entry, but waits at {@link #key} until {@link #load} is
   * called. A run also waits at the start of each file, so that the file's range tombstones are
   * known before any row that they cover is visited.
   */
  boolean isWaiting() {
    return block == null;
  }

  byte[] key() {
    return key;
  }

  long sequence() {
    return Math.max(suffix >>> Byte.SIZE, files.get(position).sequence());
  }

  int type() {
    return (int) suffix & 0xff;
  }

  byte[] value() {
    return Objects.requireNonNull(block).value();
  }

  /** Skips the entries before a key, without reading. Returns false if the run has ended. */
  boolean skipTo(byte[] target) {
    if (Arrays.compareUnsigned(key, target) >= 0) {
      return true;
    }
    if (block != null && block.seek(target)) {
      return take(block);
    }
    block = null;
    while (Arrays.compareUnsigned(files.get(position).until(), target) <= 0) {
      if (!nextFile()) {
        return false;
      }
    }
    key = Arrays.compareUnsigned(key, target) < 0 ? target : key;
    return true;
  }

  /** Reads the first entry from the key at which the run waits. Returns false if it has ended. */
  boolean load() throws IOException {
    if (open == null) {
      SstTable table = opener.open(files.get(position));
      tombstones.add(files.get(position), table.rangeTombstones(), key);
      open = new OpenFile(table, table.index());
    }
    if (!open.index().seek(key)) {
      return nextFile();
    }
    SstBlock first = open.table().data(open.index().handle());
    return first.seek(key) ? take(first) : nextBlock();
  }

  /** Moves past the current entry. Returns false if the run has ended. */
  boolean next() throws IOException {
    SstBlock current = Objects.requireNonNull(block);
    return current.next() ? take(current) : nextBlock();
  }

  private boolean nextBlock() throws IOException {
    OpenFile file = Objects.requireNonNull(open);
    while (file.index().next()) {
      SstBlock following = file.table().data(file.index().handle());
      if (following.next()) {
        return take(following);
      }
    }
    return nextFile();
  }

  private boolean nextFile() {
    open = null;
    block = null;
    if (++position == files.size()) {
      return false;
    }
    key = files.get(position).smallest();
    return true;
  }

  private boolean take(SstBlock entry) {
    block = entry;
    key = entry.key();
    suffix = entry.suffix();
    return true;
  }
}
