package io.cairn.api;

import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Bytes that a task puts aside, as many as its disk holds: they are part of each checkpoint, and
 * not in memory. For output that waits until its checkpoint is complete; what an operator knows of
 * its records belongs into keyed state.
 *
 * <p>Blocks stand in series, under numbers that grow by one. When the parallelism changes, each
 * series goes to one instance, whole. Of the task's thread, but for {@link #get}.
 */
@Internal
public interface TaskBlocks {

  /** The series that hold something, with the number of their first block. */
  SortedMap<String, Long> series();

  /** Puts a block behind those of its series. */
  void put(String series, long number, byte[] block);

  /** A block, or null if there is none. Any thread. */
  byte @Nullable [] get(String series, long number);

  /** Forgets the blocks of a series up to this one, and with it. */
  void removeUpTo(String series, long number);
}
