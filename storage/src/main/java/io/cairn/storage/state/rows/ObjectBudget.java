package io.cairn.storage.state.rows;

import io.cairn.api.bare.HeapShare;

/**
 * Divides the heap for state that is kept as objects among the caches of a process. A cache may
 * take whatever is free, and always an equal part. A cache that has more than that shrinks when the
 * others need their parts. This class is thread-safe.
 */
public final class ObjectBudget {
  private final long limitBytes;
  private long usedBytes;
  private int users;

  public ObjectBudget(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  public HeapShare newShare() {
    return new HeapShare() {
      private long own;

      @Override
      public long use(long bytes) {
        synchronized (ObjectBudget.this) {
          users += Long.signum(bytes) - Long.signum(own);
          usedBytes += bytes - own;
          own = bytes;
          return Math.max(limitBytes / Math.max(1, users), limitBytes - (usedBytes - own));
        }
      }
    };
  }
}
