package io.cairn.storage.state.rows;

import java.util.Arrays;

/**
 * Tracks the minimum of a fixed number of timestamps, which are updated one at a time. {@link
 * io.cairn.storage.state.keyed.TimedRows} uses it to find the key group with the earliest timer.
 *
 * <p>It is a tournament tree, so an update only recomputes the path to the root (D. E. Knuth, The
 * Art of Computer Programming, volume 3, section 5.4.1).
 */
public final class LeastTime {

  /** The number of leaves, which is a power of two. */
  private final int leaves;

  /**
   * The tree. The root has index 1, and the children of node n are 2n and 2n + 1. The leaves hold
   * the timestamps, and every other node holds the minimum of its children.
   */
  private final long[] least;

  /** Creates a tree for {@code count} timestamps, which all start as {@link Long#MAX_VALUE}. */
  public LeastTime(int count) {
    leaves = Integer.highestOneBit(Math.max(1, 2 * count - 1));
    least = new long[2 * leaves];
    Arrays.fill(least, Long.MAX_VALUE);
  }

  public void set(int place, long time) {
    int node = leaves + place;
    if (least[node] == time) {
      return;
    }
    least[node] = time;
    while (node > 1) {
      node /= 2;
      long winner = Math.min(least[2 * node], least[2 * node + 1]);
      if (least[node] == winner) {
        return;
      }
      least[node] = winner;
    }
  }

  public long least() {
    return least[1];
  }

  /** Returns the index of the smallest timestamp, or the lowest such index if several are equal. */
  public int place() {
    int node = 1;
    while (node < leaves) {
      node *= 2;
      if (least[node] != least[1]) {
        node++;
      }
    }
    return node - leaves;
  }
}
