package io.cairn.api;

import java.util.List;

/**
 * A source that can be rescaled. Its position is a list of splits, and any of its tasks can
 * continue reading any split. A split is, for example, the rest of a file, or a partition with its
 * offset.
 *
 * <p>A checkpoint stores the splits of all tasks. If the job is restored with the same parallelism,
 * each task gets its own splits back. Otherwise the splits are distributed round robin, each to one
 * task. A split that has been read to its end may be left out of later checkpoints.
 *
 * <p>In {@code open}, the source calls {@link TaskContext#restoredSplits}. If that method returns
 * no list, the job is starting without state. Each task then chooses its share of the input by its
 * index, which is {@link TaskContext#instance}. If the method returns a list, even an empty one,
 * the input has already been divided. The task then reads just the listed splits.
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
