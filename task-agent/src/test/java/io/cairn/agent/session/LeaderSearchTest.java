package io.cairn.agent.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class LeaderSearchTest {

  private final LeaderSearch search = new LeaderSearch(List.of("a:1", "b:1", "c:1"), List.of());

  @Test
  void atFirstEveryCoordinatorIsTriedAtOnce() {
    search.begin(0);
    assertEquals(List.of("a:1", "b:1", "c:1"), search.dial(0));
    assertEquals(List.of(), search.dial(1));
  }

  @Test
  void eachIsTriedAgainWithinAHundredMillisecondsThoughAnotherHangs() {
    search.begin(0);
    search.dial(0);
    long lastTried = 0;
    search.failed("b:1", 0);
    for (long now = 0; now < 20_000; now += 25) {
      if (search.dial(now).contains("b:1")) {
        assertTrue(now - lastTried <= 100, "pause of " + (now - lastTried));
        lastTried = now;
        search.failed("b:1", now);
      }
    }
    assertTrue(lastTried > 19_000);
  }

  @Test
  void aSearchInVainIsWorthAWordEveryTenSeconds() {
    search.begin(0);
    assertFalse(search.isWarningDue(9_999));
    assertTrue(search.isWarningDue(10_000));
    assertFalse(search.isWarningDue(19_999));
    assertTrue(search.isWarningDue(20_000));
    assertEquals("no leader found for 20 s among [a:1, b:1, c:1]", search.warning(20_000));
  }

  @Test
  void oneThatNeverAnswersIsTriedAnew() {
    search.begin(0);
    search.dial(0);
    assertEquals(3, search.dial(LeaderSearch.ANSWER_MILLIS).size());
  }

  @Test
  void aHintBringsAnAttemptForwardWithoutABusyLoop() {
    search.begin(0);
    search.dial(0);
    search.failed("a:1", 0);
    search.dial(30);
    search.failed("a:1", 40); // pause is 50 now
    search.hinted("a:1", 41);
    assertEquals(List.of(), search.dial(50));
    assertEquals(List.of("a:1"), search.dial(66));
  }

  @Test
  void anUnknownLeaderIsTriedAtOnce() {
    search.begin(0);
    search.dial(0);
    search.hinted("d:1", 5);
    assertEquals(List.of("d:1"), search.dial(5));
  }

  @Test
  void membersReplaceWhatWasLearntButNeverWhatIsConfigured() {
    search.members(List.of("d:1", "e:1"));
    search.members(List.of("e:1"));
    assertEquals(
        new TreeSet<>(List.of("a:1", "b:1", "c:1", "e:1")), new TreeSet<>(search.addresses()));
  }

  @Test
  void afterHalfAMinuteWithoutALeaderItSlowsDown() {
    search.begin(0);
    search.dial(0);
    search.failed("a:1", 31_000);
    assertTrue(search.dial(31_020).stream().allMatch(a -> !a.equals("a:1")));
    search.dial(31_100);
    search.failed("a:1", 31_100);
    assertEquals(List.of(), search.dial(31_300));
    assertEquals(List.of("a:1"), search.dial(31_350));
  }

  @Test
  void whileTheNamedLeaderIsSlowTheOthersAreAskedLessAndLessOften() {
    search.begin(0);
    int asked = 0;
    for (long now = 0; now < 20_000; now += 25) {
      if (search.dial(now).contains("b:1")) {
        asked++;
        search.failed("b:1", now);
        search.redirected("b:1", "a:1", now);
      }
    }
    assertTrue(asked > 10 && asked < 30, "asked " + asked + " times");
  }
}
