package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Verdict;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.process.HostPort;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberAlarmsTest {
  private static final HostPort ANY = new HostPort("127.0.0.1", 1);

  private static MemberHealth member(String id, String role, Verdict verdict) {
    return new MemberHealth(
        id, "h:1", "h:2", "h:3", role, verdict.name(), 1, 1, 1, 0, "", "", "", "");
  }

  /** The first leads, unless it is silent. */
  private static List<MemberHealth> members(Verdict... verdicts) {
    List<MemberHealth> members = new ArrayList<>();
    for (Verdict verdict : verdicts) {
      boolean leads = members.isEmpty() && verdict != Verdict.UNREACHABLE;
      members.add(member("c" + (members.size() + 1), leads ? "LEADER" : "FOLLOWER", verdict));
    }
    return members;
  }

  private static String told(List<MemberHealth> members, String... troubles) throws Exception {
    return told(false, members, troubles);
  }

  private static String told(boolean confirmed, List<MemberHealth> members, String... troubles)
      throws Exception {
    List<ReplicaComparison.Answer> answers = new ArrayList<>();
    for (int i = 0; i < troubles.length; i++) {
      ReplicaInfo status = Answers.read(troubles[i], ReplicaInfo.class);
      ClusterMember member = new ClusterMember(members.get(i).id(), ANY, ANY, ANY);
      answers.add(new ReplicaComparison.Answer(member, status, ""));
    }
    return String.join(
        "\n",
        MemberAlarms.of(members, answers, null, confirmed, 10_000).stream()
            .map(a -> a.severity().word() + " " + a.subject() + ": " + a.what())
            .toList());
  }

  @Test
  void aSilentCoordinatorIsToldWithWhatTheClusterStillBears() throws Exception {
    Verdict gone = Verdict.UNREACHABLE;
    assertEquals("", told(members(Verdict.OK, Verdict.OK, Verdict.NOT_COMPARED)));
    assertEquals(
        "warning c3: does not answer; the cluster survives no further loss",
        told(members(Verdict.OK, Verdict.OK, gone)));
    assertEquals(
        "warning c5: does not answer; the cluster can lose 1 more",
        told(members(Verdict.OK, Verdict.OK, Verdict.OK, Verdict.OK, gone)));
    assertEquals(
        """
        critical cluster: no coordinator leads
        critical c1: does not answer; no majority is left
        critical c2: does not answer; no majority is left\
        """,
        told(members(gone, gone, Verdict.OK)));
  }

  @Test
  void anotherStateIsCriticalAndALateOneAWarning() throws Exception {
    assertEquals(
        "critical c2: has a different state than the others\nwarning c3: lags behind the leader",
        told(members(Verdict.OK, Verdict.DIFFERS, Verdict.LAGS)));
  }

  @Test
  void theStoreIsCriticalWhenTheLeaderDoesNotReachIt() throws Exception {
    String none = "{\"storeTrouble\":null}";
    String trouble = "{\"storeTrouble\":{\"forMillis\":5000,\"why\":\"connection refused\"}}";
    List<MemberHealth> well = members(Verdict.OK, Verdict.OK);
    assertEquals("critical c1: does not reach the blob store", told(well, trouble, trouble));
    assertEquals("warning c2: does not reach the blob store", told(well, none, trouble));
  }

  @Test
  void aFullDiskIsAWarningAndAReleaseThatDoesNotTellIsNone() throws Exception {
    String trouble = "{\"diskTrouble\":{\"forMillis\":5000,\"why\":\"No space left on device\"}}";
    assertEquals(
        "warning c2: cannot write to its disk",
        told(members(Verdict.OK, Verdict.OK), "{}", trouble));
  }

  @Test
  void aClockThatDiffersFromTheOthersIsAWarning() {
    assertEquals("", clocks(0, 1_500, -300));
    assertEquals("warning c2: its clock is 48 h ahead of the others", clocks(0, 172_800_000, 0));
    assertEquals(
        "warning c1: its clock is 10 s behind the others",
        clocks(0, 10_000, 10_030),
        "that of the one who asks");
  }

  private static String clocks(long... ahead) {
    List<MemberHealth> members = members(Verdict.OK, Verdict.OK, Verdict.OK);
    List<ReplicaComparison.Answer> answers = new ArrayList<>();
    for (int i = 0; i < ahead.length; i++) {
      ClusterMember member = new ClusterMember(members.get(i).id(), ANY, ANY, ANY);
      ReplicaInfo status = Answers.read("{}", ReplicaInfo.class);
      answers.add(new ReplicaComparison.Answer(member, status, "", ahead[i], false));
    }
    return String.join(
        "\n",
        MemberAlarms.of(members, answers, null, true, 10_000).stream()
            .map(a -> a.severity().word() + " " + a.subject() + ": " + a.what())
            .toList());
  }

  @Test
  void withoutAMajorityNobodyLeadsWhateverTheOneThatIsLeftBelieves() throws Exception {
    List<MemberHealth> alone = members(Verdict.OK, Verdict.UNREACHABLE, Verdict.UNREACHABLE);
    assertEquals(
        """
        critical cluster: no coordinator leads
        critical c2: does not answer; no majority is left
        critical c3: does not answer; no majority is left\
        """,
        told(false, alone));
    assertEquals(
        """
        warning c2: does not answer; a majority still decides
        warning c3: does not answer; a majority still decides\
        """,
        told(true, alone));
  }
}
