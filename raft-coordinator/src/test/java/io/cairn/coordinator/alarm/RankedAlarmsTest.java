package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.text.PrivateText;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RankedAlarmsTest {
  private static Alarm failing(String job, String why) {
    return Alarm.critical(AlarmKind.NO_CHECKPOINT, job, "no checkpoint completes")
        .because(why)
        .since(1_000 + job.length())
        .next("cairn checkpoint list " + job);
  }

  @Test
  void theWorstComesFirstAndGivesTheWord() {
    Alarm agent = Alarm.warning(AlarmKind.AGENT_LOST, "a1", "agent is lost");
    RankedAlarms verdict = RankedAlarms.of(List.of(agent, failing("orders", "TIMEOUT")));
    assertEquals("critical", verdict.word());
    assertEquals("orders", verdict.alarms().get(0).subject());
    assertEquals("warning", RankedAlarms.of(List.of(agent)).word());
    assertEquals("ok", RankedAlarms.of(List.of()).word());
  }

  @Test
  void jobsWithOneCauseAreOneAlarm() {
    List<Alarm> all = new ArrayList<>();
    for (int i = 0; i < 212; i++) {
      all.add(failing("job-" + i, "the store does not answer"));
    }
    all.add(failing("other", "TIMEOUT"));
    List<Alarm> told = RankedAlarms.of(all).alarms();
    assertEquals(List.of("212 jobs", "other"), told.stream().map(Alarm::subject).toList());
    assertEquals("the store does not answer", told.get(0).why());
    assertEquals(Alarm.MAX_SUBJECTS, told.get(0).subjects().size());
    assertEquals(1_005, told.get(0).since());
  }

  @Test
  void manyCausesOfOneKindAreOneAlarmToo() {
    List<Alarm> all = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      all.add(failing("job-" + i, "cause " + i));
    }
    List<Alarm> told = RankedAlarms.of(all).alarms();
    assertEquals(List.of("300 jobs"), told.stream().map(Alarm::subject).toList());
    assertTrue(told.get(0).why().startsWith("for example: cause "), told.get(0).why());
  }

  @Test
  void aCauseIsToldInAFewWords() {
    assertEquals(
        "say/0 on a1: IllegalStateException: no more",
        Brief.of(
            "say/0 on a1: java.lang.IllegalStateException: no more at x.Job.run(Job.java:3)"
                + " < x.Job.main(Job.java:1)\n\tat java.base/x"));
    assertEquals(Brief.MAX_CHARS, Brief.of("x".repeat(5_000)).length());
    assertEquals("", Brief.of(" \n "));
  }

  @Test
  void theNameOfAChannelDoesNotHideWhyItsConnectionEnded() {
    String cause = "data connection with agent a1 (/127.0.0.1:40754): closed by the peer";
    assertEquals(
        "by-airport/1 failed: " + cause,
        PrivateText.plain(Brief.of("by-airport/1 failed: job-1/1 edge 0 task 0 to 3: " + cause)));
  }

  @Test
  void aLongPathDoesNotHideWhatIsWrongWithIt() {
    assertEquals(
        "flights/0 failed: FileSystemException: /var/lib/cairn/agent/data/work/job-…:"
            + " No space left on device",
        PrivateText.plain(
            Brief.of(
                "flights/0 failed: FileSystemException:"
                    + " /var/lib/cairn/agent/data/work/job-1/attempt-7"
                    + "/flights-0: No space left on device")));
  }
}
