package io.cairn.coordinator.admin.views;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.AdminClient;
import io.cairn.coordinator.admin.AdminFixture;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.text.PrivateText;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TimelineRouteTest {
  private AdminFixture admin;
  private long job;

  @BeforeEach
  void start() throws Exception {
    admin = new AdminFixture();
    admin.replica.applyAsOther(List.of(new MemberEvent.FormatRaised(RuleLevel.TIMELINE)));
    job = admin.run(2);
  }

  @AfterEach
  void stop() {
    admin.close();
  }

  private List<String> texts(String query) throws Exception {
    return admin.get("timeline?" + query).json().path("events").findValuesAsText("text");
  }

  @Test
  void theClientNamesItsUserAlsoWhereTheCommandRequiresNone() throws Exception {
    AdminClient client =
        AdminClient.of(List.of("127.0.0.1:" + admin.server.port())).within(Duration.ofMinutes(1));
    var unused = client.by("ada").job(job).cancel();
    assertEquals(
        "ada", admin.get("timeline?kind=command&limit=1").json().at("/events/0/who").asText());
  }

  @Test
  void anOutageIsNoPartOfTheFormerTerm() throws Exception {
    admin.replica.advance(Duration.ofMinutes(41));
    admin.replica.applyAsOther(
        List.of(new MemberEvent.LeaderStarted(2, "c2", "c1 died", 2_400_000, false)));
    JsonNode terms = admin.get("leaders").json().path("leaders");
    long begun = terms.at("/0/startedAt").asLong();
    assertEquals(begun - 2_400_000, terms.at("/1/endedAt").asLong());
    assertEquals("c1 died", terms.at("/0/cause").asText());

    List<String> second = List.of("leads in term 2, after 40 min without a leader: c1 died");
    assertEquals(second, texts("member=c1&since=" + begun));
    assertEquals(second, texts("member=c2"));
    assertEquals(second, texts("limit=1"));
    assertEquals(List.of("leads in term 1"), texts("kind=Leader,alarm&until=" + (begun - 1)));
    assertEquals(List.of(), texts("after=" + admin.get("timeline").json().path("sequence")));
    assertEquals(List.of("submit", "runs, in attempt 1"), texts("job=flights"));
    assertEquals(texts("job=flights"), texts("job=" + job));
    assertEquals(400, admin.get("timeline?kind=leaders").status());
    assertEquals(400, admin.get("timeline?since=-1").status());
  }

  @Test
  void anAbortedCheckpointIsExplainedAfterTheHistoryHasDroppedIt() throws Exception {
    admin.post("jobs/flights/checkpoints", "{\"requestId\":\"k\",\"who\":\"ada\"}");
    assertEquals("ada", admin.get("timeline?limit=1").json().at("/events/0/who").asText());
    JobId id = new JobId(job);
    admin.status(job, 1, TaskPhase.DECLINED, 1);
    JsonNode fresh = admin.get("jobs/flights/checkpoints/1").json();
    for (int next = 2;
        admin.replica.state().existing(id).checkpoint(new CheckpointId(1)) != null;
        next++) {
      assertTrue(next < 2_000);
      List<CheckpointId> old =
          admin.replica.state().existing(id).discardable().stream()
              .map(CheckpointState::id)
              .toList();
      admin.replica.applyAsOther(
          List.of(
              new CheckpointEvent.FilesDeleted(id, List.of(), old),
              new CheckpointEvent.CheckpointRequest(id, CheckpointKind.PERIODIC, "")));
      admin.complete(job, next, 3);
    }
    JsonNode later = admin.get("jobs/flights/checkpoints/1").json();
    for (String field :
        List.of("id", "state", "kind", "reason", "cause", "requestedAt", "taskCount")) {
      assertEquals(fresh.required(field), later.path(field), field);
    }
    assertEquals(1, later.at("/tasks/0/task").asInt());
    assertEquals(404, admin.get("jobs/flights/checkpoints/9999").status());
  }

  @Test
  void aViewerSeesNoValueOfARecord() throws Exception {
    admin.replica.applyAsOther(
        List.of(
            new JobEvent.TaskStatusUpdate(
                new JobId(job),
                new Attempt(1),
                0,
                TaskPhase.FAILED,
                CheckpointId.NONE,
                PrivateText.ofError("IOException: " + "card-4711 ".repeat(80)))));
    assertTrue(texts("kind=restart").get(0).contains("card-4711"));
    String hidden = admin.get("redacted/timeline").text();
    assertTrue(hidden.contains("IOException") && !hidden.contains("card-"), hidden);
  }
}
