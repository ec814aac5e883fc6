package io.cairn.storage.snapshot;

import java.time.Duration;

/**
 * The settings of an agent's snapshot uploads.
 *
 * @param bytesPerSecond the bandwidth limit that all uploads of the agent share, or 0 for no limit
 * @param workers the number of threads that write segments
 * @param segmentBytes the size at which a new segment is started. Segments grow beyond it if a
 *     snapshot would otherwise need more than {@value SegmentSeries#MAX_SEGMENTS} of them.
 * @param firstBackoff the pause after the first failed attempt. It doubles with each further
 *     failure.
 * @param maxBackoff the longest pause between two attempts
 */
public record UploadSettings(
    long bytesPerSecond,
    int workers,
    long segmentBytes,
    Duration firstBackoff,
    Duration maxBackoff) {

  /**
   * The default number of workers. With two, one can read from disk while the other waits for the
   * blob store.
   */
  public static final int DEFAULT_WORKERS = 2;

  /**
   * The default segment size, 127 MiB. Such a segment, plus its index and footer, fits into one
   * HDFS block.
   */
  public static final long DEFAULT_SEGMENT_BYTES = 127L << 20;

  /** Checks the ranges. */
  public UploadSettings {
    if (bytesPerSecond < 0 || workers < 1 || workers > 64 || segmentBytes < 1) {
      throw new IllegalArgumentException(
          "bytes per second "
              + bytesPerSecond
              + " (>= 0), workers "
              + workers
              + " (1 to 64), segment bytes "
              + segmentBytes
              + " (>= 1)");
    }
    if (firstBackoff.isNegative()
        || firstBackoff.isZero()
        || maxBackoff.compareTo(firstBackoff) < 0) {
      throw new IllegalArgumentException(
          "invalid backoff range: " + firstBackoff + " to " + maxBackoff);
    }
  }

  /** Returns the default settings with the given bandwidth limit. A limit of 0 means unlimited. */
  public static UploadSettings ofBytesPerSecond(long bytesPerSecond) {
    return new UploadSettings(
        bytesPerSecond,
        DEFAULT_WORKERS,
        DEFAULT_SEGMENT_BYTES,
        Duration.ofMillis(100),
        Duration.ofSeconds(5));
  }
}
