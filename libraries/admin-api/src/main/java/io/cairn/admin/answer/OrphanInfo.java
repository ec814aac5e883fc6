package io.cairn.admin.answer;

import java.util.List;

/**
 * The answer of {@code GET /gc/plan}. The lists are cut off after 1,000 rows.
 *
 * @param count the number of all orphans, which are files that will never be needed
 * @param keep the files that the log does not account for, and that are left for a person
 */
public record OrphanInfo(
    int count, long bytes, List<Orphan> delete, List<Kept> keep, List<Space> space) {
  /** A file or directory to delete. Its path is below the blob store's root. */
  public record Orphan(String path, String why, long bytes, String detail) {}

  /** A file that is kept for a person to look at. */
  public record Kept(String path, long bytes, String reason) {}

  /**
   * The storage that a job uses.
   *
   * @param amplification how many bytes are stored for each byte of state
   */
  public record Space(long jobId, long liveBytes, long stateBytes, double amplification) {}

  /**
   * The answer of {@code POST /gc/run}.
   *
   * @param left the number of orphans that are left for the next run
   */
  public record Deletion(int count, long bytes, int left, List<Orphan> deleted, List<Kept> keep) {}
}
