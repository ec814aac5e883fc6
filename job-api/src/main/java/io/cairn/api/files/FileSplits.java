package io.cairn.api.files;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The splits that one parallel instance of a {@link FileSource} still has to read, in reading
 * order. A source may be set to read its input several times, and each time is called a
 * <em>pass</em>. Only the task's thread may use this class.
 *
 * <p>For a checkpoint the splits are divided further, so that each instance gets some work after a
 * rescale to a higher parallelism. An instance that gets several of the pieces reads them in their
 * original order.
 */
final class FileSplits {

  /**
   * A checkpoint divides the unread input of an instance into this many splits. Each split takes at
   * least 41 bytes in the checkpoint.
   */
  static final int SPLITS = 8;

  /**
   * The minimum size of the pieces into which a split is divided. Opening a smaller piece would
   * cost more than reading it.
   */
  private static final long LEAST_BYTES = 1 << 10;

  private final PriorityQueue<FileSplit> waiting = new PriorityQueue<>();
  private final long passes;

  /** Creates an empty queue whose splits are each read the given number of times. */
  FileSplits(long passes) {
    this.passes = passes;
  }

  /** Adds a split, unless it is empty or has been read in all passes. */
  void add(FileSplit split) {
    if (split.pass() < passes && split.from() < split.to()) {
      waiting.add(split);
    }
  }

  /** Removes and returns the split to read next, or null if there is none. */
  @Nullable FileSplit take() {
    return waiting.poll();
  }

  /** Removes all splits of a file. */
  void removeFile(String name) {
    waiting.removeIf(split -> split.file().equals(name));
  }

  /** Returns the names of the files that have unread splits. */
  Set<String> files(@Nullable FileSplit current) {
    Set<String> names = new HashSet<>();
    waiting.forEach(split -> names.add(split.file()));
    if (current != null) {
      names.add(current.file());
    }
    return names;
  }

  /** Returns all splits, divided for a checkpoint, in reading order. */
  List<FileSplit> divided(@Nullable FileSplit current) {
    List<FileSplit> splits = new ArrayList<>(waiting);
    if (current != null) {
      splits.add(current);
    }
    while (!splits.isEmpty() && splits.size() < SPLITS) {
      FileSplit largest = Collections.max(splits, Comparator.comparingLong(this::divisible));
      if (divisible(largest) < 2 * LEAST_BYTES) {
        break;
      }
      long middle = largest.to() - divisible(largest) / 2;
      splits.remove(largest);
      splits.add(largest.head(middle));
      splits.add(largest.tail(middle));
    }
    splits.removeIf(split -> split.pass() >= passes);
    Collections.sort(splits);
    return splits;
  }

  /** Returns the number of unread bytes in all splits and passes. */
  long left(@Nullable FileSplit current) {
    long left = current == null ? 0 : leftOf(current);
    for (FileSplit split : waiting) {
      left += leftOf(split);
    }
    return left;
  }

  private long leftOf(FileSplit split) {
    long whole = Math.max(0, passes - split.pass() - 1);
    return split.pass() >= passes ? 0 : split.left() + whole * (split.to() - split.from());
  }

  /**
   * Returns the size of the part of a split that can be divided. That is the whole split, except in
   * the last pass, where it is only the unread part.
   */
  private long divisible(FileSplit split) {
    return split.pass() + 1 < passes ? split.to() - split.from() : split.left();
  }
}
