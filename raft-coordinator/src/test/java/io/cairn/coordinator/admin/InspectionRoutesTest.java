package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.coordinator.cluster.Forwarding;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Caller;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.inspection.KeyLookups;
import io.cairn.coordinator.inspection.TapEntry;
import io.cairn.coordinator.inspection.Taps;
import io.cairn.process.HostPort;
import io.cairn.process.security.Principal;
import io.cairn.process.security.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Key look-ups and taps on the real HTTP server: their answers, roles and audit lines. */
@Tag("slow")
class InspectionRoutesTest {
  private static final String KEY = "{\"operator\":\"out\",\"key\":\"private-key\"%s}";
  private static final String TAP = "{\"requestId\":\"%s\",\"operator\":\"in\"%s}";

  @TempDir Path directory;
  private AccessFixture access;
  private AdminFixture admin;
  private PlayedAgent agent;
  private long job;

  @BeforeEach
  void start() throws Exception {
    access = new AccessFixture(directory);
    admin = access.admin;
    admin.token = access.token(Role.ADMIN);
    job = admin.run(2);
    agent = new PlayedAgent(admin);
  }

  @AfterEach
  void noKeyAndNoValueIsInTheAuditLog() {
    agent.close();
    access.close();
    admin.audit.forEach(line -> assertFalse(line.contains("private"), line));
  }

  private void checkpoint(long id) throws Exception {
    admin.post("jobs/1/checkpoints", "{\"requestId\":\"c" + id + "\"}");
    admin.complete(job, id, 3);
  }

  private AdminFixture.Answer lookUp(String more) throws Exception {
    return admin.post("jobs/flights/state", KEY.formatted(more));
  }

  private JsonNode audited() throws Exception {
    return new ObjectMapper().readTree(admin.audit.get(admin.audit.size() - 1));
  }

  private static void assertRefused(String wanted, AdminFixture.Answer answer) throws Exception {
    JsonNode problem = answer.json();
    String line = problem.path("code").asText() + ": " + problem.path("detail").asText();
    assertTrue(line.startsWith(wanted), answer.toString());
  }

  @Test
  void aLookUpReadsTheNewestCheckpointAndWritesNothingToTheRaftLog() throws Exception {
    checkpoint(1);
    checkpoint(2);
    long index = admin.replica.appliedIndex();
    AdminFixture.Answer answer = lookUp("");
    assertEquals(2, answer.json().path("checkpoint").asLong(), "not the agent's claim");
    assertTrue(answer.text().contains("[12345678901234567.890,\"private-value\"]"), answer.text());
    KeyLookups.Question asked = agent.asked.get(0);
    assertEquals(
        List.of("jobs/1", "out", "private-key", 8, 1),
        List.of(
            asked.root(),
            asked.operator(),
            asked.key(),
            asked.keyGroups(),
            asked.handles().size()));
    assertEquals(index, admin.replica.appliedIndex());
    assertEquals("admin", audited().path("who").asText());
    assertEquals(
        "{\"jobId\":1,\"job\":\"flights\",\"operator\":\"out\",\"checkpoint\":2}",
        audited().path("answer").toString());
  }

  @Test
  void aCheckpointOrASavepointCanBeNamed() throws Exception {
    checkpoint(1);
    admin.post("jobs/1/savepoints", "{\"requestId\":\"s\",\"name\":\"nightly\"}");
    admin.complete(job, 2, 3);
    checkpoint(3);
    assertEquals(1, lookUp(",\"checkpoint\":1").json().path("checkpoint").asLong());
    assertEquals(2, lookUp(",\"savepoint\":\"nightly\"").json().path("checkpoint").asLong());
    assertEquals("jobs/1/savepoints/nightly-2", agent.asked.get(1).root());
    assertEquals("nightly", audited().at("/answer/savepoint").asText());
  }

  @Test
  void aWrongLookUpIsRefusedWithItsCause() throws Exception {
    assertRefused("no-such-checkpoint: flights retains no completed checkpoint", lookUp(""));
    checkpoint(1);
    assertRefused(
        "no-such-checkpoint: flights does not retain checkpoint 7; its newest is 1",
        lookUp(",\"checkpoint\":7"));
    assertRefused("no-such-savepoint", lookUp(",\"savepoint\":\"x\""));
    assertRefused("invalid-field: savepoint", lookUp(",\"checkpoint\":1,\"savepoint\":\"x\""));
    assertRefused(
        "invalid-field: operator: checkpoint 1 has no operator 'x'; it has in, out",
        admin.post("jobs/1/state?key=private", "{\"operator\":\"x\",\"key\":\"private\"}"));
    assertRefused("malformed", admin.post("jobs/1/state", "{\"key\":private}"));
    agent.answers = question -> new KeyLookups.Answer("", "'private-key' is no number", "");
    assertRefused("invalid: 'private-key' is no number", lookUp(""));
    assertEquals("invalid", audited().path("code").asText());
    agent.answers = question -> new KeyLookups.Answer("{\"private\"", "", "");
    assertRefused("look-up-failed: the agent's answer is not JSON", lookUp(""));
  }

  @Test
  void aLookUpWhoseCheckpointIsDeletedMeanwhileReadsTheNewestOne() throws Exception {
    checkpoint(1);
    admin.post("jobs/1/settings", "{\"requestId\":\"r\",\"settings\":{\"retained\":1}}");
    admin.post("jobs/1/checkpoints", "{\"requestId\":\"c2\"}");
    agent.answers =
        question -> {
          if (agent.asked.size() > 1) {
            return PlayedAgent.FOUND;
          }
          admin.complete(job, 2, 3);
          return new KeyLookups.Answer("", "", "no such file");
        };
    assertEquals(2, lookUp("").json().path("checkpoint").asLong());
  }

  @Test
  void onlyAnAdminMayLookAndARefusalIsAudited() throws Exception {
    checkpoint(1);
    String tap = admin.post("jobs/1/taps", TAP.formatted("t", "")).json().path("tap").asText();
    agent.sample(tap, TapEntry.Kind.TEXT, "private-value");
    String body = KEY.formatted(",\"checkpoint\":1");
    for (Role role : List.of(Role.VIEWER, Role.OPERATOR)) {
      for (String route : List.of("state", "taps", "taps/" + tap + "/read", "taps/x/close")) {
        String path = "/api/v1/jobs/flights/" + route;
        assertRefused("forbidden", access.as(role, "POST", path, body));
        assertEquals(role.word(), audited().path("who").asText());
        assertEquals(path, audited().path("path").asText());
        assertEquals(
            "{\"operator\":\"out\",\"checkpoint\":1}", audited().path("request").toString());
      }
    }
    assertEquals(List.of(), agent.asked);
  }

  @Test
  void aForwardedLookUpHasTheRoleAndTheNameOfItsSender() throws Exception {
    checkpoint(1);
    Forwarding forwarding =
        new Forwarding("c2", new PeerClient(Runnable::run, Optional.empty(), access.access()));
    HostPort leader = new HostPort("127.0.0.1", admin.server.port());
    for (Role role : List.of(Role.OPERATOR, Role.ADMIN)) {
      Caller ada = new Caller("c:1", "ada", "", "application/json", Principal.person("ada", role));
      Call call =
          new Call("POST", "/api/v1/jobs/1/state", List.of(), Map.of(), KEY.formatted(""), ada);
      int status = forwarding.send(leader, call, Limits.WORK).get(1, TimeUnit.MINUTES).status();
      assertEquals(role == Role.ADMIN ? 200 : 403, status);
      assertEquals("ada c2", audited().path("who").asText() + " " + audited().path("via").asText());
    }
  }

  @Test
  void aTapDeliversEachRecordUntilItIsConfirmed() throws Exception {
    long index = admin.replica.appliedIndex();
    String opening = TAP.formatted("t", ",\"limit\":3");
    String tap = admin.post("jobs/1/taps", opening).json().path("tap").asText();
    assertEquals(tap, admin.post("jobs/1/taps", opening).json().path("tap").asText());
    assertEquals("in", audited().at("/request/operator").asText());
    String read = "jobs/1/taps/" + tap + "/read";
    int lines = admin.audit.size();
    assertEquals("[]", admin.post(read, "{}").json().path("entries").toString());
    assertEquals(lines, admin.audit.size(), "nothing was seen");

    agent.sample(tap, TapEntry.Kind.JSON, "{\"a\":\"private\"}");
    JsonNode first = admin.post(read, "{}").json();
    assertEquals(
        """
        [{"at":1000,"task":"in/1","sideOutput":"late","timestamp":7,"value":{"a":"private"}}]""",
        first.path("entries").toString());
    assertEquals(first, admin.post(read, "{}").json(), "an answer may get lost");
    assertEquals(1, audited().at("/answer/records").asInt());
    assertEquals("in", audited().at("/answer/operator").asText());

    agent.sample(tap, TapEntry.Kind.JSON, "1},{\"private\":2");
    agent.sample(tap, TapEntry.Kind.CUT_TEXT, "private");
    JsonNode rest = admin.post(read, "{\"after\":" + first.path("next") + "}").json();
    assertEquals("1},{\"private\":2", rest.at("/entries/0/text").asText());
    assertTrue(rest.at("/entries/1/cut").asBoolean());
    assertEquals("LIMIT", rest.path("ended").asText());

    assertEquals(200, admin.post("jobs/1/taps/" + tap + "/close", "{}").status());
    assertRefused("no-such-tap", admin.post(read, "{}"));
    assertEquals(index, admin.replica.appliedIndex());
  }

  @Test
  void aTapOutsideItsBoundsIsRefused() throws Exception {
    Map<String, String> wrong =
        Map.of(
            "\"rate\":0", "rate: should be from 1 to 100",
            "\"rate\":101", "rate: should be from 1 to 100",
            "\"forMillis\":600001", "forMillis: should be from 1 to 600000",
            "\"limit\":-1", "limit: should be from 1",
            "\"instance\":2", "instance: should be from 0 to 1");
    for (Map.Entry<String, String> each : wrong.entrySet()) {
      assertRefused(
          "invalid-field: " + each.getValue(),
          admin.post("jobs/1/taps", TAP.formatted("t", "," + each.getKey())));
    }
    for (int i = 0; i < Taps.MAX_IN_JOB; i++) {
      assertEquals(200, admin.post("jobs/1/taps", TAP.formatted("t" + i, "")).status());
    }
    assertRefused("limit: a job can have 3", admin.post("jobs/1/taps", TAP.formatted("u", "")));
  }
}
