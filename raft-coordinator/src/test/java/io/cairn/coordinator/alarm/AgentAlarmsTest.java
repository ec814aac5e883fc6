package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.process.HostPort;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AgentAlarmsTest {
  private static final HostPort ANY = new HostPort("127.0.0.1", 1);
  private static final String KILL = "\"kind\": \"MEMORY\", \"why\": \"it used 990 of 1000 MiB\"";
  private static final String DISK = "\"kind\": \"DISK\"";

  private static List<String> explained(String trouble, Alarm... alarms) {
    ReplicaInfo info =
        Answers.read(
            "{\"agentTroubles\": [{\"agent\": \"a1\", \"jobs\": [\"orders\"], " + trouble + "}]}",
            ReplicaInfo.class);
    var answer = new ReplicaComparison.Answer(new ClusterMember("c1", ANY, ANY, ANY), info, "");
    return AgentAlarms.explained(List.of(answer), List.of(alarms), 1_000_000).stream()
        .map(
            alarm ->
                alarm.subject() + ": " + alarm.what() + "; " + alarm.why() + "; " + alarm.next())
        .toList();
  }

  private static Alarm upload(String job, String error) {
    return Alarm.critical(AlarmKind.NO_CHECKPOINT, job, "no checkpoint")
        .because(UploadTroubles.REFUSED + error)
        .next("look at the store");
  }

  @Test
  void aLackOfSpaceIsBlamedOnTheAgentOnlyIfItsDiskIsFullAndItRunsTheJob() {
    assertEquals(
        List.of(
            "orders: no checkpoint; the disk of agent a1 is full; make room in its dataDir,"
                + " or 'cairn agent drain a1'",
            "orders: no checkpoint; the store refuses an upload: 403; look at the store",
            "other: no checkpoint; the store refuses an upload: No space left on device;"
                + " look at the store"),
        explained(
            DISK,
            upload("orders", "Could not find any valid local directory for s3ablock-0001-"),
            upload("orders", "403"),
            upload("other", "No space left on device")));
  }

  @Test
  void aKilledAgentExplainsItsLossAndTheLackOfSlots() {
    String remedy = SupervisorAdvice.MORE_MEMORY + "; if one job is the cause, it will be held";
    assertEquals(
        List.of(
            "a1: agent is lost; it ran out of memory: it used 990 of 1000 MiB; it ran orders; "
                + remedy,
            "orders: does not run: too few free slots; agent a1 ran out of memory; " + remedy),
        explained(
            KILL,
            Alarm.warning(AlarmKind.AGENT_LOST, "a1", "agent is lost"),
            Alarm.critical(
                AlarmKind.JOB_NOT_RUNNING, "orders", "does not run: too few free slots")));
  }

  @Test
  void anAgentThatIsBackLeavesAWarningForTenMinutes() {
    assertTrue(
        explained(KILL + ", \"forMillis\": 599000")
            .get(0)
            .startsWith("a1: ran out of memory, and is back"));
    assertEquals(List.of(), explained(KILL + ", \"forMillis\": 600000"));
  }
}
