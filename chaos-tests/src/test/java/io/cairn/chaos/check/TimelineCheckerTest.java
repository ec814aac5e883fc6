package io.cairn.chaos.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.answer.TimelineInfo;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimelineCheckerTest {
  @ParameterizedTest
  @CsvSource({
    "true, c1 died, a1, bank",
    "false, c3 died, a1, bank",
    "false, c1 handed over at the request of ada, a1, bank",
    "false, c1 handed over because it is sick: its disk fails, a1, bank",
    "false, '', a1, bank",
    "false, c1 died, a2, bank",
    "false, c1 died, a1, other"
  })
  void aWrongCauseAWrongMemberAndAMissingRestartAreFound(
      boolean holds, String cause, String excluded, String restarted) {
    TimelineChecker checker = new TimelineChecker();
    checker.judge(
        new TimelineChecker.Facts("kill-leader+bad-agent", Set.of("c1", "a1"), Set.of("a1")),
        "c1",
        "c2",
        Set.of("bank"),
        List.of(
            event("leader", "", "c2", "leads in term 2, after 0.1 s without a leader: " + cause),
            event("exclusion", "", excluded, "is excluded"),
            event("restart", restarted, "a1", "restarts")));
    assertEquals(holds, checker.verdict().holds(), checker.verdict()::toString);
  }

  private static TimelineInfo.Entry event(String kind, String job, String member, String text) {
    return new TimelineInfo.Entry(1, 1, 1, 1, kind, 0, job, member, "", 0, text);
  }
}
