package io.cairn.storage.snapshot;

import java.time.Duration;

/**
 * The settings for the snapshot uploads of one process. Snapshots are uploaded into
 * <i>segments</i>, which are large files in the blob store.
 *
 * @param bytesPerSecond the bandwidth limit that all uploads of the process share, or 0 for no
 *     limit
 * @param workers the number of threads that write the segments of one checkpoint of one job. Other
 *     checkpoints have threads of their own.
 * @param segmentBytes the size at which a segment is closed and a new one is started. Segments are
 *     made larger than this if a snapshot would otherwise need more than {@value
 *     SegmentSeries#MAX_SEGMENTS} of them.
 * @param firstBackoff the pause before a failed upload is retried for the first time. The pause
 *     doubles with each further failure.
 * @param maxBackoff the longest pause before a retry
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
   * The default segment size, 127 MiB. A segment ends with some metadata, and even with that it
   * fits into one HDFS block of 128 MiB.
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
