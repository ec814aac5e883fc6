package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.JobTrouble;
import io.cairn.coordinator.admin.AdminFixture;
import io.cairn.coordinator.admin.PlayedCopies;
import io.cairn.coordinator.admin.views.ProgressQueries;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.placement.Standby;
import io.cairn.coordinator.metrics.HealthMeters;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.process.metrics.Metrics;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When standbys and moves raise warnings, and what those say. */
@Tag("slow")
class CopyTroublesTest {
  private static final long RAISE = CopyTroubles.RAISE_MILLIS;

  private final CopyTroubles troubles = new CopyTroubles();
  private AdminFixture admin;
  private PlayedCopies played;
  private long now;

  @BeforeEach
  void start() throws Exception {
    admin = new AdminFixture();
    played = new PlayedCopies(admin, 1);
  }

  @AfterEach
  void stop() {
    admin.close();
  }

  private static CopyStatus status(Standby... standbys) {
    return new CopyStatus(true, List.of(standbys), null);
  }

  private static CopyStatus status(Standby.State state) {
    return status(PlayedCopies.standby("in/0", state, ""));
  }

  private static Standby standby(Standby.State state, boolean sameZone, long missingBytes) {
    return new Standby(
        List.of("in/0"),
        PlayedCopies.OWNER,
        PlayedCopies.STANDBY,
        state,
        sameZone,
        0,
        missingBytes,
        "");
  }

  /** Lets the status last for this long, and returns the warnings at its end. */
  private List<String> after(long millis, CopyStatus status) {
    return after(admin.replica.state(), millis, status);
  }

  private List<String> after(ClusterState state, long millis, CopyStatus status) {
    troubles.judge(state, job -> status, now);
    now += millis;
    troubles.judge(state, job -> status, now);
    return troubles.all(state, now).stream()
        .map(row -> String.join(" | ", row.kind(), row.what(), row.why(), row.next()))
        .toList();
  }

  @Test
  void aMissingStandbyIsAWarningOnlyIfItStaysMissing() {
    CopyStatus missing =
        status(
            PlayedCopies.standby("in/0", Standby.State.MISSING, ""),
            PlayedCopies.standby("out/0", Standby.State.MISSING, ""));
    assertEquals(List.of(), after(RAISE - 1, missing));
    assertEquals(List.of(), after(1, status(Standby.State.IN_STEP)));
    assertEquals(List.of(), after(RAISE - 1, missing));
    assertEquals(
        List.of(
            "standby-missing | no standby for in/0 and 1 more"
                + " | no other agent has a free slot and free disk space"
                + " | start another agent, or raise the slots of the others"),
        after(1, missing));
    assertEquals("warning", troubles.all(admin.replica.state(), now).get(0).severity());
  }

  @Test
  void aWarningOutlastsARestartAndAShortRecovery() {
    List<String> raised = after(RAISE, status(Standby.State.BEHIND));
    assertTrue(raised.get(0).startsWith("standby-behind | "), raised.toString());
    assertEquals(raised, after(10 * RAISE, CopyStatus.UNKNOWN));
    assertEquals(raised, after(CopyTroubles.END_MILLIS - 1, status(Standby.State.IN_STEP)));
    assertEquals(raised, after(0, status(Standby.State.BEHIND)));
    assertEquals(List.of(), after(CopyTroubles.END_MILLIS, status(Standby.State.IN_STEP)));
  }

  @Test
  void aRestartRaisesNothing() {
    assertEquals(List.of(), after(RAISE - 1, status(Standby.State.MISSING)));
    assertEquals(List.of(), after(RAISE, CopyStatus.UNKNOWN));
    assertEquals(List.of(), after(RAISE - 1, status(Standby.State.MISSING)));
  }

  @Test
  void aFirstCopyMayTakeAnyTimeWhileItAdvances() {
    for (long left = 5; left > 0; left--) {
      CopyStatus copying = status(standby(Standby.State.COPYING, false, left));
      assertEquals(List.of(), after(CopyTroubles.STUCK_MILLIS - 1, copying));
    }
    List<String> stuck = after(1, status(standby(Standby.State.COPYING, false, 1)));
    assertTrue(stuck.get(0).contains("on agent a2 makes no progress"), stuck.toString());
  }

  @Test
  void aStandbyThatCannotCopyGivesItsErrorAndIsNotAlsoCalledBehind() {
    assertEquals(
        List.of(
            "standby-cannot-copy | cannot copy the state of in/0 | agent a2: disk full"
                + " | check the disk of a2, and its access to the blob store"),
        after(RAISE, status(PlayedCopies.standby("in/0", Standby.State.BEHIND, "disk full"))));
  }

  @Test
  void theOwnersZoneIsAWarningOnlyIfThereAreOtherZones() {
    CopyStatus near = status(standby(Standby.State.IN_STEP, true, 0));
    ClusterState two = admin.replica.state();
    ClusterState one = two.withAgent(two.agent(PlayedCopies.STANDBY).withZone(""));
    assertEquals(List.of(), after(one, RAISE, near));
    assertTrue(after(two, RAISE, near).get(0).startsWith("standby-same-zone | "));
  }

  @Test
  void aMoveIsAWarningIfItLacksSlotsOrCannotCopy() throws Exception {
    played.drain("a1");
    assertEquals(
        List.of(), after(100 * RAISE, new CopyStatus(true, List.of(), PlayedCopies.COPYING_MOVE)));
    assertEquals(
        List.of(
            "move-waits | its move off a draining agent waits | the agents have too few free slots"
                + " | start another agent, or 'cairn agent undrain a1'"),
        after(RAISE, moving(false, "")));
    String why = "agent a2 cannot copy in/0: disk full";
    assertTrue(after(RAISE, moving(true, why)).get(0).contains(why));
  }

  private static CopyStatus moving(boolean fits, String trouble) {
    return new CopyStatus(
        true, List.of(), new JobCopies.MoveProgress(new TreeSet<>(), fits, 0, 0, trouble));
  }

  @Test
  void theWarningsEndWhenTheJobWantsNoStandbys() throws Exception {
    assertEquals(1, after(RAISE, status(Standby.State.MISSING)).size());
    played.want(0);
    assertEquals(List.of(), after(0, CopyStatus.UNKNOWN));
  }

  @Test
  void theLeaderReportsAWarningToTheHealthCheckAndTheMetrics() {
    played.publish(null, Standby.State.BEHIND, Standby.State.MISSING);
    AtomicLong nanos = new AtomicLong();
    ProgressQueries queries = admin.progressQueries(nanos::get);
    try (Metrics metrics = Metrics.ofThisProcess()) {
      HealthMeters.register(metrics, queries);
      assertEquals(List.of(), queries.allTroubles());
      nanos.set(TimeUnit.MILLISECONDS.toNanos(RAISE));
      assertEquals(
          List.of("standby-missing", "standby-behind"),
          queries.allTroubles().stream().map(JobTrouble::kind).toList());
      String page = metrics.page();
      String job = "{job=\"flights\",job_id=\"1\"";
      for (String line :
          List.of(
              "cairn_job_alarm" + job + ",kind=\"standby-missing\"} 1.0",
              "cairn_job_alarm" + job + ",kind=\"move-waits\"} 0.0",
              "cairn_job_standbys" + job + ",state=\"BEHIND\"} 1.0",
              "cairn_job_standbys" + job + ",state=\"IN_STEP\"} 0.0",
              "cairn_job_standby_behind_seconds" + job + "} 45.0",
              "cairn_job_standby_missing_bytes" + job + "} 2048.0")) {
        assertTrue(page.contains(line), line + " in " + page);
      }
    }
  }
}
