package io.cairn.flink.adapter.control;

import io.cairn.api.RestoredLogGap;
import io.cairn.flink.adapter.plan.Plan;

/**
 * Numbers the checkpoints for Flink's operators, by adding an offset to Cairn's ids. Each attempt
 * chooses the offset when its first checkpoint begins.
 *
 * <ul>
 *   <li>Committers compare the ids with those in their state, so the ids continue above the
 *       restored one. Cairn's own begin at 1 when a job starts from a savepoint of Flink.
 *   <li>The sinks for tables skip a commit whose id the table has seen. After a return to older
 *       state, the operators therefore see the gap of the ids that were used since.
 *   <li>Flink's Kafka sink registers a transactional id for each id in a gap, inside its snapshot.
 *       So a job with that sink does not see the gap of a restored log, in which nothing was
 *       committed. Without tables it sees no large gap at all, as on Flink.
 * </ul>
 */
final class CheckpointIds {
  /** The Kafka sink passes so many ids in a few seconds. */
  static final long SMALL_GAP = 1_000;

  private final long restoredId;
  private final Gaps gaps;
  private long offset;

  /** Cairn's id of the first checkpoint that this attempt has begun. */
  private long first = Long.MAX_VALUE;

  /** Which of the skipped ids the operators see. */
  enum Gaps {
    ALL,
    NOT_OF_RESTORED_LOGS,
    ONLY_SMALL;

    /**
     * A gap of a million ids may also be that of real checkpoints, but only if the state is not the
     * job's own newest one.
     */
    static Gaps of(Plan plan, boolean restoresOtherState) {
      if (plan.avoidsGaps()) {
        return ONLY_SMALL;
      }
      return plan.walksGaps() && !restoresOtherState ? NOT_OF_RESTORED_LOGS : ALL;
    }
  }

  CheckpointIds(long restoredId, long offset, Gaps gaps) {
    this.restoredId = restoredId;
    this.offset = offset;
    this.gaps = gaps;
  }

  /** Notes that a checkpoint begins. */
  void begin(long cairnId) {
    if (first == Long.MAX_VALUE) {
      first = cairnId;
      long gap = Math.max(0, cairnId + offset - restoredId - 1);
      gap = gaps == Gaps.ALL ? gap : gap % RestoredLogGap.CHECKPOINT_IDS;
      offset = restoredId + 1 + (gaps == Gaps.ONLY_SMALL && gap > SMALL_GAP ? 0 : gap) - cairnId;
    }
  }

  long flinkId(long cairnId) {
    return cairnId + offset;
  }

  boolean isOwn(long cairnId) {
    return cairnId >= first;
  }

  long offset() {
    return offset;
  }
}
