package io.cairn.storage.snapshot;

import java.util.function.LongSupplier;

/**
 * Limits the upload bandwidth with a token bucket. Instead of a token count, this class stores the
 * time by which all reserved bytes will have been sent at the allowed rate (the "generic cell rate
 * algorithm", ITU-T I.371).
 *
 * <p>This class only computes delays. The caller does the waiting, so that the wait can be
 * cancelled. This class is thread-safe.
 */
final class BandwidthLimit {

  /**
   * Limits the burst after an idle period. At most a quarter of a second's worth of unused
   * bandwidth is saved up.
   */
  private static final long BURST_NANOS = 250_000_000L;

  private static final double NANOS_PER_SECOND = 1e9;

  private final LongSupplier nanoClock;
  private long bytesPerSecond;
  private long freeAtNanos;

  /** The same time if only the bytes of small uploads counted. */
  private long freeForSmallAtNanos;

  private long taken;

  /** Creates a limit. A rate of 0 means unlimited. The clock must be monotonic. */
  BandwidthLimit(long bytesPerSecond, LongSupplier nanoClock) {
    this.bytesPerSecond = bytesPerSecond;
    this.nanoClock = nanoClock;
    this.freeAtNanos = nanoClock.getAsLong() - BURST_NANOS;
    this.freeForSmallAtNanos = freeAtNanos;
  }

  /** Changes the limit. Reservations made under the old limit no longer delay later ones. */
  synchronized void setBytesPerSecond(long newBytesPerSecond) {
    if (newBytesPerSecond < 0) {
      throw new IllegalArgumentException(
          "bytes per second must not be negative: " + newBytesPerSecond);
    }
    bytesPerSecond = newBytesPerSecond;
    long now = nanoClock.getAsLong();
    if (freeAtNanos - now > 0) {
      freeAtNanos = now;
    }
    if (freeForSmallAtNanos - now > 0) {
      freeForSmallAtNanos = now;
    }
  }

  /** Returns the total number of bytes reserved so far. */
  synchronized long taken() {
    return taken;
  }

  /** Reserves bytes, and returns how many nanoseconds the caller must wait before sending them. */
  synchronized long reserve(int bytes) {
    taken += bytes;
    if (bytesPerSecond == 0) {
      return 0;
    }
    long now = nanoClock.getAsLong();
    freeAtNanos = after(freeAtNanos, bytes, now);
    return Math.max(0, freeAtNanos - now);
  }

  /**
   * Works like {@link #reserve} for a small upload, which waits only for other small uploads. The
   * large ones make up for its bytes.
   */
  synchronized long reserveSmall(int bytes) {
    long unused = reserve(bytes);
    if (bytesPerSecond == 0) {
      return 0;
    }
    long now = nanoClock.getAsLong();
    freeForSmallAtNanos = after(freeForSmallAtNanos, bytes, now);
    return Math.max(0, freeForSmallAtNanos - now);
  }

  private long after(long freeAt, int bytes, long now) {
    long from = now - freeAt > BURST_NANOS ? now - BURST_NANOS : freeAt;
    return from + (long) (bytes * NANOS_PER_SECOND / bytesPerSecond);
  }
}
