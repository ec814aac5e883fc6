package io.cairn.coordinator.admin.views;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.admin.AdminFixture;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The answers about a Flink job have names in their sentences, and ids in their other fields. */
@Tag("slow")
class FlinkOperatorNamesTest {
  private static final String JOB =
      """
      {"requestId":"r","name":"shop","jarSha256":"%s","entryClass":"x.Job",
       "graph":{"keyGroups":8,"operators":[
          {"id":"in-20ba6b65","kind":"SOURCE","parallelism":1,"description":"Orders"},
          {"id":"out","kind":"SINK","parallelism":1}],
        "edges":[{"from":"in-20ba6b65","to":"out","partitioning":"HASH"}]}}
      """;

  @Test
  void aFailureIsShownWithTheNameAndStoredWithTheId() throws Exception {
    try (AdminFixture admin = new AdminFixture()) {
      JobId id = new JobId(1);
      AgentId agent = new AgentId("a1");
      Placement place = new Placement(agent, new Incarnation(1));
      admin.replica.applyAsOther(List.of(new MemberEvent.FormatRaised(FormatLevel.NEWEST)));
      assertEquals(200, admin.post("jobs", JOB.formatted(AdminFixture.SHA)).status());
      admin.replica.applyAsOther(
          List.of(
              new AgentEvent.RegisterAgent(agent, "n", "127.0.0.1", 9, 2, SalvageWait.NONE, "", ""),
              new JobEvent.StartAttempt(
                  id, Attempt.NONE, CheckpointId.NONE, List.of(place, place))));
      admin.status(1, 0, TaskPhase.FAILED, 0);

      Map.of(
              "jobs/1",
              "/reason",
              "jobs/1/movement",
              "/told",
              "movement",
              "/jobs/0/told",
              "health",
              "/alarms")
          .forEach(
              (path, field) -> {
                String shown =
                    assertDoesNotThrow(() -> admin.get(path).json()).at(field).toString();
                assertTrue(shown.contains("Orders") && !shown.contains("20ba6b65"), path + shown);
              });
      assertEquals("in-20ba6b65", admin.get("jobs/1").json().at("/failures/0/operator").asText());
      assertTrue(admin.replica.state().job(id).reason().startsWith("in-20ba6b65/0"));
    }
  }
}
