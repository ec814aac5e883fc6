package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.process.HostPort;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StandstillAlarmsTest {
  private static final HostPort ANY = new HostPort("127.0.0.1", 1);

  private static ReplicaComparison.Answer answer(String status) throws Exception {
    return new ReplicaComparison.Answer(
        new ClusterMember("c1", ANY, ANY, ANY), Answers.read(status, ReplicaInfo.class), "");
  }

  @Test
  void aJobThatStandsStillSaysSoUnlessSomethingWorseIsKnownOfIt() throws Exception {
    List<ReplicaComparison.Answer> answers =
        List.of(
            answer("{}"), // of an older release
            answer(
                """
                {"standstills": [
                  {"job": "flights", "forMillis": 25000, "why": "clean/0 works"},
                  {"job": "clicks", "forMillis": 21000, "why": "write/0 works"},
                  {"job": "orders", "forMillis": 25000, "why": "look-up/0 works"}]}"""));
    List<Alarm> known =
        List.of(
            Alarm.warning(AlarmKind.CHECKPOINT_LATE, "flights", "checkpoint 7 is late"),
            Alarm.critical(AlarmKind.NO_CHECKPOINT, "clicks", "no checkpoint completes"),
            Alarm.critical(AlarmKind.JOB_KEEPS_FAILING, "orders", "failed 4 times"),
            Alarm.warning(AlarmKind.AGENT_LOST, "a1", "agent is lost"));
    List<Alarm> all = StandstillAlarms.with(answers, known, 100_000);
    assertEquals(
        List.of(
            "flights stands still (clean/0 works) 75000",
            "clicks stands still (write/0 works) 79000",
            "orders failed 4 times () 0",
            "a1 agent is lost () 0"),
        all.stream()
            .map(a -> a.subject() + " " + a.what() + " (" + a.why() + ") " + a.since())
            .toList());
  }
}
