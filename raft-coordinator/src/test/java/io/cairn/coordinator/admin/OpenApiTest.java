package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import com.networknt.schema.ValidationMessage;
import io.cairn.coordinator.http.GraphInfos;
import io.cairn.coordinator.http.Json;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.inspection.ClientQuestions;
import io.cairn.coordinator.inspection.TapEntry;
import io.cairn.coordinator.leader.JobCheck;
import io.cairn.coordinator.leader.JobPlans;
import io.cairn.coordinator.leader.placement.Standby;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.diagnostics.Diagnostic;
import io.cairn.process.diagnostics.StackCounts;
import io.cairn.protocol.FormatLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** docs/openapi.yaml says what the server does: no more, no less. */
class OpenApiTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String BY_PERSON = "{\"requestId\":\"%s\",\"who\":\"ada\"}";

  private final OpenApiFile file = OpenApiFile.read();
  private final JsonNode document = file.document();
  private AdminFixture admin;

  @BeforeEach
  void start() throws Exception {
    admin = new AdminFixture();
  }

  @AfterEach
  void stop() {
    admin.close();
  }

  /** What is described, by route: {@code GET /jobs/*}. */
  private Map<String, JsonNode> operations() {
    Map<String, JsonNode> operations = new TreeMap<>();
    file.operations()
        .forEach((name, what) -> operations.put(name.replaceAll("\\{[a-z]+}", "*"), what));
    return operations;
  }

  @Test
  void describesEachRouteAndNoOther() throws Exception {
    Set<String> described = new TreeSet<>(operations().keySet());
    Set<String> served = new TreeSet<>(admin.server.served().keySet());
    Set<String> undescribed = new TreeSet<>(served);
    undescribed.removeAll(described);
    assertEquals(
        Set.of(),
        undescribed,
        "routes without a description: add each under 'paths' of docs/openapi.yaml, with"
            + " {names} for the stars, its request body, its 200 (a schema under components), and"
            + " 'default: {$ref: \"#/components/responses/Problem\"}'; then ask for it in"
            + " OpenApiTest.realAnswersAreAsDescribed, and add a line to docs/http-api.md");
    described.removeAll(served);
    assertEquals(Set.of(), described, "docs/openapi.yaml describes what Routes does not serve");
  }

  @Test
  void namesTheRoleThatEachRouteNeeds() {
    Map<String, String> described = new TreeMap<>();
    operations().forEach((route, what) -> described.put(route, what.path("x-role").asText("none")));
    Map<String, String> needed = new TreeMap<>();
    admin.server.served().forEach((route, role) -> needed.put(route, role.word()));
    assertEquals(needed, described, "x-role in docs/openapi.yaml should be as in Routes");
  }

  @Test
  void isServedAsItIs() throws Exception {
    AdminFixture.Answer answer = admin.get("openapi.yaml");
    assertEquals("application/yaml", answer.contentType());
    assertEquals(Files.readString(Path.of("../docs/openapi.yaml")), answer.text());
    assertEquals(405, admin.post("openapi.yaml", "{}").status());
  }

  /** Each code in the sources, so that a new one is described too. */
  @Test
  void listsEachCodeOfAProblem() throws Exception {
    Set<String> listed = new TreeSet<>();
    document.at("/components/schemas/ProblemCode/enum").forEach(code -> listed.add(code.asText()));
    Set<String> used = new TreeSet<>();
    Pattern made = Pattern.compile("\\.of\\(\\s*[45]\\d\\d,\\s*\"([a-z-]+)\"");
    try (Stream<Path> sources = Files.walk(Path.of("src/main/java"))) {
      for (Path source : sources.filter(Files::isRegularFile).toList()) {
        Matcher matcher = made.matcher(Files.readString(source));
        while (matcher.find()) {
          used.add(matcher.group(1));
        }
      }
    }
    assertTrue(used.size() > 10, used.toString());
    used.removeAll(listed);
    assertEquals(Set.of(), used, "add these to ProblemCode in docs/openapi.yaml");
  }

  @Test
  void anExclusionIsShownAsDescribedUntilItIsLifted() throws Exception {
    new PlayedCopies(admin, 1).publish(null);
    admin.replica.applyAsOther(
        List.of(
            new HealthEvent.AgentExcluded(PlayedCopies.OWNER, 0, Symptom.DISK, "its disk fails")));
    for (String route : List.of("agents", "health")) {
      valid("get", "/" + route, admin.get(route));
      assertTrue(admin.get(route).text().contains("its disk fails"), route);
    }
    valid("post", "/agents/{agent}/readmit", byPerson("agents/a1/readmit"));
    assertFalse(admin.get("agents").text().contains("its disk fails"));
  }

  @Test
  void theAnswerToACommandNamesItsOperation() throws Exception {
    admin.run(1);
    admin.replica.applyAsOther(List.of(new MemberEvent.FormatRaised(FormatLevel.NEWEST)));
    AdminFixture.Answer accepted = byPerson("jobs/1/restart");
    valid("post", "/jobs/{job}/restart", accepted);
    String path = "operations/" + JSON.readTree(accepted.text()).required("operationId");
    valid("get", "/operations/{id}", admin.get(path));
    assertTrue(admin.get(path).text().contains("PENDING"), admin.get(path).text());
    valid("get", "/operations", admin.get("operations"));
    assertEquals(404, admin.get("operations/999").status());
  }

  @Test
  void poolsAreAsDescribed() throws Exception {
    long job = admin.run(1);
    admin.replica.applyAsOther(List.of(new MemberEvent.FormatRaised(RuleLevel.POOLS)));
    valid("get", "/pools", admin.get("pools"));
    AdminFixture.Answer refused =
        admin.post(
            "jobs/" + job + "/move", "{\"requestId\":\"m\",\"who\":\"ada\",\"pool\":\"red\"}");
    assertEquals(409, refused.status());
    assertTrue(refused.text().contains("no agent is in the pool red"), refused.text());
  }

  @Test
  @Tag("slow")
  void realAnswersAreAsDescribed() throws Exception {
    long job = admin.run(2);
    admin.post("jobs/flights/checkpoints", "{\"requestId\":\"k1\"}");
    admin.status(job, 0, TaskPhase.STARTED, 1);
    valid("get", "/jobs/{job}/checkpoints/{id}", admin.get("jobs/flights/checkpoints/1"));
    admin.complete(job, 1, 3);
    valid(
        "post",
        "/jobs/{job}/checkpoints",
        admin.post("jobs/1/checkpoints", "{\"requestId\":\"k2\"}"));
    valid("post", "/jobs/{job}/checkpoints/{id}/abort", byPerson("jobs/1/checkpoints/2/abort"));
    valid("post", "/jobs/{job}/savepoints", byPerson("jobs/1/savepoints"));
    valid("get", "/jobs/{job}/savepoints", admin.get("jobs/1/savepoints"));
    admin.complete(job, 3, 3);
    valid(
        "delete",
        "/jobs/{job}/savepoints/{name}",
        admin.send("DELETE", "/api/v1/jobs/1/savepoints/savepoint-3", BY_PERSON.formatted("d")));
    valid("post", "/jobs/{job}/checkpointing/pause", byPerson("jobs/1/checkpointing/pause"));
    valid("post", "/jobs/{job}/checkpointing/resume", byPerson("jobs/1/checkpointing/resume"));
    valid("get", "/jobs/{job}/settings", admin.get("jobs/1/settings"));
    valid("get", "/jobs/{job}/checkpoints", admin.get("jobs/1/checkpoints"));
    valid("get", "/jobs/{job}/movement", admin.get("jobs/1/movement"));
    valid("get", "/movement", admin.get("movement?recent=true"));
    valid("post", "/plans", plan());
    valid("get", "/jobs", admin.get("jobs"));
    valid("get", "/jobs/{job}", admin.get("jobs/1"));
    valid("get", "/whoami", admin.get("whoami"));
    valid("get", "/cluster", admin.get("cluster"));
    valid("get", "/agents", admin.get("agents"));
    valid("post", "/agents/{agent}/drain", byPerson("agents/a1/drain"));
    valid("get", "/agents", admin.get("agents"));
    valid("post", "/agents/{agent}/undrain", byPerson("agents/a1/undrain"));

    valid("get", "/leaders", admin.get("leaders"));
    valid("get", "/timeline", admin.get("timeline"));
    valid("get", "/health", admin.get("health"));
    valid("get", "/members", admin.get("members"));
    valid("get", "/replica", admin.get("replica?index=1"));
    valid("get", "/gc/plan", admin.get("gc/plan"));
    valid("post", "/gc/run", admin.post("gc/run", "{\"requestId\":\"g\"}"));
    valid("post", "/leader/transfer", admin.post("leader/transfer", "{\"to\":\"c1\"}"));
    valid("post", "/jars", admin.post("jars", "code"));
    admin.replica.applyAsOther(List.of(new MemberEvent.FormatRaised(FormatLevel.NEWEST)));
    valid("post", "/libraries", admin.post("libraries", "code"));
    String wanted = "{\"libraries\":[{\"sha256\":\"%s\"}]}".formatted(AdminFixture.SHA);
    valid("post", "/libraries/missing", admin.post("libraries/missing", wanted));
    String skip = "{\"requestId\":\"b\",\"who\":\"ada\",\"operator\":\"out\",\"action\":\"SKIP\"}";
    valid("post", "/jobs/{job}/bad-records", admin.post("jobs/1/bad-records", skip));
    valid("get", "/jobs/{job}/bad-records", admin.get("jobs/1/bad-records"));
    valid("post", "/jobs/{job}/restart", byPerson("jobs/1/restart"));
    valid(
        "post",
        "/jobs/{job}/rescale",
        admin.post("jobs/1/rescale", "{\"requestId\":\"r\",\"who\":\"ada\",\"parallelism\":1}"));
    valid(
        "post",
        "/jobs/{job}/stop",
        admin.post("jobs/1/stop", "{\"requestId\":\"s\",\"mode\":\"cancel\"}"));
  }

  @Test
  void answersAboutDeletedCheckpointsAreAsDescribed() throws Exception {
    long job = admin.run(2);
    admin.replica.applyAsOther(List.of(new MemberEvent.FormatRaised(FormatLevel.NEWEST)));
    admin.post("jobs/1/checkpoints", "{\"requestId\":\"k1\"}");
    admin.complete(job, 1, 3);
    admin.post("jobs/1/stop", "{\"requestId\":\"s\",\"mode\":\"cancel\"}");

    assertEquals(409, admin.post("jobs/1/checkpoints/delete", "{\"requestId\":\"d\"}").status());
    var one = admin.post("jobs/1/checkpoints/1/delete", "{\"requestId\":\"e\",\"force\":true}");
    valid("post", "/jobs/{job}/checkpoints/{id}/delete", one);
    assertEquals(1, one.json().path("deleted").asInt());
    valid("post", "/jobs/{job}/checkpoints/delete", byPerson("jobs/1/checkpoints/delete"));
  }

  @Test
  void answersAboutStandbysAndMovesAreAsDescribed() throws Exception {
    PlayedCopies copies = new PlayedCopies(admin, 2);
    copies.drain("a1");
    copies.publish(PlayedCopies.COPYING_MOVE, Standby.State.MISSING, Standby.State.BEHIND);
    assertTrue(admin.get("jobs/1").json().has("move"));
    valid("get", "/jobs/{job}", admin.get("jobs/1"));
    valid("get", "/copies", admin.get("copies"));
    valid("get", "/agents", admin.get("agents"));
  }

  @Test
  @Tag("slow")
  void answersAboutAnUpgradeAreAsDescribed() throws Exception {
    admin.run(2);
    admin.replica.applyAsOther(List.of(new MemberEvent.FormatRaised(FormatLevel.NEWEST)));
    String version =
        AdminFixture.submission("flights", 2).replace("submit-", "up-").replace("x.Job", "y.Job");
    valid("post", "/checks", answeredByAnAgent("checks", version));
    valid("get", "/jobs/{job}/definition", admin.get("jobs/1/definition"));
    valid("post", "/jobs/{job}/upgrade", admin.post("jobs/1/upgrade", version));
    assertTrue(admin.get("jobs/1").json().has("upgrade"));
    valid("get", "/jobs/{job}/versions", admin.get("jobs/1/versions"));
    valid(
        "post",
        "/jobs/{job}/upgrade/withdraw",
        admin.post("jobs/1/upgrade/withdraw", "{\"requestId\":\"never\",\"upgrade\":1}"));
    valid("get", "/jobs/{job}", admin.get("jobs/1"));
  }

  @Test
  void aStopIsShownUntilItIsTakenBackOrTheJobHasEnded() throws Exception {
    admin.run(2);
    admin.replica.applyAsOther(List.of(new MemberEvent.FormatRaised(FormatLevel.NEWEST)));
    assertEquals("{\"cause\":\"SAVEPOINT\",\"who\":\"ada\"}", stopShownAfter("savepoint"));
    assertEquals("", stopShownAfter("continue"));
    assertEquals("{\"cause\":\"DRAIN\",\"who\":\"\"}", stopShownAfter("drain"));
    assertEquals("", stopShownAfter("cancel"));
  }

  private String stopShownAfter(String mode) throws Exception {
    String request = "{\"requestId\":\"%s\",\"who\":\"ada\",\"mode\":\"%s\"}";
    valid("post", "/jobs/{job}/stop", admin.post("jobs/1/stop", request.formatted(mode, mode)));
    valid("get", "/jobs/{job}", admin.get("jobs/1"));
    return admin.get("jobs/1").json().path("stop").toString();
  }

  @Test
  void answersWithStateAndRecordsAreAsDescribed() throws Exception {
    long job = admin.run(2);
    admin.post("jobs/1/checkpoints", "{\"requestId\":\"k1\"}");
    admin.complete(job, 1, 3);
    try (PlayedAgent agent = new PlayedAgent(admin)) {
      String key = "{\"operator\":\"out\",\"key\":\"k\"}";
      valid("post", "/jobs/{job}/state", admin.post("jobs/1/state", key));
      AdminFixture.Answer opened =
          admin.post("jobs/1/taps", "{\"requestId\":\"t\",\"operator\":\"in\",\"limit\":5}");
      valid("post", "/jobs/{job}/taps", opened);
      String tap = opened.json().path("tap").asText();
      for (TapEntry.Kind kind : TapEntry.Kind.values()) {
        agent.sample(tap, kind, "1");
      }
      valid("post", "/jobs/{job}/taps/{id}/read", byPerson("jobs/1/taps/" + tap + "/read"));
      valid("post", "/jobs/{job}/taps/{id}/close", byPerson("jobs/1/taps/" + tap + "/close"));
    }
  }

  @Test
  void anAgentOfAnOlderReleaseIsNamedInsteadOfAwaited() throws Exception {
    admin.run(1);
    assertTrue(admin.get("agents/a1/threads").text().contains("before 0.6.0"));
    assertEquals("a1", admin.get("usage").json().at("/missing/0").asText());
    assertEquals("a1", admin.post("jobs/1/profile", "{}").json().at("/missing/0").asText());
    assertEquals(400, admin.post("jobs/1/profile", "{\"seconds\":31}").status());
    assertEquals(404, admin.get("agents/a9/threads").status());
  }

  @Test
  @Tag("slow")
  void diagnosticsAreAsDescribed() throws Exception {
    admin.run(1);
    admin
        .progress
        .releases()
        .heard(
            new Placement(PlayedCopies.OWNER, new Incarnation(1)), "0.6.0", admin.replica.state());
    assertEquals("0.6.0", admin.get("agents").json().at("/agents/0/release").asText());
    valid("get", "/replica/threads", admin.get("replica/threads"));
    valid("get", "/members/{id}/log", admin.get("members/c1/log"));
    var stack = new StackCounts.Counted("out", "IDLE", List.of("A.b"), 3);
    var profile =
        diagnosed(
            () -> admin.post("jobs/1/profile", "{}"),
            new Diagnostic.Samples(Map.of("out", 4L), List.of(stack)));
    valid("post", "/jobs/{job}/profile", profile);
    assertEquals(3, profile.json().at("/operators/1/samples").asInt());
    var usage = diagnosed(() -> admin.get("usage"), new Diagnostic.Disk(Map.of("9", 70L), 1, 2));
    valid("get", "/usage", usage);
    assertEquals(70, usage.json().at("/jobs/0/diskBytes/a1").asInt());
  }

  private AdminFixture.Answer diagnosed(Callable<AdminFixture.Answer> request, Record answer)
      throws Exception {
    FutureTask<AdminFixture.Answer> reply = new FutureTask<>(request);
    new Thread(reply).start();
    var page = new ClientQuestions.Page(ByteString.copyFrom(JSON.writeValueAsBytes(answer)), 0, 0);
    ClientQuestions questions = admin.progress.clients();
    while (!reply.isDone()) {
      questions
          .next(PlayedCopies.OWNER)
          .ifPresent(
              asked -> questions.answered(asked.number(), PlayedCopies.OWNER, Optional.of(page)));
      Thread.onSpinWait();
    }
    return reply.get();
  }

  @Test
  void refusalsAreProblemsAsDescribed() throws Exception {
    Map<String, AdminFixture.Answer> refusals = new TreeMap<>();
    refusals.put("404 no-such-path", admin.get("nothing"));
    refusals.put("404 no-such-job", admin.get("jobs/none"));
    refusals.put("405 method-not-allowed", admin.send("DELETE", "/api/v1/jobs", ""));
    refusals.put("413 too-large", admin.post("jobs", "x".repeat((1 << 20) + 1)));
    refusals.put(
        "415 unsupported-media-type",
        admin.send("POST", "/api/v1/jobs", "a=1", "Content-Type", "text/plain"));
    refusals.put("400 malformed", admin.post("jobs", "{"));
    refusals.put("400 invalid-field", admin.get("jobs?consistency=maybe"));
    refusals.put(
        "431 headers-too-large",
        admin.send("GET", "/api/v1/jobs", "", "X-Long", "x".repeat(Limits.MAX_HEADER_BYTES)));
    for (Map.Entry<String, AdminFixture.Answer> refusal : refusals.entrySet()) {
      AdminFixture.Answer answer = refusal.getValue();
      assertEquals(refusal.getKey(), answer.status() + " " + answer.json().path("code").asText());
      assertEquals("application/problem+json", answer.contentType());
      conforms("Problem", answer.json());
    }
  }

  private AdminFixture.Answer plan() throws Exception {
    return answeredByAnAgent(
        "plans",
        "{\"requestId\":\"p\",\"jarSha256\":\"%s\",\"entryClass\":\"x.Job\"}"
            .formatted(AdminFixture.SHA));
  }

  /** An agent answers as soon as it is asked. */
  private AdminFixture.Answer answeredByAnAgent(String path, String body) throws Exception {
    JobPlans plans = admin.progress.plans();
    JobGraph graph = admin.replica.state().jobs().values().iterator().next().spec().graph();
    Thread agent =
        new Thread(
            () -> {
              List<JobPlans.Question> asked = plans.next(new AgentId("a1"), Pools.DEFAULT);
              while (asked.isEmpty() && !Thread.interrupted()) {
                Thread.onSpinWait();
                asked = plans.next(new AgentId("a1"), Pools.DEFAULT);
              }
              asked.forEach(
                  each ->
                      plans.answered(
                          each.number(),
                          new JobPlans.Answer(
                              List.of(),
                              Json.of(GraphInfos.of(graph)).toString(),
                              "",
                              List.of(
                                  new JobCheck.Result(
                                      "source",
                                      1,
                                      "can read",
                                      List.of(new JobCheck.Finding("NOTE", "is new")))),
                              "")));
            });
    agent.start();
    try {
      return admin.post(path, body);
    } finally {
      agent.interrupt();
      agent.join();
    }
  }

  private AdminFixture.Answer byPerson(String path) throws Exception {
    return admin.post(path, BY_PERSON.formatted(path.replace('/', '-')));
  }

  private void valid(String method, String path, AdminFixture.Answer answer) throws Exception {
    assertEquals(200, answer.status(), path + ": " + answer.text());
    JsonNode response =
        file.resolved(document.path("paths").path(path).path(method).path("responses").path("200"));
    JsonNode schema = response.path("content").path("application/json").path("schema");
    assertTrue(schema.isObject(), method + " " + path + " has no schema for 200");
    conforms(path, (ObjectNode) schema.deepCopy(), answer.json());
  }

  private void conforms(String schema, JsonNode answer) {
    conforms(schema, JSON.createObjectNode().put("$ref", "#/components/schemas/" + schema), answer);
  }

  private void conforms(String what, ObjectNode schema, JsonNode answer) {
    ObjectNode components = JSON.createObjectNode();
    components.set("schemas", document.at("/components/schemas").deepCopy());
    closeAll(components);
    closeAll(schema);
    schema.set("components", components);
    Set<ValidationMessage> wrong =
        JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V202012)
            .getSchema(schema)
            .validate(answer);
    assertEquals(Set.of(), wrong, what + ": " + answer);
  }

  /** What is not described is not to be answered; for clients the file leaves it open. */
  private static void closeAll(JsonNode node) {
    if (node instanceof ObjectNode object
        && object.path("properties").isObject()
        && !object.has("additionalProperties")) {
      object.put("additionalProperties", false);
    }
    node.forEach(OpenApiTest::closeAll);
  }
}
