package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.coordinator.admin.views.Reads;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.Forwarding;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Caller;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.placement.Standby;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.process.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the API says about standbys, moves and zones. */
@Tag("slow")
class CopiesAnswersTest {
  private AdminFixture admin;

  @BeforeEach
  void start() throws Exception {
    admin = new AdminFixture();
  }

  @AfterEach
  void stop() {
    admin.close();
  }

  private JsonNode job() throws Exception {
    return admin.get("jobs/flights").json();
  }

  private boolean inStep() throws Exception {
    JsonNode inStep = job().at("/standby/inStep");
    assertTrue(inStep.isBoolean(), inStep.toString());
    return inStep.asBoolean();
  }

  @Test
  void aJobIsInStepOnlyWhileEveryStandbyIs() throws Exception {
    PlayedCopies copies = new PlayedCopies(admin, 2);
    assertFalse(inStep(), "the leader has not heard all agents");
    copies.publishAll(JobCopies.NONE);
    assertFalse(inStep(), "the leader has not chosen the standbys");
    for (Standby.State state : Standby.State.values()) {
      copies.publish(null, state);
      assertEquals(state == Standby.State.IN_STEP, inStep(), state.name());
    }
    copies.want(0);
    assertFalse(job().has("standby"));
  }

  @Test
  void aJobThatRestartsIsNotInStep() throws Exception {
    PlayedCopies copies = new PlayedCopies(admin, 2);
    copies.publish(null);
    admin.post("jobs/flights/restart", "{\"requestId\":\"r\",\"who\":\"ada\"}");
    assertFalse(inStep());
  }

  @Test
  void standbysFromBeforeADrainAreNotBelieved() throws Exception {
    PlayedCopies copies = new PlayedCopies(admin, 2);
    copies.publish(null);
    copies.drain("a2");
    assertFalse(inStep());
    assertFalse(job().at("/standby/known").asBoolean());
  }

  @Test
  void standbysOfAnEarlierPlacementAreNotBelieved() throws Exception {
    PlayedCopies copies = new PlayedCopies(admin, 1);
    Standby.State good = Standby.State.IN_STEP;
    Standby old =
        new Standby(
            List.of("in/0"), new AgentId("a0"), PlayedCopies.STANDBY, good, false, 0, 0, "");
    copies.publishAll(
        new JobCopies(Map.of(), List.of(old, PlayedCopies.standby("out/0", good, "")), null));
    assertFalse(inStep());
  }

  @Test
  void aLargeJobListsItsWorstStandbysAndCountsAll() throws Exception {
    new PlayedCopies(admin, 120).publish(null, Standby.State.BEHIND, Standby.State.MISSING);
    JsonNode standby = job().path("standby");
    assertEquals(
        "{\"inStep\":119,\"copying\":0,\"behind\":1,\"missing\":1}",
        standby.path("counts").toString());
    assertEquals(100, standby.path("tasks").size());
    assertEquals("out/0", standby.at("/tasks/0/task").asText());
    assertFalse(standby.at("/tasks/0").has("agent"));
    assertEquals(
        "{\"task\":\"in/119\",\"owner\":\"a1\",\"agent\":\"a2\",\"zone\":\"west\","
            + "\"state\":\"BEHIND\",\"sameZone\":false,\"behindMillis\":45000,"
            + "\"missingBytes\":2048,\"trouble\":\"\"}",
        standby.at("/tasks/1").toString());
    assertEquals(1, admin.get("copies").json().at("/jobs/0/standby/tasks").size());
  }

  @Test
  void aMoveIsShownWhileItIsWanted() throws Exception {
    PlayedCopies copies = new PlayedCopies(admin, 2);
    copies.want(0);
    copies.publish(PlayedCopies.COPYING_MOVE);
    assertFalse(job().has("move"));
    assertEquals(0, admin.get("copies").json().path("jobs").size());
    copies.drain("a1");
    assertEquals(
        "{\"kind\":\"DRAIN\",\"fits\":true,\"targets\":[\"a2\"],\"missingBytes\":300,"
            + "\"totalBytes\":1000,\"trouble\":\"\"}",
        job().path("move").toString());
  }

  @Test
  void aSmallJobShowsAMoveOnlyIfItLacksSlots() throws Exception {
    PlayedCopies copies = new PlayedCopies(admin, 2);
    copies.publishAll(JobCopies.NONE);
    copies.drain("a1");
    assertFalse(job().has("move"));
    copies.drain("a2");
    assertEquals("false", job().at("/move/fits").toString());
  }

  @Test
  void aFollowerAsksTheLeaderUnlessAStaleAnswerIsWanted() throws Exception {
    new PlayedCopies(admin, 1).publish(null);
    try (AdminFixture follower = new AdminFixture()) {
      var unused = new PlayedCopies(follower, 1);
      follower.replica.loseLeadership();
      follower.replica.follow("c2");
      assertTrue(ask(follower, Map.of()).contains("\"inStep\":true,\"known\":true"));
      String stale = ask(follower, Map.of("consistency", "stale"));
      assertTrue(stale.contains("\"inStep\":false,\"known\":false"), stale);
    }
  }

  /** Asks a follower for the job. Its leader c2 is the server of this test. */
  private String ask(AdminFixture follower, Map<String, String> query) {
    HostPort own = new HostPort("127.0.0.1", follower.server.port());
    HostPort leader = new HostPort("127.0.0.1", admin.server.port());
    List<ClusterMember> both =
        List.of(
            new ClusterMember("c1", own, own, own),
            new ClusterMember("c2", leader, leader, leader));
    CurrentMembership members =
        new CurrentMembership(new Membership("c1", both), follower.replica::state);
    Executor threads = ForkJoinPool.commonPool();
    Forwarding forwarding = new Forwarding("c1", new PeerClient(threads, Optional.empty()));
    Cluster cluster = new Cluster(follower.replica, new SilentGroup(follower.replica), members);
    Caller caller = new Caller("p", "", "", "application/json");
    return new Reads(cluster, follower.progress, threads)
        .job(
            new Call("GET", "/api/v1/jobs/flights", List.of("jobs", "flights"), query, "", caller),
            new LeaderRoute(follower.replica, members, forwarding, threads))
        .join()
        .body();
  }

  @Test
  void anAgentShowsTheZoneThatItNames() throws Exception {
    new PlayedCopies(admin, 1).publish(null);
    JsonNode agents = admin.get("agents").json().path("agents");
    assertFalse(agents.get(0).has("zone"));
    assertEquals("west", agents.get(1).path("zone").asText());
  }
}
