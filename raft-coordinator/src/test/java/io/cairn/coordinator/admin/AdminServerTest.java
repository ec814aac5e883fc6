package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.leader.store.OrphanSweep;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.HostPort;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AdminServerTest {
  private static final HostPort ANY = new HostPort("127.0.0.1", 0);
  private static final String SHA =
      "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";
  private static final String JOB =
      """
      {"requestId":"%s","name":"%s","jarSha256":"%s","entryClass":"x.Job",
       "graph":{"keyGroups":8,"operators":[
          {"id":"in","kind":"SOURCE","parallelism":2},
          {"id":"out","kind":"SINK","parallelism":%s}],
        "edges":[{"from":"in","to":"out","partitioning":"HASH"}]}%s}
      """;

  private final InMemoryReplicatedState replica = new InMemoryReplicatedState();
  private final InMemoryBlobStore blobs = new InMemoryBlobStore();
  private final HttpClient client = HttpClient.newHttpClient();
  private AdminServer server;
  private OrphanSweep orphans;

  @BeforeEach
  void start() throws Exception {
    ClusterMember self = new ClusterMember("c1", port(1), port(2), port(3));
    Membership membership = new Membership("c1", List.of(self));
    orphans = new OrphanSweep(replica, blobs);
    Cluster cluster =
        new Cluster(
            replica, new SilentGroup(replica), new CurrentMembership(membership, replica::state));
    server = AdminFixture.open(ANY, cluster, blobs, orphans);
    server.start();
    replica.applyAsOther(List.of(new MemberEvent.Bootstrap("cluster-1")));
    replica.takeLeadership();
  }

  @AfterEach
  void stop() {
    server.close();
    orphans.close();
  }

  private static HostPort port(int port) {
    return new HostPort("127.0.0.1", port);
  }

  private record Answer(int status, JsonNode json) {}

  private Answer send(String method, String path, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
            .method(method, BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
    return new Answer(response.statusCode(), new ObjectMapper().readTree(response.body()));
  }

  private Answer get(String path) throws Exception {
    return send("GET", "/api/v1/" + path, "");
  }

  private Answer post(String path, String body) throws Exception {
    return send("POST", "/api/v1/" + path, body);
  }

  private void refuses(String body, String code, String detail) throws Exception {
    Answer answer = post("jobs", body);
    assertEquals(400, answer.status(), answer.json().toString());
    assertEquals(code, answer.json().path("code").asText());
    assertTrue(answer.json().path("detail").asText().contains(detail), answer.json().toString());
  }

  private static Event registration(int slots) {
    return new AgentEvent.RegisterAgent(
        new AgentId("a1"), "n", "127.0.0.1", 9, slots, SalvageWait.NONE, "", "");
  }

  private long submitAndRun() throws Exception {
    long job =
        post("jobs", JOB.formatted("r1", "flights", SHA, 1, "")).json().path("jobId").asLong();
    JobId id = new JobId(job);
    replica.applyAsOther(List.of(registration(4)));
    Placement place = new Placement(new AgentId("a1"), new Incarnation(1));
    replica.applyAsOther(
        List.of(
            new JobEvent.StartAttempt(
                id, Attempt.NONE, CheckpointId.NONE, Collections.nCopies(3, place))));
    for (int task = 0; task < 3; task++) {
      replica.applyAsOther(
          List.of(
              new JobEvent.TaskStatusUpdate(
                  id, new Attempt(1), task, TaskPhase.RUNNING, CheckpointId.NONE, "")));
    }
    return job;
  }

  @Test
  void aJobThatLacksSlotsSaysSo() throws Exception {
    long job = post("jobs", JOB.formatted("r1", "big", SHA, 3, "")).json().path("jobId").asLong();
    assertEquals(
        "5 slots are needed, 0 are there for it; start another agent first",
        get("jobs/" + job).json().path("waitsFor").asText());
    replica.applyAsOther(List.of(registration(5)));
    assertTrue(get("jobs/" + job).json().path("waitsFor").isMissingNode(), "it can be placed");
  }

  @Test
  void showsTheClusterItsJobsAndTheirCheckpoints() throws Exception {
    long job = submitAndRun();
    JsonNode cluster = get("cluster").json();
    assertEquals("cluster-1", cluster.path("clusterId").asText());
    assertEquals("c1", cluster.path("leader").path("id").asText());
    assertEquals(3, cluster.path("agents").path(0).path("usedSlots").asInt());
    assertEquals(16, cluster.path("stateHash").asText().length());
    assertEquals(replica.appliedIndex(), cluster.path("appliedIndex").asLong());

    Answer requested = post("jobs/flights/checkpoints", "{\"requestId\":\"k1\"}");
    long checkpoint = requested.json().path("checkpointId").asLong();
    assertEquals(1, checkpoint, requested.toString());
    JsonNode view = get("jobs/job-" + job).json();
    assertEquals("RUNNING", view.path("state").asText());
    assertTrue(view.path("since").asLong() > 0, view.toString());
    assertEquals(3, view.path("runningTasks").asInt());
    assertEquals("[1]", view.path("running").toString());
    assertEquals("out", view.path("placement").path(2).path("operator").asText());
    JsonNode list = get("jobs/" + job + "/checkpoints?limit=1").json();
    assertEquals("REQUESTING", list.path("checkpoints").path(0).path("state").asText());
    assertEquals(3, list.path("checkpoints").path(0).path("tasks").asInt());
    JsonNode detail = get("jobs/flights/checkpoints/1?consistency=stale").json();
    assertEquals(3, detail.path("tasks").size());
    assertEquals(1, get("jobs").json().path("jobs").size());
    assertEquals(200, get("health").status());
  }

  @Test
  void aRepeatedRequestGetsTheSameAnswer() throws Exception {
    String body = JOB.formatted("r9", "twice", SHA, 1, "");
    assertEquals(post("jobs", body), post("jobs", body));
    assertEquals(1, get("jobs").json().path("jobs").size());
    assertEquals(409, post("jobs", JOB.formatted("r10", "twice", SHA, 1, "")).status());
  }

  private static void assertProblem(int status, String code, Answer answer) {
    assertProblem(status, code, "", answer);
  }

  @Test
  void changesSettingsAndTellsTheirHistory() throws Exception {
    submitAndRun();
    String change =
        "{\"requestId\":\"c1\",\"who\":\"ada\",\"settings\":{\"retained\":5,\"intervalMillis\":0}}";
    Answer changed = send("PATCH", "/api/v1/jobs/flights/settings", change);
    assertEquals(1, changed.json().path("changeId").asInt(), changed.toString());
    assertEquals(changed, post("jobs/flights/settings", change));
    JsonNode view = get("jobs/flights/settings").json();
    assertEquals(5, view.path("settings").path("retained").asInt());
    assertEquals(3, view.path("submitted").path("retained").asInt());
    assertEquals("OFF", view.path("checkpointing").asText());
    assertEquals(1, view.path("history").size());
    JsonNode told = view.path("history").path(0);
    assertEquals("ada", told.path("who").asText());
    assertTrue(told.path("at").asLong() > 0);
    assertEquals(
        "[{\"setting\":\"intervalMillis\",\"from\":10000,\"to\":0},"
            + "{\"setting\":\"retained\",\"from\":3,\"to\":5},"
            + "{\"setting\":\"jitterMillis\",\"from\":10000,\"to\":0}]",
        told.path("differences").toString());
    String path = "jobs/flights/settings";
    assertProblem(400, "invalid", post(path, change.replace("c1", "c2").replace("5", "101")));
    assertProblem(400, "invalid-field", post(path, change.replace("retained", "paused")));
    assertProblem(400, "invalid-field", post(path, change.replace("who", "whom")));
    assertProblem(400, "invalid-field", post(path, change.replaceAll("\"ret.*0}", "}")));
    assertProblem(404, "no-such-job", post("jobs/none/settings", change));
    assertProblem(405, "method-not-allowed", send("DELETE", "/api/v1/" + path, ""));
  }

  @Test
  void theJitterFollowsTheIntervalUntilTheUserSetsIt() throws Exception {
    submitAndRun();
    assertEquals(50, jitterAfter("intervalMillis", 50));
    assertEquals(700, jitterAfter("jitterMillis", 700));
    assertEquals(700, jitterAfter("intervalMillis", 2_000));
  }

  private int jitterAfter(String setting, int value) throws Exception {
    String change = "{\"requestId\":\"c%d\",\"who\":\"ada\",\"settings\":{\"%s\":%d}}";
    assertEquals(
        200, post("jobs/flights/settings", change.formatted(value, setting, value)).status());
    return get("jobs/flights/settings").json().at("/settings/jitterMillis").asInt();
  }

  @Test
  void pausesAndResumesTheCheckpointsOfAJob() throws Exception {
    submitAndRun();
    String by = "{\"requestId\":\"%s\",\"who\":\"ada\"}";
    Answer paused = post("jobs/flights/checkpointing/pause", by.formatted("p1"));
    assertEquals(200, paused.status(), paused.toString());
    assertEquals("PAUSED", get("jobs/flights").json().path("checkpointing").asText());
    assertEquals(paused, post("jobs/flights/checkpointing/pause", by.formatted("p1")));
    post("jobs/flights/checkpointing/resume", by.formatted("p2"));
    assertEquals("ON", get("jobs/flights").json().path("checkpointing").asText());
    assertEquals(
        "{\"setting\":\"paused\",\"from\":true,\"to\":false}",
        get("jobs/flights/settings?limit=1").json().at("/history/0/differences/0").toString());
    assertProblem(404, "no-such-path", post("jobs/flights/checkpointing/stop", by));
  }

  @Test
  void abortsACheckpointAndTellsWhoDid() throws Exception {
    submitAndRun();
    post("jobs/flights/checkpoints", "{\"requestId\":\"k1\",\"mode\":\"full\"}");
    String by = "{\"requestId\":\"%s\",\"who\":\"ada\",\"reason\":\"too slow\"}";
    Answer aborted = post("jobs/flights/checkpoints/1/abort", by.formatted("a1"));
    assertEquals(200, aborted.status(), aborted.toString());
    assertEquals(aborted, post("jobs/flights/checkpoints/1/abort", by.formatted("a1")));
    JsonNode view = get("jobs/flights/checkpoints/1").json();
    assertEquals("ABORTED", view.path("state").asText());
    assertEquals("PERSON: too slow", view.path("reason").asText());
    assertEquals("ada", view.path("cause").path("who").asText());
    assertTrue(view.path("cause").path("task").isNull());
    assertProblem(409, "conflict", post("jobs/flights/checkpoints/1/abort", by.formatted("a2")));
    assertProblem(404, "not-found", post("jobs/flights/checkpoints/9/abort", by.formatted("a3")));
    assertProblem(400, "invalid-field", post("jobs/flights/checkpoints/x/abort", by));
  }

  private void complete(long job, long checkpoint) {
    JobId id = new JobId(job);
    CheckpointId cut = new CheckpointId(checkpoint);
    SnapshotHandle handle = SnapshotHandle.inline(new byte[] {1}, 1);
    for (int task = 0; task < 3; task++) {
      replica.applyAsOther(
          List.of(
              new CheckpointEvent.CheckpointComplete(
                  id, new Attempt(1), task, cut, handle, SnapshotStats.NONE)));
    }
    replica.applyAsOther(List.of(new CheckpointEvent.MetadataDurable(id, cut, 100, 1)));
  }

  @Test
  void takesListsAndDeletesSavepointsAndBeginsFromOne() throws Exception {
    long job = submitAndRun();
    String by = "{\"requestId\":\"%s\",\"who\":\"ada\"%s}";
    String all = "jobs/flights/savepoints";
    Answer asked = post(all, by.formatted("s1", ",\"name\":\"nightly\""));
    assertEquals(1, asked.json().path("checkpointId").asInt(), asked.toString());
    assertProblem(400, "invalid-field", post(all, by.formatted("s2", ",\"name\":\"No\"")));
    assertProblem(409, "conflict", post(all + "/nightly/delete", by.formatted("d1", "")));
    String from = ",\"restore\":{\"savepoint\":\"%s\"}";
    String named = JOB.formatted("r2", "copy", SHA, 1, from.formatted("flights/nightly"));
    assertProblem(409, "conflict", post("jobs", named));
    complete(job, 1);
    JsonNode kept = get(all).json().at("/savepoints/0");
    assertEquals("COMPLETED", kept.path("state").asText());
    assertEquals("ada", kept.path("who").asText());
    String path = kept.path("path").asText();
    assertEquals("jobs/" + job + "/savepoints/nightly-1", path);
    String other = JOB.formatted("r3", "copy", SHA, 1, from.formatted(path.replace("-1", "-2")));
    assertProblem(404, "no-such-savepoint", post("jobs", other));
    String foreign = JOB.formatted("r4", "copy", SHA, 1, from.formatted("hdfs://nn/" + path));
    assertProblem(400, "invalid-field", post("jobs", foreign));
    assertEquals(
        200, post("jobs", JOB.formatted("r5", "copy", SHA, 1, from.formatted(path))).status());
    assertEquals(1, get("jobs/copy").json().at("/origin/checkpointId").asInt());
    assertProblem(409, "conflict", post(all + "/nightly/delete", by.formatted("d2", "")));
    post("jobs/copy/stop", "{\"requestId\":\"c\",\"mode\":\"cancel\"}");
    assertEquals(
        200, send("DELETE", "/api/v1/" + all + "/nightly", by.formatted("d3", "")).status());
    assertEquals(0, get(all).json().path("savepoints").size());
    String stop = by.formatted("e", ",\"mode\":\"savepoint\",\"savepoint\":\"last\"");
    assertEquals(200, post("jobs/flights/stop", stop).status());
    assertEquals("STOPPING", get("jobs/flights").json().path("state").asText());
  }

  @Test
  void findsASavepointOfAJobWhoseNameAnotherHasTaken() throws Exception {
    long job = submitAndRun();
    String by = "{\"requestId\":\"%s\",\"who\":\"ada\",\"name\":\"%s\"}";
    post("jobs/flights/savepoints", by.formatted("s", "nightly"));
    complete(job, 1);
    String cancel = "{\"requestId\":\"%s\",\"mode\":\"cancel\"}";
    post("jobs/flights/stop", cancel.formatted("c1"));
    String fresh = ",\"restore\":{\"fresh\":true}";
    assertEquals(200, post("jobs", JOB.formatted("r2", "flights", SHA, 1, fresh)).status());
    post("jobs/flights/stop", cancel.formatted("c2"));

    String from = ",\"restore\":{\"savepoint\":\"%s\"}";
    String again = JOB.formatted("r3", "flights", SHA, 1, from.formatted("flights/nightly"));
    assertEquals(200, post("jobs", again).status());
    assertEquals(job, get("jobs/flights").json().at("/origin/jobId").asLong());
    String other = JOB.formatted("r4", "x", SHA, 1, from.formatted("id:2/nightly"));
    assertProblem(404, "not-found", post("jobs", other));
  }

  @Test
  void aJobThatWasCancelledRunsAgainAsItWas() throws Exception {
    submitAndRun();
    post("jobs/flights/stop", "{\"requestId\":\"s\",\"mode\":\"cancel\"}");
    Answer again = post("jobs/flights/restart", "{\"requestId\":\"r\",\"who\":\"ada\"}");
    assertEquals(200, again.status(), again.json().toString());
    long id = again.json().path("jobId").asLong();
    assertEquals(id, get("jobs/flights").json().path("id").asLong());
    assertEquals("SUBMITTED", get("jobs/" + id).json().path("state").asText());
  }

  @Test
  void aPolicyForBadRecordsRestartsTheJobWithIt() throws Exception {
    submitAndRun();
    String skip = "{\"requestId\":\"%s\",\"who\":\"ada\",\"operator\":\"%s\",\"action\":\"skip\"}";
    assertProblem(
        409, "format-level", post("jobs/flights/bad-records", skip.formatted("early", "out")));
    replica.applyAsOther(List.of(new MemberEvent.FormatRaised(FormatLevel.NEWEST)));
    assertProblem(400, "invalid", post("jobs/flights/bad-records", skip.formatted("a", "none")));
    assertEquals("RUNNING", get("jobs/flights").json().path("state").asText());

    assertEquals(200, post("jobs/flights/bad-records", skip.formatted("b", "out")).status());

    assertEquals("RESTARTING", get("jobs/flights").json().path("state").asText());
    assertEquals(
        "[{\"operator\":\"out\",\"action\":\"SKIP\",\"limit\":100,\"who\":\"ada\"}]",
        get("jobs/flights/bad-records").json().path("overrides").toString());
  }

  @Test
  void stopsAJob() throws Exception {
    submitAndRun();
    assertEquals(
        200, post("jobs/flights/stop", "{\"requestId\":\"s\",\"mode\":\"cancel\"}").status());
    assertEquals("CANCELLED", get("jobs/flights").json().path("state").asText());
  }

  @Test
  void namesTheFieldOfABadRequest() throws Exception {
    refuses("{\"requestId\":", "malformed", "not JSON");
    refuses("[]", "malformed", "JSON object");
    refuses("{}", "invalid-field", "requestId: is missing");
    refuses(JOB.formatted("r", "x", SHA, "\"1\"", ""), "invalid-field", "operators[1].parallelism");
    refuses(JOB.formatted("r", "x", SHA, 1, ",\"extra\":1"), "invalid-field", "extra");
    refuses(
        JOB.formatted("r", "x", SHA, 1, ",\"policy\":{\"retained\":0}"),
        "invalid-job",
        "policy.retained");
    refuses(JOB.formatted("r", "x", "beef", 1, ""), "invalid-job", "jarSha256");
    assertEquals(400, get("jobs?consistency=maybe").status());
    assertEquals(404, get("jobs/none").status());
    assertEquals(404, get("nothing").status());
    assertEquals(404, send("GET", "/nothing", "").status());
    assertEquals(405, send("DELETE", "/api/v1/jobs", "").status());
    assertEquals(413, post("jobs", "x".repeat((1 << 20) + 1)).status());
  }

  @Test
  void storesAJarOnceUnderTheHashOfItsContent() throws Exception {
    Answer stored = post("jars", "content");
    String sha256 = stored.json().path("sha256").asText();
    assertEquals(64, sha256.length(), stored.toString());
    assertTrue(blobs.exists("jars/" + sha256 + ".jar"));
    assertEquals(stored, post("jars", "content"));
    assertEquals(List.of(), blobs.list("jars/uploading"));
    assertEquals(400, post("jars", "").status());
  }

  @Test
  void saysWhyAJarWasNotStoredWithoutTheStackTraceOfHdfs() {
    String message =
        "there are 0 datanode(s) running\n\tat org.apache.hadoop.Block.choose(B.java:1)";
    assertEquals("there are 0 datanode(s) running", Failures.firstLine(new IOException(message)));
    assertEquals("java.io.EOFException", Failures.firstLine(new java.io.EOFException()));
  }

  @Test
  void saysWithinThreeSecondsThatNobodyLeads() throws Exception {
    replica.loseLeadership();
    long millis = Long.MAX_VALUE;
    for (int tries = 0; tries < 10 && millis >= 3_000; tries++) { // just 0.1 s is to spare
      long before = System.nanoTime();
      assertProblem(503, "no-leader", "", post("jobs", JOB.formatted("r", "x", SHA, 1, "")));
      millis = (System.nanoTime() - before) / 1_000_000;
    }
    assertTrue(millis < 3_000, "took " + millis + " ms");
  }

  @Test
  void aCommandWaitsForTheNextLeader() throws Exception {
    replica.loseLeadership();
    Thread elector = new Thread(replica::takeLeadership);
    elector.start();
    assertEquals(200, post("jobs", JOB.formatted("r", "x", SHA, 1, "")).status());
    elector.join();
  }

  @Test
  void refusalsAboutMembersHaveStableCodesAndChangeNothing() throws Exception {
    String member =
        "{\"id\":\"c4\",\"raft\":\"h:7\",\"session\":\"h:8\",\"admin\":\"127.0.0.1:1\"}";
    assertProblem(
        409,
        "member-unreachable",
        "no coordinator answers at 127.0.0.1:1",
        post("members", member));
    String own =
        "{\"id\":\"c1\",\"raft\":\"127.0.0.1:1\",\"session\":\"127.0.0.1:2\","
            + "\"admin\":\"127.0.0.1:3\"}";
    assertProblem(
        409,
        "member-unreachable",
        "no coordinator answers at 127.0.0.1:4",
        post("members", own.replace("1:3", "1:4")));
    assertEquals(200, post("members", own).status(), "nothing is changed, so nothing is tried");
    assertProblem(409, "quorum-at-risk", "only replica", post("members/c1/remove", "{}"));
    assertProblem(404, "no-such-member", "no member c9", post("members/c9/remove", "{}"));
    assertProblem(400, "invalid-field", "raft", post("members", member.replace("h:7", "h")));
    String anywhere = member.replace("h:7", "0.0.0.0:7");
    assertProblem(400, "invalid-field", "at which other machines reach", post("members", anywhere));
    assertProblem(404, "no-such-member", "c9", post("leader/transfer", "{\"to\":\"c9\"}"));
    assertProblem(400, "invalid", "no other replica", post("leader/transfer", "{}"));
    assertEquals("c1", post("leader/transfer", "{\"to\":\"c1\"}").json().path("leader").asText());
    assertEquals("c1", post("leader/transfer", "{\"from\":\"c7\"}").json().path("leader").asText());
    JsonNode members = get("members?consistency=stale").json();
    assertEquals(1, members.path("members").size());
    assertEquals("OK", members.path("members").path(0).path("verdict").asText());
    assertEquals(0, members.path("removed").size());
  }

  @Test
  void aReplicaSaysWhatItKnowsOfItself() throws Exception {
    long index = replica.appliedIndex();
    JsonNode self = get("replica?index=" + index).json();
    assertEquals("cluster-1", self.path("clusterId").asText());
    assertEquals(index, self.path("appliedIndex").asLong());
    assertEquals(self.path("stateHash").asText(), self.path("askedHash").asText());
    JsonNode late = get("replica?waitMillis=1&index=" + (index + 1)).json();
    assertTrue(late.path("askedHash").isNull(), late.toString());
  }

  private static void assertProblem(int status, String code, String detail, Answer answer) {
    String json = answer.json().toString();
    assertEquals(
        status + " " + code, answer.status() + " " + answer.json().path("code").asText(), json);
    assertTrue(answer.json().path("detail").asText().contains(detail), json);
  }
}
