package io.cairn.api;

import java.util.List;

/**
 * A source that can be rescaled, because its position consists of splits that any of its tasks can
 * continue. A split is, for example, the rest of a file, or a partition with its offset.
 *
 * <p>A checkpoint stores the splits of all tasks. If the job is restored with the same parallelism,
 * each task gets its own splits back. Otherwise the splits are distributed round robin, each to one
 * task. A split that has been read to its end may be left out of later checkpoints.
 *
 * <p>In {@code open}, the source calls {@link TaskContext#restoredSplits}. If there is no list, the
 * job starts without state, and the source divides its input by {@link TaskContext#instance}. If
 * there is a list, even an empty one, the input has already been divided and the task reads just
 * those splits.
 */
public interface SplitSource<T> extends Source<T> {

  /**
   * Returns the current position of each split, in a format that the source chooses. Every
   * checkpoint stores them, so keep them small.
   */
  List<byte[]> splits() throws Exception;

  /** Is never called, because {@link #splits} returns the position. */
  @Override
  default byte[] snapshot() {
    throw new UnsupportedOperationException("the position of this source is in its splits");
  }
}
