package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Answer;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.process.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LeaderObstaclesTest {
  private static final HostPort ANY = new HostPort("h", 1);
  private static final String WELL = "'term':1";
  private static final String EMPTY = "'empty':true";
  private static final String ELECTION =
      "critical cluster: no coordinator leads: an election is in progress; cairn member list";
  private static final String WRONG =
      "'wrongStore':{'store':'file:/typo','changed':%s,'why':'it is empty','next':'set it back'}";

  /** Returns the alarms for members with these fields in their status. */
  private static String told(String leader, boolean confirmed, String... fields) {
    List<MemberHealth> members = new ArrayList<>();
    List<Answer> answers = new ArrayList<>();
    for (String own : fields) {
      String id = "c" + (members.size() + 1);
      String role = id.equals(leader) ? "LEADER" : "FOLLOWER";
      String json = "{'id':'%s','leader':'%s',%s}".formatted(id, leader, own).replace('\'', '"');
      members.add(new MemberHealth(id, "", "", "", role, "OK", 1, 1, 1, 0, "", "", "", ""));
      answers.add(
          new Answer(
              new ClusterMember(id, ANY, ANY, ANY), Answers.read(json, ReplicaInfo.class), ""));
    }
    List<Alarm> alarms = new ArrayList<>(MemberAlarms.of(members, answers, null, confirmed, 9_000));
    LeaderObstacles.explain(members, answers, confirmed, 9_000, alarms);
    return alarms.stream()
        .map(
            a ->
                "%s %s: %s: %s; %s"
                    .formatted(a.severity().word(), a.subject(), a.what(), a.why(), a.next()))
        .collect(Collectors.joining("\n"));
  }

  @Test
  void theSurvivorOfTwoLostDisksIsNamedWithTheRunbook() {
    String expected =
        "critical cluster: c2 holds the only copy of the log: c1 and c3 came back empty, so no"
            + " leader can be elected; keep the data of c2;"
            + " docs/troubleshooting.md#the-majority-is-lost";
    assertEquals(expected, told("", false, EMPTY, WELL, EMPTY));
    assertEquals(expected, told("", false, EMPTY, WELL, "'rebuilding':true"));
    assertTrue(
        told("", false, WELL, WELL, EMPTY, EMPTY, EMPTY)
            .contains("c1 and c2 hold the only copies"));
  }

  @Test
  void emptyDisksAreNoLossWhileAMajorityOrALeaderIsLeft() {
    assertEquals(ELECTION, told("", false, WELL, WELL, EMPTY));
    assertEquals("", told("c1", false, WELL, EMPTY, EMPTY));
  }

  @Test
  void aWrongStoreIsCriticalIfNoCoordinatorWithTheRightOneLeads() {
    String alarm = " c1: wrong blob store file:/typo: it is empty; set it back";
    assertEquals("warning" + alarm, told("c2", true, WRONG.formatted(true), WELL));
    assertEquals("critical" + alarm, told("c1", true, WRONG.formatted(true), WELL));
    assertEquals("critical" + alarm, told("", true, WRONG.formatted(true)));
  }

  @Test
  void aStoreThatHasVanishedForAllIsOneAlarm() {
    String gone = WRONG.formatted(false) + ",'storeTrouble':{'forMillis':1,'why':'it is gone'}";

    assertEquals(
        "critical c1: does not reach the blob store: it is gone; look at the store;"
            + " docs/troubleshooting.md#the-blob-store-is-wrong",
        told("c2", true, gone, gone, gone));
  }

  @Test
  void aHeldEntryNamesTheCoordinatorThatMustDecide() {
    String alarm = told("", false, "'heldEntry':{'index':7,'proposer':'c3'}", WELL);

    assertTrue(alarm.startsWith("critical cluster: waits to refuse entry 7: only c3"), alarm);
  }
}
