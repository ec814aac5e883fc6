package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.process.HostPort;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LinksTest {
  private static final HostPort ANY = new HostPort("127.0.0.1", 1);

  private static ReplicaComparison.Answer answer(String status) throws Exception {
    return new ReplicaComparison.Answer(
        new ClusterMember("c1", ANY, ANY, ANY), Answers.read(status, ReplicaInfo.class), "");
  }

  @Test
  void twoAgentsThatDoNotReachEachOtherAreOneAlarm() throws Exception {
    List<Alarm> alarms =
        Links.alarms(
            List.of(
                answer("{}"), // of an older release
                answer(
                    """
                    {"failedLinks": [
                      {"from": "a1", "to": "a2", "address": "10.0.0.2:9010", "forMillis": 4000,
                       "why": "cannot connect: timed out"},
                      {"from": "a2", "to": "a1", "address": "10.0.0.1:9010", "forMillis": 3000,
                       "why": "cannot connect: timed out"}]}\
                    """)),
            100_000);
    assertEquals(1, alarms.size());
    Alarm alarm = alarms.get(0);
    assertEquals(
        "a1 does not reach agent a2 (cannot connect: timed out) 96000: open 10.0.0.2:9010 to a1",
        "%s %s (%s) %d: %s"
            .formatted(alarm.subject(), alarm.what(), alarm.why(), alarm.since(), alarm.next()));
  }

  @Test
  void whoIsSilentForWantOfACertificateIsToldSo() throws Exception {
    List<Alarm> alarms =
        List.of(
            Alarm.warning(AlarmKind.AGENT_LOST, "a1", "agent is lost"),
            Alarm.warning(AlarmKind.AGENT_LOST, "c1", "agent is lost"),
            Alarm.warning(AlarmKind.COORDINATOR, "c1", "does not answer"));
    String ended =
        """
        {"expiredPeers": [{"kind": "agent", "id": "a1", "end": "2026-01-01T00:00:00Z"},
                          {"kind": "coordinator", "id": "c1", "end": "2026-01-02T00:00:00Z"}]}\
        """;
    assertEquals(
        List.of(
            "a1: its certificate expired at 2026-01-01T00:00:00Z; give it a new one:"
                + " 'cairn tls issue'",
            "c1: ; ",
            "c1: its certificate expired at 2026-01-02T00:00:00Z; give it a new one:"
                + " 'cairn tls issue'"),
        Certificates.explained(List.of(answer("{}"), answer(ended)), alarms).stream()
            .map(alarm -> alarm.subject() + ": " + alarm.why() + "; " + alarm.next())
            .toList());
  }

  @Test
  void whoIsNotThereBecauseHeWasRefusedIsToldSo() throws Exception {
    List<Alarm> alarms =
        List.of(
            Alarm.warning(AlarmKind.AGENT_LOST, "a1", "agent is lost"),
            Alarm.warning(AlarmKind.AGENT_LOST, "a2", "agent is lost"));
    String refused =
        """
        {"refusedAgents": [
          {"agent": "a1", "forMillis": 1000, "why": "its store is another's: give it ours"},
          {"agent": "a9", "forMillis": 1000, "why": "a word"}]}\
        """;
    assertEquals(
        List.of(
            "a2: agent is lost; ; ",
            "a1: agent is refused; its store is another's; give it ours",
            "a9: agent is refused; a word; look at its log"),
        RegistrationAlarms.explained(List.of(answer("{}"), answer(refused)), alarms, 2_000).stream()
            .map(a -> a.subject() + ": " + a.what() + "; " + a.why() + "; " + a.next())
            .toList());
  }

  @Test
  void whoFellSilentWithAFullDiskIsToldSo() throws Exception {
    List<Alarm> alarms = List.of(Alarm.warning(AlarmKind.COORDINATOR, "c1", "does not answer"));
    LastDiskTroubles disks = new LastDiskTroubles();
    disks.heard(
        List.of(answer("{\"diskTrouble\": {\"forMillis\": 1, \"why\": \"No space left\"}}")));
    List<ReplicaComparison.Answer> silent =
        List.of(
            new ReplicaComparison.Answer(
                new ClusterMember("c1", ANY, ANY, ANY), null, "connection refused"));
    disks.heard(silent);
    Alarm told = disks.explained(silent, alarms).get(0);
    assertEquals(
        "at its last answer it could not write to its disk: No space left; make room there;"
            + " kill it if it hangs, start it",
        told.why() + "; " + told.next());
    disks.heard(List.of(answer("{\"diskTrouble\": null}")));
    assertEquals(alarms, disks.explained(silent, alarms), "there was room again");
  }

  @Test
  void whoseUploadTheStoreRefusesIsToldSo() throws Exception {
    List<Alarm> alarms =
        List.of(
            Alarm.critical(AlarmKind.NO_CHECKPOINT, "flights", "no checkpoint completes"),
            Alarm.critical(AlarmKind.JOB_FAILED, "flights", "has FAILED for good"),
            Alarm.critical(AlarmKind.NO_CHECKPOINT, "words", "no checkpoint completes"));
    String refused = "{\"uploadTroubles\": [{\"job\": \"flights\", \"why\": \"read-only\"}]}";
    assertEquals(
        List.of("the store refuses an upload: read-only", "", ""),
        UploadTroubles.explained(List.of(answer(refused)), alarms).stream()
            .map(Alarm::why)
            .toList());
  }
}
