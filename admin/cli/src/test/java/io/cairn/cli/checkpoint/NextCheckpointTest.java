package io.cairn.cli.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.CheckpointHistory;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class NextCheckpointTest {
  private static final CheckpointHistory NONE = list();
  private static final CheckpointHistory ENDED = list("12 COMPLETED", "11 ABORTED");
  private static final CheckpointHistory RUNNING =
      list("14 REQUESTING", "13 EXECUTING", "12 COMPLETED");
  private static final CheckpointHistory LATER = list("15 COMPLETED", "14 ABORTED", "12 SUBSUMED");

  private static CheckpointHistory list(String... rows) {
    StringBuilder text = new StringBuilder();
    for (String row : rows) {
      int space = row.indexOf(' ');
      text.append(text.isEmpty() ? "" : ",")
          .append("{\"id\":" + row.substring(0, space))
          .append(",\"state\":\"" + row.substring(space + 1) + "\"}");
    }
    return Answers.read("{\"checkpoints\":[" + text + "]}", CheckpointHistory.class);
  }

  @Test
  void atFirstOnlyOneInProgressCounts() {
    assertEquals(OptionalLong.empty(), NextCheckpoint.UNSEEN.in(NONE));
    assertEquals(OptionalLong.empty(), NextCheckpoint.UNSEEN.in(ENDED));
    assertEquals(OptionalLong.of(13), NextCheckpoint.UNSEEN.in(RUNNING));
  }

  @Test
  void afterwardsTheFirstWithAHigherIdCountsAlsoWhenItHasEnded() {
    NextCheckpoint next = NextCheckpoint.UNSEEN.after(ENDED);
    assertEquals(OptionalLong.empty(), next.in(ENDED));
    assertEquals(OptionalLong.of(14), next.in(LATER));
    assertEquals(OptionalLong.of(14), next.after(ENDED).in(LATER));
    assertEquals(OptionalLong.of(11), NextCheckpoint.UNSEEN.after(NONE).in(ENDED));
  }
}
