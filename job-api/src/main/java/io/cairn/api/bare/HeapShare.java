package io.cairn.api.bare;

import io.cairn.api.Internal;

/**
 * One cache's part of the Java heap that a process gives to the state which its tasks keep as
 * objects. Only one thread at a time may use an instance.
 */
@Internal
@FunctionalInterface
public interface HeapShare {

  /**
   * Records how many bytes the cache holds now, and returns how many it may hold. That number
   * shrinks when other caches grow, so the cache must also ask from time to time while it is idle.
   */
  long use(long bytes);
}
