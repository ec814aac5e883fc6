package io.cairn.flink.adapter.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.RestoredLogGap;
import org.junit.jupiter.api.Test;

class CheckpointIdsTest {
  private static final long GAP = RestoredLogGap.CHECKPOINT_IDS;

  private static CheckpointIds begun(long restored, long offset, boolean avoidsGaps, long first) {
    CheckpointIds ids =
        new CheckpointIds(
            restored,
            offset,
            avoidsGaps ? CheckpointIds.Gaps.ONLY_SMALL : CheckpointIds.Gaps.NOT_OF_RESTORED_LOGS);
    ids.begin(first);
    return ids;
  }

  @Test
  void idsContinueAboveASavepointOfFlink() {
    assertEquals(4_712, begun(4_711, 0, false, 1).flinkId(1));
  }

  @Test
  void aRestartDoesNotRepeatTheIdsOfAbortedCheckpoints() {
    assertEquals(110, begun(107, 100, true, 10).flinkId(10));
  }

  @Test
  void theGapsOfRestoredLogsAreClosed() {
    CheckpointIds once = begun(7, 0, false, GAP + 8);
    assertEquals(8, once.flinkId(GAP + 8));
    assertEquals(13, begun(10, once.offset(), false, GAP + 13).flinkId(GAP + 13));
    assertEquals(11, begun(10, once.offset(), false, 3 * GAP + 11).flinkId(3 * GAP + 11));
  }

  @Test
  void aReturnToOlderStateGetsNewIdsAlsoAcrossARestoredLog() {
    long committed = begun(5_000, 0, false, GAP + 5_001).flinkId(GAP + 5_010);
    assertEquals(committed + 1, begun(7, 0, false, GAP + 5_011).flinkId(GAP + 5_011));
  }

  @Test
  void aReturnToOlderStateGetsNewIdsAfterMillionsOfCheckpoints() {
    CheckpointIds ids = new CheckpointIds(7, 0, CheckpointIds.Gaps.ALL);
    ids.begin(3 * GAP + 11);
    assertEquals(3 * GAP + 11, ids.flinkId(3 * GAP + 11));
  }

  @Test
  void aJobThatAvoidsGapsContinuesDirectlyAboveOlderState() {
    CheckpointIds ids = begun(7, 0, true, 86_400);
    assertEquals(8, ids.flinkId(86_400));
    ids.begin(86_401);
    assertEquals(9, ids.flinkId(86_401));
  }
}
