package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.answer.LogLine;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the HTTP API accepts and shows of a job's edges, slots, reason and log. */
@Tag("slow")
final class JobGraphAnswersTest {

  private static final String FORWARD =
      "{\"from\":\"in\",\"to\":\"out\",\"partitioning\":\"FORWARD\"}";
  private static final String DETAILED =
      FORWARD.replace("}", ",\"unchained\":true,\"side\":\"late\"}");
  private final AdminFixture admin = new AdminFixture();

  JobGraphAnswersTest() throws IOException {}

  @AfterEach
  void close() {
    admin.close();
  }

  private void apply(Event event) {
    admin.replica.applyAsOther(List.of(event));
  }

  private JsonNode submit(String edges) throws Exception {
    String body =
        AdminFixture.submission("job", 1).replace(FORWARD.replace("FORWARD", "HASH"), edges);
    AdminFixture.Answer answer = admin.post("jobs", body);
    assertEquals(200, answer.status(), answer.text());
    return admin.get("jobs/job").json();
  }

  @Test
  void theGraphOfAnOlderClientIsCountedByChainsOnceTheLevelIsRaised() throws Exception {
    assertEquals("[" + FORWARD + "]", submit(FORWARD).path("edges").toString());
    apply(Samples.register("a1", "n", 4));
    apply(Samples.start(1, 0, 0, 2, Scenario.PLACE));
    assertEquals(2, admin.get("agents").json().at("/agents/0/usedSlots").asInt());
    assertEquals(2, admin.get("jobs/job").json().path("slots").asInt());
    apply(new MemberEvent.FormatRaised(8));
    JsonNode agent = admin.get("agents").json().at("/agents/0");
    assertEquals(1, agent.path("usedSlots").asInt());
    assertEquals(2, agent.path("tasks").asInt());
    assertEquals(1, admin.get("jobs/job").json().path("slots").asInt());
  }

  @Test
  void anEdgeKeepsItsSideOutputAndItsSeparateSlot() throws Exception {
    apply(new MemberEvent.FormatRaised(8));
    JsonNode job = submit(DETAILED);
    assertEquals("[" + DETAILED + "]", job.path("edges").toString());
    assertTrue(job.path("waitsFor").asText().startsWith("2 slots are needed"), job.toString());
  }

  @Test
  void aClusterBelowLevel8TakesTheJobWithoutTheDetailsOfItsEdges() throws Exception {
    apply(new MemberEvent.FormatRaised(7));
    assertEquals("[" + FORWARD + "]", submit(DETAILED).path("edges").toString());
  }

  @Test
  void twoEdgesBetweenTheSameOperatorsAreBothKept() throws Exception {
    apply(new MemberEvent.FormatRaised(8));
    JsonNode job = submit(FORWARD + "," + FORWARD);
    assertEquals(2, job.path("edges").size());
    assertEquals(2, job.path("slots").asInt());
  }

  @Test
  void aReasonComesWithItsTime() throws Exception {
    long job = admin.run(1);
    assertFalse(admin.get("jobs/flights").json().has("reasonAt"));
    admin.status(job, 0, TaskPhase.FAILED, 0);
    long failedAt = admin.replica.state().wallMillis();
    assertEquals(failedAt, admin.get("jobs/flights").json().path("reasonAt").asLong(-1));
  }

  @Test
  void aCoordinatorThatDoesNotLeadNeverAnswersWithAnEmptyLog() throws Exception {
    long job = admin.run(1);
    admin
        .progress
        .log()
        .add(new JobId(job), new LogLine(1, "a1", "in/0", "INFO", "x.Job", "hello", 0));
    assertEquals("hello", admin.get("jobs/flights/logs").json().at("/lines/0/text").asText());
    admin.replica.loseLeadership();
    admin.progress.clear();
    AdminFixture.Answer answer = admin.get("jobs/flights/logs?consistency=stale");
    assertEquals("no-leader", answer.json().path("code").asText(), answer.text());
  }
}
