package io.cairn.benchmarks.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.benchmarks.takeover.Commit.Gap;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommitTest {
  private static Commit commit(int instance, long openedMillis, long seenMillis) {
    return new Commit(seenMillis, new OutputLine(0, 0, instance, openedMillis, 0));
  }

  @Test
  void theCommitsOfOneTaskDoNotHideTheGapOfAnother() {
    List<Commit> commits =
        List.of(commit(0, 0, 90), commit(1, 0, 91), commit(0, 110, 120), commit(1, 110, 150));
    assertEquals(new Gap(91, 150), Commit.longestGap(commits, 100, 2));
  }

  @Test
  void aGapThatEndedBeforeTheRequestDoesNotCount() {
    List<Commit> commits = List.of(commit(0, 0, 10), commit(0, 0, 95), commit(0, 105, 110));
    assertEquals(new Gap(95, 110), Commit.longestGap(commits, 100, 1));
  }

  @Test
  void theGapOfATaskThatIsAddedAgainBeginsAtTheLastCommitOfTheOlderTasks() {
    List<Commit> commits =
        List.of(
            commit(1, 0, 10),
            commit(0, 20, 95),
            commit(0, 20, 105),
            commit(0, 110, 120),
            commit(1, 110, 130));
    assertEquals(new Gap(105, 130), Commit.longestGap(commits, 100, 1));
  }
}
