package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.process.HostPort;
import io.cairn.storage.blob.StoreTrouble;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StoreAlarmsTest {

  private static final HostPort ANY = new HostPort("127.0.0.1", 1);
  private static final String DENIED =
      "\"deletionTrouble\": {\"forMillis\": 6000, \"why\": \"the store denies deletions: f\"}";

  private static List<Alarm> explained(String status, Alarm... alarms) throws Exception {
    ClusterMember member = new ClusterMember("c1", ANY, ANY, ANY);
    ReplicaInfo info = Answers.read("{" + status + "}", ReplicaInfo.class);
    return StoreAlarms.explained(
        List.of(new ReplicaComparison.Answer(member, info, "")), List.of(alarms), 10_000);
  }

  @ParameterizedTest
  @EnumSource
  void theAdviceFitsTheCauseEvenIfOnlyTheDetailNamesIt(StoreTrouble trouble) throws Exception {
    Alarm late =
        Alarm.critical(AlarmKind.NO_CHECKPOINT, "flights", "no checkpoint")
            .because("a long beginning ".repeat(10) + trouble.cause())
            .next("look at the store");
    assertEquals(List.of(late.next(trouble.advice())), explained("", late));
  }

  @Test
  void anUnknownCauseKeepsItsAdvice() throws Exception {
    Alarm down = Alarm.critical(AlarmKind.STORE, "c1", "down").because("no route").next("look");
    assertEquals(List.of(down), explained("", down));
  }

  @Test
  void refusedDeletionsAreAWarningUnlessTheWholeStoreFails() throws Exception {
    Alarm alarm = explained(DENIED).get(0);
    assertEquals(Severity.WARNING, alarm.severity());
    assertEquals(4_000, alarm.since());
    assertEquals(StoreTrouble.DELETION_DENIED.advice(), alarm.next());
    assertEquals(List.of(), explained(DENIED + ", \"storeTrouble\": {\"why\": \"no route\"}"));
  }

  @Test
  void theAlarmAboutMissingFilesSaysWhyTheyCannotBeRead() throws Exception {
    String why = StoreTrouble.ARCHIVED.cause() + ": f";
    Alarm lost = Alarm.critical(AlarmKind.FILES_MISSING, "flights", "1 file lost").because("gone");
    String status = "\"unreadableFiles\": [{\"job\": \"flights\", \"why\": \"" + why + "\"}]";
    assertEquals(
        List.of(lost.because(why).next(StoreTrouble.ARCHIVED.advice())), explained(status, lost));
  }

  @Test
  void aLostJarIsCriticalAndAReplacedFileLeavesAWarningWithItsCause() throws Exception {
    String row =
        "\"unreadableFiles\": [{\"job\": \"flights\", \"why\": \"%s\","
            + " \"kind\": \"%s\", \"replaced\": %s}]";
    String why = StoreTrouble.ARCHIVED.cause();
    Alarm jar = explained(row.formatted(why, "CODE", false)).get(0);
    assertEquals(List.of(Severity.CRITICAL, why), List.of(jar.severity(), jar.why()));
    assertEquals("upload the jar again; docs/operations.md#lost-files", jar.next());
    assertEquals(
        List.of(
            Alarm.warning(AlarmKind.FILES_REPLACED, "flights", "has replaced lost files")
                .because(why)
                .next(StoreTrouble.ARCHIVED.advice())),
        explained(row.formatted(why, "STATE", true)));
  }

  @Test
  void aDataNodeThatManyProcessesAvoidHasOneWarning() throws Exception {
    String one =
        "{\"subject\": \"dn3\", \"what\": \"is avoided\", \"why\": \"%s\", \"next\": \"mend\"}";
    assertEquals(
        List.of(
            Alarm.warning(AlarmKind.STORE_DEGRADED, "dn3", "is avoided")
                .because("slow")
                .next("mend")),
        explained(
            "\"storeWarnings\": ["
                + one.replace("%s", "slow")
                + ","
                + one.replace("%s", "dead")
                + "]"));
  }
}
