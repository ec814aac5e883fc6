package io.cairn.api;

import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Blocks of bytes that a task stores on its disk. They are part of each checkpoint, but are not
 * held in memory, so only the disk limits their size. Sinks use them for output that waits until
 * its checkpoint is complete. Data that an operator keeps about its records belongs in keyed state
 * instead.
 *
 * <p>Blocks form named series, in which they have consecutive numbers. When the parallelism
 * changes, each series goes to one task as a whole. Only the task's thread may use this interface,
 * except for {@link #get}.
 */
@Internal
public interface TaskBlocks {

  /** Returns the name of each series that has blocks, with the number of its first block. */
  SortedMap<String, Long> series();

  /** Appends a block to a series, or replaces one of its blocks. */
  void put(String series, long number, byte[] block);

  /** Returns a block, or null if there is none. Any thread may call this method. */
  byte @Nullable [] get(String series, long number);

  /** Removes the blocks of a series up to and including the given number. */
  void removeUpTo(String series, long number);
}
