package io.cairn.api.files;

import java.time.Duration;

/**
 * The settings of a source that reads files as they arrive in a directory.
 *
 * @param settled how long a file must stay unchanged to count as complete
 * @param holdsTime whether the watermark waits while there is no file to read. Waiting is safer,
 *     because the next file may contain records that are as old as those in the previous file.
 */
record DirectoryWatch(Duration settled, boolean holdsTime) {
  /**
   * The default for {@link #settled}. A healthy program does not pause this long while it writes a
   * file.
   */
  static final Duration SETTLED = Duration.ofSeconds(5);

  /**
   * A last line without a line break waits this many times as long as {@link #settled}, which is
   * ten minutes by default. A stalled upload has resumed or failed by then.
   */
  private static final int LAST_LINE_FACTOR = 120;

  DirectoryWatch {
    if (settled.isNegative()) {
      throw new IllegalArgumentException("watch(" + settled + "): the time must not be negative");
    }
  }

  /** Returns how long a file must stay unchanged before a last line without a break is read. */
  Duration lastLineSettled() {
    return settled.multipliedBy(LAST_LINE_FACTOR);
  }
}
