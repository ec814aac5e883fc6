package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.admin.answer.LogLine;
import io.cairn.coordinator.cluster.Forwarding;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Caller;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.SeveralJobs;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterLimits;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.HostPort;
import io.cairn.process.security.CertificateGrants;
import io.cairn.process.security.Principal;
import io.cairn.process.security.Role;
import io.cairn.process.text.PrivateText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What an admin who is limited to pools can do. The tests take the routes from the server, so a new
 * route is covered without a change here.
 */
@Tag("slow")
class LimitedTokenTest {
  /** The routes outside a job or an agent that need more than a viewer, and are not refused. */
  private static final Set<String> FOR_SUBMISSIONS =
      Set.of(
          "POST /jars",
          "POST /libraries",
          "POST /libraries/missing",
          "POST /jobs",
          "POST /checks",
          "POST /plans");

  @TempDir Path directory;
  private final SeveralJobs history = SeveralJobs.withAgents();
  private AccessFixture access;
  private int replayed;

  /** Job 1 is "theirs" on the agent "other", and job 2 is "ours" on the agent "own". */
  @BeforeEach
  void start() throws Exception {
    access = new AccessFixture(directory);
    for (String pool : List.of("other", "own")) {
      history.then(
          new AgentEvent.RegisterAgent(
              new AgentId(pool), pool, "127.0.0.1", 9, 40, SalvageWait.NONE, "", pool));
    }
    run("theirs", "other").savepoint("theirs", "nightly");
    run("ours", "own").savepoint("ours", "nightly");
  }

  @AfterEach
  void stop() {
    access.close();
  }

  @CanIgnoreReturnValue
  private SeveralJobs run(String name, String pool) {
    return history.run(Samples.pipeline(name, 1).withPool(pool), pool).checkpoint(name).accepted();
  }

  private void replay() {
    for (List<Event> events = history.applied(); replayed < events.size(); replayed++) {
      access.admin.replica.applyAsOther(List.of(events.get(replayed)));
    }
  }

  /** Sends a request such as {@code POST /jobs}. */
  private AdminFixture.Answer send(String request, String body) throws Exception {
    replay();
    String[] words = request.split(" ", 2);
    return access.with(access.limited, words[0], "/api/v1" + words[1], body.replace('\'', '"'));
  }

  private void assertRefused(String request, String body, String why) throws Exception {
    replay();
    long index = access.admin.replica.appliedIndex();
    AdminFixture.Answer answer = send(request, body);
    assertEquals(403, answer.status(), request + ": " + answer);
    assertTrue(
        answer.text().contains("team is limited to the pools own, spare")
            && answer.text().contains(why),
        request + ": " + answer);
    assertEquals(index, access.admin.replica.appliedIndex(), request);
  }

  private void assertDone(String request, String body) throws Exception {
    AdminFixture.Answer answer = send(request, body);
    assertEquals(200, answer.status(), request + ": " + answer);
  }

  private List<String> routes(Predicate<Role> needing) {
    return access.admin.server.served().entrySet().stream()
        .filter(route -> needing.test(route.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static String aimed(String route, String job, String agent) {
    return route
        .replace("/jobs/*", "/jobs/" + job)
        .replace("/agents/*", "/agents/" + agent)
        .replace("savepoints/*", "savepoints/nightly")
        .replace("*", "1");
  }

  private static String submission(String name, String fields) {
    return "{" + fields + AdminFixture.submission(name, 1).substring(1);
  }

  @Test
  void everyRouteThatAViewerLacksIsRefusedOutsideThePools() throws Exception {
    List<String> routes = new ArrayList<>(routes(role -> role != Role.VIEWER));
    routes.removeAll(FOR_SUBMISSIONS);
    assertTrue(routes.size() >= 45, routes::toString);
    for (String route : routes) {
      String why =
          route.matches("\\w+ /(jobs|agents)/.*") ? "belongs to the pool other" : "whole cluster";
      for (String job : List.of("1", "job-1", "id:1", "theirs", "name:theirs")) {
        assertRefused(aimed(route, job, "other"), "{'requestId':'r'}", why);
      }
      assertRefused(
          aimed(route, "1", "other").replace("GET ", "GET /redacted") + "?consistency=stale",
          "{'pool':'own'}",
          why);
    }
    assertTrue(
        access.admin.audit.stream()
            .anyMatch(line -> line.contains("admin:own,spare") && line.contains("403")));
  }

  /** The unknown field lets each command reach its route, and end there. */
  @Test
  void insideThePoolsEveryRouteAnswersAsToAnAdmin() throws Exception {
    for (String route : routes(role -> true)) {
      if (route.matches("\\w+ /(jobs|agents)/.*") || FOR_SUBMISSIONS.contains(route)) {
        String request = aimed(route, "ours", "own");
        String body = "{\"requestId\":\"r\",\"pool\":\"own\",\"unknown\":1}";
        String[] words = request.split(" ", 2);
        int status = send(request, body).status();
        assertEquals(
            access.as(Role.ADMIN, words[0], "/api/v1" + words[1], body).status(), status, request);
      }
    }
    assertDone("POST /jobs/ours/savepoints", "{'requestId':'r'}");
    assertDone("POST /jobs", submission("new", "'pool':'spare',"));
    assertEquals("[\"own\",\"spare\"]", send("GET /whoami", "").json().path("pools").toString());
  }

  @Test
  void noRouteQuotesTheRecordsOfAnotherPool() throws Exception {
    for (String name : List.of("theirs", "ours")) {
      String error = PrivateText.ofError("NumberFormatException: record-of-" + name);
      var failure = (JobEvent.TaskStatusUpdate) history.report(name, 1, TaskPhase.FAILED, 0);
      history.begin(name, CheckpointKind.PERIODIC).then(failure.withTexts(error, error));
      access
          .admin
          .progress
          .log()
          .add(history.job(name).id(), new LogLine(1, "a", "count/0", "INFO", "x.Job", error, 0));
    }
    int quoting = 0;
    for (String route : routes(Role.VIEWER::equals)) {
      for (String job :
          route.equals("GET /events") ? List.<String>of() : List.of("theirs", "ours")) {
        String path = aimed(route, job, "other").substring("GET ".length());
        AdminFixture.Answer answer = send("GET " + path + "?marks", "");
        AdminFixture.Answer whole = access.as(Role.ADMIN, "GET", "/api/v1" + path, "");
        assertEquals(whole.status(), answer.status(), path);
        assertFalse(answer.text().contains("record-of-theirs"), path);
        quoting += whole.text().contains("record-of-theirs") ? 1 : 0;
      }
    }
    assertTrue(quoting >= 5, quoting + " answers to an admin have the record");
    assertTrue(send("GET /jobs/ours", "").text().contains("record-of-ours"));
    assertTrue(send("GET /jobs/ours/logs", "").text().contains("record-of-ours"));
    assertFalse(send("GET /redacted/jobs/ours", "").text().contains("record-of-ours"));
  }

  @Test
  void noCodeGetsIntoAnotherPool() throws Exception {
    for (String route : List.of("POST /jobs", "POST /checks", "POST /plans")) {
      assertRefused(route, submission("new", ""), "would run in the pool default");
      assertRefused(route, submission("ours", "'pool':'other',"), "would run in the pool other");
    }
    assertRefused("POST /jobs/ours/move", "{'requestId':'r','pool':'other'}", "the pool other");
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST /jobs", "POST /checks"})
  void theNamesAndTheStateOfAnotherPoolCannotBeContinued(String route) throws Exception {
    assertRefused(route, submission("theirs", "'pool':'own',"), "the name theirs");
    history.cancel("theirs");
    for (String restore :
        List.of("{}", "{'older':true}", "{'fresh':true}", "{'savepoint':'ours/nightly'}")) {
      assertRefused(
          route,
          submission("theirs", "'pool':'own','restore':" + restore + ","),
          "the name theirs");
    }
    for (String savepoint :
        List.of("theirs/nightly", "id:1/nightly", "jobs/1/savepoints/nightly-2")) {
      assertRefused(
          route,
          submission("new", "'pool':'own','restore':{'savepoint':'" + savepoint + "'},"),
          "theirs (job-1)");
    }
  }

  @Test
  void aForgottenNameStaysInItsPool() throws Exception {
    run("old", "other").cancel("old");
    run("older", "own").cancel("older");
    history.then(new MemberEvent.LimitsChanged(new ClusterLimits(4, 10, 50, 1_000)));
    run("b", "own");
    run("c", "own").cancel("c");
    assertNull(history.state().jobNamed("old"));
    assertNull(history.state().jobNamed("older"));

    String fresh = "'pool':'own','restore':{'fresh':true},";
    assertRefused("POST /jobs", submission("old", fresh), "the name old");
    assertDone("POST /jobs", submission("older", fresh));
  }

  @Test
  void aNameThatHasChangedItsPoolLeadsToNoJobOfTheOtherPool() throws Exception {
    history.cancel("theirs").cancel("ours");
    run("theirs", "own");
    run("ours", "other").cancel("ours");

    assertRefused("DELETE /jobs/theirs/savepoints/nightly", "{'requestId':'r'}", "job-1");
    assertRefused(
        "POST /jobs/theirs/state", "{'operator':'count','key':'1','savepoint':'nightly'}", "job-1");
    assertRefused("POST /jobs/id:2/restart", "{'requestId':'r'}", "the name ours");
    assertDone(
        "POST /jobs/theirs/stop", "{'requestId':'r','mode':'SAVEPOINT','savepoint':'nightly'}");
  }

  @Test
  void aJobThatIsNamedLikeTheIdOfAnotherGivesNoAccessToIt() throws Exception {
    run("1", "own");

    assertRefused("GET /jobs/1/definition", "", "theirs (job-1)");
    assertEquals(409, send("POST /jobs/1/restart", "{'requestId':'r'}").status());
  }

  @ParameterizedTest
  @CsvSource({"ours, 200", "theirs, 403"})
  void theLimitOfACertificateTravelsWithAForwardedRequest(String job, int status) throws Exception {
    replay();
    Principal team =
        CertificateGrants.of(Map.of("CN=team", "operator:own"))
            .principal(new X500Principal("CN=team"))
            .orElseThrow();
    Call call =
        new Call(
            "POST",
            "/api/v1/jobs/" + job + "/restart",
            List.of(),
            Map.of(),
            "{\"requestId\":\"r\"}",
            new Caller("127.0.0.1:4711", "team", "", "", team));

    Reply reply =
        new Forwarding("c2", new PeerClient(Runnable::run, Optional.empty(), access.access()))
            .send(
                new HostPort("127.0.0.1", access.admin.server.port()), call, Duration.ofMinutes(1))
            .get();

    assertEquals(status, reply.status(), reply::body);
  }
}
