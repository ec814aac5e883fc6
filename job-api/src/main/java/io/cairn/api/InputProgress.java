package io.cairn.api;

/**
 * Reports the progress and the lag of a source. Both numbers have the same unit, which the source
 * chooses, such as bytes of a file or records of a partition.
 *
 * @param read how much the source has read, or 0 if that is not known
 * @param left how much input exists now that the source has not read
 */
public record InputProgress(long read, long left) {
  public InputProgress {
    if (read < 0 || left < 0) {
      throw new IllegalArgumentException("negative progress: " + read + " read, " + left + " left");
    }
  }
}
